#include "node/apps/discussions/engine/comments/remarks.h"

#include "crypto/bisect.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/holdings/blocking/own_word.h"
#include "node/apps/discussions/engine/comments/event_subject.h"
#include "node/apps/discussions/engine/comments/following.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/news_lead.h"
#include "node/engine/base/runtime/rows.h"
#include "node/formats/stix/correction.h"

#define PAUSE_MS     500     /* so that one pass serves all objects of a recall */
#define ALL_EVERY_MS HOUR_MS /* a revoked node's objects end without leaving the store */
#define TURN_ROWS    64

SCHEMA_WITH(remark, 12, NULL, IS(1), UINT(kind, REMARK_COMMENT, REMARK_CORRECTION), STR(id, 1, ITEM_ID_BYTES_MAX),
            STR(about, 1, ITEM_ID_BYTES_MAX), FIXED(agency_id), FIXED(about_author), UINT(at_ms), UINT(version_ms), BOOL(inside),
            BOOL(met), UINT(accepted_ms), RECORD(least, secrecy), BOOL(for_readers), UINT(fate, 0, COMMENT_HELD), BOOL(in_topic),
            UINT(harmless));

uint64_t remarks_mark(const struct engine *engine, struct bytes id) { return inflight_mark_of(&remarks_of(engine)->watched, id); }

bool remarks_at(const struct engine *engine, size_t index, struct remark *out) {
    return remark_read(out, records_at(&remarks_of(engine)->rows, index));
}

static void row_watch(struct engine *engine, size_t index) {
    struct remarks *remarks = remarks_of(engine);
    struct remark row;
    if (!remarks_at(engine, index, &row)) return;
    remarks->rows.rows[index].mark = remarks_mark(engine, row.about);
    (void)inflight_add(&remarks->watched, remarks_mark(engine, row.about));
    (void)inflight_add(&remarks->watched, remarks_mark(engine, row.id));
}

enum err remarks_load(struct engine *engine) {
    struct remarks *remarks = remarks_of(engine);
    remarks->rows.each_max = REMARKS_EACH_MAX;
    remarks->rows.max = SIZE_MAX; /* an own comment without a row would never be recalled */
    put_be64(remarks->watched.key, store_id_mark(engine->store, bytes_of_text("\xfe remarks"))); /* no id begins so */
    const enum err err = records_load(&remarks->rows, engine->store, ROW_REMARK, engine->agency_id);
    for (size_t i = 0; i < remarks->rows.count; i++) row_watch(engine, i);
    return err;
}

void remarks_free(struct engine *engine) {
    struct remarks *remarks = remarks_of(engine);
    records_free(&remarks->rows);
    inflight_free(&remarks->watched);
    inflight_free(&remarks->touched);
    inflight_free(&remarks->passing);
}

/* --- what comes and goes --- */

void remarks_touch(struct engine *engine, struct bytes id, uint64_t pause_ms) {
    struct remarks *remarks = remarks_of(engine);
    char room[REQUEST_OBJECT_ID_BYTES];
    if (remarks->rows.count == 0) return;
    const struct bytes request = request_object_id(room, id);
    const uint64_t mark = remarks_mark(engine, request.size > 0 ? request : id);
    if (!inflight_has(&remarks->watched, mark)) return;
    (void)inflight_add(&remarks->touched, mark);
    const uint64_t due_ms = engine_monotonic_ms(engine) + pause_ms;
    if (remarks->touched_ms == 0 || due_ms < remarks->touched_ms) remarks->touched_ms = due_ms;
    engine_wake_at(engine, remarks->touched_ms);
}

static void object_touch(struct engine *engine, const struct item *item) {
    char event[COMMENT_EVENT_BYTES];
    if (remarks_of(engine)->rows.count == 0) return;
    remarks_touch(engine, item->id, PAUSE_MS);
    event_subject_id(event, item);
    if (event[0]) remarks_touch(engine, bytes_of_text(event), PAUSE_MS);
}

static bool is_correction(const void *context, struct bytes value) {
    struct remark row;
    (void)context;
    return !remark_read(&row, value) || row.kind == REMARK_CORRECTION;
}

static size_t row_find(const struct engine *engine, const struct remark *like) {
    const struct remarks *remarks = remarks_of(engine);
    struct remark row;
    for (size_t i = 0; inflight_has(&remarks->watched, remarks_mark(engine, like->id)) && i < remarks->rows.count; i++)
        if (remarks_at(engine, i, &row) && row.kind == like->kind && bytes_equal(row.id, like->id) &&
            memcmp(row.agency_id, like->agency_id, AGENCY_ID_BYTES) == 0)
            return i;
    return SIZE_MAX;
}

