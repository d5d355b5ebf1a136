#include "node/engine/operation/backups/backups.h"

#include "crypto/units.h"
#include "node/base/folder.h"
#include "node/engine/holdings/own_records/case_rows.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/access/access_files.h"
#include "node/store/health.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#define EVERY_MS     HOUR_MS
#define FIRST_MS     3000   /* after a start */
#define LOOK_MS      5000   /* between looks for changes */
#define GATHER_MS    5000   /* acts within this time share a backup */
#define APART_MS     30000  /* between two backups, however many acts there are */
#define ERASURE_MS   15000  /* a backup that is due waits so long for an erasure to leave the store's files */
#define ERASURES_MS  600000 /* for so long after an act, each round of erasure causes another backup */
#define SILENT_MS    90000  /* then the folder counts as hanging */
#define RETRY_MS     30000  /* after a job that could not open the folder, or that an act waits for */
#define RECOPYING_MS 600000 /* after any other that failed while it copied */

static void due_by(struct backups *backups, uint64_t ms) { backups->due_ms = MIN(backups->due_ms, ms); }

static void soon(struct engine *engine) {
    struct backups *backups = backups_of(engine);
    const uint64_t earliest_ms = backups->jobs > 0 ? backups->begun_ms + APART_MS : 0;
    backups->pressing = true;
    due_by(backups, MAX(engine_monotonic_ms(engine) + GATHER_MS, earliest_ms));
}

void backups_act(struct engine *engine) {
    backups_of(engine)->erased_ms = engine_monotonic_ms(engine) + ERASURES_MS;
    soon(engine);
}

void backups_learned(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    (void)batch;
    (void)fact;
    backups_act(engine);
}

/* --- looking for changes --- */

static uint64_t changes_digest(const struct engine *engine) {
    struct access_line line;
    uint64_t digest = backup_parts_stamp(engine->settings.dir) + cases_losses(engine);
    for (size_t at = 0; access_each(engine, ACCESS_STANDING, &at, &line); at++) digest += line.generation + 1;
    return digest;
}

static void damage_look(struct engine *engine) {
    struct backups *backups = backups_of(engine);
    /* Once in a run: damage that lasts fails reads again and again. */
    if (backups->read_errors > 0 || store_read_errors(engine->store) == 0) return;
    if (backup_keep_ask(engine->settings.dir) == OK) backups->read_errors = store_read_errors(engine->store);
    soon(engine);
}

static void look(struct engine *engine, uint64_t now_ms) {
    struct backups *backups = backups_of(engine);
    const uint64_t seen = changes_digest(engine), erased = store_erased(engine->store);
    if (seen != backups->seen) backups_act(engine);
    if (erased != backups->erased && now_ms < backups->erased_ms) soon(engine);
    backups->seen = seen;
    backups->erased = erased;
    backups->look_ms = now_ms + LOOK_MS;
    damage_look(engine);
}

/* --- a job --- */

static enum err checkpoint_path(char out[static DIR_PATH_MAX], const struct engine *engine) {
    return dir_path(out, engine->settings.dir, DIR_BACKUPS "/" DIR_STORE);
}

/* Its links would keep files alive that the store has erased. */
static enum err checkpoint_remove(const struct engine *engine) {
    char path[DIR_PATH_MAX];
    enum err err = dir_path(path, engine->settings.dir, DIR_BACKUPS "/" DIR_STORE ".tmp"); /* RocksDB's, after a crash */
    if (err == OK) err = folder_remove(path);
    if (err == OK) err = checkpoint_path(path, engine);
    return err == OK ? folder_remove(path) : err;
}

static void made_note(struct engine *engine) {
    struct backups *backups = backups_of(engine);
    backups->made = backups->last;
    backups->took_ms = engine_monotonic_ms(engine) - backups->begun_ms;
    backups->failing_ms = backups->backed_up_read_ms = 0;
    enum err err = backup_last_write(engine->settings.dir, backups->job.time_ms);
    if (err == OK && backups->job.keep) err = backup_keep_done(engine->settings.dir);
    if (err != OK) engine_notice(engine, "the time of the backup cannot be noted: %s", err_text(err));
    log_event(LOG_BACKUP_MADE,
              LOG_FIELDS(LOG_NUMBER("bytes", backups->last.bytes), LOG_NUMBER("copied", backups->last.bytes_copied)),
              "backed up to %s: %" PRIu64 " of %" PRIu64 " bytes were new", engine->settings.backup_folder,
              backups->last.bytes_copied, backups->last.bytes);
}

static void job_end(struct engine *engine, const struct backup_report *report) {
    struct backups *backups = backups_of(engine);
    struct matter matter = {0};
    const bool news = report->problem != backups->last.problem;
    backups->last = *report;
    backups->heard_ms = 0;
    backups->jobs_ended = backups->jobs;
    if (channel_send(&engine->child.parent, FRAME_BACKUP, backups->jobs, bytes_of(NULL, 0)) != OK) engine->stopping = true;
    if (checkpoint_remove(engine) != OK) engine_notice(engine, DIR_BACKUPS "/" DIR_STORE " cannot be removed");
    engine_wake_at(engine, 0);
    if (report->problem == BACKUP_FINE) {
        made_note(engine);
        return;
    }
    if (backups->failing_ms == 0) backups->failing_ms = engine_wall_ms(engine);
    if (report->problem == BACKUP_DAMAGED && backup_keep_ask(engine->settings.dir) != OK) log_warn("the damage cannot be noted");
    backups->pressing |= backups->job_pressing;
    due_by(backups, engine_monotonic_ms(engine) + (backups->job.time_ms == 0 || backups->pressing ? RETRY_MS : RECOPYING_MS));
    backups_failure(engine, &matter);
    if (news) log_event(LOG_BACKUP_FAILED, NULL, "%s", matter.cause);
}

