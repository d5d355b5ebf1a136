/* group_reply: statements to a group other than its roster. A member agrees to belong to the group, or leaves it. An admin links
   the group to an agreement and a case. PROTOCOL.md 5.7 */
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
    /* time of the reply; if the reply removes the member from the group, the removal gets this date, so that every admin writes the
       same record */
    uint64_t at_ms;
};
SCHEMA_FOR(group_reply);

/* A statement that ties a group to an agreement and a case reference. Of several such statements, the latest applies. */
struct group_link {
    uint8_t group_id[HASH_BYTES];
    uint64_t at_ms;
    struct bytes agreement; /* the agreement's id; empty: none */
    struct bytes case_ref;  /* the default case of the group's objects; empty: none */
};
SCHEMA_FOR(group_link);

#endif
