/* unread: blocks that are addressed to this node but that it cannot read, in full or in part. They are recorded in the store under
   the meta keys "unread/", so that they are reported to `comity verify` and to their author until they expire, also after a
   restart. */
#ifndef NODE_UNREAD_H
#define NODE_UNREAD_H

#include "gossip/records/entry.h"
#include "node/store/store.h"

struct engine;

struct unread_block {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq, expires_ms;
};

/* A queue of unreadable blocks that must still be reported to the gossip core. They are queued because the core accepts no report
   while it waits for the engine to answer one of its requests. Zero-initialise. */
struct unread {
    struct unread_block *blocks;
    size_t count, capacity;
};

void unread_free(struct unread *unread);
/* Records that this node cannot read a block. The record goes into the batch that stores the block's payload. Call unread_tell
   afterwards. False: out of memory. */
bool unread_keep(struct unread *unread, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                 uint64_t expires_ms);
void unread_tell(struct engine *engine);
/* Loads the unreadable blocks of this log (null: of all logs), at a start and when an agency is pinned again. Returns their
   number. */
size_t unread_load(struct engine *engine, const uint8_t *node_id);

#endif
