/* lifted: a store of 0.6.0 or before has blocked values that today's rules do not. After the upgrade this module has the quarantine
   look at all stored objects, counts the values that have left the block lists for each cause, and says so in one notice.
   ROW_LIFTED: that is done, or the store is new. */
#ifndef NODE_LIFTED_H
#define NODE_LIFTED_H

#include "node/base/hashtable.h"
#include "node/engine/blocking/claims.h"
#include "node/engine/runtime/state.h"

enum lifted_cause {
    LIFTED_OWN_WORD,
    LIFTED_WIDE,
    LIFTED_PROFILE,
    LIFTED_SUSPENDED,
    LIFTED_REMOVED,
    LIFTED_STALE,
    LIFTED_FRONT_END,
    LIFTED_CAUSES
};

struct lifted {
    bool due, begun;
    uint64_t at, end;        /* the indicators between these cursors are yet to be weighed */
    uint64_t retry_ms;       /* monotonic, after a failed read */
    struct hashtable values; /* those that were counted */
    uint64_t counts[LIFTED_CAUSES];
    struct claims claims;
};
MODULE_STATE(lifted);

enum err lifted_load(struct engine *engine) MUST_USE;
void lifted_work(struct engine *engine);
void lifted_free(struct engine *engine);

#endif
