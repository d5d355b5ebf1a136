/* chains: what the mesh has told of pinned agencies beyond their cards: longer chains, and rivals that contradict them. Unlike a
   card, such a chain confirms no node. Meta keys "chain/AGENCY" and "rival/AGENCY". */
#ifndef NODE_CHAINS_H
#define NODE_CHAINS_H

#include "gossip/codec/schema.h"
#include "node/engine/runtime/runtime.h"

struct heard_chain {
    uint8_t agency[CHAIN_NAME_BYTES]; /* the start of its id */
    bool rival;
    struct bytes chain;
};
SCHEMA_FOR(heard_chain);

void chains_keep(struct store_batch *batch, const uint8_t agency[static CHAIN_NAME_BYTES], bool rival, struct bytes chain);
/* An agency that is pinned again later starts from the card that is pinned then. */
void chains_forget(struct engine *engine, const uint8_t agency[static CHAIN_NAME_BYTES]);
enum err chains_load(struct engine *engine) MUST_USE; /* into the core, after the cards */

/* A new node gets them from its sibling, or it would seal to nodes that were revoked since their agency was pinned. */
typedef void chains_visit(void *context, const struct heard_chain *heard);
enum err chains_each(struct engine *engine, chains_visit *visit, void *context) MUST_USE;
enum err chains_adopt(struct engine *engine, struct store_batch *batch, struct bytes record) MUST_USE;

#endif
