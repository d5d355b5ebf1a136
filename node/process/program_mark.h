/* program_mark: distinguishes the programs of hooks, and all their descendants, from every other process.

   A hook's program runs as the node's own user, so the user id of a local client does not identify it. The mark is a resource limit
   that Linux has kept unused since version 2.4 (RLIMIT_LOCKS). The launcher sets it between fork and exec. The program's children
   always keep the limit: fork, exec, a second fork, a new session, another parent and a node restart do not change it. Raising a
   hard limit needs a privilege, and sandbox_program.c refuses every change of this limit, even for root.

   The mark needs no namespace, no Landlock, no cgroup, no other user and no /proc: it works on every kernel that runs the node, and
   in the systemd unit. If the mark cannot be set, no program is started. */
#ifndef NODE_PROGRAM_MARK_H
#define NODE_PROGRAM_MARK_H

#include <sys/types.h>

#define PROGRAM_MARK_RESOURCE 10 /* RLIMIT_LOCKS, which not every C library names */

/* Marks this process, and everything that it starts, as a hook's program. False on failure. */
bool program_mark_set(void);
/* True if the process is a hook's program or descends from one. `pid`: as the kernel reports it for a connected socket. Also true
   if the process has exited. */
bool program_marked(pid_t pid);

#endif
