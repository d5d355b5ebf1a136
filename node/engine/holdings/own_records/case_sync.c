#include "node/engine/holdings/own_records/case_sync.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/memory/siblings.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/say.h"
#include "node/engine/base/runtime/runtime.h"

#include <sys/param.h>

#define BUNDLE_BYTES_MAX (CASE_BODY_BYTES_MAX + 64 * 1024)
#define QUEUED_MAX       32   /* messages for one node; few, so that erased rows do not wait in the queue of a node that has left */
#define REST_MS          1000 /* sums are compared when no row has changed for this long */
#define PAUSE_MS         2000
#define PAUSE_MS_MAX     3600000
#define BEHIND_MS        3600000 /* a node that lacks rows for this long is an open matter */

SCHEMA(case_sums, IS(1), BOOL(asks), BIN(sums, CASE_SUMS * 8, CASE_SUMS * 8));
SCHEMA(case_part, IS(1), UINT(bundle), UINT(offset, 0, BUNDLE_BYTES_MAX), UINT(size, 1, BUNDLE_BYTES_MAX),
       BIN(text, 1, CASE_PART_BYTES));

/* One of the two tables, with its exchange. */
struct table {
    struct case_rows *rows;
    struct case_sync *sync;
    const char *sums_type, *rows_type;
    uint64_t start; /* its rows have the numbers above this */
};

static struct table table_of(const struct engine *engine, bool tags) {
    if (tags) return (struct table){tag_rows_of(engine), tag_sync_of(engine), TAG_SUMS_TYPE, TAG_ROWS_TYPE, CASE_TAGS_AFTER};
    return (struct table){case_rows_of(engine), case_sync_of(engine), CASE_SUMS_TYPE, CASE_ROWS_TYPE, 0};
}

/* --- sending --- */

static bool sums_say(struct engine *engine, struct table table, struct store_batch *batch, const uint8_t *node_id, bool asks) {
    uint8_t packed[CASE_SUMS * 8] = {0};
    const struct case_sums sums = {asks, bytes_of(packed, sizeof packed)};
    for (size_t i = 0; i < CASE_SUMS; i++) put_be64(packed + 8 * i, table.rows->sums[i]);
    return sibling_say(engine, batch, node_id,
                       (struct statement){.type = table.sums_type, .schema = case_sums_schema(), .record = &sums});
}

/* Gets the next row that the node with this index may lack. */
static const struct case_entry *entry_next(const struct engine *engine, struct case_sibling *sibling, size_t index) {
    const struct case_entry *entry;
    while ((entry = case_entry_after(engine, sibling->sent))) {
        sibling->sent = entry->number;
        if (entry->from != index + 1) return entry;
    }
    if (!sibling->repairing || engine_monotonic_ms(engine) < sibling->repair_ms) return NULL;
    while ((entry = case_entry_after(engine, sibling->repaired))) {
        sibling->repaired = entry->number;
        if (sibling->differs[entry->digest % CASE_SUMS]) return entry;
    }
    sibling->repairing = false;
    sibling->compares = true;
    sibling->pause_ms = MIN(MAX(2 * sibling->pause_ms, PAUSE_MS), PAUSE_MS_MAX);
    sibling->repair_ms = engine_monotonic_ms(engine) + sibling->pause_ms;
    return NULL;
}

/* Fills the next bundle. A row comes after the row of its case, without which the other node would refuse it. */
static bool bundle_fill(struct engine *engine, struct case_sibling *sibling, size_t index) {
    const struct case_entry *entry, *before = NULL;
    buf_free(&sibling->out);
    sibling->out_offset = 0;
    while (sibling->out.size < 4 * CASE_PART_BYTES && (entry = entry_next(engine, sibling, index))) {
        const struct case_entry *file = case_entry_find(engine, entry->row.case_id, CASE_ROW_CASE, NULL);
        if (file && file != before && file != entry) buf_put_raw(&sibling->out, file->encoded, file->size);
        buf_put_raw(&sibling->out, entry->encoded, entry->size);
        before = file;
    }
    if (sibling->out.size > 0) sibling->out_bundle = random_u64(&engine->random);
    return sibling->out.size > 0;
}