size_t remarks_find(const struct engine *engine, struct bytes id, const uint8_t agency_id[static AGENCY_ID_BYTES],
                    struct remark *out) {
    struct remark like = {.kind = REMARK_COMMENT, .id = id};
    memcpy(like.agency_id, agency_id, AGENCY_ID_BYTES);
    const size_t at = row_find(engine, &like);
    return at != SIZE_MAX && remarks_at(engine, at, out) ? at : SIZE_MAX;
}

/* A further correction is news again. A further version of a comment is not. */
static void row_add(struct engine *engine, struct store_batch *batch, const uint8_t *sender_id, const struct remark *row) {
    struct records *rows = &remarks_of(engine)->rows;
    const struct records_cause cause = {sender_id, is_correction, NULL};
    const size_t at = row_find(engine, row);
    if (at != SIZE_MAX && row->kind != REMARK_CORRECTION) return;
    const enum err err = records_keep(rows, batch, at, remark_schema(), row, &cause);
    exchange_kept(engine, sender_id, err);
    if (err == OK && at == SIZE_MAX) row_watch(engine, rows->count - 1);
}

/* Which exits an item's marks close depends on the policy of the day, so that is not kept. */
static struct secrecy least_of(struct engine *engine, const struct item *item, const uint8_t *author_id) {
    struct secrecy secrecy = secrecy_of_item(engine, item, author_id, NULL);
    secrecy.closed = 0;
    return secrecy;
}

static void comment_note(struct engine *engine, struct store_batch *batch, const struct page_head *head, const uint8_t *writer_id,
                         const struct item *item) {
    struct jsontree tree;
    struct comment comment;
    if (jsontree_init(&tree) != OK) {
        engine_fail(engine, "out of memory for a comment");
        return;
    }
    if (comment_read(&comment, &tree, item)) {
        struct remark row = {.kind = REMARK_COMMENT,
                             .id = item->id,
                             .about = comment.event[0] ? bytes_of_text(comment.event) : comment.about,
                             .at_ms = head->arrived_ms,
                             .inside = agency_is_own(engine, head->agency_id) && !comment.addressed,
                             .met = memcmp(head->node_id, engine->node_id, NODE_ID_BYTES) == 0,
                             .least = least_of(engine, item, writer_id),
                             .for_readers = comment.readers.size > 0,
                             .in_topic = comment.in_topic,
                             .harmless = own_word_harmless(engine, comment.harmless)};
        if (row.in_topic && item->modified_ms < row.at_ms) row.at_ms = item->modified_ms; /* history comes in any order */
        memcpy(row.agency_id, writer_id, AGENCY_ID_BYTES);
        memcpy(row.about_author, comment.author, AGENCY_ID_BYTES);
        row_add(engine, batch, head->agency_id, &row);
    }
    jsontree_free(&tree);
}

static void correction_note(struct engine *engine, struct store_batch *batch, const struct page_head *head,
                            const uint8_t *author_id, const struct item *item) {
    if (agency_is_own(engine, head->agency_id) || agency_is_own(engine, author_id) || statement_is(item->type)) return;
    if (!correction_may_be(item->text) || versions_none(engine, item->id) || !correction_is(item->text)) return;
    struct remark row = {.kind = REMARK_CORRECTION,
                         .id = item->id,
                         .about = item->id,
                         .at_ms = head->arrived_ms,
                         .version_ms = item->modified_ms,
                         .least = least_of(engine, item, author_id)};
    memcpy(row.agency_id, author_id, AGENCY_ID_BYTES);
    memcpy(row.about_author, author_id, AGENCY_ID_BYTES);
    row_add(engine, batch, head->agency_id, &row);
}

void remarks_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    const struct item *item = object->item;
    struct share_facts facts;
    struct item original;
    const bool passed_on = bytes_equal_text(item->type, SHARE_TYPE) && share_read(&facts, &original, item->text) == OK;
    const uint8_t *sender_id = object->head->agency_id, *author_id = passed_on ? facts.object.entry.agency_id : sender_id;
    if (passed_on) item = &original;
    if (passed_on ? !agency_is_own(engine, sender_id) && comment_may_pass(item, sender_id, engine->agency_id)
                  : comment_has_type(item->type))
        comment_note(engine, batch, object->head, author_id, item);
    correction_note(engine, batch, object->head, author_id, item);
    object_touch(engine, item);
}

