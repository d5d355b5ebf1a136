#include "node/base/apps.h"
#include "node/hook/hook_state.h"

#include "node/control/requests_processes.h"
#include "node/control/protocol.h"
#include "node/neverblock/suffixes.h"
#include "node/hook/launcher.h"
#include "node/base/clock.h"
#include "node/base/thread_wait.h"
#include "node/process/sandbox.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#define REPORT_MS 200   /* between two reports, at least */
#define END_MS    2000  /* for threads to end; one that hangs in its folder never does */
#define LEAVE_MS  10000 /* for programs to end */

/* --- what the engine tells --- */

static void news_tell(struct hooks *hooks) {
    pthread_mutex_lock(&hooks->lock);
    for (size_t i = 0; i < hooks->file.count; i++) hooks->work[i].news = true;
    pthread_cond_broadcast(&hooks->changed);
    pthread_mutex_unlock(&hooks->lock);
}

/* `comity hook run NAME`. */
static enum err question_take(struct hooks *hooks, struct bytes body) {
    struct told_hook told;
    if (!told_hook_read(&told, body)) return ERR_FORMAT;
    pthread_mutex_lock(&hooks->lock);
    for (size_t i = 0; i < hooks->file.count; i++) {
        if (!bytes_equal_text(told.name, hooks->file.hooks[i].name)) continue;
        hooks->work[i].asked = told.number;
        hooks->work[i].set_aside = 0;
    }
    hooks->told = false; /* a hook that hangs does not answer by itself */
    pthread_cond_broadcast(&hooks->changed);
    pthread_mutex_unlock(&hooks->lock);
    return OK;
}

static enum err watch_take(void *context, const struct frame *frame) {
    switch (frame->type) {
    case FRAME_ANSWER_WATCH: news_tell(context); return OK;
    case FRAME_ANSWER_HOOK: return question_take(context, frame->body);
    case FRAME_ANSWER_DONE: return OK; /* our report was taken */
    default: return ERR_FORMAT;
    }
}

static bool report_send(struct hooks *hooks) {
    struct buf document = {0};
    const uint64_t failing = hook_report(hooks, &document);
    const struct ask_hook_tell ask = {bytes_of_buf(&document), hooks->file.count, failing};
    enum err err = buf_result(&document);
    if (err == OK) err = link_send(&hooks->links.watch, QUESTION_OF(HOOK, ask_hook_tell, &ask));
    buf_free(&document);
    return err == OK;
}

/* --- start --- */

static enum err sandbox_close(struct hooks *hooks, char why[static 256]) {
    static char texts[HOOKS_MAX][HOOK_PATH_BYTES_MAX + 1];
    const char *folders[HOOKS_MAX];
    size_t count = 0;
    uint64_t read_only = 0;
    bool hangs[HOOKS_MAX];
    (void)signal(SIGCHLD, SIG_IGN); /* nobody waits for a probe that hangs */
    folder_probe(&hooks->file, hangs);
    (void)umask(0); /* each file is made with its hook's mode, which a share may not let it change */
    for (size_t i = 0; i < hooks->file.count; i++) {
        if (hangs[i] || !hook_folder_path(&hooks->file.hooks[i], texts[count])) continue;
        hooks->folders[i] = hook_folder_now(texts[count]);
        read_only |= (uint64_t)hooks->file.hooks[i].inward << count;
        folders[count] = texts[count];
        count++;
    }
    suffixes_open();
    return sandbox_enter_mixed(ROLE_HOOK, folders, count, read_only, why);
}

static bool settings_take(struct hooks *hooks) {
    struct hook_settings settings;
    if (!hook_settings_read(&settings, bytes_of(hooks->child.settings, hooks->child.settings_bytes))) return false;
    log_open("hook", settings.log_level);
    snprintf(hooks->dir, sizeof hooks->dir, "%s", settings.dir);
    memcpy(hooks->agency, settings.agency, sizeof hooks->agency);
    bool good = hook_file_parse(&hooks->file, settings.file, DIR_HOOKS, hooks->dir) == OK;
    proc_child_settings_free(&hooks->child);
    return good;
}

static bool locks_make(struct hooks *hooks) {
    pthread_mutex_init(&hooks->lock, NULL);
    thread_wait_init(&hooks->changed);
    hooks->wake_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    hooks->stop_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    return hooks->wake_fd >= 0 && hooks->stop_fd >= 0;
}

