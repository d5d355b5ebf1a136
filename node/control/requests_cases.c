/* The field tables (schemas) by which the request and reply bodies of requests_cases.h are encoded and decoded. */
#include "node/control/requests_cases.h"

#include "gossip/codec/schema_table.h"
#include "gossip/records/item.h"

SCHEMA(ask_case_open, WORD("open"), STR(name), UINT(tlp, 0, TLP_RED), STR(text), STR(purpose), STR(legal_basis),
       UINT(retain_until_ms));
SCHEMA_SHORT(ask_case_add, 3, NULL, WORD("add"), STR(name), BINS(items), BOOL(exported));
SCHEMA(ask_case_records, WORD("records"), STR(name), STR(value), UINT(after), BOOL(encoded), BOOL(one));
SCHEMA(ask_case_export, WORD("export"), STR(name), UINT(after), NAMES(records, 1, ITEM_ID_BYTES_MAX),
       NAMES(without, 1, ITEM_ID_BYTES_MAX), BOOL(earlier), UINT(form, CASE_EXPORT_PREVIEW, CASE_EXPORT_RECORDS), STR(mark, 0, 32),
       STR(language, 0, 35));
SCHEMA_SHORT(told_own_record, 4, NULL, UINT(number), UINT(changed_ms), BOOL(exact), BIN(encoded), BOOL(earlier));
SCHEMA_OF(ask_case_revise, ask_case_add, WORD("revise"), STR(name), BINS(items));
SCHEMA(ask_case_amend, WORD("amend"), STR(name), STR(id), BIN(item));
SCHEMA(ask_case_tie, WORD("tie"), STR(name), UINT(kind, CASE_TIE_NONE, CASE_TIE_GROUP), STR(id), STR(author));
