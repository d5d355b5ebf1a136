/* erase: removes all data about a person or a value from this node. */
#ifndef NODE_ERASE_H
#define NODE_ERASE_H

#include "crypto/agency.h"
#include "node/control/requests_ledger.h"
#include "node/engine/runtime/state.h"

struct client;
struct engine;

/* A client's pending request for an erasure. */
struct erasure_asked {
    /* the encoded erasure request, kept while it waits for another job that rewrites the store's pages to finish */
    struct buf request;
    uint64_t own_end; /* the number of this node's next log entry when the request was carried out; 0: it was not */
};
CLIENT_STATE(erasure_asked);

/* Is the item of this block within the bound? */
bool ledger_erase_covers(struct engine *engine, struct erasure_bound bound, const uint8_t node_id[static NODE_ID_BYTES],
                         uint64_t seq, const struct item *item);
enum err ledger_erase_go_on(struct engine *engine, struct client *client) MUST_USE;
void ledger_erase_left(struct engine *engine, struct client *client);

#endif
