/* proc_backup: the parent's part in a backup. It starts a backup process for each job of the engine, and passes FRAME_BACKUP on in
   both directions (node/control/backup_job.h). The tag is the job's number. An empty body from the engine ends the process; one to
   the engine says that it has ended.

   The parent never waits for this process: on a dead file server it may not even die. While two live, no third is started. */
#ifndef NODE_PROC_BACKUP_H
#define NODE_PROC_BACKUP_H

#include "node/process/proc_spawn.h"

struct proc_backup {
    pid_t pid;              /* 0: none is left */
    pid_t dying;            /* an earlier one that was killed and has yet to end; 0: none */
    struct channel channel; /* fd -1: the job is over */
    uint64_t job;
};

/* Takes a FRAME_BACKUP of the engine. */
void proc_backup_ask(struct proc_backup *backup, const struct proc_options *options, struct channel *engine,
                     const struct frame *frame);
/* Passes on what the process has said, and collects it when it has ended. Call it on every turn of the loop. */
void proc_backup_step(struct proc_backup *backup, struct channel *engine);
void proc_backup_end(struct proc_backup *backup);

#endif
