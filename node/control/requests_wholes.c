/* The tables of the request bodies of requests_wholes.h. */
#include "node/control/requests_wholes.h"

#include "gossip/codec/schema_table.h"
#include "gossip/statements/permit.h"

SCHEMA(ask_whole, STR(verb), STR(id, 0, ITEM_ID_BYTES_MAX), STR(note), STRS(readers), STRS(objects), STR(other), UINT(until_ms),
       UINT(codes, 0, PERMIT_CODES_MAX), UINT(after));
SCHEMA(ask_outgoing, STR(verb), STR(id, 0, ITEM_ID_BYTES_MAX), STR(author), STR(to), BOOL(whole), BOOL(texts), BOOL(files));
SCHEMA(told_whole_export, UINT(after), UINT(count), UINT(objects), UINT(missing));
SCHEMA(ask_known, STR(verb), STRS(texts), UINT(after));
