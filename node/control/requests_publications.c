/* The tables of the request bodies of requests_publications.h. */
#include "node/control/requests_publications.h"

#include "gossip/codec/schema_table.h"
#include "gossip/records/item.h"
#include "gossip/records/item.h"

SCHEMA(ask_publications, WORD("list"), STR(side, 0, 16), STR(words, 0, 1024), UINT(before), UINT(limit));
SCHEMA(ask_publication, WORD("show"), STR(id, 0, ITEM_ID_BYTES_MAX), STR(author, 0, 256), UINT(offset), UINT(limit));
SCHEMA(ask_whole_recall, STR(id, 0, ITEM_ID_BYTES_MAX), STR(reason), BOOL(erasure), BOOL(dry_run));
SCHEMA(ask_event, STR(verb), FIXED(uuid), UINT(timestamp), UINT(source), BOOL(draft), BOOL(certain), BOOL(continued), BIN(uuids));
SCHEMA(ask_ids, STR(verb), STRS(ids));
SCHEMA(ask_linked, WORD("linked"), NAMES(ids, 1, ITEM_ID_BYTES_MAX));