static void rows_send(struct engine *engine, struct table table, struct case_sibling *sibling, size_t index,
                      const uint8_t *node_id) {
    struct store_batch *batch = NULL;
    while (say_queued(engine, node_id) < QUEUED_MAX &&
           (sibling->out_offset < sibling->out.size || bundle_fill(engine, sibling, index))) {
        const size_t size = MIN(sibling->out.size - sibling->out_offset, CASE_PART_BYTES);
        const struct case_part part = {sibling->out_bundle, sibling->out_offset, sibling->out.size,
                                       bytes_of(sibling->out.data + sibling->out_offset, size)};
        const struct statement statement = {.type = table.rows_type, .schema = case_part_schema(), .record = &part};
        if (!batch) batch = store_batch_new(engine->store);
        if (!sibling_say(engine, batch, node_id, statement)) break;
        sibling->out_offset += size;
    }
    if (batch) store_commit(engine->store, batch, 0);
}

static bool is_sending(const struct engine *engine, const struct case_sibling *sibling) {
    return sibling->out_offset < sibling->out.size || case_entry_after(engine, sibling->sent);
}

static void sibling_work(struct engine *engine, struct table table, size_t index, const uint8_t *node_id) {
    struct case_sibling *sibling = &table.sync->siblings[index];
    const uint64_t now_ms = engine_monotonic_ms(engine), rested_ms = table.sync->changed_ms + REST_MS;
    const bool linked = sibling_linked(engine, node_id);
    sibling->compares |= linked && !sibling->linked;
    sibling->linked = linked;
    if (sibling->equal_at != table.rows->changes + 1 && sibling->behind_ms == 0) sibling->behind_ms = now_ms + 1;
    if (!linked && sibling->behind_ms != 0) sibling_dial(engine, node_id, &sibling->dial_ms);
    if (!linked) return;
    rows_send(engine, table, sibling, index, node_id);
    if (sibling->repairing && now_ms < sibling->repair_ms) engine_wake_at(engine, sibling->repair_ms);
    if (!sibling->compares || sibling->repairing || is_sending(engine, sibling)) return;
    if (now_ms < rested_ms)
        engine_wake_at(engine, rested_ms);
    else
        sibling->compares = !sums_say(engine, table, NULL, node_id, true);
}

static void table_work(struct engine *engine, bool tags) {
    const struct table table = table_of(engine, tags);
    struct case_sync *sync = table.sync;
    const bool changed = sync->changes != table.rows->changes;
    if (table.rows->live == 0) return;
    if (changed) sync->changed_ms = engine_monotonic_ms(engine);
    sync->changes = table.rows->changes;
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++) {
        const uint8_t *node_id = sibling_at(engine, i);
        sync->siblings[i].compares |= changed;
        if (node_id) sibling_work(engine, table, i, node_id);
    }
}

void case_sync_work(struct engine *engine) {
    table_work(engine, false);
    table_work(engine, true);
}

/* --- receiving --- */

void case_sums_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const struct table table = table_of(engine, bytes_equal_text(seen->item->type, TAG_SUMS_TYPE));
    const struct case_sync *sync = table.sync;
    const size_t index = sibling_of_message(engine, seen);
    struct case_sums sums;
    if (index == SIZE_MAX || !case_sums_read(&sums, seen->item->text)) return;
    struct case_sibling *sibling = &table.sync->siblings[index];
    bool differs[CASE_SUMS], equal = true;
    for (size_t i = 0; i < CASE_SUMS; i++) {
        differs[i] = get_be64(sums.sums.data + 8 * i) != table.rows->sums[i];
        equal &= !differs[i];
    }
    const bool moving = sync->changes != table.rows->changes || is_sending(engine, sibling) ||
                        (sync->changes > 0 && engine_monotonic_ms(engine) < sync->changed_ms + REST_MS);
    if (!equal && moving) { /* the rows that are under way may explain the difference */
        sibling->compares = true;
        return;
    }
    if (equal) {
        sibling->equal_at = table.rows->changes + 1;
        sibling->behind_ms = sibling->pause_ms = sibling->repair_ms = 0;
        sibling->repairing = sibling->compares = false;
    } else if (!sibling->repairing) {
        memcpy(sibling->differs, differs, sizeof differs);
        sibling->equal_at = 0;
        sibling->repaired = table.start;
        sibling->repairing = table.rows->live > 0;
    }
    if (sums.asks && !sums_say(engine, table, batch, seen->node_id, false)) sibling->compares = true;
}

