#include "node/engine/sharing/publish/recall_job.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/ends/relatives.h"

#include <sys/param.h>

#define RETRY_MS 10000

SCHEMA(recall_target, FIXED(author), PART(id, id_bytes), UINT(modified_ms), UINT(said), BOOL(alone), UINT(cursor));
SCHEMA(recall_job, IS(1), UINT(kind, END_RECALLED, END_UNSEEN), STR(reason, 0, RECALL_REASON_BYTES_MAX), RECORD(source, secrecy),
       UINT(unseen_ms), RECORDS(targets, recall_target));

static void target_end(struct engine *engine, struct store_batch *batch, const struct recall_job *job,
                       const struct recall_target *target) {
    const struct object_name name = {target->author, bytes_of(target->id, target->id_bytes)};
    const struct ending_reason reason = {job->reason, job->source};
    struct end end = ending_upto(engine, name, job->kind, target->modified_ms);
    if (job->kind != END_DROPPED) end.said = target->said;
    if (!target->alone) {
        relatives_bar(engine, batch, name, &end);
        ending_put(engine, batch, name, &end, reason);
        const struct end unseen = {.kind = END_UNSEEN, .at_ms = MIN(end.at_ms, job->unseen_ms)};
        if (unseen.at_ms != 0) ends_add(engine, batch, name, &unseen);
        return;
    }
    end.modified_ms = end.written_ms = 0; /* it bars this content, and covers no other version */
    ends_share(engine, batch, name, &end, bytes_of(NULL, 0));
    const enum recall_cause cause = job->kind == END_ERASED ? RECALL_BY_ERASURE : RECALL_BY_AUTHOR;
    if (target->cursor != 0) ending_one(engine, batch, name, target->cursor, cause, reason);
}

void recall_job_run(struct engine *engine, struct store_batch *batch, const struct recall_job *job,
                    const struct recall_target *targets, size_t count) {
    memory_pack_begin(engine, batch, count);
    for (size_t i = 0; i < count; i++) target_end(engine, batch, job, &targets[i]);
    memory_pack_end(engine);
}

void recall_job_keep(struct engine *engine, struct store_batch *batch, struct recall_job job, const struct recall_target *targets,
                     size_t count) {
    SCOPED struct buf slice = {0};
    enum err err = OK;
    for (size_t first = 0; first < count && err == OK; first += RECALL_SLICE) {
        job.targets.count = (uint32_t)MIN(count - first, RECALL_SLICE);
        buf_clear(&slice);
        for (size_t i = 0; i < job.targets.count && err == OK; i++) err = recall_target_write(&slice, &targets[first + i]);
        job.targets.values = bytes_of_buf(&slice);
        if (err == OK)
            err = rows_put_record(batch, ROW_KEY(ROW_RECALL_JOB, recall_jobs_of(engine)->next++), recall_job_schema(), &job);
    }
    if (err != OK) store_batch_failed(batch, err); /* or only a part would be recalled */
    engine_wake_at(engine, 0);
}

static enum err slice_run(struct engine *engine, struct row_key key) {
    SCOPED struct buf value = {0}, targets = {0};
    struct recall_job job;
    bool found;
    enum err err = rows_get(engine->store, key, &value, &found);
    if (err != OK || !found) return err;
    if (!recall_job_read(&job, bytes_of_buf(&value))) return ERR_CORRUPT;
    struct pack_reader each = pack_reader_of(job.targets.values);
    struct recall_target target;
    while (each.cursor.left > 0 && schema_next(&target, recall_target_schema(), &each))
        buf_put_raw(&targets, &target, sizeof target);
    if (targets.failed) return ERR_MEMORY;
    struct store_batch *batch = store_batch_new(engine->store);
    recall_job_run(engine, batch, &job, (const void *)targets.data, targets.size / sizeof target);
    rows_erase(batch, key); /* it has ids, and the reason may name a person */
    store_commit(engine->store, batch, 0);
    return OK;
}

void recall_jobs_work(struct engine *engine) {
    struct recall_jobs *jobs = recall_jobs_of(engine);
    if (jobs->done == jobs->next) return;
    engine_wake_at(engine, jobs->retry_ms);
    if (engine_monotonic_ms(engine) < jobs->retry_ms) return;
    engine_settle(engine);
    const enum err err = slice_run(engine, ROW_KEY(ROW_RECALL_JOB, jobs->done));
    if (err != OK && jobs->retry_ms == 0)
        engine_event(engine, LOG_RECALL_FAILED, NULL, "a recall cannot be completed: %s; the node keeps trying", err_text(err));
    jobs->retry_ms = err == OK ? 0 : engine_monotonic_ms(engine) + RETRY_MS;
    jobs->done += err == OK;
    ending_of(engine)->more_made |= err == OK && jobs->done < jobs->next;
}

static bool job_load(void *context, const struct stored_row *row) {
    struct recall_jobs *jobs = context;
    if (jobs->next == 0) jobs->done = row->numbers[0];
    jobs->next = row->numbers[0] + 1;
    return true;
}

enum err recall_jobs_load(struct engine *engine) {
    return rows_each(engine->store, ROW_RANGE(ROW_RECALL_JOB), job_load, recall_jobs_of(engine));
}
