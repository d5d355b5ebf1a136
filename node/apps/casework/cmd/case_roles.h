/* case_roles: `comity case mark`, and the option --role. */
#ifndef NODE_CASE_ROLES_H
#define NODE_CASE_ROLES_H

#include "node/cmd/cli/command.h"

/* Reads --role as a set of roles; "none", or no such option, is the empty set. */
enum outcome case_roles_option(const struct invocation *invocation, unsigned *out) MUST_USE;
enum outcome case_mark(const struct invocation *invocation);

#endif
