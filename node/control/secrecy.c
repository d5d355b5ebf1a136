#include "node/control/secrecy.h"

#include "gossip/codec/schema_table.h"

#include <string.h>

SCHEMA(secrecy, UINT(tlp, 0, TLP_RED), FIXED_OR_EMPTY(group_id), BOOL(any_group), UINT(closed));

struct secrecy secrecy_of_agency(void) {
    return (struct secrecy){.tlp = TLP_AMBER_STRICT};
}

struct secrecy secrecy_of_group(const uint8_t group_id[static HASH_BYTES]) {
    struct secrecy secrecy = secrecy_of_agency();
    memcpy(secrecy.group_id, group_id, HASH_BYTES);
    return secrecy;
}

struct secrecy secrecy_unknown(void) {
    return (struct secrecy){.tlp = TLP_RED, .any_group = true};
}

struct bytes secrecy_group(const struct secrecy *secrecy) {
    static const uint8_t none[HASH_BYTES];
    return bytes_of(secrecy->group_id, memcmp(secrecy->group_id, none, HASH_BYTES) != 0 ? HASH_BYTES : 0);
}

void secrecy_join(struct secrecy *secrecy, struct secrecy other) {
    const struct bytes group = secrecy_group(secrecy), other_group = secrecy_group(&other);
    const bool differ = group.size > 0 && other_group.size > 0 && !bytes_equal(group, other_group);
    secrecy->tlp = tlp_stricter(secrecy->tlp, other.tlp);
    secrecy->closed |= other.closed;
    secrecy->any_group = secrecy->any_group || other.any_group || differ;
    if (secrecy->any_group)
        memset(secrecy->group_id, 0, HASH_BYTES);
    else if (other_group.size > 0)
        memcpy(secrecy->group_id, other.group_id, HASH_BYTES);
}

bool secrecy_equal(const struct secrecy *a, const struct secrecy *b) {
    return a->tlp == b->tlp && a->any_group == b->any_group && a->closed == b->closed &&
           memcmp(a->group_id, b->group_id, HASH_BYTES) == 0;
}
