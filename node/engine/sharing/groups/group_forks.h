/* group_forks: a roster that contradicts who the admins are waits for a person at each node (gossip/statements/group.h). */
#ifndef NODE_GROUP_FORKS_H
#define NODE_GROUP_FORKS_H

#include "node/engine/base/policy/groups.h"

struct matter_visitor;

void group_fork_matter(const struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known);
/* Notes which node has published the version (community/group_returns.h). `fresh`: this statement has brought it. False: nothing
   was noted, as for a sibling's copy, or an old version that is told again. */
bool group_origin_note(struct engine *engine, struct group *group, const struct statement_seen *seen, struct bytes encoded,
                       bool fresh);
/* Call after versions were set aside, or count again. `before` was in force until then. */
enum err group_fork_settle(struct engine *engine, struct store_batch *batch, struct group_known *known,
                           const struct roster *before);

#endif
