/* store_charge: rows that the engine derives from a partner's objects count towards that partner's share of the disk. */
#ifndef NODE_STORE_CHARGE_H
#define NODE_STORE_CHARGE_H

#include "node/store/store.h"

/* Adds to the `object_bytes` of the node's usage; a negative number gives them back. */
void store_batch_charge(struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], int64_t bytes);

#endif
