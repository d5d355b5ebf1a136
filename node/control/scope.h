/* scope: the groups whose objects a principal may see, and the kinds of data that are withheld from a tool. This is independent of
   labels: a principal who may not see a group sees none of its objects, through any exit. */
#ifndef NODE_SCOPE_H
#define NODE_SCOPE_H

#include "crypto/agency.h"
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
    /* These come from the principal, and are in no request. */
    unsigned withheld;              /* bits of enum gets; none for a person */
    bool earlier;                   /* the tool had access before anything was withheld (node/engine/base/policy/earlier_tools.h) */
    uint8_t guest[AGENCY_ID_BYTES]; /* only what was addressed to this guest; zeros: the reader is none */
};

/* Encodes the list of groups in a struct scope (the groups that a principal may see) as one field of a record. The scope's flag
   `only` is not included, and needs a field of its own. */
extern const struct schema_own scope_own;

/* The id of the guest who reads; null: the reader is none. */
static inline const uint8_t *scope_guest(const struct scope *scope) { return scope && scope->guest[0] ? scope->guest : nullptr; }

/* True if the scope allows an object of this group. `group` is the id of the object's group, or empty if it has none. */
static inline bool scope_takes(const struct scope *scope, struct bytes group) {
    if (group.size == 0) return !scope->only;
    for (size_t i = 0; i < scope->count; i++)
        if (bytes_equal(group, bytes_of(scope->groups[i], HASH_BYTES))) return true;
    return scope->any;
}

/* The kinds that a tool was given by name. A stored position depends on these and not on `withheld`, so that it outlasts an
   upgrade. */
static inline unsigned scope_given(const struct scope *scope) {
    return GETS_ALL & ~scope->withheld & ~(scope->any ? 0u : GETS_HIDDEN);
}

#endif
