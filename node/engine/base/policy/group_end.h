/* group_end: when a group ends, and its objects with it. */
#ifndef NODE_GROUP_END_H
#define NODE_GROUP_END_H

#include "node/engine/base/policy/groups.h"

/* The time at which it was closed, or else its last moment; 0: it has none. */
static inline uint64_t group_end_ms(const struct group_known *known) {
    const struct standing *told = &known->membership.standing;
    const struct roster *roster = known->group ? &known->group->roster : NULL;
    if (roster && roster->closed) return roster->time_ms;
    return told->closed ? told->time_ms : roster ? roster->ends_ms : told->ends_ms;
}

#endif
