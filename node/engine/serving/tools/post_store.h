/* post_store: the status documents that the web process gives its TAXII clients for their posts (post_status.h). The documents are
   kept sealed in the engine's store for a day, and survive restarts of the engine and of the web process. Their number and total
   size are limited. The documents are on disk only; memory holds only the data needed to find and delete them. */
#ifndef NODE_POST_STORE_H
#define NODE_POST_STORE_H

#include "node/control/protocol.h"
#include "node/control/post_status.h"
#include "node/formats/text/uuid.h"
#include "node/engine/base/runtime/state.h"

struct engine;
struct client;
struct store_batch;
struct post_store_row {
    char id[UUID_CHARS + 1];
    uint64_t asked_ms; /* when the client made the post (wall clock) */
    uint32_t bytes;
    bool open; /* the post is in progress: its result has not been reported yet */
    bool mute; /* the post's status document will omit the results for individual objects */
    /* size of the list of erased subjects (post_store.erased) when this TAXII post began; the subjects after this offset were
       erased since then, and must be left out of the post's status document */
    size_t erased_from;
};
struct post_store {
    /* the index of the stored status documents: room for CONTROL_KEPT_MAX rows, unordered; null until the first row is added */
    struct post_store_row *rows;
    size_t count, open_count;
    uint64_t bytes;
    /* The subjects (struct post_subject) that were erased while TAXII posts were in progress; they must be left out of those posts'
       status documents. Kept in memory only, because a post does not outlive this process. */
    struct buf erased;
};
MODULE_STATE(post_store);

/* Per connection: the write of a post's status document to disk that the client waits for. */
struct post_waiting {
    uint64_t ticket; /* the store's ticket for the awaited commit; 0: the client is not waiting */
};
CLIENT_STATE(post_waiting);

/* loads the index of the stored status documents of TAXII posts; call once the store is open */
enum err post_store_load(struct engine *engine);
void post_store_free(struct engine *engine);
void post_store_forget(struct engine *engine, uint64_t now_ms); /* deletes the status documents of TAXII posts that have expired */
/* Removes an erased subject from all stored status documents of TAXII posts. The changes go into `batch`, which also erases the old
   bytes from the store's files. The subject is also left out of the later result of any post that is in progress now. *rows: the
   number of rows removed from the documents. */
enum err post_store_erase(struct engine *engine, struct store_batch *batch, const struct post_subject *subject, uint64_t *rows);
/* called when a commit is durable: replies to the clients that waited for their status documents to reach the disk */
void post_store_stored(struct engine *engine, uint64_t ticket);

struct person_query;
/* The finder (ledger/person_data.h) offers nothing, and only erases. */
enum err post_store_person(struct person_query *query);

#endif
