/* filters: the asker's copies of partners' filters. They are in memory only. Of a filter that has grown, only the end is
   fetched. */
#ifndef NODE_FILTERS_H
#define NODE_FILTERS_H

#include "node/apps/hits/engine/hit_link.h"

struct filter_copy {
    struct hit_address holder;
    uint8_t public_key[VOPRF_POINT_BYTES];
    uint8_t group_id[HASH_BYTES]; /* of an offer; zeros: it is a list under agreements */
    struct buf tags;
    uint32_t expected; /* so many tags are fetched although no question waits for them */
    /* The first so many tags are known to have this digest. */
    uint32_t checked;
    uint8_t digest[HASH_BYTES];
    uint32_t asked_until; /* the filter's tags before this index have already been requested from the partner */
    /* monotonic times at which tags of this filter were last requested, and at which it was last used */
    uint64_t asked_ms, used_ms;
    bool withdrawn;
};

struct filters {
    struct filter_copy *copies;
    size_t count, capacity;
};
MODULE_STATE(filters);

/* Looks up the `wanted` tags in the filter that `head` describes, as hit_filter_find does. Returns HIT_ANSWERED; HIT_WAITING while
   the filter is being fetched, so call again in each round; HIT_LIST_CHANGED or HIT_INVALID. */
enum hit_outcome filters_find(struct engine *engine, const struct hit_address *holder, const uint8_t group_id[static HASH_BYTES],
                              const struct hit_filter *head, struct bytes wanted, uint64_t *found);
/* Fetches these filters of a member's offer in the background, and drops its other ones. */
void filters_expect(struct engine *engine, const struct hit_address *holder, const uint8_t group_id[static HASH_BYTES],
                    struct schema_list heads);
statement_handler filters_part;
/* Fetches what is expected, and drops the copies that were not used or announced for a week. */
void filters_work(struct engine *engine);
void filters_free(struct engine *engine);

#endif
