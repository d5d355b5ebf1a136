/* The field tables (schemas) by which the request and reply bodies of requests_objects.h are encoded and decoded. */
#include "node/control/requests_objects.h"

#include "gossip/codec/schema_table.h"
#include "node/formats/stix/paired.h"
#include "node/formats/values/tlsprint.h"

SCHEMA(ask_held, UINT(after), BOOL(all));
SCHEMA(ask_blocklist, UINT(kinds), UINT(position));
LAYOUT(blocklist_change, U64(key), U8(value.kind, 1, OBSERVABLE_KIND_COUNT - 1), BIN16(value.value, 0, ITEM_VALUE_BYTES_MAX));
SCHEMA(told_blocklist, UINT(count), UINT(position), BOOL(reset), BOOL(more));
SCHEMA(ask_listing, STR(format, 0, 32), UINT(kinds), STR(filter, 0, FILTER_BYTES_MAX), STR(subscription), BOOL(scored),
       UINT(stamp));
SCHEMA(listed_row, UINT(value.kind, 1, OBSERVABLE_KIND_COUNT - 1), BIN(value.value, 0, ITEM_VALUE_BYTES_MAX),
       BIN(pair, 0, PAIRED_REST_BYTES_MAX), BIN(id, 0, ITEM_ID_BYTES_MAX), BIN(author), BIN(marks), UINT(tlp, 0, TLP_RED),
       UINT(print, 0, TLSPRINT_COUNT - 1), UINT(score, 0, 100), UINT(modified_ms), UINT(arrived_ms), UINT(valid_until_ms));
SCHEMA(told_listed, UINT(stamp), UINT(until_ms));
SCHEMA(ask_get, STR(id, 0, ITEM_ID_BYTES_MAX), STR_OR_NIL(author));
SCHEMA_SHORT(ask_feed, 6, NULL, UINT(after), BOOL(follow), STR_OR_NIL(type, 0, ITEM_TYPE_BYTES_MAX), UINT(tlp_max, 0, TLP_RED),
             STR_OR_NIL(author), UINT(limit), UINT(exit, POLICY_LOCAL, POLICY_CONSOLE), STR(filter, 0, FILTER_BYTES_MAX),
             STR(subscription), UINT(rules, 0, 3), STR(event, 0, 36));
SCHEMA_SHORT(ask_page, 9, NULL, UINT(after), UINT(after_us), UINT(labels), UINT(versions), UINT(limit),
             UINT(exit, POLICY_LOCAL + 1, POLICY_METRICS), STR(who, 0, TOKENS_NAME_BYTES_MAX), STRS(types, 0, ITEM_TYPE_BYTES_MAX),
             STRS(ids, 0, ITEM_ID_BYTES_MAX), BOOL(scope.only), OWN(scope, scope));
SCHEMA(told_page_end, UINT(count), UINT(after), BOOL(more));
SCHEMA(ask_why, STR(id, 0, ITEM_ID_BYTES_MAX), STR(to));
SCHEMA(ask_meant, STR(text, 1, ITEM_VALUE_BYTES_MAX), UINT(from), RECORDS_BEHIND(values, observable));
SCHEMA(ask_subscription_add, WORD("add"), STR(name), STR(filter, 0, FILTER_BYTES_MAX), UINT(tlp_max, 0, TLP_RED),
       UINT(exit, POLICY_LOCAL, POLICY_CONSOLE), BOOL(from_start));
SCHEMA(ask_subscription_rewind, WORD("rewind"), STR(name), UINT(cursor));
SCHEMA_SHORT(ask_subscription_list, 1, NULL, WORD("list"), STR(after));
SCHEMA(ask_subscription_test, WORD("test"), STR(name), STR(filter, 0, FILTER_BYTES_MAX), UINT(limit, 0, 10000));
