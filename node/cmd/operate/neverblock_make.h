/* neverblock_make: builds the never-block list from the files in a node's directory, for `comity run` and `comity never-block`. */
#ifndef NODE_NEVERBLOCK_MAKE_H
#define NODE_NEVERBLOCK_MAKE_H

#include "node/cmd/cli/command.h"
#include "node/neverblock/lists.h"

/* Reads all sources and reports skipped entries on standard error. `keep`: writes DIR/never-block.made, which the engine
   reads. `out` may be null, and is freed by lists_free. */
enum outcome neverblock_make(const struct invocation *invocation, bool keep, struct lists **out) MUST_USE;

#endif
