/* proc_reload: the parent's answer to SIGHUP. It runs `comity reload` in a process of its own, so that the signal and the command
   do the same, and the parent, which holds the passphrase, parses no further files. The command's words go to the log. */
#ifndef NODE_PROC_RELOAD_H
#define NODE_PROC_RELOAD_H

#include <stdbool.h>
#include <sys/types.h>

#define PROC_RELOAD_VARIABLE "COMITY_SIGHUP" /* is in the environment of that command */

/* Zero-initialise. */
struct proc_reload {
    bool wanted; /* a signal came; one that comes during a reload causes another reload afterwards */
    pid_t pid;   /* 0: none is running */
    int said;    /* a file in memory for the command's output, while it runs */
};

/* Logs the outcome of a reload that has ended. If `ready`, starts the one that is wanted. */
void proc_reload_step(struct proc_reload *reload, const char *dir, bool ready);
/* Kills a reload that is running. */
void proc_reload_end(struct proc_reload *reload);

#endif
