/* command_help: a command's help, printed from its definition within 100 columns, or a narrower terminal. */
#ifndef NODE_COMMAND_HELP_H
#define NODE_COMMAND_HELP_H

#include "node/cmd/cli/command.h"

#include <stdio.h>

#define HELP_COLUMNS 100

/* `comity help COMMAND`: all of it. */
void help_whole(FILE *out, const struct command *command);
/* `comity COMMAND [VERB] --help`: that verb alone, or the main options of a command that has very many. `word` is the first
   argument; it may be null, or no verb. */
void help_first(FILE *out, const struct command *command, const char *word);
/* `comity help markings`: the options that say how an object may be handled, as `publish` has them. */
void help_markings(FILE *out, const struct command *publish);

/* Prints words from `column` on, and a line end. Further lines begin with `indent` spaces. */
void help_wrap(FILE *out, struct bytes text, size_t column, size_t indent);
/* Prints a command line behind `indent` spaces. A long one continues in front of an option, as a shell takes it. */
void help_shell_line(FILE *out, const char *front, const char *line, size_t indent);

#endif
