/* The field tables (schemas) by which the request bodies of requests_reach.h are encoded and decoded. */
#include "node/control/requests_reach.h"

#include "gossip/codec/schema_table.h"
#include "gossip/records/marks.h"

SCHEMA(ask_planned, WORD("planned"), STR(recipients), UINT(tlp, TLP_CLEAR, TLP_RED), STR(type, 0, ITEM_TYPE_BYTES_MAX),
       BIN(marks, 0, MARKS_BYTES_MAX));
