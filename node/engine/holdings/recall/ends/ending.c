/* Records an end, and the job that makes the store follow it. ending_work.c does the jobs. */
#include "node/engine/holdings/recall/ends/ending.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/recall/ends/orders.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <assert.h>
#include <string.h>

SCHEMA(ending_job, IS(1), FIXED(author), STR(id, 1, ITEM_ID_BYTES_MAX), UINT(cursor),
       UINT(cause, RECALL_BY_AUTHOR, RECALL_BY_ERASURE), STR(reason, 0, RECALL_REASON_BYTES_MAX), RECORD(source, secrecy));

static enum recall_cause cause_of(enum end_kind kind) {
    return kind == END_ERASED ? RECALL_BY_ERASURE : kind == END_EXPIRED || kind == END_LEFT ? RECALL_BY_EXPIRY : RECALL_BY_AUTHOR;
}

static void job_write(struct engine *engine, struct buf *out, struct object_name name, uint64_t cursor, enum recall_cause cause,
                      struct ending_reason reason) {
    struct ending_job job = {.id = name.id, .cursor = cursor, .cause = cause, .reason = reason.text, .source = reason.source};
    memcpy(job.author, name.author, AGENCY_ID_BYTES);
    const enum err err = ending_job_write(out, &job);
    if (err != OK) engine_fail(engine, "the end of an object cannot be stored: %s", err_text(err));
}

void ending_one(struct engine *engine, struct store_batch *batch, struct object_name name, uint64_t cursor, enum recall_cause cause,
                struct ending_reason reason) {
    SCOPED struct buf value = {0};
    job_write(engine, &value, name, cursor, cause, reason);
    rows_put(batch, ROW_KEY(ROW_ENDING, ending_of(engine)->next++), bytes_of_buf(&value));
    engine_wake_at(engine, 0);
}

void ending_again(struct engine *engine, struct store_batch *batch, struct object_name name, enum end_kind kind,
                  struct ending_reason reason) {
    ending_one(engine, batch, name, 0, cause_of(kind), reason);
}

/* Say A2's clock is an hour ahead, and A1 recalls what A2 has just published. By its date, that version would look like one that
   was published after the recall, and stay. So the end is dated after every stored version that it is meant to cover. */
struct end ending_upto(struct engine *engine, struct object_name name, enum end_kind kind, uint64_t modified_ms) {
    struct end end = ends_now(engine, name, kind, modified_ms);
    const struct stored_versions stored = stored_versions(engine, name.id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count && end.at_ms != END_ALL; each++) {
        const bool meant =
            stored_shown_of(each, name.author) && !each->version.passed_on && each->version.modified_ms <= modified_ms;
        if (meant && each->version.written_ms >= end.at_ms) end.at_ms = each->version.written_ms + 1;
    }
    return end;
}

/* Every node sees for itself that a later version was removed, or that a partner's object has expired. */
static bool siblings_conclude(const struct engine *engine, struct object_name name, const struct end *end) {
    return end->kind == END_IMPLIED || (cause_of(end->kind) == RECALL_BY_EXPIRY && !author_is_ours(engine, name.author));
}

/* A sibling of an old release knows no ends, and is given an order instead (orders.h). An order covers whole dates, so an end that
   covers only some versions of its date orders the dates before it. Such a sibling has written nothing for a list. */
static void old_siblings_order(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *end,
                               struct bytes reason) {
    const bool whole_date = end->written_ms == END_ALL;
    if (!author_is_ours(engine, name.author) || list_is_author(name.author) || end->kind == END_LEFT) return;
    if (!whole_date && end->modified_ms == 0) return;
    orders_give(engine, batch, name.id, whole_date ? end->modified_ms : end->modified_ms - 1, end->kind, reason);
}

void ending_put(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *end,
                struct ending_reason reason) {
    struct buf hint = {0};
    /* These are no ends. A job or an order for one would remove the versions that it is meant to keep. */
    assert(end->kind != END_AGAIN);
    assert(end->kind != END_ALONE);
    assert(end->kind != END_UNSEEN);
    if (siblings_conclude(engine, name, end)) {
        ends_add(engine, batch, name, end);
    } else {
        job_write(engine, &hint, name, 0, cause_of(end->kind), reason);
        ends_share(engine, batch, name, end, bytes_of_buf(&hint));
        buf_free(&hint);
    }
    if (end->kind == END_IMPLIED) return; /* it only hides */
    ending_again(engine, batch, name, end->kind, reason);
    old_siblings_order(engine, batch, name, end, reason.text);
}

void ending_add(struct engine *engine, struct store_batch *batch, struct bytes id, uint64_t modified_ms, enum recall_cause cause,
                struct bytes reason) {
    const struct object_name name = {engine->agency_id, id};
    struct end end = ends_now(engine, name, cause == RECALL_BY_ERASURE ? END_ERASED : END_RECALLED, modified_ms);
    end.said = END_SAID_NOTHING;
    ending_put(engine, batch, name, &end, (struct ending_reason){.text = reason});
}

void ending_search(struct engine *engine, struct store_batch *batch) {
    struct ending *ending = ending_of(engine);
    if (ending->searches == 0) rows_put(batch, ROW_KEY(ROW_ENDING_SEARCH), bytes_of_text("1"));
    /* A search that has begun is past some items already. */
    ending->searches = ending->search_at > 0 ? 2 : 1;
    engine_wake_at(engine, 0);
}

/* --- ends that a sibling made --- */

/* The fact has only a hash of the object's id. Its hint has the id, but may have been dropped on the way. */
void ending_learned(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    struct ending_job job;
    if (!ends_learn(engine, batch, fact)) return;
    if (ending_job_read(&job, fact->hint)) {
        const struct ending_reason reason = {.text = job.reason, .source = job.source};
        ending_one(engine, batch, (struct object_name){job.author, job.id}, 0, job.cause, reason);
        return;
    }
    ending_search(engine, batch);
}
