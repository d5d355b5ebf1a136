/* Does the jobs of ending.h in two passes. The first removes the items of other nodes. The second recalls those of this node, and
   so has to wait while the log cannot be written. Both may be repeated without harm. */
#include "node/engine/holdings/recall/ends/ending.h"

#include "crypto/units.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/base/memory/siblings.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/holdings/recall/ends/awaited.h"
#include "node/engine/holdings/recall/ends/left.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/holdings/objects/holders.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define JOBS_MAX     4096 /* in one step */
#define SLICE_JOBS   512  /* in one round, where that does not rewrite a block more often */
#define SEARCH_ITEMS 4096 /* in one round */
#define RETRY_MS     10000
#define PAUSE_MAX_MS DAY_MS
#define SOON_MS      50
#define FENCES_FREE  3 /* after these, one in FENCE_MS */
#define FENCE_MS     (10 * 60 * 1000ull)

static void job_failed(struct engine *engine, uint64_t number) {
    struct ending *ending = ending_of(engine);
    if (number > ending->failed) ending->failed = number;
    if (ending->retry_ms != 0) return;
    ending->retry_ms = engine_monotonic_ms(engine) + RETRY_MS;
    engine_event(engine, LOG_RECALL_FAILED, NULL, "some ended objects are hidden but could not be removed; the node keeps trying");
}

/* A finished erasure leaves the object's id in no file. True: a round of erasure is needed for that. */
static bool job_delete(struct store_batch *batch, uint64_t number, enum recall_cause cause) {
    (cause == RECALL_BY_ERASURE ? rows_erase : rows_drop)(batch, ROW_KEY(ROW_ENDING, number));
    return cause == RECALL_BY_ERASURE;
}

static bool is_here(const struct engine *engine, const uint8_t *node_id) {
    return memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0;
}

/* Is the job for the items of the version's list alone? */
static bool is_for_list(const struct engine *engine, const struct ending_job *job, const struct stored_version *stored) {
    uint8_t author[AGENCY_ID_BYTES];
    return list_is_author(job->author) && left_author(author, list_of_block(engine, stored->node_id, stored->seq)) &&
           memcmp(author, job->author, AGENCY_ID_BYTES) == 0;
}

enum fate { FATE_STAYS, FATE_HIDDEN, FATE_GOES };

/* Must this version leave the store? What a revoked node wrote after its cut is no fact, and only an erasure touches it. What has
   left one of this agency's lists is only hidden (left.h), unless its node is lost and cannot tell the readers. Sets all->err if
   that is not known. */
static enum fate fate_of(struct engine *engine, const struct ending_job *job, const struct stored_version *stored,
                         struct stored_versions *all) {
    if (job->cursor != 0) return stored->cursor == job->cursor ? FATE_GOES : FATE_STAYS;
    if (memcmp(stored->author, job->author, AGENCY_ID_BYTES) != 0 && !is_for_list(engine, job, stored)) return FATE_STAYS;
    const bool by_author = is_here(engine, stored->version.node_id);
    const struct ends ends = ends_of(engine, (struct object_name){job->author, job->id});
    const struct end *end = standing_removal(ends, &stored->version, by_author);
    if (ends.err != OK) all->err = ends.err;
    if (!end) return ending_orphaned(engine, stored->node_id, stored->seq, ends, &stored->version) ? FATE_GOES : FATE_STAYS;
    if (end->kind != END_ERASED && revocation_hides(engine, stored->node_id, stored->seq)) return FATE_STAYS;
    const bool listed = end->kind == END_LEFT && author_is_ours(engine, stored->author) && !stored->version.passed_on;
    return listed && !lost_recall_of(engine, stored->node_id) ? FATE_HIDDEN : FATE_GOES;
}

/* One step of a pass: jobs that follow each other and have one reason, so that a block is rewritten once for all of them. */
struct step {
    struct engine *engine;
    struct store_batch *batch;
    uint64_t end;           /* the number after the last job that the step may do; then, that it did */
    size_t jobs, slice_end; /* so far; after so many, the round's slice is over */
    bool sliced;            /* the step has ended for that reason alone */
    bool rewrites;          /* some of `leaving` are removed from their pages, and not only hidden */
    enum recall_cause cause;
    struct buf reason;
    struct secrecy source;
    struct buf leaving;      /* struct leaving */
    struct buf lost;         /* lost_recall.h */
    struct inflight objects; /* those that the first pass has seen */
};

