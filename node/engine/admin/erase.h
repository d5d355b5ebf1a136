/* erase: all that is held of a person, or of a value, goes from this node. */
#ifndef NODE_ERASE_H
#define NODE_ERASE_H

#include "crypto/agency.h"
#include "node/engine/runtime/state.h"

struct client;
struct engine;

/* Of one connection. */
struct erasure_asked {
    struct buf request; /* while other pages are being changed */
};
CLIENT_STATE(erasure_asked);

enum err ledger_erase_go_on(struct engine *engine, struct client *client) MUST_USE;
void ledger_erase_left(struct engine *engine, struct client *client);
/* When the author of this entry wrote it, by its clock; 0: not known. */
uint64_t ledger_said_ms(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);

#endif
