/* post_store: what the web process tells its clients of their posts (post_status.h), kept among the engine's sealed records for a day, over restarts of both.
   Bounded in number and bytes; the documents are on disk only, in memory stands what is needed to find and to forget them. */
#ifndef NODE_POST_STORE_H
#define NODE_POST_STORE_H

#include "node/control/protocol.h"
#include "node/control/post_status.h"
#include "node/formats/uuid.h"
#include "node/engine/runtime/state.h"

struct engine;
struct client;
struct store_batch;
struct post_store_row {
    char id[UUID_CHARS + 1];
    uint64_t asked_ms; /* wall clock */
    uint32_t bytes;
    bool open;          /* its post is under way: what became of it is yet to be told; */
    bool mute;          /* then without a word of single objects */
    size_t erased_from; /* what stands in `erased` from here on was erased since it began */
};
struct post_store {
    struct post_store_row *rows; /* CONTROL_KEPT_MAX, in no order; null before the first */
    size_t count, open_count;
    uint64_t bytes;
    /* While posts are under way, each struct post_subject that was erased meanwhile. In memory only: a post does not outlive this process. */
    struct buf erased;
};
MODULE_STATE(post_store);

/* Of one connection: it waits for this commit. */
struct post_waiting {
    uint64_t ticket; /* 0: for none */
};
CLIENT_STATE(post_waiting);

enum err post_store_load(struct engine *engine) MUST_USE; /* once the store is open */
void post_store_free(struct engine *engine);
void post_store_forget(struct engine *engine, uint64_t now_ms); /* those whose time is over */
/* Of a subject nothing stays in any document: with the batch, which erases the old bytes from files, too; nor comes into one that tells, later,
   what became of a post that is under way now. *rows: how many rows went. */
enum err post_store_erase(struct engine *engine, struct store_batch *batch, const struct post_subject *subject,
                          uint64_t *rows) MUST_USE;
void post_store_stored(struct engine *engine, uint64_t ticket); /* answers those whose documents are on disk */

#endif
