/* The field tables (schemas) by which the request and reply bodies of requests_ledger.h are encoded and decoded. */
#include "node/control/requests_ledger.h"

#include "gossip/codec/schema_table.h"

SCHEMA(ask_ledger, UINT(part, LEDGER_ROWS, LEDGER_WITNESSES), UINT(from), UINT(until));
SCHEMA(told_ledger_row, UINT(number), BIN(row), UINT(row_state, 0, DISCLOSURE_DAMAGED), UINT(details_state, 0, DISCLOSURE_DAMAGED),
       BIN(written), BIN(salt), BIN(details));
SCHEMA_OF(told_disclosed, told_ledger_row, UINT(number), BIN(row), UINT(row_state, 0, DISCLOSURE_DAMAGED),
          UINT(details_state, 0, DISCLOSURE_DAMAGED), BIN(written), BIN(salt), BIN(details), UINT(gone));
SCHEMA(told_ledger_head, BIN(head));
SCHEMA(told_ledger_block, UINT(seq), FIXED(node_id), FIXED(root));
SCHEMA(ask_disclosed, UINT(from), UINT(until), UINT(since_ms), UINT(until_ms), BIN(to, 0, AGENCY_ID_BYTES));
SCHEMA(told_held, UINT(cursor), STR(author), FIXED(agency_id), FIXED(node_id), UINT(seq), UINT(arrived_ms), BIN(encoded));
SCHEMA_SHORT(ask_erase, 3, NULL, RECORDS(values, observable), UINTS(rows), STR(reason, 1, 1000), UINTS(cursors),
             UINT(bound.before_ms), UINT(bound.own_end));
SCHEMA(told_erased, UINT(others), UINT(rows), UINT(waited), UINT(statuses), UINT(records));
SCHEMA(ask_erase_for_node, FIXED(id), FIXED(node_id), UINT(since_ms), STR(by), STR(value, 1, ITEM_VALUE_BYTES_MAX), STR(reason));
