/* faded: counts the blocked values whose score has fallen to 0. An indicator without an end date blocks until it is stale
   (blocking/stale.h); `comity status` says how many such values there are. A score costs a search, so the count goes in steps, and
   is kept for a while. */
#ifndef NODE_FADED_H
#define NODE_FADED_H

#include "node/engine/holdings/blocking/blocklists.h"

struct faded {
    uint64_t at;    /* the indicators up to this cursor are counted */
    uint64_t count; /* so far */
    bool done;
    uint64_t begun_ms; /* 0: never */
    uint64_t position; /* of the list at that time */
};
MODULE_STATE(faded);

/* One step of counting in the list, which is up to date. The count of a long list that has changed may be an hour old, unless
   `fresh` is set. OK: *count is whole. ERR_BUSY: it is the count so far; ask again. Else as claims_after. */
enum err faded_count(struct engine *engine, const struct blocklist *list, bool fresh, uint64_t *count);

#endif
