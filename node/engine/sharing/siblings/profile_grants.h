/* profile_grants: this agency's profile in a group as a grant (origins.h), since it tells the members whom to trust with a call.

   A thief at a2 puts his own telephone into the profile. a1 notes the profile before and after that change. When a2 is revoked as
   stolen, each field that still has the thief's value gets the earlier one, and the members are sent the profile again. A field
   that a2 has emptied stays empty, because undoing discloses nothing. The state is the profile without its time and release. */
#ifndef NODE_PROFILE_GRANTS_H
#define NODE_PROFILE_GRANTS_H

#include "gossip/statements/profile.h"
#include "node/engine/sharing/siblings/origins.h"

/* Call before a profile of this agency is kept that the node `node_id` has sent. */
enum err profile_grant_note(struct engine *engine, struct store_batch *batch, const struct profile *profile,
                            const uint8_t node_id[static NODE_ID_BYTES]);
/* Members may have a profile from a thief that this node has never seen. So after a theft each group gets this node's anew. */
enum err profile_grants_renew(struct engine *engine);

/* For grant_kinds.c. The key is the group's id. */
void profile_grant_take_back(struct buf *out, const struct grant_change *change, struct bytes now);
enum err profile_grant_state(struct buf *out, const struct engine *engine, struct bytes key);
enum err profile_grant_impose(struct engine *engine, struct bytes key, struct bytes state, const char *by);

#endif
