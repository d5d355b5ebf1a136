/* examples: the command lines with which each command's help and manual page begin. tests/e2e/test_guide.py runs all of them as
   they stand, and fails for a command that has none. Pure. */
#ifndef NODE_EXAMPLES_H
#define NODE_EXAMPLES_H

#include "node/cmd/cli/command.h"

struct example {
    const char *what; /* a sentence without its full stop */
    const char *line; /* for a shell, without the word "comity"; it begins with the command's name */
};

/* The command's first example if `after` is null, else the next one; null behind the last. */
const struct example *example_next(const struct command *command, const struct example *after);

#endif
