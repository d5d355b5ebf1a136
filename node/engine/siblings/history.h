/* history: does this node lack objects of its agency? Those that were published before its keys were known are sealed only to the
   agency's older nodes. So each node tells its siblings when it stored its first item, and names a block of objects that it has
   read. A node that cannot open an older sibling's block lacks objects. A node restored from a backup has them. */
#ifndef NODE_HISTORY_H
#define NODE_HISTORY_H

#include "crypto/agency.h"
#include "node/engine/runtime/module.h"
#include "node/engine/runtime/state.h"

#define HISTORY_BLOCK_BYTES (NODE_ID_BYTES + 8)

struct history {
    uint8_t block[HISTORY_BLOCK_BYTES]; /* the author node and number of the first block with objects since the start */
    uint64_t cursor;                    /* of an object in it */
    bool known;
    bool due; /* the siblings are still to be told of `block` */
};
MODULE_STATE(history);

void history_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void history_tell(struct engine *engine);
/* When this own node stored its first item; UINT64_MAX: it has not said so. */
uint64_t history_since(const struct engine *engine, const uint8_t *node_id);
/* Returns the time before which this node lacks the agency's objects; *holder is set to a sibling node that has those older
   objects. UINT64_MAX: this node has no objects yet; 0: it is not known to lack any. */
uint64_t history_lacks(struct engine *engine, const uint8_t **holder);
/* The same time, if a revoked node had such objects. This node may have got them back from their readers since. */
uint64_t history_lost(struct engine *engine);

#endif
