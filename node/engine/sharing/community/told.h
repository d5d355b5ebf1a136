/* told: which members of a group have been sent something that every member should have: the others' cards, this agency's
   profile, the hand-overs, or the versions of a large roster. A member is sent it once it can be sealed to and can read it, and
   again when its nodes change, because a new node cannot read what was sealed before. Meta "secret/group-told/NUMBER". */
#ifndef NODE_TOLD_H
#define NODE_TOLD_H

#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/records.h"

enum told_kind { TOLD_CARDS = 1, TOLD_PROFILE = 2, TOLD_HANDOVERS = 3, TOLD_ROSTERS = 4 }; /* stored */

struct told_row {
    uint8_t group_id[HASH_BYTES];
    enum told_kind kind;
    struct bytes marks; /* for each member that was told, a hash (8) of its nodes of that time and the version */
};
SCHEMA_FOR(told_row);
MODULE_STATE_AS(told_rows, records);

/* The members that can be told now. */
struct told_round {
    uint8_t ids[LIMIT_GROUP_MEMBERS][AGENCY_ID_BYTES];
    size_t count, fresh; /* the first `fresh` of them have not been */
    bool own;            /* nor have this agency's nodes */
    struct told_row row;
    size_t index;
    uint8_t marks[8 * LIMIT_GROUP_MEMBERS];
};

enum err told_load(struct engine *engine);
void told_free(struct engine *engine);
/* With another `version`, nobody has been told. False: nothing has changed since the last round. */
bool told_begin(struct engine *engine, struct told_round *out, const struct group_known *known, enum told_kind kind,
                uint64_t version);
void told_end(struct engine *engine, const struct told_round *round, bool sent);

#endif
