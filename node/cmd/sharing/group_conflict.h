/* group_conflict: before a group is changed again whose admins contradicted each other: what stands between them, and whether to go
   on. */
#ifndef NODE_GROUP_CONFLICT_H
#define NODE_GROUP_CONFLICT_H

#include "node/cmd/cli/client.h"

/* Shows whose removal is contradicted in the group that the command names. A person at a terminal is asked, and may refuse; a
   script goes on, as it always did. */
enum outcome group_conflict(const struct invocation *invocation) MUST_USE;

#endif
