/* budget_options: the options that raise the budget (node/base/budget.h) of a file of rules or of a fetched list. */
#ifndef NODE_CMD_BUDGET_OPTIONS_H
#define NODE_CMD_BUDGET_OPTIONS_H

#include "node/base/budget.h"
#include "node/cmd/cli/command.h"

/* In the fetch process the budget begins here; any other input has one only if it turns out to be rules. */
enum outcome budget_options(const struct invocation *invocation, struct budget *out) MUST_USE;

#endif
