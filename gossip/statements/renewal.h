/* renewal: an author says that it still lists objects that it published before. It names them by their places in one of its
   blocks, so it repeats none of their content. PROTOCOL.md 5.12 */
#ifndef GOSSIP_RENEWAL_H
#define GOSSIP_RENEWAL_H

#include "crypto/agency.h"
#include "crypto/block.h"
#include "gossip/codec/schema.h"

#define RENEWAL_TYPE "comity-renewal"

struct renewal {
    uint64_t seq; /* of the entry whose block holds the renewed items */
    uint64_t listed_ms;
    struct bytes items; /* item i of the block is renewed if bit i % 8 of byte i / 8 is set, counted from the lowest bit */
    uint8_t node_id[NODE_ID_BYTES]; /* whose log has that entry; zeros: the sender's. Only nodes of level 1 understand another */
};
SCHEMA_FOR(renewal);

#endif
