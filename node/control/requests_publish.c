/* The field tables (schemas) by which the request and reply bodies of requests_publish.h are encoded and decoded. */
#include "node/control/requests_publish.h"

#include "gossip/codec/schema_table.h"
#include "gossip/records/list_id.h"

SCHEMA_SHORT(ask_publish, 3, NULL, UINT(tlp, 0, TLP_RED), BOOL(to_all), STRS(recipients), STR(own_source),
             UINT(exit, 0, POLICY_METRICS - 1), UINT(labels), STR(who, 0, TOKENS_NAME_BYTES_MAX), BOOL(scope.only),
             OWN(scope, scope), STR(list, 0, LIST_NAME_BYTES_MAX), UINT(valid_for_ms), UINT(earlier, 0, EARLIER_KEEP),
             BOOL(recalled_too));
SCHEMA_SHORT(ask_edition, 5, NULL, UINT(count), UINT(retracted), UINT(unreadable), BOOL(cut), BOOL(certain), BOOL(partial));
SCHEMA(told_item, UINT(index), UINT(err), STR(rule), STR(reason));
SCHEMA_SHORT(ask_recall, 4, NULL, UINT(cause), STR(reason, 1), BOOL(dry_run), STRS(ids), UINTS(cursors),
             BIN(kept, 0, LIST_ID_BYTES));
