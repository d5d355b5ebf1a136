/* post_store: the status documents that the web process gives its clients for their posts (post_status.h). They are kept among the
   engine's sealed records for a day and survive restarts of both processes. Their number and total size are limited. The documents
   are on disk only; memory holds only the data needed to find and delete them. */
#ifndef NODE_POST_STORE_H
#define NODE_POST_STORE_H

#include "node/control/protocol.h"
#include "node/control/post_status.h"
#include "node/formats/text/uuid.h"
#include "node/engine/runtime/state.h"

struct engine;
struct client;
struct store_batch;
struct post_store_row {
    char id[UUID_CHARS + 1];
    uint64_t asked_ms; /* when the client made the post (wall clock) */
    uint32_t bytes;
    bool open;          /* the post is in progress: its result has not been reported yet */
    bool mute;          /* the post's status document will omit the results for individual objects */
    size_t erased_from; /* offset in post_store.erased from which on the erasures happened after this post began */
};
struct post_store {
    struct post_store_row *rows; /* CONTROL_KEPT_MAX rows, unordered; null until the first row is added */
    size_t count, open_count;
    uint64_t bytes;
    /* The subjects (struct post_subject) that were erased while posts were in progress, to be left out of their results. In memory
       only: a post does not outlive this process. */
    struct buf erased;
};
MODULE_STATE(post_store);

/* Per connection: the commit that the client waits for. */
struct post_waiting {
    uint64_t ticket; /* the store's ticket for the awaited commit; 0: the client is not waiting */
};
CLIENT_STATE(post_waiting);

enum err post_store_load(struct engine *engine) MUST_USE; /* call once the store is open */
void post_store_free(struct engine *engine);
void post_store_forget(struct engine *engine, uint64_t now_ms); /* deletes expired documents */
/* Removes a subject from all documents with the batch, which also erases the old bytes from the files. The subject is also left out
   of the later result of any post that is in progress now. *rows: the number of rows removed. */
enum err post_store_erase(struct engine *engine, struct store_batch *batch, const struct post_subject *subject,
                          uint64_t *rows) MUST_USE;
void post_store_stored(struct engine *engine, uint64_t ticket); /* replies to the clients whose documents are on disk */

#endif
