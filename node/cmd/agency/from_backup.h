/* from_backup: makes a node from another one's store and files, under a new key and with a new log. So the old log is never
   continued from a place where others know more of it. `comity restore` and `comity node add` both do that. */
#ifndef NODE_FROM_BACKUP_H
#define NODE_FROM_BACKUP_H

#include "node/cmd/cli/command.h"

enum from_backup {
    IN_PLACE_OF_LOST, /* `path` is a backup, and the new node gets all its keys and settings */
    /* The other node goes on running. The new one gets none of its signing keys, settings or jobs (restoring/copies.h). */
    BESIDE_BACKUP,
    BESIDE_DIRECTORY /* the same, and `path` is that node's directory */
};

/* Makes the node in invocation->dir, and prints what is to be done next. */
enum outcome from_backup(const struct invocation *invocation, const char *path, enum from_backup how) MUST_USE;

#endif