void remarks_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    (void)batch;
    object_touch(engine, object->item);
    /* An own dispute keeps its values from being blocked for as long as it has a row. */
    if (agency_is_own(engine, object->author) && bytes_equal_text(object->item->type, "opinion"))
        remarks_touch(engine, object->item->id, 0);
}

void remarks_take_up(struct engine *engine, struct store_batch *batch, const struct object_view *view) {
    if (!comment_has_type(view->item.type)) return;
    comment_note(engine, batch, &view->head, view->head.agency_id, &view->item);
    remarks_touch(engine, view->item.id, PAUSE_MS);
}

/* --- comparing the rows with the store --- */

/* Is any version left, even a hidden one, or one that cannot be read? */
static bool is_stored(struct engine *engine, const struct remark *row) {
    const struct stored_versions stored = stored_versions(engine, row->id);
    for (size_t i = 0; i < stored.count; i++)
        if (memcmp(stored.list[i].author, row->agency_id, AGENCY_ID_BYTES) == 0) return true;
    return stored.err != OK;
}

static void row_look(struct engine *engine, struct store_batch *batch, struct said *said, size_t index) {
    struct records *rows = &remarks_of(engine)->rows;
    struct remark row;
    const bool over = !remarks_at(engine, index, &row) || !is_stored(engine, &row) ||
                      (row.kind == REMARK_CORRECTION && row.at_ms + NEWS_KEPT_MS < engine_wall_ms(engine));
    if (over && remarks_at(engine, index, &row) && row.for_readers) remarks_touch(engine, row.about, PAUSE_MS); /* for its quote */
    if (over)
        records_drop(rows, batch, index);
    else if (row.kind != REMARK_CORRECTION && following_look(engine, batch, said, &row))
        exchange_kept(engine, engine->agency_id, records_keep(rows, batch, index, remark_schema(), &row, NULL));
}

static bool is_due(const struct engine *engine, size_t index) {
    const struct remarks *remarks = remarks_of(engine);
    struct remark row;
    return remarks->all || inflight_has(&remarks->passing, remarks->rows.rows[index].mark) ||
           (remarks_at(engine, index, &row) && inflight_has(&remarks->passing, remarks_mark(engine, row.id)));
}

static void pass_turn(struct engine *engine, struct store_batch *batch, struct said *said) {
    struct remarks *remarks = remarks_of(engine);
    const struct records *rows = &remarks->rows;
    for (size_t looked = 0; looked < TURN_ROWS;) {
        const size_t at = BISECT(i, 0, rows->count, rows->rows[i].number < remarks->pass_at);
        remarks->pass_at = at < rows->count ? rows->rows[at].number + 1 : 0;
        if (at == rows->count) return;
        if (!is_due(engine, at)) continue;
        row_look(engine, batch, said, at);
        looked++;
    }
}

/* Begins a pass if one is due. */
static bool pass_begin(struct engine *engine) {
    struct remarks *remarks = remarks_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    remarks->all = now_ms >= remarks->all_ms;
    if (!remarks->all && (remarks->touched_ms == 0 || now_ms < remarks->touched_ms)) {
        engine_wake_at(engine, remarks->touched_ms != 0 ? remarks->touched_ms : remarks->all_ms);
        return false;
    }
    if (remarks->all) remarks->all_ms = now_ms + ALL_EVERY_MS;
    inflight_free(&remarks->passing);
    remarks->passing = remarks->touched;
    remarks->touched = (struct inflight){0};
    remarks->touched_ms = 0;
    remarks->pass_at = 1;
    return true;
}

void remarks_work(struct engine *engine) {
    struct remarks *remarks = remarks_of(engine);
    /* A restored node has yet to get back what it lacks. */
    if (remarks->rows.count == 0 || engine->replaying || engine->unbriefed || !store_terms_ready(engine->store)) return;
    if (remarks->pass_at == 0 && !pass_begin(engine)) return;
    engine_settle(engine); /* rows are in memory before their objects are in the store */
    struct said *said = said_new();
    if (said) {
        struct store_batch *batch = store_batch_new(engine->store);
        pass_turn(engine, batch, said);
        store_commit(engine->store, batch, 0);
        engine_wake_at(engine, 0);
    } else {
        engine_fail(engine, "out of memory for comments");
    }
    said_free(said);
}
