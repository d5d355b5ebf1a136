/* The tables of the request bodies of requests_privacy.h. */
#include "node/control/requests_privacy.h"

#include "gossip/codec/schema_table.h"

SCHEMA(ask_privacy_find, WORD("find"), STR(name), BOOL(here), BOOL(erasing));
SCHEMA(ask_privacy, STR(verb), STR(value, 1, ITEM_VALUE_BYTES_MAX), UINTS(cursors), UINTS(records), STRS(marks, 16, 16),
       UINT(label, 0, TLP_RED), STR(reason, 0, 1000));
