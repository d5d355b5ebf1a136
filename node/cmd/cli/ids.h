/* ids: lets the user name a thing by less than its whole id. Before a command runs, each argument or option that its help calls
   OBJECT-ID, ALERT-ID, TASK-ID, REQUEST-ID, ID or ENTRY is replaced by the id that it stands for:

   - the id of an open matter stands for the id in that matter's command;
   - 8 or more digits stand for the object or matter whose id begins so (the node itself completes other hexadecimal ids);
   - a value stands for the only object that has it.

   A text that fits several is refused, with the candidates. A text that fits nothing stays, for the command to refuse. */
#ifndef NODE_IDS_H
#define NODE_IDS_H

#include "node/cmd/cli/command.h"

/* Replaces abbreviated ids on the command line with whole ids, then calls `run`, the function of the command or of one of its
   verbs. */
enum outcome ids_run(const struct invocation *invocation, enum outcome (*run)(const struct invocation *invocation));

/* During `run`: the value that was typed for this argument, and that its id has replaced. Null: it was named in another way. */
const char *ids_value_typed(const struct invocation *invocation, size_t index);

/* For --again: *out, which the caller frees, is the id of the own object, stored or recalled, that begins so; or null. */
enum outcome ids_again(const struct invocation *invocation, const char *typed, char **out) MUST_USE;

/* A paragraph for the command's help about the ways to name a thing; null if the command takes no id. */
const char *ids_help(const struct command *command);

#endif
