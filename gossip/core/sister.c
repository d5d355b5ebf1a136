#include "gossip/core/sister.h"

#include "crypto/epoch.h"
#include "gossip/core/core.h"

#include <stdlib.h>
#include <string.h>

/* the most direct blocks of sibling nodes that this node keeps track of: four times the limit for its own direct blocks */
#define LIMIT_SISTER_BLOCKS 4096

void sister_free(struct gossip *gossip) {
    for (size_t i = 0; i < gossip->sister_count; i++) free(gossip->sisters[i].readers);
    free(gossip->sisters);
}

static struct sister_block *find(const struct gossip *gossip, const uint8_t *node_id, uint64_t seq) {
    for (size_t i = 0; i < gossip->sister_count; i++)
        if (gossip->sisters[i].seq == seq && memcmp(gossip->sisters[i].node_id, node_id, NODE_ID_BYTES) == 0)
            return &gossip->sisters[i];
    return NULL;
}

static enum err readers_add(struct gossip *gossip, struct sister_block *block, struct bytes readers) {
    for (size_t at = 0; at + NODE_ID_BYTES <= readers.size && block->count < EPOCH_SLOTS_MAX; at += NODE_ID_BYTES) {
        if (sister_reads(gossip, block->node_id, block->seq, readers.data + at)) continue;
        uint8_t(*grown)[NODE_ID_BYTES] = realloc(block->readers, (block->count + 1) * NODE_ID_BYTES);
        if (!grown) return ERR_MEMORY;
        block->readers = grown;
        memcpy(block->readers[block->count++], readers.data + at, NODE_ID_BYTES);
    }
    return OK;
}

enum err gossip_sister_block(struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                             struct bytes readers) {
    struct sister_block block = {.seq = seq, .count = readers.size / NODE_ID_BYTES}, *known = find(gossip, node_id, seq);
    if (known) return readers_add(gossip, known, readers);
    if (!gossip->sisters) gossip->sisters = calloc(LIMIT_SISTER_BLOCKS, sizeof *gossip->sisters);
    block.readers = gossip->sisters ? calloc(block.count + 1, NODE_ID_BYTES) : NULL;
    if (!block.readers) return ERR_MEMORY;
    if (block.count > 0) memcpy(block.readers, readers.data, block.count * NODE_ID_BYTES);
    memcpy(block.node_id, node_id, NODE_ID_BYTES);
    if (gossip->sister_count == LIMIT_SISTER_BLOCKS) {
        free(gossip->sisters[0].readers);
        memmove(gossip->sisters, gossip->sisters + 1, --gossip->sister_count * sizeof *gossip->sisters);
    }
    gossip->sisters[gossip->sister_count++] = block;
    return OK;
}

bool sister_reads(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                  const uint8_t reader[static NODE_ID_BYTES]) {
    const struct sister_block *block = find(gossip, node_id, seq);
    for (size_t i = 0; block && i < block->count; i++)
        if (memcmp(block->readers[i], reader, NODE_ID_BYTES) == 0) return true;
    return false;
}
