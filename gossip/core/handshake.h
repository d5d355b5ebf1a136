/* handshake: what the two sides of a link derive from their HELLOs, also for a link that is not the core's. PROTOCOL.md 6.1 */
#ifndef GOSSIP_HANDSHAKE_H
#define GOSSIP_HANDSHAKE_H

#include "crypto/sign.h"
#include "gossip/records/wire.h"

struct handshake {
    bool outbound;
    uint8_t curve_public[CURVE_KEY_BYTES]; /* the peer's */
    uint8_t nonce[WIRE_NONCE_BYTES], nonce_peer[WIRE_NONCE_BYTES];
    uint8_t instance_peer[WIRE_INSTANCE_BYTES];
};

/* What the PROOF of one side signs; `dialled`: that side opened the connection. */
void handshake_subject(struct sign_subject *out, const uint8_t agency_id[static AGENCY_ID_BYTES], const uint8_t *curve_mine,
                       const uint8_t *curve_other, const uint8_t *nonce_mine, const uint8_t *nonce_other, bool dialled);
/* The tag under which this side names an agency in TAGS. */
void handshake_tag(uint8_t out[static WIRE_TAG_BYTES], const struct handshake *handshake,
                   const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
