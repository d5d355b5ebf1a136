/* list_rows: this agency's lists, as all its nodes know them. node/engine/base/memory/list_facts.h keeps the rows current. */
#ifndef NODE_LIST_ROWS_H
#define NODE_LIST_ROWS_H

#include "gossip/records/list_id.h"
#include "node/engine/base/runtime/state.h"

#define LIST_AUTHOR_PREFIX "list:"
#define LIST_FAULT_BYTES   200

struct list_row {
    uint64_t time_ms; /* of the row's last change; it stands first, so that the latest row wins */
    struct list_id id;
    char name[LIST_NAME_BYTES_MAX + 1];
    uint64_t count;               /* objects in the last edition that was taken */
    char fault[LIST_FAULT_BYTES]; /* why a later edition was not taken; "": none was refused */
    uint64_t fault_ms;            /* when the first such edition came */
    bool fetched;                 /* a fetch process has written to it, so no person has seen all that it has */
    /* Not stored: */
    char author[LIST_NAME_BYTES_MAX + 1]; /* the name of a kept list as an author; no longer than an agency's */
};

struct list_rows {
    struct list_row *rows;
    size_t count, capacity;
};
MODULE_STATE(list_rows);

/* Null: it is not known. Valid until a list is added. */
const struct list_row *list_row_find(const struct engine *engine, struct list_id list);
/* Is this author the agency itself, or a list that it keeps? */
bool author_is_ours(const struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES]);

#endif
