/* input_format: the option --format of commands that read foreign files. */
#ifndef NODE_CMD_INPUT_FORMAT_H
#define NODE_CMD_INPUT_FORMAT_H

#include "node/cmd/cli/command.h"
#include "node/formats/intake.h"

/* Parses the option --format; *out is INTAKE_AUTO if it was not given. */
enum outcome input_format(const struct invocation *invocation, enum intake_format *out) MUST_USE;

/* Appends a hint for an input without any valid value: prose may have been mistaken for a list or a table. */
void input_format_prose(struct buf *out, enum intake_format format);

/* Prints a reader's remark about a place in the input. */
void input_format_note(const struct invocation *invocation, const struct intake_place *place, const char *text);

#endif
