#define _GNU_SOURCE /* makes the C library declare prlimit */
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
    /* The kernel reports pid 0 for a process in an unrelated PID namespace. A program that a hook started is never in such a
       namespace, so this process was not started by a hook. */
    if (pid == 0) return false;
    if (prlimit(pid, PROGRAM_MARK_RESOURCE, NULL, &found) == 0) return found.rlim_max == MARK;
    /* prlimit fails with EPERM for a process with other user or group ids than ours. A hook's program keeps our ids, so such a
       process is not one, unless we are root, whose programs can change their ids. After any other error, assume that it is one. */
    return errno != EPERM || geteuid() == 0;
}