/* False: the job belongs to a later step. */
static bool step_takes(struct step *step, uint64_t number, const struct ending_job *job) {
    if (number >= step->end) return false;
    if (step->jobs == 0) {
        step->cause = job->cause;
        buf_put(&step->reason, job->reason);
    }
    const bool alike = job->cause == step->cause && bytes_equal(job->reason, bytes_of_buf(&step->reason));
    const bool over = !alike || step->jobs == JOBS_MAX;
    step->sliced = !over && step->jobs == step->slice_end && !step->rewrites && step->lost.size == 0;
    if (over || step->sliced) {
        step->end = number;
        return false;
    }
    step->jobs++;
    secrecy_join(&step->source, job->source);
    return true;
}

static void step_run(struct step *step, uint64_t first, rows_visitor *visit) {
    if (rows_each_from(step->engine->store, ROW_RANGE(ROW_ENDING), ROW_KEY(ROW_ENDING, first), visit, step) != OK)
        job_failed(step->engine, step->end - 1);
    if (step->reason.failed || step->leaving.failed) engine_fail(step->engine, "out of memory for the end of objects");
}

static void step_free(struct step *step) {
    buf_free(&step->reason);
    buf_free(&step->leaving);
    inflight_free(&step->objects);
}

/* --- the first pass: items of other nodes --- */

struct leaving {
    uint8_t node_id[NODE_ID_BYTES], agency_id[AGENCY_ID_BYTES];
    uint64_t seq;
    uint32_t index;
    enum fate fate;
};

static int leaving_compare(const void *a, const void *b) {
    const struct leaving *x = a, *y = b;
    const int order = memcmp(x->node_id, y->node_id, NODE_ID_BYTES);
    return order != 0 ? order : x->seq < y->seq ? -1 : x->seq > y->seq;
}

/* Readers of a sibling's item lose it by that sibling's recall, or by one in its place if it is lost. */
static enum err leaving_add(struct step *step, const struct ending_job *job, uint64_t cursor, enum fate fate) {
    struct engine *engine = step->engine;
    struct page_head head;
    struct item item;
    struct bytes encoded;
    const enum err err = store_item(engine->store, cursor, &head, &item, &encoded);
    if (err != OK) return err;
    const struct item_place place = item_place_of(&head, cursor);
    const bool sibling = fate == FATE_GOES && memcmp(head.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    if (sibling && lost_recall_of(engine, head.node_id)) {
        lost_recall_note(&step->lost, &head, cursor, recalled_mark(engine, step->batch, job->id));
        if (job->cause != RECALL_BY_ERASURE) return OK;
    } else if (sibling) {
        awaited_add(engine, step->batch, &place, &item, job->cause, job->reason);
    }
    struct leaving leaving = {.seq = head.seq, .index = place.index, .fate = fate};
    memcpy(leaving.node_id, head.node_id, NODE_ID_BYTES);
    memcpy(leaving.agency_id, head.agency_id, AGENCY_ID_BYTES);
    step->rewrites |= fate == FATE_GOES;
    buf_put_raw(&step->leaving, (const uint8_t *)&leaving, sizeof leaving);
    return OK;
}

/* Each version that comes after its end makes a job, and the first of them does the work of all. */
static bool is_repeat(struct step *step, const struct ending_job *job) {
    const uint64_t mark = store_id_mark(step->engine->store, job->id) ^ get_be64(job->author);
    return job->cursor == 0 && !inflight_add(&step->objects, mark | 1);
}

/* Collects the other nodes' items that one job removes or hides. The job stays for the second pass if it has items of this node,
   and for a retry if something could not be read. */
static bool others_find(void *context, const struct stored_row *row) {
    struct step *step = context;
    struct ending_job job;
    bool own = false;
    if (!ending_job_read(&job, row->value)) return true;
    if (!step_takes(step, row->numbers[0], &job)) return false;
    const bool repeat = is_repeat(step, &job);
    const enum err unseen = repeat ? OK : ending_unseen(step->engine, step->batch, (struct object_name){job.author, job.id});
    struct stored_versions stored = repeat ? (struct stored_versions){0} : stored_versions(step->engine, job.id);
    if (unseen != OK) stored.err = unseen;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        const enum fate fate = fate_of(step->engine, &job, each, &stored);
        const bool recalled = fate == FATE_GOES && is_here(step->engine, each->node_id);
        own = own || recalled;
        /* Consumers have passed the other publication's version, which counts from now on. */
        if (fate == FATE_GOES && !recalled && each->current && is_for_list(step->engine, &job, each))
            ending_of(step->engine)->fence_due = true;
        const struct awaited_end end = {job.cause, job.reason, fate == FATE_HIDDEN};
        if (fate != FATE_STAYS && job.cursor == 0 && awaited_copies(step->engine, step->batch, stored, each, end) != OK)
            stored.err = ERR_CORRUPT;
        if (fate != FATE_STAYS && !recalled && leaving_add(step, &job, each->cursor, fate) != OK) stored.err = ERR_CORRUPT;
    }
    if (stored.err != OK) {
        job_failed(step->engine, row->numbers[0]);
        ending_of(step->engine)->untold = MAX(ending_of(step->engine)->untold, row->numbers[0]);
    }
    if (stored.err == OK && !own) job_delete(step->batch, row->numbers[0], job.cause);
    return true;
}

