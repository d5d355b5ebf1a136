#include "node/apps/discussions/engine/news/happenings.h"

#include "gossip/codec/schema_table.h"
#include "gossip/statements/share.h"
#include "node/apps/casework/engine/cases/filed.h"
#include "node/base/moment.h"
#include "node/apps/discussions/engine/comments/remarks.h"
#include "node/engine/sharing/ingest/concerns.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/task.h"
#include "node/store/keys.h"

#define SWEEP_MS  HOUR_MS
#define FOLD_MS   SECOND_MS /* objects of one block that leave within this time have ended together */
#define FOLD_ROWS 16        /* the newest rows that are looked at for that */

SCHEMA(happening, IS(1), UINT(kind, HAPPENING_ARRIVED, HAPPENING_TASK_DONE), UINT(stake, 0, STAKE_OBJECTED),
       STR(id, 1, ITEM_ID_BYTES_MAX), STR(task, 0, ITEM_ID_BYTES_MAX), FIXED(author), FIXED_OR_EMPTY(task_for),
       FIXED_OR_EMPTY(case_id), UINT(at_ms), UINT(version_ms), UINT(block), UINT(further), RECORD(least, secrecy));

bool happenings_at(const struct engine *engine, size_t index, struct happening *out) {
    return happening_read(out, records_at(&happenings_of(engine)->rows, index));
}

/* The report that a task is done stands under the task's mark. */
static uint64_t mark_of(const struct engine *engine, const struct happening *row) {
    return store_id_mark(engine->store, row->kind == HAPPENING_TASK_DONE ? row->task : row->id);
}

enum err happenings_load(struct engine *engine) {
    struct records *rows = &happenings_of(engine)->rows;
    struct happening row;
    rows->each_max = HAPPENINGS_EACH_MAX;
    rows->max = SIZE_MAX; /* so that no partners together leave another without room */
    const enum err err = records_load(rows, engine->store, ROW_HAPPENING, engine->agency_id);
    for (size_t i = 0; i < rows->count; i++)
        if (happenings_at(engine, i, &row)) rows->rows[i].mark = mark_of(engine, &row);
    return err;
}

void happenings_free(struct engine *engine) { records_free(&happenings_of(engine)->rows); }

void happenings_work(struct engine *engine) {
    struct happenings *happenings = happenings_of(engine);
    struct store_batch *batch = NULL;
    struct happening row;
    if (engine_monotonic_ms(engine) < happenings->sweep_ms) return;
    happenings->sweep_ms = engine_monotonic_ms(engine) + SWEEP_MS;
    for (size_t i = happenings->rows.count; i-- > 0;) {
        if (happenings_at(engine, i, &row) && row.at_ms >= engine_wall_ms(engine) - NEWS_KEPT_MS) continue;
        if (!batch) batch = store_batch_new(engine->store);
        records_drop(&happenings->rows, batch, i);
    }
    if (batch) store_commit(engine->store, batch, 0);
}

/* --- rows --- */

struct noting {
    struct engine *engine;
    struct store_batch *batch;
    const struct withdrawn *object;
    enum happening_kind kind;
};

static struct happening row_of(const struct noting *noting, const struct stake *stake) {
    const struct withdrawn *object = noting->object;
    struct happening row = {.kind = noting->kind,
                            .stake = stake->kind,
                            .id = object->item->id,
                            .at_ms = engine_wall_ms(noting->engine),
                            .version_ms = object->item->modified_ms,
                            .least = filed_end_secrecy(noting->engine, object)};
    memcpy(row.author, object->author, AGENCY_ID_BYTES);
    memcpy(row.case_id, stake->case_id, CASE_ID_BYTES);
    secrecy_join(&row.least, stake->secrecy);
    /* Which exits an object's marks close depends on the policy of the day. That is asked again while the object is stored. */
    if (row.kind != HAPPENING_ENDED) row.least.closed = 0;
    return row;
}

static bool was_only_sent(const void *context, struct bytes value) {
    struct happening row;
    (void)context;
    return !happening_read(&row, value) || (stake_is_slight(row.stake) && row.kind != HAPPENING_ENDED);
}

static void row_keep(const struct noting *noting, size_t at, const struct happening *row) {
    struct records *rows = &happenings_of(noting->engine)->rows;
    struct records_cause cause = {noting->object->head->agency_id, was_only_sent, NULL};
    const uint64_t mark = mark_of(noting->engine, row);
    enum err err = records_keep(rows, noting->batch, at, happening_schema(), row, &cause);
    cause.may_go = records_any_may_go;
    if (err == ERR_FULL) err = records_keep(rows, noting->batch, at, happening_schema(), row, &cause);
    if (err == OK) rows->rows[at == SIZE_MAX ? rows->count - 1 : at].mark = mark;
    if (err == ERR_MEMORY) engine_fail(noting->engine, "out of memory for news");
}

