#include "node/control/requests_constituents.h"

#include "gossip/codec/schema_table.h"

SCHEMA(ask_constituents, WORD("list"), STR(name), STR(search), UINT(from), UINT(limit, 0, CONSTITUENTS_PAGE_MAX));
SCHEMA(ask_constituent, STR(verb), STR(name), STR(networks), STR(asns), STR(domains), STR(sector), STR(contact), STR(language));
SCHEMA(ask_constituents_put, WORD("put"), RECORDS(rows, ask_constituent));
SCHEMA(ask_portal_page, WORD("page"), STR(link), UINT(most, 0, PORTAL_TABLE_MAX));
SCHEMA(ask_portal_answer, WORD("answer"), STR(link), BOOL(disowns), UINTS(keys));
