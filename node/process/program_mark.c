#define _GNU_SOURCE /* prlimit */
#include "node/process/program_mark.h"

#include <errno.h>
#include <sys/resource.h>
#include <unistd.h>

/* The value of the resource limit that marks a hook's program: one that nobody sets by hand, and lower than any that an
   administrator would set. */
#define MARK 23

bool program_mark_set(void) {
    const struct rlimit mark = {MARK, MARK};
    return prlimit(0, PROGRAM_MARK_RESOURCE, &mark, NULL) == 0;
}

bool program_marked(pid_t pid) {
    struct rlimit found;
    /* A process whose pid is not visible here is in an unrelated PID namespace, which no child of the launcher is. */
    if (pid == 0) return false;
    if (prlimit(pid, PROGRAM_MARK_RESOURCE, NULL, &found) == 0) return found.rlim_max == MARK;
    /* prlimit fails with EPERM for a process with other user or group ids. Such a process is no hook's program, unless we are root:
       only root could have changed its ids. */
    return errno != EPERM || geteuid() == 0;
}
