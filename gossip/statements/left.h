/* left: an author's word that objects have left one of its lists. PROTOCOL.md 5.6 */
#ifndef GOSSIP_LEFT_H
#define GOSSIP_LEFT_H

#include "gossip/codec/schema.h"

#define LEFT_TYPE "comity-left"

struct left_told {
    uint64_t at_ms;         /* the versions in blocks with an earlier date have ended */
    struct schema_list ids; /* of the objects */
};
SCHEMA_FOR(left_told);

#endif
