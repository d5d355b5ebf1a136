#include "node/apps/misp/requests.h"

#include "gossip/codec/schema_table.h"
#include "node/formats/filter/filter.h"

SCHEMA(misp_choice, UINT(tlp_max, 0, TLP_RED), UINT(kinds), STR(type, 0, ITEM_TYPE_BYTES_MAX), STR(author),
       STR(filter, 0, FILTER_BYTES_MAX), STR(subscription));
SCHEMA(ask_misp_feed, UINT(file, MISP_FEED_NOTHING, MISP_FEED_EVENT), UINT(after), FIXED_OR_EMPTY(uuid), UINT(wait_ms),
       BOOL(others), BOOL(published), UINT(distribution, 0, 3), RECORD(choice, misp_choice), UINT(api, 0, 127));
SCHEMA(told_misp_feed, UINT(after), BOOL(more), BOOL(current));
SCHEMA(ask_misp_search, UINT(kind, 0, 2), BIN(address), BIN(body), UINT(now_s), UINT(after.time_s), UINT(after.event),
       UINT(after.cursor), UINT(after.attribute), UINT(skip), UINT(take), BOOL(waited));
SCHEMA(told_misp_search, UINT(after.time_s), UINT(after.event), UINT(after.cursor), UINT(after.attribute), UINT(skipped),
       UINT(taken), UINT(reported), BOOL(more), BOOL(current));
