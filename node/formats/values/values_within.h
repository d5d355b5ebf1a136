/* values_within: does one item have all the values of another? A copy has outlived its source when it does not. Pure. */
#ifndef NODE_VALUES_WITHIN_H
#define NODE_VALUES_WITHIN_H

#include "gossip/records/item.h"

static inline bool values_within(const struct item *copy, const struct item *source) {
    for (const struct observable *value = copy->observables; value < copy->observables + copy->observable_count; value++) {
        bool found = false;
        for (size_t i = 0; !found && i < source->observable_count; i++)
            found = source->observables[i].kind == value->kind && bytes_equal(source->observables[i].value, value->value);
        if (!found) return false;
    }
    return true;
}

#endif
