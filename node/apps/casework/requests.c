#include "node/apps/casework/requests.h"

#include "gossip/codec/schema_table.h"
#include "gossip/records/item.h"

SCHEMA(ask_case_amend, WORD("amend"), STR(name), STR(id), BIN(item));
SCHEMA(ask_case_tie, WORD("tie"), STR(name), UINT(kind, CASE_TIE_NONE, CASE_TIE_GROUP), STR(id), STR(author));
SCHEMA(ask_case_export, WORD("export"), STR(name), UINT(after), NAMES(records, 1, ITEM_ID_BYTES_MAX),
       NAMES(without, 1, ITEM_ID_BYTES_MAX), BOOL(earlier), UINT(form, CASE_EXPORT_PREVIEW, CASE_EXPORT_RECORDS), STR(mark, 0, 32),
       STR(language, 0, 35));
