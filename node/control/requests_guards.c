#include "node/control/requests_guards.h"

#include "gossip/codec/schema_table.h"

SCHEMA(ask_period, WORD("transfers"), UINT(since_ms), UINT(until_ms));
