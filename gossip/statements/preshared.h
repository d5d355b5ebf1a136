/* preshared: a node tells another agency whether it holds the key that the two agencies have pre-shared. PROTOCOL.md 5.17 */
#ifndef GOSSIP_PRESHARED_H
#define GOSSIP_PRESHARED_H

#include "gossip/codec/schema.h"

#define PRESHARED_TYPE "comity-preshared"

struct preshared_word {
    struct bytes proof; /* 32 bytes that prove that the sender has the pre-shared key; empty: it has none */
    bool asks;          /* asks the other agency's nodes to report whether they have the key */
};
SCHEMA_FOR(preshared_word);

#endif
