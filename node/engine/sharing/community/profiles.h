/* profiles: what the members of a group say of themselves (gossip/statements/profile.h). It keeps each agency's latest profile
   for each group, and shows it while that agency is a member. A claim by itself routes and unblocks
   nothing. Meta "secret/profile/NUMBER". */
#ifndef NODE_PROFILES_H
#define NODE_PROFILES_H

#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/profile_rows.h"

statement_handler profile_take;
/* Sends this agency's profile to the members that lack it. */
void profiles_tell(struct engine *engine, const struct group_known *known);
/* Deletes the profiles of ended groups. */
void profiles_forget(struct engine *engine);

/* False: the agency has none for this group. `out` is valid until a profile changes. */
bool profile_of(const struct engine *engine, const struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES],
                struct profile *out);

struct profile_claim {
    char text[256];               /* the domain or network */
    uint8_t group_id[HASH_BYTES]; /* of the profile */
};
/* Does a profile of this agency claim the value, or the host of that URL or e-mail address? */
bool profile_claims(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], struct bytes value,
                    struct profile_claim *out);

#endif
