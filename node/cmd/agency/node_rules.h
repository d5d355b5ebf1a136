/* node_rules: passes the release rules (the policy file and the agreements) on to a new node of the same agency. */
#ifndef NODE_NODE_RULES_H
#define NODE_NODE_RULES_H

#include "node/cmd/cli/command.h"

/* Into invocation->dir, which holds no configuration yet. `from`: the first node's directory, or null when it stands on another
   machine. *complete: the new node knows all agreements; else it asks for them when it runs
   (node/engine/sharing/common_records.h). */
enum outcome node_rules_bring(const struct invocation *invocation, const char *from, bool *complete) MUST_USE;
/* Says what the new node waits for, and what is left to the operator. */
void node_rules_told(const struct invocation *invocation, const char *from, bool complete);

#endif
