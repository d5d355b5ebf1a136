#define _GNU_SOURCE /* prlimit */
#include "node/process/program_mark.h"

#include <errno.h>
#include <sys/resource.h>
#include <unistd.h>

/* A limit that nobody sets by hand, and so low that an administrator's own limit stands above it. */
#define MARK 23

bool program_mark_set(void) {
    const struct rlimit mark = {MARK, MARK};
    return prlimit(0, PROGRAM_MARK_RESOURCE, &mark, NULL) == 0;
}

bool program_marked(pid_t pid) {
    struct rlimit found;
    /* A process that is not to be seen from here lives in a PID namespace that is no part of this one: no child of the launcher's
       does. */
    if (pid == 0) return false;
    if (prlimit(pid, PROGRAM_MARK_RESOURCE, NULL, &found) == 0) return found.rlim_max == MARK;
    /* Refused for a process of other user or group ids. A hook's program has this process's own, and cannot change them unless it
       is root. */
    return errno != EPERM || geteuid() == 0;
}
