/* introduction: an agency vouches for another by forwarding its card to partners, as a statement in its own log. Each partner
   decides whether to pin it. PROTOCOL.md 5.14 */
#ifndef GOSSIP_INTRODUCTION_H
#define GOSSIP_INTRODUCTION_H

#include "gossip/codec/schema.h"

#define INTRODUCTION_TYPE "comity-introduction"
/* size limit of an introduced card, so that the statement fits into a block with others */
#define INTRODUCTION_CARD_MAX   (60 * 1024)
#define INTRODUCTION_NOTE_BYTES 512

struct introduction {
    struct bytes card;
    struct bytes note; /* a description of the introduced agency */
};
SCHEMA_FOR(introduction);

#endif
