/* case_add: `comity case add`: turns a file, a value or a person into own records. */
#ifndef NODE_CASE_ADD_H
#define NODE_CASE_ADD_H

#include "node/cmd/cli/command.h"

enum outcome case_add(const struct invocation *invocation);

#endif
