/* group_reply: what agencies say to a group beside its roster. A member: that it agrees to belong to the group, or leaves it. An
   admin: to which agreement and case the group belongs. PROTOCOL.md 5.7 */
#ifndef GOSSIP_GROUP_REPLY_H
#define GOSSIP_GROUP_REPLY_H

#include "crypto/hash.h"
#include "gossip/codec/schema.h"

#define GROUP_REPLY_TYPE "comity-group-reply"
#define GROUP_LINK_TYPE  "comity-group-link"

enum group_answer { GROUP_JOINS = 1, GROUP_LEAVES = 2 };

struct group_reply {
    uint8_t group_id[HASH_BYTES];
    enum group_answer answer;
    uint64_t at_ms; /* a removal that follows from it is dated so, in the same words at every admin */
};
SCHEMA_FOR(group_reply);

/* The latest one counts. */
struct group_link {
    uint8_t group_id[HASH_BYTES];
    uint64_t at_ms;
    struct bytes agreement; /* its id, or empty: none */
    struct bytes case_ref;  /* what objects of the group have as their case, unless they say another; empty: none */
};
SCHEMA_FOR(group_link);

#endif
