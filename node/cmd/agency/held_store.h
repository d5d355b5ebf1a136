/* held_store: a node's store while it is being copied. A running node makes a checkpoint of it; a stopped one cannot start. */
#ifndef NODE_HELD_STORE_H
#define NODE_HELD_STORE_H

#include "node/base/dir.h"
#include "node/cmd/cli/command.h"

struct held_store {
    char path[DIR_PATH_MAX];   /* the store to copy; it is missing if the node has never run */
    char folder[DIR_PATH_MAX]; /* DIR/backup, where the engine puts its checkpoint; "": nothing is held */
    int folder_fd, lock;
    bool running;
};

/* Holds the store of invocation->dir, for one command at a time. Release it in any case. */
enum outcome held_store_take(struct held_store *out, const struct invocation *invocation) MUST_USE;
/* Copies it to `to`, a new folder. ERR_NOT_FOUND: the node has never run. */
enum err held_store_copy(const struct held_store *held, const char *to);
void held_store_release(struct held_store *held, const struct invocation *invocation);

#endif
