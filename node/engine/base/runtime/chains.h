/* chains: what the mesh has told of pinned agencies beyond their cards: longer chains, and rivals that contradict them. Unlike a
   card, such a chain confirms no node. Meta keys "chain/AGENCY" and "rival/AGENCY". */
#ifndef NODE_CHAINS_H
#define NODE_CHAINS_H

#include "node/engine/base/runtime/runtime.h"

void chains_keep(struct store_batch *batch, const uint8_t agency[static CHAIN_NAME_BYTES], bool rival, struct bytes chain);
/* An agency that is pinned again later starts from the card that is pinned then. */
void chains_forget(struct engine *engine, const uint8_t agency[static CHAIN_NAME_BYTES]);
enum err chains_load(struct engine *engine); /* into the core, after the cards */

#endif
