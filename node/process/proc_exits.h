/* proc_exits: children that have ended, or cannot. A process that waits for a dead file server may outlive SIGKILL. It runs no code
   any more, so the parent gives it up, starts another, and collects it when the kernel lets it go. */
#ifndef NODE_PROC_EXITS_H
#define NODE_PROC_EXITS_H

#include <sys/types.h>

#define PROC_LINGERING_MAX 16

/* Zero-initialise. */
struct proc_lingering {
    pid_t pids[PROC_LINGERING_MAX]; /* 0: free */
};

/* Kills the child and gives it up; *status is as if it had ended. False: too many linger already. */
bool proc_give_up(struct proc_lingering *lingering, pid_t pid, int *status);
void proc_lingering_collect(struct proc_lingering *lingering);

/* "ended with exit code 3", from the status of waitpid. */
void proc_exit_describe(int status, char out[static 64]);

#endif
