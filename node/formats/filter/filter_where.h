/* filter_where: which of 64 sets of objects may have one that a filter takes, as an index tells. The filter still has to be asked
   of each object there. A test that no index serves, and every negation, may hold anywhere. Pure. */
#ifndef NODE_FILTER_WHERE_H
#define NODE_FILTER_WHERE_H

#include "node/formats/filter/filter.h"
#include "node/formats/values/item_keys.h"

/* Each function returns a bit for each set that may have such an object. */
struct filter_index {
    struct key_index keys;
    /* With the search key of this value, or with a network around it. The pointer is the same whenever the filter asks again. */
    uint64_t (*value)(void *context, const struct observable *value);
    /* That arrived at this time or later; or else, that was modified then. */
    uint64_t (*since)(void *context, bool arrived, uint64_t time_ms);
    uint64_t (*tagged)(void *context, const struct bytes *tag); /* with a private tag that fits; again the same pointer */
    void *context;
    uint64_t now_ms; /* no later than that of the filter's subjects */
};

uint64_t filter_where(const struct filter *filter, const struct filter_index *index);
size_t filter_value_count(const struct filter *filter); /* of all its tests */

#endif