/* Gets the row before *at that has this mark. Begin with the number of rows. */
static bool row_before(const struct engine *engine, uint64_t mark, size_t *at, struct happening *out) {
    const struct records *rows = &happenings_of(engine)->rows;
    while (*at > 0)
        if (rows->rows[--*at].mark == mark && happenings_at(engine, *at, out)) return true;
    return false;
}

static uint64_t block_of(const struct withdrawn *object) { return get_be64(object->head->node_id) ^ object->head->seq; }

static bool same_stake(const struct happening *a, const struct happening *b) {
    return a->stake == b->stake && memcmp(a->author, b->author, AGENCY_ID_BYTES) == 0 &&
           memcmp(a->case_id, b->case_id, CASE_ID_BYTES) == 0;
}

/* --- tasks --- */

static bool settles(const struct happening *done, const struct happening *row) {
    static const uint8_t nobody[AGENCY_ID_BYTES];
    struct task task = {.assigned = memcmp(row->task_for, nobody, AGENCY_ID_BYTES) != 0};
    memcpy(task.for_id, row->task_for, AGENCY_ID_BYTES);
    return done->kind == HAPPENING_TASK_DONE && row->kind == HAPPENING_TASK && task_settled_by(&task, row->author, done->author);
}

/* A task has a row while it can become overdue. Either it or its report may arrive first. */
static void task_note(struct noting *noting, const struct task *task) {
    struct engine *engine = noting->engine;
    noting->kind = task->of[0] ? HAPPENING_TASK_DONE : HAPPENING_TASK;
    struct happening row = row_of(noting, &(struct stake){0}), held;
    bool wanted = task->of[0] || (task->due_ms != 0 && (agency_is_own(engine, row.author) || agency_is_own(engine, task->for_id)));
    row.task = bytes_of_text(task->of);
    if (task->assigned) memcpy(row.task_for, task->for_id, AGENCY_ID_BYTES);
    if (row.kind == HAPPENING_TASK) row.at_ms = task->due_ms;
    const uint64_t mark = mark_of(engine, &row);
    for (size_t at = happenings_of(engine)->rows.count; row_before(engine, mark, &at, &held);) {
        const bool again = held.kind == row.kind && same_stake(&held, &row);
        if (settles(&held, &row) || (again && held.version_ms >= row.version_ms))
            wanted = false;
        else if (again || settles(&row, &held))
            records_drop(&happenings_of(engine)->rows, noting->batch, at);
    }
    if (wanted) row_keep(noting, SIZE_MAX, &row);
}

/* --- what comes and changes --- */

static bool is_first_version(const struct item *item) {
    uint8_t room[40];
    uint64_t created_ms;
    return moment_parse(&created_ms, jsonpick_string(item->text, "created", room, sizeof room)) && created_ms == item->modified_ms;
}

/* The row which says that this object reports a host of this agency. SIZE_MAX: it has none. */
static size_t report_find(const struct engine *engine, const struct withdrawn *object, struct happening *out) {
    const uint64_t mark = store_id_mark(engine->store, object->item->id);
    for (size_t at = happenings_of(engine)->rows.count; row_before(engine, mark, &at, out);)
        if (out->kind == HAPPENING_ARRIVED && out->stake == STAKE_REPORTED &&
            memcmp(out->author, object->author, AGENCY_ID_BYTES) == 0)
            return at;
    return SIZE_MAX;
}

/* Lists renew their indicators all day, so a later version is the same news. */
static void report_note(const struct noting *noting, const struct stake *stake) {
    struct happening row = row_of(noting, stake), held;
    const size_t at = report_find(noting->engine, noting->object, &held);
    if (at != SIZE_MAX && held.version_ms >= row.version_ms) return;
    row.block = at != SIZE_MAX ? held.block : block_of(noting->object);
    if (at != SIZE_MAX) row.at_ms = held.at_ms;
    row_keep(noting, at, &row);
}

/* A large group brings reports all day, so of those only the recall is news. */
static bool is_report_for_us(const struct item *item) {
    struct marks marks;
    return bytes_equal_text(item->type, "report") && marks_decode(&marks, item->marks) == OK && marks.group.size == 0;
}

