/* A separate thread writes the files of observed values, because writing a batch and waiting for the disk, or merging ten million
   values, takes longer than the engine's loop may block. The thread runs one job at a time. Only the engine's loop changes the list
   of files. */
#include "node/apps/logs/engine/retro.h"
#include "node/engine/base/runtime/runtime.h"

#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#define LOOK_MS  4      /* interval at which the engine's loop checks whether the writer thread has finished its job */
#define IDLE_MS  600000 /* a past day's files are merged into one after this long without new values */
#define AGAIN_MS 60000  /* delay before merging a day's files of observed values is tried again after a merge failed */

bool retro_busy(const struct engine *engine) {
    return retro_of(engine) && retro_of(engine)->job.started && !atomic_load(&retro_of(engine)->job.done);
}

static void *job_run(void *context) {
    struct retro_job *job = context;
    job->err = observed_file_write(job->path, job->key, &job->sources);
    atomic_store(&job->done, true);
    return NULL;
}

static void job_start(struct engine *engine, const struct retro_day *day) {
    struct retro_job *job = &retro_of(engine)->job;
    sigset_t all, before;
    retro_path(engine, job->path, job->day, job->from, job->to);
    memcpy(job->key, day->key, sizeof job->key);
    atomic_store(&job->done, false);
    atomic_store(&job->stop, false);
    job->sources.stop = &job->stop;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    job->started = pthread_create(&job->thread, NULL, job_run, job) == 0;
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (!job->started) job->err = ERR_MEMORY;
}

/* --- installing a written file --- */

static struct client *waits(struct engine *engine, const struct retro_given *given) {
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++)
        if (engine->clients[i].used && engine->clients[i].number == given->client) return &engine->clients[i];
    return NULL;
}

static void given_end(struct engine *engine, struct retro_given *given, enum err err) {
    struct client *client = waits(engine, given);
    if (client && err == OK)
        (void)server_counts(client, given->tag, NULL, 0);
    else if (client)
        server_end(client, given->tag, server_refuse_as(client, err, "observed.unstored", WITH(why, err_text(err))));
    free(given->entries);
    *given = (struct retro_given){0};
}

/* Adds a newly written file of observed values to its day's list of files, and deletes the older files that were merged into it. */
static void parts_replace(struct engine *engine, struct retro_day *day, const struct retro_part *made) {
    char path[1100];
    size_t kept = 0;
    for (size_t i = 0; i < day->count; i++) {
        struct retro_part part = day->parts[i];
        if (part.from < made->from || part.to > made->to) {
            day->parts[kept++] = part;
            continue;
        }
        observed_file_close(part.file);
        retro_path(engine, path, day->day, part.from, part.to);
        unlink(path);
    }
    /* the day's files are in order of age, and the file just written always belongs last, since only the newest files are ever
       merged */
    day->parts[kept] = *made;
    day->count = kept + 1;
    day->changed_ms = engine_monotonic_ms(engine);
}

static void job_end(struct engine *engine) {
    struct retro *retro = retro_of(engine);
    struct retro_job *job = &retro->job;
    struct retro_day *day = retro_day_find(retro, job->day);
    struct retro_part made = {job->from, job->to, NULL};
    if (job->started) pthread_join(job->thread, NULL);
    job->started = false;
    if (job->err == OK) job->err = observed_file_open(&made.file, job->path, job->key);
    if (job->err == OK && day)
        parts_replace(engine, day, &made);
    else {
        observed_file_close(made.file);
        unlink(job->path);
    }
    memset(job->key, 0, sizeof job->key);
    if (job->given.entries) {
        /* Look up recent indicators again among the values from this agency's logs: indicators that arrived while the client
           collected this batch of values were not checked against the batch. */
        if (job->err == OK && retro->late[1] < retro->looked.after) retro->looked.after = retro->late[1];
        given_end(engine, &job->given, job->err);
    } else if (job->err != OK) {
        retro->join_due_ms = engine_monotonic_ms(engine) + AGAIN_MS;
        if (job->err != ERR_CLOSED)
            engine_notice(engine, "files of observed values cannot be joined: %s; they are kept as they are", err_text(job->err));
    }
}

void retro_write_settle(struct engine *engine) {
    struct retro_job *job = &retro_of(engine)->job;
    if (!job->started) return;
    /* Abort the thread's job only if it is a merge of files. Writing a client's batch of values takes just milliseconds, and the
       client waits for it. */
    if (!job->given.entries) atomic_store(&job->stop, true);
    job_end(engine);
}

/* --- choosing the next job --- */

static void given_start(struct engine *engine) {
    struct retro *retro = retro_of(engine);
    struct retro_job *job = &retro->job;
    struct retro_given given = retro->waiting[0];
    memmove(retro->waiting, retro->waiting + 1, --retro->waiting_count * sizeof given);
    const struct retro_day *day = retro_day_find(retro, given.day);
    if (!day || day->count == OBSERVED_FILES_MAX) {
        given_end(engine, &given, day ? ERR_BUSY : ERR_NOT_FOUND);
        return;
    }
    job->given = given;
    job->err = OK;
    job->sources = (struct observed_sources){.entries = given.entries, .entry_count = given.count, .grows = true};
    job->day = given.day;
    job->from = job->to = day->count > 0 ? day->parts[day->count - 1].to + 1 : 1;
    job_start(engine, day);
    if (!job->started) job_end(engine);
}

/* Returns how many of the day's newest files of observed values to merge. A file is included only if it is not much larger than all
   later files together, so that each value is rewritten only a few times. */
static size_t joined(const struct retro_day *day, bool over) {
    uint64_t behind = 0;
    size_t count = 0;
    if (over) return day->count > 1 ? day->count : 0;
    while (count < day->count) {
        uint64_t values = observed_file_count(day->parts[day->count - 1 - count].file);
        if (count > 0 && values > 2 * behind) break;
        behind += values;
        count++;
    }
    return count >= OBSERVED_JOINED ? count : 0;
}

static void join_start(struct engine *engine, const struct retro_day *day, size_t count, bool over) {
    struct retro_job *job = &retro_of(engine)->job;
    const struct retro_part *first = &day->parts[day->count - count];
    for (size_t i = 0; i < count; i++) job->files[i] = first[i].file;
    job->err = OK;
    job->sources = (struct observed_sources){.files = job->files, .file_count = count, .grows = !over};
    job->day = day->day;
    job->from = first->from;
    job->to = first[count - 1].to;
    job_start(engine, day);
    if (!job->started) job_end(engine);
}

void retro_write_work(struct engine *engine) {
    struct retro *retro = retro_of(engine);
    uint64_t now_ms = engine_monotonic_ms(engine);
    if (retro->job.started && atomic_load(&retro->job.done)) job_end(engine);
    if (!retro->job.started && retro->waiting_count > 0) given_start(engine);
    bool joins = now_ms >= retro->join_due_ms && !room_barred(engine);
    for (size_t i = retro->day_count; i > 0 && joins && !retro->job.started; i--) {
        const struct retro_day *day = &retro->days[i - 1];
        bool over = day->day < retro_today(engine) && now_ms - day->changed_ms >= IDLE_MS;
        size_t count = joined(day, over);
        if (count > 0) join_start(engine, day, count, over);
    }
    if (retro->job.started || retro->waiting_count > 0) engine_wake_at(engine, now_ms + LOOK_MS);
}

void retro_write_end(struct engine *engine) {
    struct retro *retro = retro_of(engine);
    retro_write_settle(engine);
    for (size_t i = 0; i < retro->waiting_count; i++) free(retro->waiting[i].entries);
}
