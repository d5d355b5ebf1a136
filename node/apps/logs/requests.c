/* The field tables (schemas) by which the request and reply bodies of requests_observed.h are encoded and decoded. */
#include "node/apps/logs/requests.h"

#include "gossip/codec/schema_table.h"

SCHEMA(ask_observed_start, WORD("start"), STR(purpose), UINT(days));
SCHEMA(told_observed_day, UINT(day), FIXED(key));
SCHEMA(ask_observed_put, WORD("put"), UINT(day), BIN(fingerprints));
SCHEMA(ask_observed_place, WORD("place"), BIN(start));
SCHEMA(ask_observed_read, WORD("read"), UINT(day), BIN(start), UINT(at));
SCHEMA(ask_observed_tell, WORD("tell"), UINT(value.kind), BIN(value.value), UINT(count));