static void leaving_withdraw(struct step *step, const struct leaving *first, const struct recall_place *place,
                             const struct recall *marked) {
    static const enum tombstone_cause CAUSES[] = {
        [RECALL_BY_AUTHOR] = TOMBSTONE_RECALL, [RECALL_BY_EXPIRY] = TOMBSTONE_EXPIRY, [RECALL_BY_ERASURE] = TOMBSTONE_ERASURE};
    prove_rest(step->engine, step->batch, first->node_id, first->seq, marked);
    withdraw_items(step->engine, step->batch, place, marked, CAUSES[step->cause]);
    /* An erasure cannot wait for the author's recall to take the payload. */
    if (step->cause == RECALL_BY_ERASURE)
        withdraw_bar(step->engine, step->batch, first->node_id, first->agency_id, first->seq, marked);
}

static void leaving_remove(struct step *step) {
    struct leaving *list = (struct leaving *)(void *)step->leaving.data;
    const size_t count = step->leaving.size / sizeof *list;
    struct recall_place place;
    if (count > 1) qsort(list, count, sizeof *list, leaving_compare);
    for (size_t at = 0; at < count;) {
        const struct leaving *first = &list[at];
        struct recall marked = {0}, hidden = {0};
        for (; at < count && leaving_compare(first, &list[at]) == 0; at++)
            recall_mark(list[at].fate == FATE_GOES ? &marked : &hidden, list[at].index);
        if (!recall_place_find(step->engine, first->node_id, first->seq, &place)) continue;
        if (marked.map_bytes > 0) leaving_withdraw(step, first, &place, &marked);
        if (hidden.map_bytes > 0) left_hide(step->engine, step->batch, first->node_id, &place, &hidden);
    }
}

static void others_remove(struct engine *engine) {
    struct ending *ending = ending_of(engine);
    const uint64_t end = ending->next; /* settling may add jobs, which cannot be read yet */
    engine_settle(engine);
    struct step step = {.engine = engine, .end = end, .slice_end = SLICE_JOBS, .batch = store_batch_new(engine->store)};
    memory_pack_begin(engine, step.batch, end - ending->removed);
    step_run(&step, ending->removed, others_find);
    memory_pack_end(engine);
    lost_recall_make(engine, &step.lost, step.cause, bytes_of_buf(&step.reason), step.source.tlp ? step.source : secrecy_unknown());
    leaving_remove(&step);
    withdraw_commit(engine, step.batch);
    ending->removed = step.end;
    ending->more_removed = step.sliced;
    step_free(&step);
}

/* --- the second pass: items of this node --- */

