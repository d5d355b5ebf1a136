/* commands: the table of the core's and the applications' commands. */
#ifndef NODE_COMMANDS_H
#define NODE_COMMANDS_H

#include "node/cmd/cli/command.h"

const struct command *const *commands_all(void); /* ends with null */

#endif
