/* scope: the groups whose objects a requester may see. This is independent of labels: a requester who may not see a group sees none
   of its objects, through any output channel. */
#ifndef NODE_SCOPE_H
#define NODE_SCOPE_H

#include "crypto/hash.h"
#include "gossip/codec/schema.h"
#include "node/access/tokens.h"

#include <string.h>

/* The groups whose objects a requester may see. In a request it is encoded as `only`, then an array of group ids, or nil for any
   group. */
struct scope {
    bool any;  /* the objects of all groups are allowed */
    bool only; /* objects without a group are excluded */
    uint8_t groups[TOKENS_GROUPS_MAX][HASH_BYTES];
    size_t count;
};

/* Encodes a scope's list of groups as one field of a record; `only` needs a separate field. */
extern const struct schema_own scope_own;

/* `group` is the id of the object's group, or empty if it has none. */
static inline bool scope_takes(const struct scope *scope, struct bytes group) {
    if (group.size == 0) return !scope->only;
    for (size_t i = 0; i < scope->count; i++)
        if (bytes_equal(group, bytes_of(scope->groups[i], HASH_BYTES))) return true;
    return scope->any;
}

#endif
