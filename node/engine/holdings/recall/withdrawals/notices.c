#include "node/engine/holdings/recall/withdrawals/notices.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/receipts/recalled.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"
#include "node/store/keys.h"

#include <string.h>

#define KEPT_MS (365 * DAY_MS)
/* if a recall has at most this many objects, a notice (who recalled the object, and why) is kept for each; for a larger recall
   only for its first object and its reports */
#define OBJECTS_MAX 256
#define EACH_MAX    4096
#define VALUES_MAX  8

SCHEMA_WITH(object_notice, 6, NULL, IS(1), STR(id, 1, ITEM_ID_BYTES_MAX), FIXED(agency_id),
            UINT(cause, RECALL_BY_AUTHOR, RECALL_BY_ERASURE), UINT(time_ms), STR(reason, 0, RECALL_REASON_BYTES_MAX),
            BIN(values, 0, 8 * VALUES_MAX));

static struct records *notices(const struct engine *engine) { return (struct records *)(uintptr_t)&recalls_of(engine)->notices; }

static bool over(const void *context, struct bytes value) {
    const uint64_t *now_ms = context;
    struct object_notice notice;
    return !object_notice_read(&notice, value) || !now_ms || notice.time_ms + KEPT_MS < *now_ms;
}

enum err notices_load(struct engine *engine) {
    struct records *records = notices(engine);
    const uint64_t now_ms = engine_wall_ms(engine);
    records->max = RECORDS_MAX;
    records->each_max = EACH_MAX;
    enum err err = records_load(records, engine->store, ROW_RECALL_NOTICE, engine->agency_id);
    struct object_notice notice;
    for (size_t i = 0; i < records->count; i++)
        if (object_notice_read(&notice, records_at(records, i))) records->rows[i].mark = store_id_mark(engine->store, notice.id);
    struct store_batch *batch = err == OK ? store_batch_new(engine->store) : NULL;
    for (size_t i = records->count; batch && i > 0; i--)
        if (over(&now_ms, records_at(records, i - 1))) records_drop(records, batch, i - 1);
    if (batch) store_commit(engine->store, batch, 0);
    return err;
}

/* Among the `newest` rows. */
static size_t find(const struct engine *engine, struct bytes id, size_t newest, struct object_notice *out) {
    const struct records *records = notices(engine);
    const uint64_t mark = store_id_mark(engine->store, id);
    for (size_t i = records->count; i > 0 && records->count - i < newest; i--)
        if (records->rows[i - 1].mark == mark && object_notice_read(out, records_at(records, i - 1)) && bytes_equal(out->id, id))
            return i - 1;
    return SIZE_MAX;
}

bool notices_find(const struct engine *engine, struct bytes id, struct object_notice *out) {
    return find(engine, id, SIZE_MAX, out) != SIZE_MAX;
}

bool notices_erased(const struct engine *engine, uint64_t id_mark) {
    const struct records *records = notices(engine);
    struct object_notice notice;
    for (size_t i = 0; i < records->count; i++)
        if (records->rows[i].mark == id_mark && object_notice_read(&notice, records_at(records, i)))
            return notice.cause == RECALL_BY_ERASURE;
    return false;
}

static void keep(struct engine *engine, struct store_batch *batch, const struct object_notice *notice) {
    const struct records_cause cause = {notice->agency_id, over, NULL};
    struct object_notice held;
    const size_t at = find(engine, notice->id, SIZE_MAX, &held);
    struct records *records = notices(engine);
    struct object_notice whole = *notice;
    uint8_t values[8 * VALUES_MAX];
    /* An object that stood in several blocks has a notice from each. */
    if (at != SIZE_MAX && notice->values.size == 0 && held.values.size > 0 && notice->cause != RECALL_BY_ERASURE)
        whole.values = bytes_of(memcpy(values, held.values.data, held.values.size), held.values.size);
    const enum err err = records_keep(records, batch, at, object_notice_schema(), &whole, &cause);
    if (err == OK && at == SIZE_MAX) records->rows[records->count - 1].mark = store_id_mark(engine->store, notice->id);
    if (err == ERR_MEMORY) engine_fail(engine, "out of memory for the notice of a recall");
}

void notices_values_note(struct engine *engine, struct store_batch *batch, const struct item *item) {
    SCOPED struct buf row = {}, marks = {}, text = {};
    struct object_notice notice;
    const size_t at = item->observable_count > 0 ? find(engine, item->id, 2 * OBJECTS_MAX, &notice) : SIZE_MAX;
    if (at == SIZE_MAX || notice.cause == RECALL_BY_ERASURE || memcmp(notice.agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0)
        return;
    buf_put(&row, records_at(notices(engine), at)); /* the row is about to change */
    if (!object_notice_read(&notice, bytes_of_buf(&row))) return;
    buf_put(&marks, notice.values);
    for (size_t i = 0; i < item->observable_count && marks.size < 8 * VALUES_MAX; i++) {
        buf_clear(&text);
        observable_text(&text, item->observables[i]);
        buf_put_u64(&marks, recalled_mark(engine, batch, bytes_of_buf(&text)));
    }
    notice.values = bytes_of_buf(&marks);
    if (!marks.failed) keep(engine, batch, &notice);
}

void notices_own_each(const struct engine *engine, struct bytes value, notices_visit *visit, void *context) {
    const struct records *records = notices(engine);
    uint64_t marks[REGISTER_MARKS_MAX];
    const size_t count = value.size > 0 ? register_marks(engine, value, marks) : 0;
    for (size_t i = records->count; i-- > 0;) {
        struct object_notice notice;
        if (memcmp(records->rows[i].agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0) continue;
        if (!object_notice_read(&notice, records_at(records, i))) continue;
        bool had = value.size == 0;
        for (size_t at = 0; at + 8 <= notice.values.size; at += 8)
            for (size_t key = 0; key < count; key++) had |= get_be64(notice.values.data + at) == marks[key];
        if (had) visit(context, &notice);
    }
}

void notices_take(struct engine *engine, struct store_batch *batch, const struct page_head *head,
                  const struct recall_notice *notice) {
    struct object_notice told = {.cause = notice->cause, .time_ms = notice->time_ms};
    struct pack_reader ids = pack_reader_of(notice->ids.values);
    if (notice->cause == RECALL_BY_EXPIRY) return;
    memcpy(told.agency_id, head->agency_id, AGENCY_ID_BYTES);
    if (notice->cause != RECALL_BY_ERASURE) told.reason = notice->reason;
    for (uint32_t i = 0; i < notice->ids.count; i++) {
        told.id = pack_read_str(&ids);
        const bool kept = notice->ids.count <= OBJECTS_MAX || i == 0 || bytes_equal_text(stixid_type(told.id), "report");
        if (told.id.size > 0 && kept) keep(engine, batch, &told);
    }
    if (notice->ids.count > OBJECTS_MAX) return;
    /* A recall dated in the future waits before it is carried out. Have all such recalls by this author examined again, because
       they may concern older versions of the object that the recall notice names. */
    for (size_t i = 0; i < recalls_of(engine)->count; i++) {
        struct recall_waiting *waiting = &recalls_of(engine)->waiting[i];
        struct gossip_log_view log;
        if (waiting->dated_ms != 0 && gossip_log_find(engine->gossip, waiting->node_id, &log) &&
            memcmp(log.agency_id, head->agency_id, AGENCY_ID_BYTES) == 0)
            waiting->traced = false;
    }
}
