/* follows: the followed groups, and what they make of each partner. Agency a follows "network" up to TLP:AMBER: its
   node pins b because the roster lists b (node/engine/sharing/community/following.h), and b may have labels up to AMBER. The admins
   remove b: it is suspended from that moment, and its values block nothing. Nothing of that is stored. It is a function of the
   decisions to follow, the rosters and the origins of the pins, so all nodes of the agency agree, and it ends when b is listed
   again or a person accepts it. That holds also if a person had pinned b before the removal, unless b left by its own word. */
#ifndef NODE_FOLLOWS_H
#define NODE_FOLLOWS_H

#include "gossip/statements/roster.h"
#include "node/engine/base/runtime/state.h"

/* More additions or removals than these within a day wait for a person. */
#define FOLLOWS_CHANGES_MAX 5
#define FOLLOWS_ID_BYTES    16 /* of an agency's id, in the lists below */

struct group_known;

/* A decision to follow: the text of a shared setting of the kind ACCESS_FOLLOW, whose key is the group's id. */
struct follow_terms {
    enum tlp label_max;
    uint64_t decided_ms;
    struct bytes members, former; /* the roster's rows that the decision covers; empty if it was made before the roster came */
};
SCHEMA_FOR(follow_terms);

/* What the followed groups make of one agency. */
struct follow_tie {
    uint8_t agency_id[AGENCY_ID_BYTES];
    enum tlp label_max; /* the highest ceiling of the followed groups that list it; TLP_NONE: none does */
    bool by_roster;     /* it is pinned, and only by a roster */
    bool unlisted; /* no followed group lists it, and it is by_roster or ousted without a person's word since: it is suspended */
    bool expelled; /* unlisted, and a followed group has removed it */
    bool unblocks; /* expelled, and not as one of too many: its values are in no blocking export */
    uint64_t ousted_ms; /* when a followed group last removed it against its will, while this agency was a member; 0: never */
};

/* When a person last decided to have this agency as a partner. */
struct follow_kept {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t at_ms;
};

struct follows {
    struct buf
        rows; /* each a group's id, a length (4) and its encoded terms; node/engine/sharing/siblings/suspensions.c sets them */
    struct buf kept;       /* struct follow_kept; an agency may have several */
    struct buf ties;       /* struct follow_tie, sorted by id */
    struct buf unblocking; /* the ids of those with `unblocks` */
    uint64_t made_at;      /* 1 + follows_changes when the ties were made */
};
MODULE_STATE(follows);

void follows_free(struct engine *engine);
void follows_row_put(struct buf *rows, struct bytes group_id, struct bytes terms);
/* Takes over `rows` and `kept`. True: they differ from those before. */
bool follows_set(struct engine *engine, struct buf *rows, struct buf *kept);
/* Changes whenever a pin, a roster or a decision to follow may have. */
uint64_t follows_changes(const struct engine *engine);

/* False: the group is not followed. `out` may be null; its lists are valid until the next follows_set. */
bool follows_group(const struct engine *engine, const uint8_t group_id[static HASH_BYTES], struct follow_terms *out);
bool follows_list_has(struct bytes list, const uint8_t agency_id[static AGENCY_ID_BYTES]);
struct follow_tie follows_tie(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
struct bytes follows_unblocking(const struct engine *engine);
bool follows_unblocks(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
