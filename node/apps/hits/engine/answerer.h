/* answerer: the one node that answers hit/no-hit questions for this agency, so that a partner has one budget however many nodes
   there are. It is the node at which an operator last said so; otherwise the agency's oldest node that is not revoked. A node that
   takes over cannot know what its predecessor has answered, so the budgets of that day count as spent. A restored node has a new
   id, and so always takes over. */
#ifndef NODE_ANSWERER_H
#define NODE_ANSWERER_H

#include "crypto/agency.h"
#include "gossip/codec/schema.h"
#include "node/engine/base/runtime/state.h"

struct answerer_seen {
    uint8_t node_id[NODE_ID_BYTES];
    /* the generation of the operator's choice of the node that answers hit/no-hit questions; 0: no choice was made */
    uint64_t generation;
    uint64_t spent_day; /* the day since 1970 on which this node last took over; 0: never */
};
SCHEMA_FOR(answerer_seen);

struct answerer {
    struct answerer_seen seen;
    bool stored;     /* `seen` is from the store, or was written to it */
    uint64_t due_ms; /* monotonic time of the next look */
};
MODULE_STATE(answerer);

enum err answerer_load(struct engine *engine);
void answerer_work(struct engine *engine);
/* Finds out now which node answers. */
void answerer_look(struct engine *engine);
bool answerer_is_here(const struct engine *engine);
bool answerer_took_over_today(const struct engine *engine);
/* Makes this node the one that answers, at all nodes of the agency. */
void answerer_take(struct engine *engine);

#endif
