/* neverblock_make: builds the never-block list from the files in a node's directory, for `comity run` and `comity never-block`. */
#ifndef NODE_NEVERBLOCK_MAKE_H
#define NODE_NEVERBLOCK_MAKE_H

#include "node/cmd/cli/command.h"
#include "node/neverblock/lists.h"

/* Why the list is made. This decides what a fault (collect.h) leads to. */
enum neverblock_aim {
    NEVERBLOCK_LOOK,   /* writes nothing; faults are reported */
    NEVERBLOCK_TRY,    /* writes nothing; a fault is refused, and other problems are not reported */
    NEVERBLOCK_RELOAD, /* writes DIR/never-block.made, which the engine reads; a fault is refused */
    NEVERBLOCK_START   /* writes it without what is faulty, and a fault becomes an open matter */
};

/* Reads all sources, also those of `run --config`, and reports skipped entries on standard error. `out` may be null, and is freed
   by lists_free. */
enum outcome neverblock_make(const struct invocation *invocation, enum neverblock_aim aim, struct lists **out) MUST_USE;

#endif
