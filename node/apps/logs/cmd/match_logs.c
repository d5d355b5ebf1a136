#include "node/apps/logs/cmd/match_logs.h"

#include "node/base/clock.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

/* idle time after which a renamed log is closed; long, because a writer that missed the rotation may be quiet for hours */
#define RENAMED_IDLE_MS (24 * 3600 * 1000)
/* idle time after which a deleted log is closed; short, because an open file keeps its disk space */
#define DELETED_IDLE_MS (60 * 1000)

enum err match_logs_add(struct match_logs *logs, const char *path) {
    if (logs->count == MATCH_LOGS_MAX) return ERR_LIMIT;
    struct match_log *log = calloc(1, sizeof *log);
    enum err err = log ? match_input_open(&log->input, path) : ERR_MEMORY;
    if (err != OK) {
        free(log);
        return err;
    }
    log->input.follow = logs->follow;
    log->input.text.encoding_name = logs->encoding;
    snprintf(log->name, sizeof log->name, "%s", path);
    logs->list[logs->count++] = log;
    return OK;
}

static void log_free(struct match_log *log) {
    match_input_close(&log->input);
    free(log);
}

void match_logs_free(struct match_logs *logs) {
    while (logs->count > 0) log_free(logs->list[--logs->count]);
}

static void name_renew(struct match_log *log) {
    char link[32], name[sizeof log->name];
    snprintf(link, sizeof link, "/proc/self/fd/%d", log->input.fd);
    ssize_t size = readlink(link, name, sizeof name - 1);
    if (size > 0) snprintf(log->name, sizeof log->name, "%.*s", (int)size, name);
}

const char *match_logs_again(struct match_logs *logs) {
    const char *unopened = NULL;
    for (size_t i = 0, count = logs->count; i < count; i++) {
        struct match_log *log = logs->list[i];
        match_input_again(&log->input);
        if (!log->retired && (log->input.cut || match_input_replaced(&log->input))) {
            log->retired = match_logs_add(logs, log->input.path) == OK;
            log->active_ms = clock_monotonic_ms();
            if (!log->retired) unopened = log->input.path;
        }
        if (log->retired && !log->input.cut) name_renew(log);
    }
    return unopened;
}

static bool abandoned(const struct match_log *log, bool crowded) {
    struct stat about;
    bool deleted = fstat(log->input.fd, &about) != 0 || about.st_nlink == 0;
    return log->retired && (crowded || clock_monotonic_ms() - log->active_ms > (deleted ? DELETED_IDLE_MS : RENAMED_IDLE_MS));
}

void match_logs_prune(struct match_logs *logs) {
    size_t kept = 0;
    for (size_t i = 0; i < logs->count; i++) {
        struct match_log *log = logs->list[i];
        if (log->retired && !log->input.follow) {
            log_free(log);
            continue;
        }
        /* Stop following a rotated log that was truncated or abandoned; it is read once more before it is closed, in case its last
           line has no newline. If there are too many logs, the oldest are closed to make room. */
        if ((log->retired && log->input.cut) || abandoned(log, logs->count - i > MATCH_LOGS_MAX / 2)) log->input.follow = false;
        logs->list[kept++] = log;
    }
    logs->count = kept;
}

bool match_logs_await(struct match_logs *logs, struct client *client, enum outcome outcome) {
    const struct invocation *invocation = client->invocation;
    if (!logs->follow || outcome != OUTCOME_NOT_RUNNING) return false;
    (void)command_fail(invocation, OUTCOME_SUCCESS, "note: waiting for the node; the logs are read on when it is back");
    while (outcome == OUTCOME_NOT_RUNNING) {
        struct channel probe;
        poll(NULL, 0, MATCH_PAUSE_MS);
        (void)match_logs_again(logs);
        enum err err = control_connect(&probe, invocation->dir);
        if (err == OK) channel_close(&probe);
        if (err == ERR_CLOSED) continue;
        client_close(client);
        outcome = client_open(client, invocation);
    }
    return outcome == OUTCOME_SUCCESS;
}