static void *work_main(void *context) {
    struct hook_work *work = context;
    struct hooks *hooks = work->hooks;
    hook_folder_look(work);
    auto run = work->hook->file ? hook_view_main : hook_command_main;
    EACH_APP_ROW (part, hooks, fits)
        if (part->main && part->fits(work->hook)) run = part->main;
    run(work);
    hook_busy(work, false);
    uint64_t one = 1;
    pthread_mutex_lock(&hooks->lock);
    hooks->ended++;
    pthread_cond_broadcast(&hooks->changed);
    pthread_mutex_unlock(&hooks->lock);
    ssize_t ignored = write(hooks->wake_fd, &one, sizeof one);
    (void)ignored;
    return NULL;
}

static void place_name(struct hook_work *work) {
    const struct hook *hook = work->hook;
    if (!hook->file && hook->subscription)
        snprintf(work->place, sizeof work->place, "%s", hook->subscription);
    else if (!hook->file && !hook->parcels && !hook->mails)
        snprintf(work->place, sizeof work->place, HOOK_PLACE_PREFIX "%s", hook->name);
}

static bool threads_start(struct hooks *hooks) {
    for (size_t i = 0; i < hooks->file.count; i++) {
        struct hook_work *work = &hooks->work[i];
        *work = (struct hook_work){.hooks = hooks, .hook = &hooks->file.hooks[i], .index = i, .news = true};
        place_name(work);
        work->reader = calloc(1, sizeof *work->reader);
        if (!work->reader || answer_reader_init(work->reader) != OK) return false;
    }
    for (; hooks->started < hooks->file.count; hooks->started++) {
        struct hook_work *work = &hooks->work[hooks->started];
        if (pthread_create(&work->thread, NULL, work_main, work) != 0) return false;
    }
    return true;
}

static bool start(struct hooks *hooks, char why[static 256]) {
    snprintf(why, 256, "its settings are not understood");
    if (!settings_take(hooks)) return false;
    snprintf(why, 256, "the launcher of programs: %s", strerror(errno));
    if (launcher_open(&hooks->file, &hooks->launcher_fd) != OK) return false;
    snprintf(why, 256, "the engine does not answer at the control socket");
    if (!locks_make(hooks) || link_pool_open(&hooks->links, &hooks->child) != OK) return false;
    if (sandbox_close(hooks, why) != OK) return false;
    snprintf(why, 256, "the engine does not answer at the control socket");
    if (link_send(&hooks->links.watch, QUESTION(WATCH, ask_watch)) != OK ||
        link_send(&hooks->links.watch, QUESTION(HOOK, ask_verb, asked_text("attach"))) != OK)
        return false;
    snprintf(why, 256, "out of memory or of threads");
    return threads_start(hooks);
}

/* --- loop, end --- */

/* Another process waits to replace this one: running calls may finish, and their position is saved. */
static void leave(struct hooks *hooks) {
    if (hooks->leave_ms == 0) hooks->leave_ms = clock_monotonic_ms() + LEAVE_MS;
    pthread_mutex_lock(&hooks->lock);
    hooks->leaving = true;
    pthread_cond_broadcast(&hooks->changed);
    pthread_mutex_unlock(&hooks->lock);
}

static bool parent_read(struct hooks *hooks) {
    struct frame frame;
    if (channel_fill(&hooks->child.parent) != OK) return false;
    while (channel_next(&hooks->child.parent, &frame) == OK) {
        if (frame.type != FRAME_STOP) continue;
        if (frame.tag == 0) return false;
        leave(hooks);
    }
    return true;
}

static bool left(struct hooks *hooks) {
    if (hooks->leave_ms == 0) return false;
    pthread_mutex_lock(&hooks->lock);
    bool all = hooks->ended == hooks->started;
    pthread_mutex_unlock(&hooks->lock);
    return all || clock_monotonic_ms() >= hooks->leave_ms;
}

static bool report_due(struct hooks *hooks) {
    uint64_t ignored;
    while (read(hooks->wake_fd, &ignored, sizeof ignored) > 0) continue;
    pthread_mutex_lock(&hooks->lock);
    bool due = !hooks->told;
    hooks->told = true;
    pthread_mutex_unlock(&hooks->lock);
    return due;
}

