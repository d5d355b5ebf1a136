#define _GNU_SOURCE /* close_range */
#include "node/process/scribe.h"

#include "node/base/dir.h"
#include "node/base/log.h"
#include "node/process/proc.h"
#include "node/process/sandbox.h"

#include <errno.h>
#include <fnmatch.h>
#include <signal.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define CONTENT_BYTES_MAX (256u << 20)
#define SCRIBE_FD         3

/* The content follows it. The answer is an enum err. Both ends are one program. */
struct order {
    uint32_t change, content_bytes;
    char name[256];
};

static struct {
    int fd;
    pid_t pid;
} scribe;

static bool all_send(int fd, const void *data, size_t size) {
    for (size_t at = 0; at < size;) {
        const ssize_t sent = send(fd, (const uint8_t *)data + at, size - at, MSG_NOSIGNAL);
        if (sent < 0 && errno != EINTR) return false;
        if (sent > 0) at += (size_t)sent;
    }
    return true;
}

static bool all_receive(int fd, void *out, size_t size) {
    for (size_t at = 0; at < size;) {
        const ssize_t got = read(fd, (uint8_t *)out + at, size - at);
        if (got == 0 || (got < 0 && errno != EINTR)) return false;
        if (got > 0) at += (size_t)got;
    }
    return true;
}

/* --- the scribe --- */

static enum err order_obey(const char *dir, const struct scribe_file *file, const struct order *order, struct bytes content) {
    while (file->name && fnmatch(file->name, order->name, FNM_PATHNAME | FNM_PERIOD) != 0) file++;
    if (file->name && order->change == DIR_REMOVES) return dir_remove(dir, order->name);
    if (!file->name || file->mode == SCRIBE_REMOVES_ONLY) return ERR_DENIED;
    return (order->change == DIR_CREATES ? dir_create : dir_write)(dir, order->name, content, file->mode);
}

/* It keeps none of the engine's channels, and is confined like the hook process: to the files of one folder. */
[[noreturn]] static void scribe_run(int fd, pid_t engine, const char *dir, const struct scribe_file *files) {
    struct order order;
    char why[256];
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != engine) _exit(PROC_EXIT_FAILED);
    prctl(PR_SET_NAME, "comity-scribe");
    if (dup2(fd, SCRIBE_FD) < 0 || close_range(SCRIBE_FD + 1, ~0u, 0) != 0 || sandbox_enter(ROLE_HOOK, dir, why) != OK)
        _exit(PROC_EXIT_FAILED);
    while (all_receive(SCRIBE_FD, &order, sizeof order) && order.content_bytes <= CONTENT_BYTES_MAX) {
        uint8_t *content = malloc(order.content_bytes + 1);
        if (!content || !all_receive(SCRIBE_FD, content, order.content_bytes)) break;
        order.name[sizeof order.name - 1] = 0;
        const enum err err = order_obey(dir, files, &order, bytes_of(content, order.content_bytes));
        sodium_memzero(content, order.content_bytes);
        free(content);
        if (!all_send(SCRIBE_FD, &err, sizeof err)) break;
    }
    _exit(0);
}

/* --- the engine's side --- */

int scribe_fd(void) { return scribe.pid != 0 ? scribe.fd : -1; }

void scribe_lost(void) {
    log_warn("the process that writes the engine's files has ended, so the engine starts again");
    _exit(PROC_EXIT_FAILED);
}

static enum err order_give(enum dir_change change, const char *name, struct bytes content) {
    struct order order = {.change = change, .content_bytes = (uint32_t)content.size};
    enum err err;
    if (content.size > CONTENT_BYTES_MAX || strlen(name) >= sizeof order.name) return ERR_TOO_BIG;
    snprintf(order.name, sizeof order.name, "%s", name);
    if (all_send(scribe.fd, &order, sizeof order) && all_send(scribe.fd, content.data, content.size) &&
        all_receive(scribe.fd, &err, sizeof err))
        return err;
    scribe_lost();
}

enum err scribe_start(const char *dir, const struct scribe_file *files) {
    const pid_t self = getpid();
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) return ERR_IO;
    const pid_t pid = fork();
    if (pid == 0) scribe_run(ends[1], self, dir, files);
    close(ends[1]);
    if (pid < 0) {
        close(ends[0]);
        return ERR_IO;
    }
    scribe.fd = ends[0];
    scribe.pid = pid;
    dir_delegate(dir, order_give);
    return OK;
}

void scribe_stop(void) {
    if (scribe.pid == 0) return;
    dir_delegate(NULL, NULL);
    close(scribe.fd);
    while (waitpid(scribe.pid, NULL, 0) < 0 && errno == EINTR) continue;
    scribe.pid = 0;
}
