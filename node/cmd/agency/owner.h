/* owner: root makes a node for another user, since only root can read both a backup and a root key. The directory belongs to root
   meanwhile, so that the user cannot put links into it. */
#ifndef NODE_OWNER_H
#define NODE_OWNER_H

#include "node/cmd/cli/command.h"

#include <sys/types.h>

/* Zero-initialise. */
struct owner {
    uid_t uid; /* 0: the node stays its maker's */
    gid_t gid;
    char name[64];
    bool taken; /* the directory is root's now */
};

/* For root: the user of --owner, else the directory's, else the service's if it is the service's directory. */
enum outcome owner_find(struct owner *out, const struct invocation *invocation) MUST_USE;
/* Makes the directory, which must be empty, and gives it to root. */
enum outcome owner_take(struct owner *owner, const struct invocation *invocation) MUST_USE;
/* Gives it to the owner, with all that is in it. Call it also after a failure. */
enum outcome owner_give(struct owner *owner, const struct invocation *invocation) MUST_USE;

#endif
