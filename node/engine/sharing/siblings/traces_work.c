/* Follows the traces (exchange/traces.h): finds the statements that derive from a source, and ends them and the rows with it. */
#include "node/engine/sharing/exchange/traces.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/permission_row.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/withdrawals/notices.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/common_records.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/inquiries/inquiry_row.h"

#include <stdio.h>
#include <string.h>

#define TRACES_MAX      (1u << 18) /* beyond these the oldest goes, and its statement stays */
#define TRACES_EACH_MAX 16384      /* of one partner's statements */
#define LOOK_MS         250

SCHEMA(trace, IS(1), FIXED(source.author), CHARS(source.id), UINT(source.at_ms), BOOL(source.words), UINT(cursor));

static const struct dialogue *const DIALOGUES[] = {&dialogue_permissions, &dialogue_inquiries};

/* A permission outlasts its object unless that is erased: the list still shows who was allowed what. An object may return, so its
   end covers only what there is now. */
static void source_look(struct engine *engine, struct store_batch *batch, const struct dialogue_source *source) {
    const struct stored_versions stored = stored_versions(engine, bytes_of_text(source->id));
    struct object_notice notice;
    if (stored.err != OK) return;
    for (size_t i = 0; i < stored.count; i++)
        if (memcmp(stored.list[i].author, source->author, AGENCY_ID_BYTES) == 0) return;
    const bool told = notices_find(engine, bytes_of_text(source->id), &notice) && notice.cause == RECALL_BY_ERASURE &&
                      memcmp(notice.agency_id, source->author, AGENCY_ID_BYTES) == 0;
    const bool erased = told || traces_has_end(engine, source, END_ERASED), request = traces_of_request(source);
    traces_end_put(engine, batch, source,
                   erased    ? SOURCE_ERASED
                   : request ? SOURCE_GONE
                             : SOURCE_WORDS,
                   request ? UINT64_MAX : engine_wall_ms(engine));
}

static bool rows_look(struct engine *engine, struct store_batch *batch, const struct dialogue *dialogue) {
    bool changed = false;
    for (size_t i = dialogue_records(engine, dialogue)->count; i-- > 0;) {
        union dialogue_any row;
        const enum source_end end = dialogue_at(engine, dialogue, i, &row) ? traces_row_fade(engine, dialogue, &row) : SOURCE_LIVES;
        if (end == SOURCE_WORDS)
            exchange_kept(engine, row.head.other, dialogue_keep(engine, batch, dialogue, i, row.head.other, &row));
        if (end >= SOURCE_GONE && dialogue->ended) dialogue->ended(engine, &row);
        if (end >= SOURCE_GONE) records_drop(dialogue_records(engine, dialogue), batch, i);
        changed |= end != SOURCE_LIVES;
    }
    engine->facts_changes += changed;
    return changed;
}

/* --- statements --- */

static void trace_add(struct engine *engine, struct store_batch *batch, const uint8_t *agency_id, const struct trace *trace) {
    struct traces *traces = traces_of(engine);
    const struct records_cause cause = {agency_id, records_any_may_go, NULL};
    const enum err err = records_keep(&traces->list, batch, SIZE_MAX, trace_schema(), trace, &cause);
    if (err == OK) traces->list.rows[traces->list.count - 1].mark = trace->cursor;
    exchange_kept(engine, agency_id, err);
    traces->due |= trace->cursor == 0 || traces_end_of(engine, &trace->source) != SOURCE_LIVES;
}

/* A partner recalls its own statement when its source ends there. An erasure here does not wait for that. */
static void statement_end(struct engine *engine, struct store_batch *batch, uint64_t cursor, enum source_end end) {
    const struct ending_reason reason = {.text = bytes_of_text("what it was about has ended")};
    struct page_head head;
    struct item item;
    struct bytes encoded;
    if (store_item(engine->store, cursor, &head, &item, &encoded) != OK) return;
    if (end == SOURCE_ERASED || memcmp(head.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0)
        ending_one(engine, batch, (struct object_name){head.agency_id, item.id}, cursor,
                   end == SOURCE_ERASED ? RECALL_BY_ERASURE : RECALL_BY_AUTHOR, reason);
}

/* Finds the source of a message about a permission by the row that it belongs to. */
static bool permit_source(const struct engine *engine, const struct item *item, struct dialogue_source *out) {
    struct permission_row like = {0}, row;
    const struct dialogue_message *message = dialogue_permissions.messages;
    while (message->type && !bytes_equal_text(item->type, message->type)) message++;
    if (!message->type || schema_read(&like.permit, message->schema(), item->text) != OK) return false;
    if (dialogue_next(engine, &dialogue_permissions, 0, &like, 1, &row) == SIZE_MAX) return false;
    dialogue_permissions.source(engine, &row, out);
    out->words = like.permit.reason.size > 0;
    return true;
}

struct tracing {
    struct engine *engine;
    struct store_batch *batch;
    uint64_t cursor;
    bool old, orphan; /* orphan: an earlier release dropped a request of this statement */
};

static void copy_trace(void *context, const struct dialogue *dialogue, struct bytes value) {
    struct tracing *tracing = context;
    struct trace trace = {.cursor = tracing->cursor};
    union dialogue_any row, held;
    if (schema_read(&row, dialogue->row(), value) != OK) return;
    dialogue->source(tracing->engine, &row, &trace.source);
    if (tracing->old && traces_of_request(&trace.source) && dialogue_find(tracing->engine, dialogue, &row, &held) == SIZE_MAX)
        tracing->orphan = true;
    else
        trace_add(tracing->engine, tracing->batch, tracing->engine->agency_id, &trace);
}

static void statement_trace(struct tracing *tracing, const struct page_head *head, const struct item *item) {
    struct engine *engine = tracing->engine;
    struct trace trace = {.cursor = tracing->cursor};
    if (!statement_is(item->type)) return;
    if (bytes_equal_text(item->type, COMMON_RECORDS_TYPE) && memcmp(head->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0)
        common_page_derived(item->text, copy_trace, tracing);
    else if (permit_source(engine, item, &trace.source))
        trace_add(engine, tracing->batch, head->agency_id, &trace);
}

void traces_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    statement_trace(&(struct tracing){.engine = engine, .batch = batch, .cursor = object->cursor}, object->head, object->item);
}

static bool has_permission(const struct engine *engine, struct bytes id) {
    const uint64_t bit = traces_filter_bit(engine, id);
    struct permission_row row;
    if ((traces_of(engine)->filter[bit / 8] >> bit % 8 & 1) == 0) return false;
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_permissions, i, NULL, 0, &row)) != SIZE_MAX; i++)
        if (bytes_equal(row.permit.object_id, id)) return true;
    return false;
}

