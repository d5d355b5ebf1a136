/* proc_reload: how the parent process handles SIGHUP. It runs `comity reload` in a separate process, so that the signal and the
   command do the same, and the parent, which holds the passphrase, parses no further files. The command's output goes to the
   log. */
#ifndef NODE_PROC_RELOAD_H
#define NODE_PROC_RELOAD_H

#include <sys/types.h>

/* is set in the environment of a `comity reload` that the parent runs because of SIGHUP */
#define PROC_RELOAD_VARIABLE "COMITY_SIGHUP"

/* The state of the reloads that the parent runs on SIGHUP. Zero-initialise it. */
struct proc_reload {
    bool wanted; /* a signal came; one that comes during a reload causes another reload afterwards */
    pid_t pid;   /* the process that runs `comity reload`; 0: none is running */
    int said;    /* a file in memory for the command's output, while it runs */
};

/* Logs the outcome of a `comity reload` that has ended. If `ready`, and a SIGHUP is pending, starts a new one. */
void proc_reload_step(struct proc_reload *reload, const char *dir, bool ready);
/* Kills a reload that is running. */
void proc_reload_end(struct proc_reload *reload);

#endif
