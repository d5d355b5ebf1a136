#include "gossip/statements/profile.h"

#include "gossip/codec/schema_table.h"

static bool profile_sound(const void *record) {
    const struct profile *profile = record;
    return profile->networks.count <= PROFILE_NETWORKS_MAX && profile->asns.count <= PROFILE_ASNS_MAX &&
           profile->domains.count <= PROFILE_DOMAINS_MAX;
}

SCHEMA_WITH(profile, 0, profile_sound, IS(1), FIXED(group_id), UINT(at_ms), LINE(name, 0, PROFILE_TEXT_BYTES), LINE(country, 0, 2),
            LINE(email, 0, PROFILE_TEXT_BYTES), LINE(phone, 0, PROFILE_PHONE_BYTES), LINE(release, 0, 32), BINS(networks, 5, 17),
            UINTS(asns, 1, UINT32_MAX), STRS(domains, 1, 253));

bool profile_empty(const struct profile *profile) {
    return profile->name.size + profile->country.size + profile->email.size + profile->phone.size + profile->release.size == 0 &&
           profile->networks.count + profile->asns.count + profile->domains.count == 0;
}
