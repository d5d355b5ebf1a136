/* preshared: a node tells another agency whether it holds the key that the two agencies have pre-shared. PROTOCOL.md 5.17 */
#ifndef GOSSIP_PRESHARED_H
#define GOSSIP_PRESHARED_H

#include "gossip/codec/schema.h"

#define PRESHARED_TYPE "comity-preshared"
/* The type of the statement by which a node tells its siblings whether it holds the key pre-shared within their agency. It needs a
   type of its own: siblings also read the statements about keys pre-shared with partners, and must tell the two apart. */
#define PRESHARED_OWN_TYPE "comity-agency-secret"

struct preshared_word {
    struct bytes proof; /* 32 bytes that prove that the sender has the pre-shared key; empty: it has none */
    bool asks;          /* asks the other agency's nodes to report whether they have the key */
};
SCHEMA_FOR(preshared_word);

#endif
