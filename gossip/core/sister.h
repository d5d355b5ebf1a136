/* sister: `direct` blocks that other nodes of this agency published, and readers who still waited for them. They may fetch them
   here, so that no object is lost with the node that wrote it. gossip/AGENCY.md */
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

/* That node says so; `readers` are node ids, one after the other. The last LIMIT_SISTER_BLOCKS are kept. */
enum err gossip_sister_block(struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                             struct bytes readers) MUST_USE;
bool sister_reads(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                  const uint8_t reader[static NODE_ID_BYTES]);
void sister_free(struct gossip *gossip);

#endif
