/* node_rules: passes the release rules (the policy file and the agreements) on to a new node of the same agency. */
#ifndef NODE_NODE_RULES_H
#define NODE_NODE_RULES_H

#include "node/cmd/cli/command.h"

/* Copies the policy file and the agreements to the new node in invocation->dir, which has no configuration yet. `from`: the
   directory of the agency's existing node, or null if that is on another machine. *complete: the new node knows all agreements;
   otherwise it requests them when it runs (node/engine/siblings/common_records.h). */
enum outcome node_rules_bring(const struct invocation *invocation, const char *from, bool *complete) MUST_USE;
/* Prints which release rules (policy file, agreements) a new node of the agency still lacks, and what the operator must do about
   them. */
void node_rules_print(const struct invocation *invocation, const char *from, bool complete);

#endif
