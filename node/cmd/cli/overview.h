/* overview: `comity --help`: all commands, grouped by task, within 100 columns. */
#ifndef NODE_OVERVIEW_H
#define NODE_OVERVIEW_H

#include "node/cmd/cli/command.h"

#include <stdio.h>

void overview_print(FILE *out, const struct command *const *table);

#endif
