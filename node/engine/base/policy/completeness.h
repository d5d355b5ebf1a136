/* completeness: does this node have all objects of its agency? One that does not never answers as if it did.

   Say A2 was made from the agency's card in March, while A1 holds a partner's domain of February. A firewall that fails over to A2
   would unblock that domain. So A2 is *incomplete*: it gives tools no list, and partners no answer to hit/no-hit. People and the
   API read all that it has, and are told so. It receives, recalls and erases as any node does.

   The state is in the store, so it goes along into backups and copies. Each node also tells its siblings, as a shared setting of
   ACCESS_HISTORY. restoring/completing.h sets it. gossip/AGENCY.md 6.11 */
#ifndef NODE_COMPLETENESS_H
#define NODE_COMPLETENESS_H

#include "gossip/codec/schema.h"
#include "node/engine/base/runtime/state.h"
#include "crypto/agency.h"

struct client;
struct principal;

/* The numbers are stored. */
enum completeness_state {
    NODE_COMPLETE = 0,
    NODE_COPYING = 1, /* a sibling's copy, until it has what was sealed to the sibling since (restoring/copies.h) */
    /* It began with an empty store. It sends nothing new either, for it does not know which values are restricted. */
    NODE_BEGUN_EMPTY = 2,
    /* The same, under an earlier release. It was told those values (publish/restrictions.h), and its old tools are served. */
    NODE_ADDED_LATER = 3
};

/* The row ROW_COMPLETENESS. */
struct completeness_row {
    enum completeness_state state;
    uint64_t before_ms;      /* older objects never came here, even if the node counts as complete by now; 0: all did */
    uint64_t complete_nodes; /* a bit for each own node that has everything, in the order of the chain */
    struct bytes served;     /* the tools that are served on, 8 bytes each: a group_owner_token, or a mark of earlier_tools.h */
};
SCHEMA_FOR(completeness_row);

struct completeness {
    struct completeness_row row; /* without `served` */
    struct buf served;
    bool held; /* at the last look, a sibling may have had the older objects: */
    uint8_t holder[NODE_ID_BYTES];
    uint64_t look_ms; /* monotonic */
    bool replaying;   /* engine->replaying at the last look */
};
MODULE_STATE(completeness);

static inline bool node_is_complete(const struct engine *engine) { return completeness_of(engine)->row.state == NODE_COMPLETE; }
/* Does the node serve no tool at all? */
bool completeness_shuts(const struct engine *engine);
/* Refuses a tool that would take this node's answer for all that the agency has. OK: it is served. */
enum err completeness_admit(const struct engine *engine, struct client *client);
/* Before a request reads objects: tells a command or the API that there are more (node/client/lacking.h). */
void completeness_warn(const struct engine *engine, struct client *client);
/* Why nothing new may go to partners; null: it may. */
const char *completeness_barred(const struct engine *engine);
/* An unrevoked sibling that may have the older objects which this node lacks; null: none has, or it lacks none. */
const uint8_t *completeness_holder(const struct engine *engine);
/* Is the tool with this mark served on? */
bool completeness_serves(const struct engine *engine, uint64_t tool);
/* Is this principal answered as by a complete node? */
bool completeness_gets_all(const struct engine *engine, const struct principal *principal);

#endif
