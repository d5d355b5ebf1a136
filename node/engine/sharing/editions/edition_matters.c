/* Matters of lists: an edition that was not taken, and own nodes that are too old for kept lists. */
#include "node/engine/sharing/editions/edition.h"

#include "node/engine/base/memory/siblings.h"
#include "node/engine/base/runtime/runtime.h"

static void fault_tell(const struct list_row *row, const struct matter_visitor *visitor) {
    struct matter matter = {.source = secrecy_of_agency(), .since_ms = row->fault_ms};
    char hex[9];
    hex_encode(hex, bytes_of(row->id.bytes, 4));
    matter_id(&matter, MATTER_PROBLEM, "edition-%s-%llu", hex, (unsigned long long)(row->fault_ms / 1000));
    matter_cause(&matter, "edition.refused", "the list %s stays as it was, because an edition was not taken: %s", row->name,
                 row->fault);
    if (row->fetched)
        matter_command(&matter, "comity fetch list");
    else
        matter_command(&matter, "comity publish FILE --edition %s --to %s --dry-run", row->name,
                       list_kept(row->id) ? LIST_SELF : "NAMES");
    visitor->visit(visitor->context, &matter);
}

void edition_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct list_rows *lists = list_rows_of(engine);
    for (size_t i = 0; i < lists->count; i++)
        if (lists->rows[i].fault[0]) fault_tell(&lists->rows[i], visitor);
}
