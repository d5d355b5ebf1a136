/* neverblock_make: the never-block list as the files of a node's directory say it, for `comity run` and `comity never-block`. */
#ifndef NODE_NEVERBLOCK_MAKE_H
#define NODE_NEVERBLOCK_MAKE_H

#include "node/cmd/cli/command.h"
#include "node/neverblock/lists.h"

/* Reads all sources and says on standard error what of them is left out. `keep`: writes DIR/never-block.made, which the engine
   reads. `out` may be null, and is freed by lists_free. */
enum outcome neverblock_make(const struct invocation *invocation, bool keep, struct lists **out) MUST_USE;

#endif
