/* preshared: a node tells another agency whether it holds the pre-shared key of both. PROTOCOL.md 5.17 */
#ifndef GOSSIP_PRESHARED_H
#define GOSSIP_PRESHARED_H

#include "gossip/codec/schema.h"

#define PRESHARED_TYPE "comity-preshared"

struct preshared_word {
    struct bytes proof; /* 32 bytes; empty: it holds none */
    bool asks;          /* asks the other agency's nodes to report the same about themselves */
};
SCHEMA_FOR(preshared_word);

#endif
