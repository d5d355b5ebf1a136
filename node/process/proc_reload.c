#define _GNU_SOURCE /* close_range, memfd_create */
#include "node/process/proc_reload.h"

#include "node/base/log_event.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define SAID_BYTES 1000

static void command_exec(const char *dir, int said, pid_t parent) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != parent || dup2(said, STDOUT_FILENO) < 0 || dup2(said, STDERR_FILENO) < 0) _exit(126);
    if (close_range(STDERR_FILENO + 1, ~0u, 0) != 0 || setenv(PROC_RELOAD_VARIABLE, "1", 1) != 0) _exit(126);
    execl("/proc/self/exe", "comity", "reload", "--dir", dir, (char *)NULL);
    _exit(127);
}

static void begin(struct proc_reload *reload, const char *dir) {
    const pid_t parent = getpid();
    reload->wanted = false;
    reload->said = memfd_create("reload", MFD_CLOEXEC);
    const pid_t pid = reload->said >= 0 ? fork() : -1;
    if (pid == 0) command_exec(dir, reload->said, parent);
    if (pid > 0) {
        reload->pid = pid;
        return;
    }
    log_event(LOG_RELOAD_REFUSED, NULL, "SIGHUP: the reload cannot be started: %s", strerror(errno));
    if (reload->said >= 0) close(reload->said);
}

static void outcome_log(const struct proc_reload *reload, int status) {
    char said[SAID_BYTES], safe[2 * SAID_BYTES];
    const ssize_t got = pread(reload->said, said, sizeof said, 0);
    size_t size = got > 0 ? (size_t)got : 0;
    for (size_t i = 0; i < size; i++)
        if (said[i] == '\n') said[i] = ' ';
    while (size > 0 && said[size - 1] == ' ') size--;
    log_escape(safe, sizeof safe, size > 0 ? bytes_of(said, size) : bytes_of_text("the reload ended without a message"));
    log_event(status == 0 ? LOG_RELOAD_DONE : LOG_RELOAD_REFUSED, NULL, "SIGHUP: %s", safe);
}

void proc_reload_step(struct proc_reload *reload, const char *dir, bool ready) {
    int status = 0;
    if (reload->pid != 0 && waitpid(reload->pid, &status, WNOHANG) == reload->pid) {
        outcome_log(reload, status);
        close(reload->said);
        reload->pid = 0;
    }
    if (reload->wanted && reload->pid == 0 && ready && dir) begin(reload, dir);
}

void proc_reload_end(struct proc_reload *reload) {
    if (reload->pid == 0) return;
    kill(reload->pid, SIGKILL);
    waitpid(reload->pid, NULL, 0);
    close(reload->said);
    reload->pid = 0;
}
