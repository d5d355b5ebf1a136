/* examples: the command lines with which each command's help and manual page begin. tests/e2e/test_guide.py runs all of them as
   they stand, and fails for a command that has none. Pure. */
#ifndef NODE_EXAMPLES_H
#define NODE_EXAMPLES_H

#include "node/cmd/cli/command.h"

struct example {
    const char *what; /* what the example does, as a sentence without its full stop */
    const char *line; /* the example's shell command line, without the leading word "comity" */
};

/* Returns the command's first example if `after` is null, and otherwise the one that follows `after`; null if there are no more. */
const struct example *example_next(const struct command *command, const struct example *after);

#endif
