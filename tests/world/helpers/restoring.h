/* restoring: b's node is backed up, lost and restored. */
#ifndef TESTS_WORLD_RESTORING_H
#define TESTS_WORLD_RESTORING_H

#include "tests/world/world.h"

/* Returns the backup's path. */
const char *backed_up(struct world *world);
/* Restores a node from b's backup, and gives its card to `teller`. The node is started later. */
size_t restored(struct world *world, const char *path, size_t teller);
/* Simulates the loss of b's node, and starts a node restored from its backup. */
size_t lost_since(struct world *world, const char *path, size_t teller);
/* Adds and starts a node that has only the card and the secret of this node's agency, and so none of its objects. */
size_t begun_empty(struct world *world, size_t sibling);
/* The same, declared complete: it works as any node does, without the older objects. */
size_t declared_complete(struct world *world, size_t sibling);

#endif
