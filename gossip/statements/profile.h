/* profile: what a member says of itself to a group: whom to contact, and for which networks it answers. It is a claim, and nothing
   follows from it. PROTOCOL.md 5.20 */
#ifndef GOSSIP_PROFILE_H
#define GOSSIP_PROFILE_H

#include "crypto/hash.h"
#include "gossip/codec/schema.h"

#define PROFILE_TYPE "comity-group-profile"

#define PROFILE_TEXT_BYTES   128
#define PROFILE_PHONE_BYTES  40
#define PROFILE_NETWORKS_MAX 1024
#define PROFILE_ASNS_MAX     256
#define PROFILE_DOMAINS_MAX  128 /* with these limits, a profile fits into a statement */

/* Every field but the first two may be empty. */
struct profile {
    uint8_t group_id[HASH_BYTES];
    uint64_t at_ms;    /* of an agency's profiles for one group, the latest counts */
    struct bytes name; /* the team's full name */
    struct bytes country, email, phone, release;
    struct schema_list networks; /* each in the form of an observable: address 4 or 16, length of the prefix 1 */
    struct schema_list asns, domains;
};
SCHEMA_FOR(profile);

/* An agency withdraws its profile with an empty one. */
bool profile_empty(const struct profile *profile);

#endif
