#include "gossip/statements/permit.h"

#include "gossip/codec/schema_table.h"

SCHEMA_OF(permit_ask, permit, IS(1), NAME(object_id, 1, ITEM_ID_BYTES_MAX), FIXED(node_id), UINT(seq, 1),
          UINT(index, 0, BLOCK_ITEMS_MAX - 1), FIXED(leaf), FIXED(reader), STR(reason, 0, PERMIT_REASON_BYTES_MAX));
SCHEMA_OF(permit_grant, permit, IS(1), NAME(object_id, 1, ITEM_ID_BYTES_MAX), FIXED(leaf), FIXED(grantee), FIXED(reader),
          UINT(until_ms), UINT(codes, 0, PERMIT_CODES_MAX));
SCHEMA_OF(permit_denial, permit, IS(1), NAME(object_id, 1, ITEM_ID_BYTES_MAX), FIXED(leaf), FIXED(reader),
          STR(reason, 0, PERMIT_REASON_BYTES_MAX));
SCHEMA_OF(permit_withdrawal, permit, IS(1), NAME(object_id, 1, ITEM_ID_BYTES_MAX), FIXED(leaf), FIXED(grantee), FIXED(reader),
          NAME(grant_id, 1, ITEM_ID_BYTES_MAX), BOOL(heard), STR(reason, 0, PERMIT_REASON_BYTES_MAX));
