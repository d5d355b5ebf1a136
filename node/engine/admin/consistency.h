/* consistency: does a peer hold the same entries as this node? A client asks, and the peer signs where the common logs end. */
#ifndef NODE_CONSISTENCY_H
#define NODE_CONSISTENCY_H

#include "gossip/action.h"
#include "node/engine/runtime/state.h"

struct client;
struct engine;

/* Of one connection: a peer was asked for its signed heads. */
struct verifying {
    uint64_t number, due_ms; /* number 0: none was */
};
CLIENT_STATE(verifying);

void consistency_answer(struct engine *engine, const struct action *action);
void consistency_end(struct engine *engine, struct client *client); /* the client is gone */

#endif
