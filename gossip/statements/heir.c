#include "gossip/statements/heir.h"

#include "crypto/hash.h"
#include "gossip/codec/schema_table.h"

#include <string.h>

#define LINK_HEIR 4 /* domain separator of the signed string; differs from those signed in link handshakes */

SCHEMA(heir, IS(1), UINT(since_ms), FIXED(lost), FIXED(signature));

void heir_subject(struct sign_subject *out, const struct heir *heir, const uint8_t agency_id[static AGENCY_ID_BYTES],
                  const uint8_t node_id[static NODE_ID_BYTES]) {
    uint8_t since[8];
    put_be64(since, heir->since_ms);
    *out = (struct sign_subject){.purpose = SIGN_LINK, .type = LINK_HEIR, .suite = AGENCY_SUITE};
    memcpy(out->agency, agency_id, AGENCY_ID_BYTES);
    hash_of(out->hash, "comity-heir", bytes_of(node_id, NODE_ID_BYTES), bytes_of(since, sizeof since));
}