static int loop(struct hooks *hooks) {
    struct channel *watch = &hooks->links.watch.channel;
    uint64_t told_ms = 0;
    bool due = true;
    for (;;) {
        struct pollfd fds[] = {{.fd = hooks->child.parent.fd, .events = POLLIN},
                               {.fd = watch->fd, .events = (short)(POLLIN | (channel_backlog(watch) > 0 ? POLLOUT : 0))},
                               {.fd = hooks->wake_fd, .events = POLLIN}};
        poll(fds, 3, due || hooks->leave_ms > 0 ? REPORT_MS : HOOK_LOOK_MS);
        if (fds[0].revents != 0 && !parent_read(hooks)) return 0;
        if ((fds[1].revents & POLLOUT) != 0 && channel_flush(watch) != OK) return PROC_EXIT_FAILED;
        if ((fds[1].revents & ~POLLOUT) != 0) link_pool_receive(&hooks->links, watch_take, hooks);
        if (atomic_load(&hooks->links.broken)) return PROC_EXIT_FAILED;
        if (left(hooks)) return 0;
        if (report_due(hooks)) due = true;
        if (hook_folders_watch(hooks)) due = true;
        uint64_t now_ms = clock_monotonic_ms();
        if (due && now_ms - told_ms >= REPORT_MS) {
            due = false, told_ms = now_ms;
            if (!report_send(hooks)) return PROC_EXIT_FAILED;
        }
        if (atomic_load(&hooks->folder_new)) {
            log_info("a folder was created or replaced: restarting");
            return 0;
        }
    }
}

/* Leaves at once if a thread hangs. The process may then linger in the kernel, so its connections are ended by hand. */
static void threads_end(struct hooks *hooks, int code) {
    const uint64_t until_ms = clock_monotonic_ms() + END_MS;
    pthread_mutex_lock(&hooks->lock);
    while (hooks->ended < hooks->started && thread_wait(&hooks->changed, &hooks->lock, until_ms)) continue;
    const bool all = hooks->ended == hooks->started;
    pthread_mutex_unlock(&hooks->lock);
    for (size_t i = 0; all && i < hooks->started; i++) pthread_join(hooks->work[i].thread, NULL);
    if (all) return;
    shutdown(hooks->links.watch.channel.fd, SHUT_RDWR);
    shutdown(hooks->launcher_fd, SHUT_RDWR);
    shutdown(hooks->child.parent.fd, SHUT_RDWR);
    _exit(code);
}

static void end(struct hooks *hooks, int code) {
    uint64_t one = 1;
    if (hooks->stop_fd >= 0) {
        ssize_t ignored = write(hooks->stop_fd, &one, sizeof one);
        (void)ignored;
        pthread_mutex_lock(&hooks->lock);
        hooks->stopping = true;
        pthread_cond_broadcast(&hooks->changed);
        pthread_mutex_unlock(&hooks->lock);
    }
    link_pool_end(&hooks->links);
    if (hooks->started > 0) threads_end(hooks, code);
    for (size_t i = 0; i < hooks->file.count; i++) {
        if (hooks->work[i].reader) answer_reader_free(hooks->work[i].reader);
        free(hooks->work[i].reader);
    }
    link_pool_close(&hooks->links);
    if (hooks->launcher_fd >= 0) close(hooks->launcher_fd);
    if (hooks->wake_fd >= 0) close(hooks->wake_fd);
    if (hooks->stop_fd >= 0) close(hooks->stop_fd);
    hook_file_free(&hooks->file);
    proc_child_end(&hooks->child);
}

int hook_main(int parent_fd) {
    struct hooks *hooks = calloc(1, sizeof *hooks);
    char why[256] = "";
    int code = PROC_EXIT_INTERNAL;
    if (!hooks) return code;
    hooks->launcher_fd = hooks->wake_fd = hooks->stop_fd = -1;
    link_pool_init(&hooks->links, HOOK_ENGINE_MS, LOG_EVENT_NONE);
    if (proc_child_start(&hooks->child, ROLE_HOOK, parent_fd) != OK) {
        free(hooks);
        return PROC_EXIT_FAILED;
    }
    if (!start(hooks, why))
        code = proc_child_fatal(&hooks->child, code, "the hook process cannot start: %s", why);
    else if (proc_child_ready(&hooks->child) == OK)
        code = loop(hooks);
    end(hooks, code);
    free(hooks);
    return code;
}
