/* sandbox_program: the sandbox for a program that the node starts for its operator: a hook's command (node/hook/launcher.c). The
   program's needs are unknown, so its rules are the reverse of those of the roles: files and programs are allowed by a list of
   paths, and all system calls are allowed except those that no such program should need. The sandbox applies permanently, and to
   all processes that the program starts. */
#ifndef NODE_SANDBOX_PROGRAM_H
#define NODE_SANDBOX_PROGRAM_H

#include "crypto/err.h"
#include "node/process/landlock.h"

#include <stdint.h>

struct sandbox_program {
    const struct landlock_path *paths; /* the paths that the program may access */
    size_t count;
    bool network;         /* sockets of the internet and local ones; without, only those to ask the kernel (netlink) */
    uint64_t cpu_seconds; /* of processor time */
};

/* Between fork and exec, with one thread. ERR_IO with a text in `why`: nothing may be started then. */
enum err sandbox_program_enter(const struct sandbox_program *wish, char why[static 256]) MUST_USE;

#endif
