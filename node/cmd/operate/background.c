#define _GNU_SOURCE /* needed for pipe2 */
#include "node/cmd/operate/background.h"

#include "node/base/dir.h"
#include "node/cmd/cli/terminal.h"
#include "node/formats/json/document_map.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static void log_print(const char *path, off_t from) {
    char piece[4096];
    const int log = open(path, O_RDONLY | O_CLOEXEC);
    if (log < 0) return;
    for (ssize_t got; (got = pread(log, piece, sizeof piece, from)) > 0; from += got) fwrite(piece, 1, (size_t)got, stderr);
    close(log);
}

static void started_print(const struct invocation *invocation, pid_t child) {
    terminal_page();
    SCOPED struct buf out = {0};
    struct json_out json = json_out_of(&out);
    char log[COMMAND_DIR_MAX + sizeof "/" BACKGROUND_LOG];
    snprintf(log, sizeof log, "%s/" BACKGROUND_LOG, invocation->dir);
    if (invocation->json) {
        json_out_map(&json, KEY("pid", (uint64_t)child), KEY("log", log));
        json_out_line(&json);
    } else {
        buf_put_format(&out, "The node runs as process %ld, and logs to %s. `comity stop` stops it.\n", (long)child, log);
    }
    command_print_buf(&out);
}

static enum outcome child_await(const struct invocation *invocation, pid_t child, int ready, const char *log, off_t log_start) {
    char byte;
    int status = 0;
    ssize_t got;
    do {
        got = read(ready, &byte, 1);
    } while (got < 0 && errno == EINTR);
    if (got == 1) {
        started_print(invocation, child);
        return OUTCOME_SUCCESS;
    }
    bool exited = waitpid(child, &status, 0) == child && WIFEXITED(status) && WEXITSTATUS(status) != OUTCOME_SUCCESS;
    log_print(log, log_start);
    return command_fail(invocation, exited ? (enum outcome)WEXITSTATUS(status) : OUTCOME_INTERNAL, "the node did not start");
}

enum outcome background_fork(const struct invocation *invocation, struct background *out) {
    char path[DIR_PATH_MAX];
    int ends[2];
    /* Only for writing: every process inherits it, also those that face the network and may read no file. */
    int log =
        dir_path(path, invocation->dir, BACKGROUND_LOG) == OK ? open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600) : -1;
    if (log < 0) return command_fail(invocation, OUTCOME_REFUSED, "%s/" BACKGROUND_LOG ": %s", invocation->dir, strerror(errno));
    if (pipe2(ends, O_CLOEXEC) != 0) {
        close(log);
        return command_fail(invocation, OUTCOME_INTERNAL, "making a pipe: %s", strerror(errno));
    }
    const off_t log_start = lseek(log, 0, SEEK_END);
    fflush(NULL);
    const pid_t child = fork();
    if (child == 0) {
        close(ends[0]);
        *out = (struct background){.ready = ends[1], .log = log};
        return OUTCOME_SUCCESS;
    }
    close(ends[1]);
    enum outcome outcome = child > 0 ? child_await(invocation, child, ends[0], path, log_start)
                                     : command_fail(invocation, OUTCOME_INTERNAL, "starting a process: %s", strerror(errno));
    close(ends[0]);
    close(log);
    return outcome;
}

void background_detach(struct background *background) {
    const int log = background->log;
    if (log < 0) return;
    int nothing = open("/dev/null", O_RDONLY | O_CLOEXEC);
    if (setsid() < 0 || nothing < 0) _exit(OUTCOME_INTERNAL);
    if (dup2(nothing, STDIN_FILENO) < 0 || dup2(log, STDOUT_FILENO) < 0 || dup2(log, STDERR_FILENO) < 0) _exit(OUTCOME_INTERNAL);
    close(nothing);
    close(log);
    background->log = -1;
}

void background_ready(struct background *background) {
    if (background->ready < 0) return;
    if (write(background->ready, "", 1) != 1) perror("comity run: nobody waits for the start any more");
    close(background->ready);
    background->ready = -1;
}
