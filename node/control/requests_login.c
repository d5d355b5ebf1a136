/* The field tables (schemas) by which the bodies of requests_login.h are encoded and decoded. */
#include "node/control/requests_login.h"

#include "gossip/codec/schema_table.h"

SCHEMA(ask_enrol, WORD("enrol"), STR(code), STR(address), FIXED(key));
