/* overrules: knows which values are called benign or revoked by an indicator that may cancel other reports. Few are, so a verdict
   on any other value needs no look-up in the index. The module follows the stored claims (claims.h) when the node is idle or a
   reader waits, and so also makes the summaries that are missing.

   Consumers that keep the objects of a blocking export are reset when such an indicator comes, goes, starts or ends while another
   object has its value. Meta "overruled-at": the cursor and the wall time up to which they have been told. */
#ifndef NODE_OVERRULES_H
#define NODE_OVERRULES_H

#include "node/engine/blocking/cancels.h"
#include "node/engine/runtime/module.h"
#include "node/engine/runtime/state.h"

struct overrules {
    uint64_t at;            /* the claims up to this cursor are in the table */
    uint64_t told, told_ms; /* see "overruled-at" */
    struct cancels table;
    struct buf taken; /* for each cursor, whether its object was read for the table, and is in it */
    uint64_t turn_ms; /* the next wall time at which an indicator of the table starts or ends; 0: never */
    bool fence;       /* consumers are yet to be reset */
    /* The last fence of blocking exports that this module set, and the last one before it that had another cause. */
    uint64_t own_fence, other_fence;
    uint64_t seen_end, idle_ms; /* claims_end at the last look, and the monotonic time from which the node counts as idle */
    /* Told of each value whose verdict may change for another reason than a new report of it. Null: nobody listens. */
    void (*touched)(struct engine *engine, struct observable value, bool overrules);
    struct claims claims;   /* this module's own pass */
    struct claims attached; /* the pass of verdict_attach */
};
MODULE_STATE(overrules);

enum err overrules_load(struct engine *engine) MUST_USE;
void overrules_free(struct engine *engine);
void overrules_work(struct engine *engine);
void overrules_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

/* Follows the stored claims for a few milliseconds. Reads pages. True: all up to the cursor `goal` are known. */
bool overrules_reach(struct engine *engine, uint64_t goal);
/* Makes the table complete for one value while the module is behind: the index finds the objects, and each is read only once. */
void overrules_take_value(struct engine *engine, struct observable value);
/* Like store_find_value without a limit. The caller frees the cursors. */
enum err overrules_holders(struct engine *engine, struct observable value, uint64_t **cursors, size_t *count) MUST_USE;
/* The last fence of blocking exports that this module did not set: it changes with the policy, the lists and the quarantine. */
uint64_t overrules_other_fence(const struct engine *engine);

#endif
