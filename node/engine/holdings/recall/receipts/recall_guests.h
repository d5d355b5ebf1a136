/* recall_guests: how far guests have come with a recall, by what they have fetched (objects/guest_fetched.h). */
#ifndef NODE_RECALL_GUESTS_H
#define NODE_RECALL_GUESTS_H

#include "node/engine/holdings/objects/guest_fetched.h"
#include "node/engine/holdings/recall/receipts/receipts.h"

/* Visits the guests to which a recalled item of this agency's block was addressed. */
enum err recall_guests(struct engine *engine, struct own_block block, recall_reader_visit *visit, void *context);
/* The worst state of any guest of this node, in a recall of any agency's block. `recall` may be null, once that is stored. What
   cannot be read counts as held. */
enum guest_hold recall_guests_hold(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                                   const struct recall *recall);
/* Is the reader a guest that has a recalled version of this object again, through another publication? Reads pages. */
bool recall_guest_keeps(struct engine *engine, const struct recall_reader *reader, struct bytes id);
#define RECALL_GUEST_KEEPS "kept: another publication"

#endif
