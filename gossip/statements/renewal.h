/* renewal: an author says that it still lists objects that it published before. It names them by their places in one of its
   blocks, so it repeats none of their content. PROTOCOL.md 5.12 */
#ifndef GOSSIP_RENEWAL_H
#define GOSSIP_RENEWAL_H

#include "crypto/block.h"
#include "gossip/codec/schema.h"

#define RENEWAL_TYPE "comity-renewal"

struct renewal {
    /* sequence number of the entry whose block holds the renewed items, in the log of the node that sends this statement */
    uint64_t seq;
    uint64_t listed_ms;
    struct bytes items; /* item i of the block is renewed if bit i % 8 of byte i / 8 is set, counted from the lowest bit */
};
SCHEMA_FOR(renewal);

#endif
