/* Matters of lists: an edition that was not taken, and own nodes that are too old for kept lists. */
#include "node/engine/editions/edition.h"

#include "gossip/records/features.h"
#include "node/engine/memory/siblings.h"
#include "node/engine/runtime/runtime.h"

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

static void older_tell(const struct engine *engine, const struct matter_visitor *visitor) {
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++) {
        struct matter matter = {.source = secrecy_of_agency()};
        const uint8_t *node_id = sibling_at(engine, i);
        char hex[9];
        if (!node_id || !sibling_lacks(engine, node_id, FEATURE_LISTS)) continue;
        hex_encode(hex, bytes_of(node_id, 4));
        matter_id(&matter, MATTER_DELIVERY, "kept-%s", hex);
        matter_cause(
            &matter, "sibling.kept",
            "this agency's node %s runs an earlier release, and gets nothing that is stored with --to self: upgrade it, and "
            "publish those files again",
            hex);
        matter_command(&matter, "comity peers");
        visitor->visit(visitor->context, &matter);
    }
}

void edition_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct list_rows *lists = list_rows_of(engine);
    bool kept = false;
    for (size_t i = 0; i < lists->count; i++) {
        kept = kept || list_kept(lists->rows[i].id);
        if (lists->rows[i].fault[0]) fault_tell(&lists->rows[i], visitor);
    }
    if (kept) older_tell(engine, visitor);
}
