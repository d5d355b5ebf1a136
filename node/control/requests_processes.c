/* The field tables (schemas) by which the request and reply bodies of requests_processes.h are encoded and decoded. */
#include "node/control/requests_processes.h"

#include "gossip/codec/schema_table.h"

SCHEMA_SHORT(ask_watch, 0, NULL, UINT(files));
SCHEMA(told_newest, UINT(cursor), UINT(added_us), UINT(gone));
SCHEMA(ask_keep, STR(who, 1, TOKENS_NAME_BYTES_MAX), STR(number), UINT(asked_ms), BIN(document, 0, CONTROL_KEPT_BYTES_MAX));
SCHEMA(ask_kept, STR(who, 1, TOKENS_NAME_BYTES_MAX), STR(number));
SCHEMA(ask_hook_tell, WORD("tell"), BIN(document), UINT(hooks), UINT(failing));
SCHEMA(told_hook, UINT(number), STR(name));
SCHEMA(told_reload, UINT(hooks), BOOL(changed));
