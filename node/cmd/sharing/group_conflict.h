/* group_conflict: before the next change to a group whose admins contradicted each other, shows the conflict and asks whether to
   continue. */
#ifndef NODE_GROUP_CONFLICT_H
#define NODE_GROUP_CONFLICT_H

#include "node/cmd/cli/client.h"

/* Shows whose removal is contested in the group that the command names. A person at a terminal is asked and may refuse; a script
   continues. */
enum outcome group_conflict(const struct invocation *invocation) MUST_USE;

#endif
