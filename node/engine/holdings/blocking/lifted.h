/* lifted: an earlier release has blocked values that today's rules do not, and the reverse. After the upgrade this module counts
   the values that have left and entered the block lists for each cause, and says so in one notice. For a store of 0.6.0 or before,
   it first has the quarantine look at all stored objects.
   ROW_LIFTED: the number of the rules for which that is done, or under which the store was made. */
#ifndef NODE_LIFTED_H
#define NODE_LIFTED_H

#include "node/base/hashtable.h"
#include "node/engine/holdings/blocking/claims.h"
#include "node/engine/base/runtime/state.h"

enum lifted_cause {
    LIFTED_OWN_WORD,
    LIFTED_WIDE,
    LIFTED_PROFILE,
    LIFTED_SUSPENDED,
    LIFTED_REMOVED,
    LIFTED_STALE,
    LIFTED_FRONT_END,
    LIFTED_DATED,
    LIFTED_UNDETECTED,
    LIFTED_LABELLED,
    ENTERED_SIGHTED, /* this and the following put values on the lists */
    ENTERED_OBJECTED,
    LIFTED_CAUSES
};

struct lifted {
    bool due, begun;
    bool earliest;             /* the store is of 0.6.0 or before */
    uint64_t at, end;          /* the indicators between these cursors are yet to be weighed */
    uint64_t retry_ms;         /* monotonic, after a failed read */
    struct hashtable values;   /* those that were counted */
    struct hashtable objected; /* the indicators that this agency has objected to */
    uint64_t counts[LIFTED_CAUSES];
    struct claims claims;
};
MODULE_STATE(lifted);

enum err lifted_load(struct engine *engine);
/* This agency has objected to the indicator, or disagrees with it. In 0.7.0 that freed all its values. */
void lifted_objected(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct bytes id);
void lifted_work(struct engine *engine);
void lifted_free(struct engine *engine);

#endif
