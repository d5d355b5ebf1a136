#include "node/control/requests_evidence.h"

#include "gossip/codec/schema_table.h"

SCHEMA(ask_standing_hold, WORD("stand"), STR(order), STR(what), UINT(scope, HOLD_FILTER, HOLD_SUBJECT));
SCHEMA(ask_preserve, WORD("preserve"), STR(id), STR(hold.order), STR(hold.what), UINT(hold.scope, HOLD_FILTER, HOLD_SUBJECT),
       UINT(period_ms, 0, 366ull * 24 * 3600 * 1000));
