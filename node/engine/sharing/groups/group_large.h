/* group_large: a roster with more than 256 rows is *large*, and a node of level 0 takes it for malformed. PROTOCOL.md 5.7

   A member that holds the small roster would go on sending to agencies that were removed since. So row 257 is refused until each
   member is known to have level 1. A newcomer is different: it holds no roster, and its admin has only its card, which says nothing
   of the level. It is refused only once it has announced level 0. Until it has announced level 1, it is listed but not sent the
   roster (group_tell.c), and a matter at the admins names it. The same goes for a member that later starts an older node. */
#ifndef NODE_GROUP_LARGE_H
#define NODE_GROUP_LARGE_H

#include "node/engine/sharing/groups/group_change.h"

/* Refuses an addition that makes the roster longer than it may be, or than one of its readers can read. */
enum err group_large_judge(const struct engine *engine, struct client *client, const struct group_known *known,
                           const struct group_change *change);
/* At an admin: names the members that will keep a filling roster small, or that do not get a large one. */
void group_large_matter(const struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known);

#endif