static void bundle_take(struct engine *engine, struct store_batch *batch, struct bytes bundle, size_t index) {
    struct pack_reader reader = pack_reader_of(bundle);
    struct case_row row;
    enum err err = OK;
    while (reader.cursor.left > 0 && !pack_failed(&reader)) {
        const enum err one =
            schema_next(&row, case_row_schema(), &reader) ? case_row_merge(engine, batch, &row, (uint8_t)(index + 1)) : ERR_FORMAT;
        if (one != OK) err = one;
    }
    if (err != OK) engine_notice(engine, "own records from another node of this agency were rejected: %s", err_text(err));
}

/* Parts arrive in order, and may arrive twice. A bundle that lacks a part is dropped, and the next comparison finds its rows. */
void case_part_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const size_t index = sibling_of_message(engine, seen);
    struct case_part part;
    if (index == SIZE_MAX || !case_part_read(&part, seen->item->text)) return;
    struct case_sibling *sibling = &table_of(engine, bytes_equal_text(seen->item->type, TAG_ROWS_TYPE)).sync->siblings[index];
    if (part.offset == 0 && part.bundle != sibling->in_bundle) {
        buf_free(&sibling->in);
        sibling->in_bundle = part.bundle;
    }
    if (part.bundle != sibling->in_bundle || part.offset != sibling->in.size) return;
    buf_put(&sibling->in, part.text);
    if (sibling->in.size < part.size) return;
    bundle_take(engine, batch, bytes_of_buf(&sibling->in), index);
    buf_free(&sibling->in);
}

/* --- the module --- */

enum err case_sync_load(struct engine *engine) {
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++) {
        case_sync_of(engine)->siblings[i].sent = case_rows_of(engine)->next - 1;
        tag_sync_of(engine)->siblings[i].sent = tag_rows_of(engine)->next - 1;
    }
    return OK;
}

void case_sync_free(struct engine *engine) {
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++) {
        buf_free(&case_sync_of(engine)->siblings[i].out);
        buf_free(&case_sync_of(engine)->siblings[i].in);
        buf_free(&tag_sync_of(engine)->siblings[i].out);
        buf_free(&tag_sync_of(engine)->siblings[i].in);
    }
}

void case_sync_matters(struct engine *engine, const struct matter_visitor *visitor) {
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++) {
        const uint64_t behind_ms = case_sync_of(engine)->siblings[i].behind_ms;
        const uint8_t *node_id = sibling_at(engine, i);
        struct matter matter = {.source = secrecy_of_agency()};
        char hex[9];
        if (!node_id || node_is_basic(engine, node_id)) continue;
        if (behind_ms == 0 || engine_monotonic_ms(engine) < behind_ms + BEHIND_MS) continue;
        matter.source.closed |= SECRECY_OWN_RECORD;
        hex_encode(hex, bytes_of(node_id, 4));
        matter_id(&matter, MATTER_DELIVERY, "cases-%s", hex);
        matter_cause(&matter, "sibling.cases.unlinked",
                     "this agency's node %s may lack changes to cases and own records: they need a direct link to it", hex);
        matter_command(&matter, "comity peers");
        visitor->visit(visitor->context, &matter);
    }
}
