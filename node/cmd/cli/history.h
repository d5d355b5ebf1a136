/* history: sends a new partner what was published for everybody before it was pinned. Nobody else receives it again. */
#ifndef NODE_HISTORY_H
#define NODE_HISTORY_H

#include "node/cmd/cli/command.h"

/* Asks the running node to send the pinned agency `name` the objects that were published for everybody before it was pinned.
   *objects: the most objects that will be sent. Prints any error, and returns the exit code. */
enum outcome history_give(const struct invocation *invocation, const char *name, uint64_t *objects) MUST_USE;
/* Checks that the node is running, and prints an error if it is not. */
enum outcome history_ready(const struct invocation *invocation) MUST_USE;
void history_text(struct buf *out, const char *name, uint64_t objects);

/* Runs `comity publish --again-to NAME`. */
enum outcome history_run(const struct invocation *invocation, const char *name) MUST_USE;

#endif
