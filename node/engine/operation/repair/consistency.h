/* consistency: checks whether a peer holds the same entries as this node. At a client's request, the peer signs the heads of the
   shared logs. */
#ifndef NODE_CONSISTENCY_H
#define NODE_CONSISTENCY_H

#include "gossip/core/action.h"
#include "node/engine/base/runtime/state.h"

struct client;
struct engine;

/* Per connection: the pending request for a peer's signed heads. */
struct verifying {
    uint64_t number, due_ms; /* id of the pending request (0: none), and when it times out or the next is due (monotonic) */
    uint8_t agency_id[AGENCY_ID_BYTES];
    unsigned asked; /* how often */
};
CLIENT_STATE(verifying);

void consistency_answer(struct engine *engine, const struct action *action);
/* cancels the pending check of a client that has disconnected */
void consistency_end(struct engine *engine, struct client *client);

#endif
