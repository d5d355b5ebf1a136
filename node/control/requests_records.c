/* The field tables (schemas) by which the request and reply bodies of requests_cases.h are encoded and decoded. */
#include "node/control/requests_records.h"

#include "gossip/codec/schema_table.h"
#include "gossip/records/item.h"

SCHEMA_SHORT(ask_case_add, 3, NULL, WORD("add"), STR(name), BINS(items), BOOL(exported));
SCHEMA(ask_case_records, WORD("records"), STR(name), STR(value), UINT(after), BOOL(encoded), BOOL(one));
SCHEMA_SHORT(told_own_record, 4, NULL, UINT(number), UINT(changed_ms), BOOL(exact), BIN(encoded), BOOL(earlier));
SCHEMA_OF(ask_case_revise, ask_case_add, WORD("revise"), STR(name), BINS(items));

SCHEMA(ask_case_open, WORD("open"), STR(name), UINT(tlp, 0, TLP_RED), STR(text), STR(purpose), STR(legal_basis),
       UINT(retain_until_ms));
