/* sister: `direct` blocks that other nodes of this agency published, and the readers that have not received them yet. Those readers
   may fetch the blocks from this node, so that no object is lost with the node that wrote it. gossip/AGENCY.md */
#ifndef GOSSIP_SISTER_H
#define GOSSIP_SISTER_H

#include "crypto/agency.h"

struct gossip;

struct sister_block {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    uint8_t (*readers)[NODE_ID_BYTES];
    size_t count;
};

/* Records a block of another node of this agency, or further readers of it. `readers` are concatenated node ids. The last
   LIMIT_SISTER_BLOCKS blocks are kept. */
enum err gossip_sister_block(struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                             struct bytes readers) MUST_USE;
bool sister_reads(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                  const uint8_t reader[static NODE_ID_BYTES]);
void sister_free(struct gossip *gossip);

#endif
