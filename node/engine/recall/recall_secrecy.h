/* recall_secrecy: the access restrictions of the objects that this node recalled, kept after the objects are gone. They decide who
   sees a recall's reason, readers and receipts. A lost node's block is named by a local number (lost_recall.h). */
#ifndef NODE_RECALL_SECRECY_H
#define NODE_RECALL_SECRECY_H

#include "node/control/secrecy.h"
#include "node/store/store.h"

struct engine;

/* Adds the access restrictions in `source` to those stored for the block's recall. */
void recall_secrecy_keep(struct engine *engine, struct store_batch *batch, uint64_t block, struct secrecy source);
/* Returns the access restrictions of a block's recall; secrecy_unknown() if an earlier release made the recall. */
struct secrecy recall_secrecy(struct engine *engine, uint64_t block);
/* The combined access restrictions of all versions of this agency's object, whether they are stored or were recalled by this
   node. */
struct secrecy recall_secrecy_of_id(struct engine *engine, struct bytes id);

/* The node `node_id` got an object of the recalled block from the agency `via`. Must the recall's status omit that node's name,
   because its agency may be a fellow member of a hidden group? */
bool recall_conceals(struct engine *engine, uint64_t block, const uint8_t node_id[static NODE_ID_BYTES],
                     const uint8_t via[static AGENCY_ID_BYTES]);

#endif