void traces_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct records *traces = &traces_of(engine)->list;
    const struct item *item = object->item;
    const bool statement = statement_is(item->type);
    struct trace left = {0};
    bool traced = false;
    for (size_t i = traces->count; statement && i-- > 0;) {
        if (traces->rows[i].mark != object->cursor) continue;
        records_drop(traces, batch, i);
        traced = true;
    }
    if (statement ? bytes_equal_text(item->type, INQUIRY_TYPE) : has_permission(engine, item->id)) {
        memcpy(left.source.author, object->author, AGENCY_ID_BYTES);
        (void)snprintf(left.source.id, sizeof left.source.id, "%.*s", (int)item->id.size, (const char *)item->id.data);
    } else if (!traced || !permit_source(engine, item, &left.source)) { /* the other side may have lost the object first */
        return;
    }
    trace_add(engine, batch, engine->agency_id, &left);
}

static bool traces_look(struct engine *engine, struct store_batch *batch, bool sources) {
    struct records *traces = &traces_of(engine)->list;
    const size_t before = traces->count;
    for (size_t i = before; i-- > 0;) {
        struct trace trace;
        if ((traces->rows[i].mark == 0) != sources || !trace_read(&trace, records_at(traces, i))) continue;
        const enum source_end end = sources ? SOURCE_LIVES : traces_end_of(engine, &trace.source);
        if (sources) source_look(engine, batch, &trace.source);
        if (end != SOURCE_LIVES) statement_end(engine, batch, trace.cursor, end);
        if (sources || end != SOURCE_LIVES) records_drop(traces, batch, i);
    }
    return traces->count < before;
}

/* --- the module --- */

void traces_take_up(struct engine *engine, struct store_batch *batch, const struct object_view *view) {
    struct tracing tracing = {.engine = engine, .batch = batch, .cursor = view->cursor, .old = true};
    statement_trace(&tracing, &view->head, &view->item);
    if (tracing.orphan) statement_end(engine, batch, view->cursor, SOURCE_GONE);
}

void traces_work(struct engine *engine) {
    struct traces *traces = traces_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (traces->ends_seen != end_table_of(engine)->changes)
        traces->due |= traces->list.count + dialogue_records(engine, &dialogue_inquiries)->count > 0;
    traces->ends_seen = end_table_of(engine)->changes;
    if (!traces->due || recalls_of(engine)->writing) return;
    if (now_ms < traces->look_ms) {
        engine_wake_at(engine, traces->look_ms);
        return;
    }
    engine_settle(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    bool changed = traces_look(engine, batch, true);
    changed |= traces_look(engine, batch, false);
    for (size_t i = 0; i < sizeof DIALOGUES / sizeof(const struct dialogue *); i++)
        changed |= rows_look(engine, batch, DIALOGUES[i]);
    traces->due = false;
    traces->look_ms = now_ms + LOOK_MS;
    if (!changed) {
        store_batch_free(batch);
        return;
    }
    store_batch_erase_between(batch, META_SEALED, META_SEALED_END);
    withdraw_commit(engine, batch);
}

enum err traces_load(struct engine *engine) {
    struct traces *traces = traces_of(engine);
    struct trace trace;
    union dialogue_any row;
    traces->list.max = TRACES_MAX;
    traces->list.each_max = TRACES_EACH_MAX;
    const enum err err = records_load(&traces->list, engine->store, ROW_DERIVED, engine->agency_id);
    for (size_t i = 0; i < traces->list.count; i++)
        if (trace_read(&trace, records_at(&traces->list, i))) traces->list.rows[i].mark = trace.cursor;
    for (size_t k = 0; k < sizeof DIALOGUES / sizeof(const struct dialogue *); k++)
        for (size_t i = 0; (i = dialogue_next(engine, DIALOGUES[k], i, NULL, 0, &row)) != SIZE_MAX; i++)
            traces_row_kept(engine, DIALOGUES[k], &row);
    traces->due |= traces->list.count > 0;
    return err;
}

void traces_free(struct engine *engine) { records_free(&traces_of(engine)->list); }
