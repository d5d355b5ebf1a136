#include "gossip/statements/renewal.h"

#include "gossip/codec/schema_table.h"

SCHEMA_SHORT(renewal, 4, NULL, IS(1), UINT(seq), UINT(listed_ms), BIN(items, 1, BLOCK_ITEMS_MAX / 8), FIXED_OR_EMPTY(node_id));
