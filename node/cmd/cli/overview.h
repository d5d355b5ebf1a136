/* overview: the lists of commands, within 100 columns. */
#ifndef NODE_OVERVIEW_H
#define NODE_OVERVIEW_H

#include "node/cmd/cli/command.h"

#include <stdio.h>

/* `comity help`: what the program is, where to start, and the commands of the first week. */
void overview_first(FILE *out, const struct command *const *table);
/* `comity help --all`: all commands, grouped by task. */
void overview_print(FILE *out, const struct command *const *table);

#endif
