/* comity stop: ends the node that runs in the directory, and waits until it has stopped. */
#include "node/base/dir.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/setup.h"
#include "node/formats/json/document_map.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define LOOK_US   20000
#define LOOKS_MAX 3000 /* a minute */

static bool is_held(int lock) {
    if (flock(lock, LOCK_SH | LOCK_NB) != 0) return errno == EWOULDBLOCK;
    flock(lock, LOCK_UN);
    return false;
}

/* A node in a container writes a number into the file that means another process here. The kernel's list of locks has the numbers
   that are valid here, in lines such as "1: FLOCK  ADVISORY  WRITE 4711 fd:01:5678 0 EOF". */
static bool holds(long pid, int lock) {
    char line[256], holder[32], inode[32];
    struct stat facts;
    bool found = false;
    FILE *locks = fstat(lock, &facts) == 0 ? fopen("/proc/locks", "re") : NULL;
    if (!locks) return false;
    snprintf(holder, sizeof holder, " WRITE %ld ", pid);
    snprintf(inode, sizeof inode, ":%llu ", (unsigned long long)facts.st_ino);
    while (!found && fgets(line, sizeof line, locks)) found = !strstr(line, "->") && strstr(line, holder) && strstr(line, inode);
    fclose(locks);
    return found;
}

/* Commands such as `rebuild` hold the lock too. */
static bool is_node(long pid) {
    char path[64];
    SCOPED struct buf words = {0};
    snprintf(path, sizeof path, "/proc/%ld/cmdline", pid);
    const bool read = dir_read_path(&words, path, 1 << 20) == OK && words.size > 0;
    const uint8_t *end = read ? memchr(words.data, 0, words.size) : NULL;
    return end && (size_t)(words.data + words.size - end) >= 5 && memcmp(end + 1, "run", 4) == 0;
}

static enum outcome node_end(const struct invocation *invocation, int lock) {
    char text[32] = {0};
    struct buf out = {0};
    struct json_out json = json_out_of(&out);
    const long pid = pread(lock, text, sizeof text - 1, 0) > 0 ? strtol(text, NULL, 10) : 0;
    if (pid <= 0 || !holds(pid, lock))
        return command_fail(invocation, OUTCOME_REFUSED,
                            "the node in %s runs in a container or on another machine, or is just starting: stop it where it runs",
                            invocation->dir);
    if (!is_node(pid))
        return command_fail(invocation, OUTCOME_NOT_RUNNING, "no node runs in %s; another command works there, as process %ld",
                            invocation->dir, pid);
    if (kill((pid_t)pid, SIGTERM) != 0 && errno != ESRCH)
        return command_fail(invocation, OUTCOME_REFUSED, "process %ld cannot be stopped: %s", pid, strerror(errno));
    for (int i = 0; i < LOOKS_MAX && is_held(lock); i++) usleep(LOOK_US);
    if (is_held(lock))
        return command_fail(invocation, OUTCOME_INTERNAL,
                            "a minute after process %ld was told to stop, a node still runs in %s: see its log", pid,
                            invocation->dir);
    if (invocation->json) {
        json_out_map(&json, KEY("pid", (uint64_t)pid), KEY("stopped", (bool)true));
        json_out_line(&json);
    } else {
        buf_put_text(&out, "The node has stopped.\n");
    }
    command_print_buf(&out);
    buf_free(&out);
    return OUTCOME_SUCCESS;
}

static enum outcome run(const struct invocation *invocation) {
    char path[DIR_PATH_MAX];
    enum outcome outcome = setup_owner(invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (dir_state(invocation->dir) != DIR_NODE) return setup_absent(invocation, OUTCOME_NOT_RUNNING);
    const int lock = dir_path(path, invocation->dir, DIR_LOCK) == OK ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (lock < 0 && errno != ENOENT)
        return command_fail(invocation, OUTCOME_REFUSED, "%s/" DIR_LOCK ": %s", invocation->dir, strerror(errno));
    outcome = lock >= 0 && is_held(lock) ? node_end(invocation, lock)
                                         : command_fail(invocation, OUTCOME_NOT_RUNNING, "no node runs in %s", invocation->dir);
    if (lock >= 0) close(lock);
    return outcome;
}

static const struct example examples[] = {
    {"Stop the node", "stop"},
    {},
};

const struct command cmd_stop = {
    .name = "stop",
    .examples = examples,
    .forms = ONE_FORM("", ""),
    .summary = "stop the node, and wait until it has stopped",
    .details = "The node gets SIGTERM, and writes everything to disk before it ends. Exit 4: no node was running.\n"
               "For the service, use `systemctl stop comity` and `systemctl start comity`.",
    .prints_json = true,
    .run = run,
};
