/* The field tables (schemas) by which the request bodies of requests_hits.h are encoded and decoded. */
#include "node/apps/hits/requests.h"

#include "gossip/codec/schema_table.h"

SCHEMA(ask_hit, WORD("ask"), STR(case_name), STRS(values), STRS(partners), UINT(wait_ms, 0, HIT_WAIT_MS_MAX));
SCHEMA(ask_hit_list, WORD("list"), STR(case_name), UINT(mode, LISTING_NONE, LISTING_COVERT), STRS(partners));
SCHEMA(ask_hit_check, WORD("check"), FIXED(id), FIXED(node_id), BIN(points, 0, HIT_POINTS_MAX *VOPRF_POINT_BYTES));
SCHEMA(ask_offer, STR(verb), STR(group), STR(filter, 0, OFFER_FILTER_BYTES_MAX), UINT(label_max, TLP_NONE, TLP_RED), BOOL(internal),
       STRS(cases));
SCHEMA(ask_alarm, STR(verb), STR(group), UINT(label_max, TLP_NONE, TLP_RED));
SCHEMA(ask_community, WORD("community"), STR(group), STRS(values));
SCHEMA(ask_answers, WORD("answers"), STR(id), UINT(wait_ms, 0, HIT_WAIT_MS_MAX));
