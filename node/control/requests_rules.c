/* The tables of the request bodies of requests_rules.h. */
#include "node/control/requests_rules.h"

#include "gossip/codec/schema_table.h"

SCHEMA(ask_rules, STR(verb), UINTS(cursors));
