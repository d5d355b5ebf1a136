/* group_returns: revoking a node as stolen returns the groups that it gave away, and removes the members that it added.

   A leads "network". A thief at its node A2 adds T, and makes T the only admin. A revokes A2 as stolen, with its root key.
     1. A1 rejects the version that changed the admins, with all that follows from it, and signs another in its place: the *return*.
        It has the admins and members from before, less those who were removed since.
     2. A member finds two versions of A with one predecessor: one from a node that A's root key has revoked, which changed the
        admins, and a return from a living node. It rejects the first. A node of 0.6.0 follows the lower hash, so A1 looks for one.
     3. A1 removes T by an ordinary change.
   If another admin of that time has signed anything since, the group was not given away. Then step 1 is an ordinary change too.

   A founder that has handed a group over could take it back so. Therefore this holds only for RETURNS_MS after the change.
   PROTOCOL.md 5.7 */
#ifndef NODE_GROUP_RETURNS_H
#define NODE_GROUP_RETURNS_H

#include "crypto/units.h"
#include "node/engine/base/runtime/state.h"

#include <stdint.h>

#define RETURNS_MS      (30 * DAY_MS)
#define RETURNS_LATE_MS (45 * DAY_MS) /* at a member, which may hear of the return later */

struct group_returns {
    uint64_t look_ms; /* monotonic */
};
MODULE_STATE(group_returns);

void group_returns_work(struct engine *engine);

#endif
