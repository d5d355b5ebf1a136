/* hook_parcels: a hook that writes the parcels of a one-way link into a folder, or reads them there. The engine makes and judges
   them (node/apps/oneway/engine/oneway.h), so the hook only asks it again after each interval. */
#include "node/hook/hook_state.h"

#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/apps/oneway/client/parcel_folder.h"

#include <stdio.h>
#include <sys/param.h>

struct carrying {
    struct hook_work *work;
    struct link *link; /* kept from the first piece of a file to its last */
    struct parcel_folder folder;
    struct parcel_writer writer;
    struct parcel_reader reader;
};

static void running_set(struct hook_work *work, bool running) {
    pthread_mutex_lock(&work->hooks->lock);
    work->running = running;
    pthread_mutex_unlock(&work->hooks->lock);
    hook_count(work, &work->calls, 0);
}

static enum err ask(void *context, const struct link_question *question, char why[static PARCEL_WHY_BYTES]) {
    struct carrying *carrying = context;
    struct hook_work *work = carrying->work;
    struct link_end end;
    const struct ask_parcel_put *put = question->schema == ask_parcel_put_schema() ? question->record : NULL;
    if (!carrying->link && !hook_pause(work, 0, false)) return ERR_CLOSED;
    hook_busy(work, false);
    if (!carrying->link) carrying->link = link_pool_take(&work->hooks->links, bytes_of_text(work->hook->name));
    const enum err err = link_ask(carrying->link, question, &end) == OK ? end.err : ERR_CLOSED;
    hook_busy(work, true);
    if (err != OK && err != ERR_CLOSED) snprintf(why, HOOK_WHY_BYTES, "%.300s", end.why[0] ? end.why : err_text(err));
    if (err == OK && put && !put->last) return OK;
    link_pool_give(carrying->link);
    carrying->link = NULL;
    return err;
}

static void refused(void *context, const char *name, const char *reason) {
    const struct hook_work *work = context;
    char safe[256];
    log_escape(safe, sizeof safe, bytes_of_text(name));
    log_warn("hook %s: the file %s is not taken: %s", work->hook->name, safe, reason);
}

static enum err write_all(struct carrying *carrying, bool asked, char why[static PARCEL_WHY_BYTES]) {
    struct hook_work *work = carrying->work;
    const uint64_t before = carrying->writer.written, now_ms = clock_wall_ms();
    const uint64_t withdrawn = carrying->writer.unconfirmed;
    enum err err = OK;
    parcel_folder_prune(&carrying->folder, &carrying->writer, now_ms - MIN(now_ms, work->hook->keep_ms));
    for (bool more = true; err == OK && more; asked = false)
        err = parcel_folder_write(&carrying->folder, &carrying->writer, asked, &more, why);
    hook_count(work, &work->writings, carrying->writer.written - before);
    hook_count(work, &work->withdrawals, carrying->writer.unconfirmed - MIN(withdrawn, carrying->writer.unconfirmed));
    return err;
}

static enum err read_all(struct carrying *carrying, bool asked, char why[static PARCEL_WHY_BYTES]) {
    const uint64_t before = carrying->reader.removed;
    if (asked) parcel_reader_forget(&carrying->reader);
    const enum err err = parcel_folder_read(&carrying->folder, &carrying->reader, why);
    hook_count(carrying->work, &carrying->work->withdrawals, carrying->reader.removed - before);
    return err;
}

static void hook_parcels_main(struct hook_work *work) {
    const struct hook *hook = work->hook;
    struct carrying carrying = {.work = work,
                                .folder = {hook->parcels, ask, &carrying},
                                .writer = {.name = hook->name, .mode = hook->mode},
                                .reader = {.refused = refused, .context = work}};
    char why[PARCEL_WHY_BYTES];
    uint64_t asked;
    while (hook_await(work, 1, &asked)) {
        const bool by_hand = asked != work->answered;
        why[0] = 0;
        running_set(work, by_hand);
        const enum err err = (hook->inward ? read_all : write_all)(&carrying, by_hand, why);
        running_set(work, false);
        if (err == ERR_CLOSED) break;
        if (err == OK)
            hook_succeeded(work, asked, hook->inward ? carrying.reader.stored : carrying.writer.objects);
        else
            (void)hook_failed(work, asked, why);
        if (!hook_pause(work, clock_monotonic_ms() + hook->interval_ms, true)) break;
    }
    parcel_reader_forget(&carrying.reader);
}

static bool is_for_parcels(const struct hook *hook) { return hook->parcels; }

const struct hook_part hooks_of_parcels[] = {{is_for_parcels, .main = hook_parcels_main}, {}};
