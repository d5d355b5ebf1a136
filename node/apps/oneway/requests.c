#include "node/apps/oneway/requests.h"

#include "gossip/codec/schema_table.h"

SCHEMA(ask_parcel_key, WORD("key"), STR(name), BOOL(replace));
SCHEMA(ask_parcel_next, WORD("next"), BOOL(all), UINT(lost));
SCHEMA(told_parcel, UINT(series), UINT(number), UINT(objects), UINT(unconfirmed), BOOL(more));
SCHEMA(ask_parcel_trust, WORD("trust"), STR(name), BIN(file), UINT(silent_ms));
SCHEMA(ask_parcel_put, WORD("put"), UINT(offset), BIN(piece), BOOL(last));
SCHEMA(told_parcel_read, UINT(outcome, 0, PARCEL_OUTCOMES - 1), UINT(stored), UINT(removed));