static void version_note(void *context, const struct stake *stake) {
    const struct noting *noting = context;
    const struct item *item = noting->object->item;
    struct engine *engine = noting->engine;
    if (stake->kind == STAKE_REPORTED) {
        report_note(noting, stake);
        return;
    }
    if (stake->kind == STAKE_SENT && !is_report_for_us(item)) return;
    if (correction_may_be(item->text) && correction_is(item->text) && !versions_none(engine, item->id)) return; /* see remarks.h */
    struct happening row = row_of(noting, stake), held;
    bool known = !versions_none(engine, item->id) && !is_first_version(item);
    const uint64_t mark = mark_of(engine, &row);
    for (size_t at = happenings_of(engine)->rows.count; row_before(engine, mark, &at, &held);) {
        if (held.kind > HAPPENING_CHANGED || memcmp(held.author, row.author, AGENCY_ID_BYTES) != 0) continue;
        if (held.version_ms >= row.version_ms && (held.kind == HAPPENING_ARRIVED || same_stake(&held, &row))) return; /* a copy */
        known = true;
        if (held.kind == HAPPENING_CHANGED && same_stake(&held, &row))
            records_drop(&happenings_of(engine)->rows, noting->batch, at);
    }
    row.kind = known ? HAPPENING_CHANGED : HAPPENING_ARRIVED;
    if (known || stake->kind == STAKE_SENT) row_keep(noting, SIZE_MAX, &row);
}

void happenings_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    struct withdrawn come = {
        .head = object->head, .author = object->head->agency_id, .cursor = object->cursor, .item = object->item};
    struct noting noting = {engine, batch, &come, HAPPENING_ARRIVED};
    struct share_facts facts;
    struct item original;
    struct task task;
    if (bytes_equal_text(come.item->type, SHARE_TYPE) && !agency_is_own(engine, come.author) &&
        share_read(&facts, &original, come.item->text) == OK) {
        come.item = &original;
        come.author = facts.object.entry.agency_id;
    }
    if (statement_is(come.item->type)) return;
    if (task_read(&task, come.item))
        task_note(&noting, &task);
    else if (!agency_is_own(engine, come.author))
        stakes_each(engine, &come, version_note, &noting);
}

/* --- what ends --- */

static bool was_corrected(const struct engine *engine, const struct withdrawn *object) {
    const struct remarks *remarks = remarks_of(engine);
    const uint64_t mark = remarks_mark(engine, object->item->id);
    struct remark row;
    if (remarks->rows.count == 0 || !inflight_has(&remarks->watched, mark)) return false;
    for (size_t i = 0; i < remarks->rows.count; i++)
        if (remarks->rows.rows[i].mark == mark && remarks_at(engine, i, &row) && row.kind == REMARK_CORRECTION &&
            row.version_ms > object->item->modified_ms && memcmp(row.agency_id, object->author, AGENCY_ID_BYTES) == 0)
            return true;
    return false;
}

static void end_note(void *context, const struct stake *stake) {
    const struct noting *noting = context;
    const struct withdrawn *object = noting->object;
    const struct records *rows = &happenings_of(noting->engine)->rows;
    /* Objects expire all day. That is news only where somebody has worked with them. */
    if (stake_is_slight(stake->kind) && object->cause != TOMBSTONE_RECALL) return;
    if (stake_is_slight(stake->kind) && was_corrected(noting->engine, object)) return; /* it counts once, by its correction */
    struct happening row = row_of(noting, stake), held;
    row.block = block_of(object);
    for (size_t at = rows->count; at-- > 0 && at + FOLD_ROWS >= rows->count;) {
        if (!happenings_at(noting->engine, at, &held) || held.kind != HAPPENING_ENDED || held.block != row.block) continue;
        if (!same_stake(&held, &row) || !secrecy_equal(&held.least, &row.least) || held.at_ms + FOLD_MS < row.at_ms) continue;
        if (bytes_equal(held.id, row.id)) return; /* it matched two records of one case */
        row.further = held.further + 1;
        held.further = row.further;
        row_keep(noting, at, bytes_equal_text(object->item->type, "report") ? &row : &held); /* a report speaks for its parts */
        return;
    }
    row_keep(noting, SIZE_MAX, &row);
}

void happenings_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct records *rows = &happenings_of(engine)->rows;
    struct happening held;
    if (statement_is(object->item->type)) return;
    if (object->cause == TOMBSTONE_ERASURE) {
        const uint64_t mark = store_id_mark(engine->store, object->item->id);
        for (size_t at = rows->count; row_before(engine, mark, &at, &held);) records_drop(rows, batch, at);
    } else if (!agency_is_own(engine, object->author) && !agency_is_own(engine, object->head->agency_id)) {
        const size_t at = concerns_names_us(engine, object->item) ? report_find(engine, object, &held) : SIZE_MAX;
        if (at != SIZE_MAX && held.version_ms <= object->item->modified_ms) records_drop(rows, batch, at);
        stakes_each(engine, object, end_note, &(struct noting){engine, batch, object, HAPPENING_ENDED});
    }
}
