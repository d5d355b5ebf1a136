#include "gossip/statements/renewal.h"

#include "gossip/codec/schema_table.h"

SCHEMA(renewal, IS(1), UINT(seq), UINT(listed_ms), BIN(items, 1, BLOCK_ITEMS_MAX / 8));
