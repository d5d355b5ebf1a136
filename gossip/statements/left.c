#include "gossip/statements/left.h"

#include "gossip/codec/schema_table.h"
#include "gossip/records/item.h"

SCHEMA(left_told, IS(1), UINT(at_ms), STRS(ids, 1, ITEM_ID_BYTES_MAX));
