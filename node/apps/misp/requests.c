#include "node/apps/misp/requests.h"

#include "gossip/codec/schema_table.h"
#include "node/formats/filter/filter.h"

SCHEMA(misp_choice, UINT(tlp_max, 0, TLP_RED), UINT(kinds), STR(type, 0, ITEM_TYPE_BYTES_MAX), STR(author),
       STR(filter, 0, FILTER_BYTES_MAX), STR(subscription));
SCHEMA_SHORT(ask_misp_feed, 9, NULL, UINT(file, MISP_FEED_NOTHING, MISP_FEED_VALUES), UINT(after), FIXED_OR_EMPTY(uuid),
             UINT(wait_ms), BOOL(others), BOOL(published), UINT(distribution, 0, 3), RECORD(choice, misp_choice), UINT(api, 0, 127),
             UINT(kinds));
SCHEMA_SHORT(told_misp_feed, 3, NULL, UINT(after), BOOL(more), BOOL(current), UINT(stamp_s));
SCHEMA(ask_guest_known, WORD("known"), BIN(uuids, 0, MISP_GUEST_KNOWN_MAX *UUID_BYTES));
SCHEMA(ask_guest_delivered, WORD("delivered"), FIXED_OR_EMPTY(uuid), UINT(ways), UINT(stamp_s));
SCHEMA(ask_misp_search, UINT(kind, 0, 2), BIN(address), BIN(body), UINT(now_s), UINT(after.time_s), UINT(after.event),
       UINT(after.cursor), UINT(after.attribute), UINT(skip), UINT(take), BOOL(waited));
SCHEMA(told_misp_search, UINT(after.time_s), UINT(after.event), UINT(after.cursor), UINT(after.attribute), UINT(skipped),
       UINT(taken), UINT(reported), BOOL(more), BOOL(current));