static bool own_find(void *context, const struct stored_row *row) {
    struct step *step = context;
    struct engine *engine = step->engine;
    struct ending_job job;
    if (!ending_job_read(&job, row->value)) return true;
    if (!step_takes(step, row->numbers[0], &job)) return false;
    struct stored_versions stored = stored_versions(engine, job.id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        if (fate_of(engine, &job, each, &stored) != FATE_GOES) continue;
        const enum err err = recall_task_add(engine, &ending_of(engine)->task, each->cursor);
        if (err != OK && err != ERR_DENIED) stored.err = err;
    }
    if (stored.err != OK) job_failed(engine, row->numbers[0]);
    /* An earlier job may have failed in either pass. If not, the next attempt deletes it. */
    if (row->numbers[0] > ending_of(engine)->failed) buf_put_u64(&ending_of(engine)->finished, row->numbers[0]);
    return true;
}

/* Gathers a slice of the task, and begins it with the last. */
static void own_gather(struct engine *engine) {
    struct ending *ending = ending_of(engine);
    struct recall_task *task = &ending->task;
    struct step step = {.engine = engine,
                        .end = ending->removed,
                        .jobs = ending->task_jobs,
                        .slice_end = ending->task_jobs + SLICE_JOBS,
                        .cause = task->cause,
                        .reason = task->reason};
    engine_settle(engine);
    if (step.jobs == 0) buf_clear(&ending->finished);
    step_run(&step, step.jobs == 0 ? ending->recalled : ending->task_end, own_find);
    task->active = !step.sliced;
    task->cause = step.cause;
    task->reason = step.reason;
    secrecy_join(&task->source, step.source);
    ending->task_end = step.end;
    ending->task_jobs = step.sliced ? step.jobs : 0;
    if (step.sliced) engine_wake_at(engine, 0);
}

static void own_end(struct engine *engine) {
    struct ending *ending = ending_of(engine);
    struct store_batch *batch = ending->finished.size > 0 && !ending->task.failed ? store_batch_new(engine->store) : NULL;
    bool erases = false;
    if (ending->task.failed) job_failed(engine, ending->task_end - 1);
    for (size_t at = 0; batch && at < ending->finished.size; at += 8)
        erases = job_delete(batch, get_be64(ending->finished.data + at), ending->task.cause);
    if (erases) withdraw_commit(engine, batch);
    if (batch && !erases) store_commit(engine->store, batch, 0);
    recall_task_free(&ending->task);
    ending->recalled = ending->task_end;
    engine_wake_at(engine, 0);
}

/* --- the search among all stored items --- */

static void search_go_on(struct engine *engine) {
    struct ending *ending = ending_of(engine);
    struct object_view view;
    /* A fetch brings ends in small parts, and in no order. A search after each part would rewrite every block each time. */
    const uint64_t part_ms = ending->search_at == 0 ? memory_next_part_ms(engine) : 0;
    if (part_ms != 0) {
        engine_wake_at(engine, part_ms);
        return;
    }
    if (ending->search_at == 0) {
        engine_settle(engine); /* what arrives from now on is compared on arrival */
        ending->search_again_ms = 0;
    }
    struct store_batch *batch = store_batch_new(engine->store);
    struct walk walk = {.engine = engine, .after = ending->search_at, .past_damage = true, .items_max = SEARCH_ITEMS};
    const uint64_t withdrawals = tombstones_of(engine)->next;
    while (walk_next(&walk, &view)) modules_found(engine, batch, &(struct arrived){&view.head, view.cursor, &view.item});
    if (walk.missed != 0 && ending->search_again_ms == 0) {
        ending->search_pause_ms = MIN(2 * ending->search_pause_ms + RETRY_MS, PAUSE_MAX_MS);
        ending->search_again_ms = engine_monotonic_ms(engine) + ending->search_pause_ms;
    }
    walk_leave(&walk);
    ending->search_at = walk.done ? 0 : walk.after;
    ending->searches -= walk.done;
    const bool over = ending->searches == 0 && ending->search_again_ms == 0;
    if (over) {
        rows_drop(batch, ROW_KEY(ROW_ENDING_SEARCH));
        ending->search_pause_ms = 0;
    }
    if (over || store_batch_bytes(batch) > 0 || tombstones_of(engine)->next > withdrawals)
        withdraw_commit(engine, batch);
    else
        store_batch_free(batch);
    engine_wake_at(engine, 0);
}

/* --- a round --- */

