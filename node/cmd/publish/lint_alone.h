/* lint_alone: `comity lint FILE` without recipients: how a file is read, without a node: which columns and values it has, and what
   is wrong with it. */
#ifndef NODE_CMD_LINT_ALONE_H
#define NODE_CMD_LINT_ALONE_H

#include "node/cmd/cli/command.h"

/* True if no recipients were given and the input is one file. */
bool lint_alone_asked(const struct invocation *invocation);

/* Runs `comity lint` without a node: reports how the input file would be read for publishing. Returns OUTCOME_REFUSED if a line, an
   object or a value cannot be read. */
enum outcome lint_alone(const struct invocation *invocation) MUST_USE;

#endif
