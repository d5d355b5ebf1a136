#include "node/control/requests_misp.h"

#include "gossip/codec/schema_table.h"
#include "node/formats/filter/filter.h"

SCHEMA(misp_choice, UINT(tlp_max, 0, TLP_RED), UINT(kinds), STR(type, 0, ITEM_TYPE_BYTES_MAX), STR(author),
       STR(filter, 0, FILTER_BYTES_MAX), STR(subscription));
SCHEMA(ask_misp_feed, UINT(file, MISP_FEED_NOTHING, MISP_FEED_EVENT), UINT(after), FIXED_OR_EMPTY(uuid), UINT(wait_ms),
       BOOL(others), BOOL(published), UINT(distribution, 0, 3), RECORD(choice, misp_choice));
SCHEMA(told_misp_feed, UINT(after), BOOL(more), BOOL(current));