/* Consumers have passed the older version, so they must start over to get it. Any partner can cause that, so it is rationed. */
static void fence_set(struct engine *engine) {
    struct ending *ending = ending_of(engine);
    struct object_view view;
    for (size_t at = 0; at + 8 <= ending->uncovered.size && !ending->fence_due; at += 8)
        ending->fence_due = object_view_at(engine, &view, get_be64(ending->uncovered.data + at)) == OK;
    buf_free(&ending->uncovered);
    if (!ending->fence_due) return;
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (ending->fenced_ms > now_ms + FENCES_FREE * FENCE_MS) {
        engine_wake_at(engine, ending->fenced_ms - FENCES_FREE * FENCE_MS);
        return;
    }
    tombstones_fence(engine, store_batch_new(engine->store), (1u << POLICY_EXIT_END) - 1);
    ending->fence_due = false;
    ending->fenced_ms = (ending->fenced_ms > now_ms ? ending->fenced_ms : now_ms) + FENCE_MS;
}

void ending_work(struct engine *engine) {
    struct ending *ending = ending_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (ending->retry_ms > now_ms) engine_wake_at(engine, ending->retry_ms);
    /* Both passes start over. Finished jobs are deleted, so they meet only those that are left. */
    if (ending->retry_ms != 0 && ending->retry_ms <= now_ms && !ending->task.active && ending->task_jobs == 0)
        ending->retry_ms = ending->failed = ending->removed = ending->recalled = 0;
    if (ending->search_again_ms > now_ms) engine_wake_at(engine, ending->search_again_ms);
    if (ending->searches == 0 && ending->search_again_ms != 0 && ending->search_again_ms <= now_ms) ending->searches = 1;
    if (ending->searches > 0 && !recalls_of(engine)->writing) search_go_on(engine);
    if ((ending->fence_due || ending->uncovered.size > 0) && !recalls_of(engine)->writing) fence_set(engine);
    const bool removes = ending->more_removed || !ending->more_made || ending->next - ending->removed >= JOBS_MAX;
    if (ending->removed < ending->next && removes && !recalls_of(engine)->writing) {
        if (store_terms_ready(engine->store)) others_remove(engine);
        engine_wake_at(engine, now_ms + SOON_MS);
    }
    const bool whole = !(ending->more_made || ending->more_removed) || ending->removed - ending->recalled >= JOBS_MAX;
    const bool gathers = ending->task_jobs > 0 || (ending->recalled < ending->removed && whole);
    if (!ending->task.active && gathers && !recalls_of(engine)->writing) own_gather(engine);
    if (!ending->task.active) return;
    recall_task_go_on(engine, &ending->task);
    if (recall_task_done(engine, &ending->task) && !withdraw_waits(engine)) own_end(engine);
}

bool ending_recalls(const struct engine *engine) {
    const struct ending *ending = ending_of(engine);
    if (ending->more_made || ending->more_removed || ending->task_jobs > 0) return true;
    return ending->failed != 0 || (ending->task.active && !recall_task_done(engine, &ending->task));
}

enum err ending_done(const struct engine *engine, struct ending_wait wait) {
    const struct ending *ending = ending_of(engine);
    if (wait.first == wait.end) return OK;
    if (ending->failed >= wait.first) return ERR_CORRUPT;
    if ((wait.own ? ending->recalled : ending->removed) < wait.end) return ERR_BUSY;
    return recalls_of(engine)->writing || lost_recall_waits(engine) ? ERR_BUSY : OK;
}

static bool job_load(void *context, const struct stored_row *row) {
    struct ending *ending = context;
    ending->next = row->numbers[0] + 1;
    return true;
}

enum err ending_load(struct engine *engine) {
    struct ending *ending = ending_of(engine);
    bool due;
    ending->next = 1;
    ending->searches = rows_get(engine->store, ROW_KEY(ROW_ENDING_SEARCH), NULL, &due) != OK || due;
    if (memory_of(engine)->unpacked_late) {
        struct store_batch *batch = store_batch_new(engine->store);
        ending_search(engine, batch);
        store_commit(engine->store, batch, 0);
    }
    const enum err err = rows_each(engine->store, ROW_RANGE(ROW_ENDING), job_load, ending);
    if (ending->next == 1) ending->removed = ending->recalled = 1;
    return err;
}

void ending_free(struct engine *engine) {
    recall_task_free(&ending_of(engine)->task);
    buf_free(&ending_of(engine)->finished);
    buf_free(&ending_of(engine)->uncovered);
}
