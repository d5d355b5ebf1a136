/* spellings: the one option that has a second name: `token`, `client` and `user` take --tlp-max also as --max-label. Their manual
   pages and completion list both. Their help has the one name. Pure. */
#ifndef NODE_SPELLINGS_H
#define NODE_SPELLINGS_H

#include "node/cmd/cli/command.h"

/* The earlier name of this option of the command, without the dashes; null if it has none. */
const char *spelling_earlier(const struct command *command, const struct command_option *option);

#define SPELLING_HELP_BYTES 64
/* Writes into `out` the help text for an option's earlier name, which is still accepted, and returns `out`. */
const char *spelling_help(char out[static SPELLING_HELP_BYTES], const struct command_option *option);

#endif
