/* heir: when a node is restored from a lost node's backup, the lost node's key signs the id of its successor. PROTOCOL.md 5.16 */
#ifndef GOSSIP_HEIR_H
#define GOSSIP_HEIR_H

#include "crypto/agency.h"
#include "crypto/sign.h"
#include "gossip/codec/schema.h"

#define HEIR_TYPE "comity-epochs-heir"

struct heir {
    uint64_t since_ms; /* the successor asks authors to send it the secrets of their epochs from this time on */
    uint8_t lost[NODE_ID_BYTES];
    uint8_t signature[SIGN_BYTES];
};
SCHEMA_FOR(heir);

/* Builds the data that the lost node's key signs. `node_id` is the id of its successor. */
void heir_subject(struct sign_subject *out, const struct heir *heir, const uint8_t agency_id[static AGENCY_ID_BYTES],
                  const uint8_t node_id[static NODE_ID_BYTES]);

#endif
