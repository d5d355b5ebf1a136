/* guest_address: which items were addressed to which guests. Nothing is sealed to a guest, so no epoch tells. The facts are in the
   agency's memory: any node can address a guest, correct what it has, and tell the serving node. They are never taken back; the
   item ends instead, or the guest. gossip/AGENCY.md 6.3 */
#ifndef NODE_GUEST_ADDRESS_H
#define NODE_GUEST_ADDRESS_H

#include "node/access/guests.h"
#include "node/engine/base/memory/copied.h"
#include "node/engine/base/memory/memory.h"

#define GUEST_ADDRESS_SLOTS 64

struct guest_address {
    uint8_t node_id[NODE_ID_BYTES]; /* the node and block in which the items were first published */
    uint64_t seq;
    struct bytes map;    /* a bit for each item, lowest first; empty: all */
    struct bytes guests; /* their marks */
    /* The act's place in an own node's log. The fact is void if a revocation takes that back. Zeros: it follows from another. */
    uint8_t by[NODE_ID_BYTES];
    uint64_t by_seq;
};
SCHEMA_FOR(guest_address);

static inline bool guest_address_has(const struct guest_address *address, uint32_t index) {
    return address->map.size == 0 || (index / 8 < address->map.size && (address->map.data[index / 8] >> index % 8 & 1));
}

/* What is known of one block. */
struct guest_block {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq, stamp;
    struct buf facts; /* one encoded struct guest_address after the other */
    bool copies;      /* its items are copies of others (copied.h) */
};

struct guest_blocks {
    struct guest_block slots[GUEST_ADDRESS_SLOTS];
};
MODULE_STATE(guest_blocks);
void guest_blocks_free(struct engine *engine);

/* `address` may have any number of guests. */
enum err guest_address_put(struct engine *engine, struct store_batch *batch, const struct guest_address *address);
/* Records the guests among the recipients of an own block, in the batch that stores it. */
void guest_address_keep(struct engine *engine, struct store_batch *batch, const struct draft *draft);
/* Valid until the next call. What cannot be read has no facts, and the store counts the failure. */
const struct guest_block *guest_block_of(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);
memory_handler guest_address_learned;

/* Tells the guest's catalogue that what it may see has changed from this cursor on. */
void guest_touch(struct engine *engine, const uint8_t mark[static GUEST_MARK_BYTES], uint64_t cursor);

#endif
