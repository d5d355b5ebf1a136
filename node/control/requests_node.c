/* The field tables (schemas) by which the request and reply bodies of requests_node.h are encoded and decoded. */
#include "node/control/requests_node.h"

#include "gossip/codec/schema_table.h"

SCHEMA(ask_held_values, WORD("values"), UINT(number), UINT(after));
SCHEMA(told_quarantine, UINT(number), BOOL(more));
SCHEMA(ask_chain, BIN(chain), BIN(prekeys));
SCHEMA(ask_entry, BIN(node_id), BOOL(last), UINT(seq));
SCHEMA_SHORT(told_entry, 3, NULL, FIXED(node_id), UINT(seq), FIXED(id), UINT(before_ms), UINT(complete_nodes));
SCHEMA_SHORT(ask_trust, 0, NULL, STR(name, 0, TRUST_NAME_BYTES_MAX));
SCHEMA(ask_invite, WORD("make"), STR(as), STR(address), BOOL(accepted), STRS(partners));
SCHEMA(ask_join, WORD("join"), STR(code, 0, 1024), STR(as));
SCHEMA(ask_join_accept, WORD("join-accept"), STR(fingerprint), BOOL(alone));
SCHEMA(ask_introduce, WORD("introduce"), STR(agency), STR(note), STRS(readers));
SCHEMA(ask_preshared, WORD("preshared"), STR(agency), BIN(key));
SCHEMA(ask_matters, WORD("list"), STR(kind), UINT(limit), UINT(place), STR(id));
SCHEMA(told_matters, BOOL(more), UINT(place), CHARS(id));
