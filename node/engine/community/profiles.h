/* profiles: what the members of a group say of themselves (gossip/statements/profile.h). It keeps each agency's latest profile
   for each group, and shows it while that agency is a member. Nothing but `group show` and `who` reads them, so a claim routes and
   unblocks nothing. Meta "secret/profile/NUMBER". */
#ifndef NODE_PROFILES_H
#define NODE_PROFILES_H

#include "gossip/statements/profile.h"
#include "node/engine/policy/groups.h"
#include "node/engine/runtime/records.h"

#define PROFILES_EACH_MAX 16 /* groups for which one partner's profile is kept */

MODULE_STATE_AS(profile_rows, records);

enum err profiles_load(struct engine *engine) MUST_USE;
void profiles_free(struct engine *engine);
statement_handler profile_take;
/* Sends this agency's profile to the members that lack it. */
void profiles_tell(struct engine *engine, const struct group_known *known);
/* Deletes the profiles of ended groups. */
void profiles_forget(struct engine *engine);

/* False: the agency has none for this group. `out` is valid until a profile changes. */
bool profile_of(const struct engine *engine, const struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES],
                struct profile *out);
/* Stores this agency's profile; profiles_tell sends it. */
enum err profile_set(struct engine *engine, struct profile *profile) MUST_USE;

#endif
