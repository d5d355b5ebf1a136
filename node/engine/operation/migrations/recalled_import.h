/* recalled_import: makes facts, once, of the recalls and receipts that a store of format 3 or earlier kept for its own node. */
#ifndef NODE_RECALLED_IMPORT_H
#define NODE_RECALLED_IMPORT_H

#include "crypto/agency.h"

struct engine;

/* Call it at the start. `node_id`: the node that wrote the store. */
enum err recalled_import(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);

#endif
