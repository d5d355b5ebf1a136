/* history: a partner gets what was published for everybody before it came, and nobody else gets it again. */
#ifndef NODE_HISTORY_H
#define NODE_HISTORY_H

#include "node/cmd/cli/command.h"

/* The running node is asked to, of a pinned agency. `objects`: so many at most. Says what is wrong, and returns the exit code. */
enum outcome history_give(const struct invocation *invocation, const char *name, uint64_t *objects) MUST_USE;
/* Does the node run, so that it can be asked? Says so when it does not. */
enum outcome history_ready(const struct invocation *invocation) MUST_USE;
void history_text(struct buf *out, const char *name, uint64_t objects);

/* comity publish --again-to NAME */
enum outcome history_run(const struct invocation *invocation, const char *name) MUST_USE;

#endif