static void job_fail(struct engine *engine, enum backup_problem problem, const char *detail) {
    struct backup_report report = {.step = BACKUP_ENDED, .problem = problem};
    log_escape(report.detail, sizeof report.detail, bytes_of_text(detail));
    job_end(engine, &report);
}

static void job_send(struct engine *engine) {
    struct backups *backups = backups_of(engine);
    struct backup_job job = backups->job;
    SCOPED struct buf body = {0};
    job.serial = backups->state.serial;
    memcpy(job.node_id, engine->node_id, NODE_ID_BYTES);
    backups->heard_ms = engine_monotonic_ms(engine);
    enum err err = backup_job_write(&body, &job);
    if (err == OK) err = channel_send(&engine->child.parent, FRAME_BACKUP, backups->jobs, bytes_of_buf(&body));
    if (err != OK) job_fail(engine, BACKUP_FAILED, err_text(err));
}

static void job_begin(struct engine *engine, uint64_t now_ms) {
    struct backups *backups = backups_of(engine);
    look(engine, now_ms); /* what has changed so far is in this backup */
    backups->jobs++;
    backups->job_pressing = backups->pressing;
    backups->pressing = false;
    backups->job = backups->asked;
    backups->asked = (struct backup_job){0};
    backups->job.first = strcmp(backups->state.folder, engine->settings.backup_folder) != 0;
    backups->begun_ms = now_ms;
    backups->due_ms = now_ms + EVERY_MS;
    job_send(engine);
}

/* The serial is on this disk before the folder has it, so the folder's is never the higher one. */
static void store_give(struct engine *engine) {
    struct backups *backups = backups_of(engine);
    char path[DIR_PATH_MAX], why[256] = "";
    struct buf identity = {0};
    backups->state.serial++;
    memcpy(backups->state.folder, engine->settings.backup_folder, sizeof backups->state.folder);
    backups->job.time_ms = engine_wall_ms(engine);
    backups->job.keep = backup_keep_asked(engine->settings.dir);
    enum err err = rows_need(engine->store, ROW_KEY(ROW_IDENTITY), &identity);
    backups->job.format = identity.size > 0 ? identity.data[0] : 0;
    buf_free(&identity);
    if (err == OK) err = backup_state_write(&backups->state, engine->settings.dir);
    if (err == OK) err = checkpoint_remove(engine);
    if (err == OK) err = checkpoint_path(path, engine);
    if (err == OK) err = store_copy(engine->store, path, why, sizeof why);
    const char *full = room_barred(engine);
    if (err == OK)
        job_send(engine);
    else
        job_fail(engine, BACKUP_FAILED, full ? full : why[0] ? why : err_text(err));
}

void backups_on_frame(struct engine *engine, const struct frame *frame) {
    struct backups *backups = backups_of(engine);
    struct backup_report report;
    if (backups->heard_ms == 0 || frame->tag != backups->jobs) return;
    backups->heard_ms = engine_monotonic_ms(engine);
    /* The parent starts no process while two that hang are still alive. */
    if (frame->body.size == 0 && backups->last.problem == BACKUP_HANGS)
        job_fail(engine, BACKUP_HANGS, "");
    else if (!backup_report_read(&report, frame->body))
        job_fail(engine, BACKUP_FAILED, "the backup process ended without a result");
    else if (report.step == BACKUP_ENDED)
        job_end(engine, &report);
    else if (report.step == BACKUP_WANTS_STORE && backups->job.time_ms == 0)
        store_give(engine);
}

/* --- the module --- */

void backups_work(struct engine *engine) {
    struct backups *backups = backups_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (!engine->settings.backup_folder[0]) return;
    if (now_ms >= backups->look_ms) look(engine, now_ms);
    if (backups->heard_ms != 0 && now_ms >= backups->heard_ms + SILENT_MS) job_fail(engine, BACKUP_HANGS, "");
    const bool erasing = store_erase_due(engine->store) || store_erasing(engine->store);
    const uint64_t begin_ms = backups->due_ms + (erasing ? ERASURE_MS : 0);
    if (backups->heard_ms == 0 && now_ms >= begin_ms)
        job_begin(engine, now_ms);
    else if (backups->heard_ms == 0)
        engine_wake_at(engine, begin_ms);
    engine_wake_at(engine, backups->look_ms);
}

enum err backups_load(struct engine *engine) {
    struct backups *backups = backups_of(engine);
    backup_state_read(&backups->state, engine->settings.dir);
    backups->born_ms = object_written_ms(engine, engine->node_id, 1, engine_wall_ms(engine));
    backups->due_ms = engine_monotonic_ms(engine) + FIRST_MS;
    backups_free(engine);
    return OK;
}

void backups_free(struct engine *engine) {
    const struct backups *backups = backups_of(engine);
    if (backups->jobs > 0 && (backups->heard_ms != 0 || backups->due_ms < backups->begun_ms + EVERY_MS))
        log_warn("the last changes are in no backup. If you need them there, start the node and run `comity backup --now`");
    if (engine->store && checkpoint_remove(engine) != OK) log_warn(DIR_BACKUPS "/" DIR_STORE " cannot be removed");
}
