/* prove: builds the proof of a stored item. A block's salt key is sealed in meta. So any reader can build the proof as long as it
   holds the block's items, even after the epoch's secret and the payload are gone. After an item is recalled, the replacement block
   proves the remaining items. The old key is erased, so that nobody can test a guess against the erased data. PROTOCOL.md 5.9 */
#ifndef NODE_PROVE_H
#define NODE_PROVE_H

#include "gossip/records/proof.h"
#include "node/engine/base/runtime/state.h"
#include "node/store/store.h"

struct engine;
struct recall;

/* Stores the data that proofs of this block need, in the batch of its pages. `block` must have been closed or opened. */
void prove_keep(struct store_batch *batch, const struct page_head *head, const struct block *block);
/* The block of `head` replaces a block whose items are in the pages of block `holder`, and proves those items from now on. */
void prove_replace(struct engine *engine, struct store_batch *batch, const struct page_head *head, uint64_t holder,
                   const struct block *block);
/* Call when items in the pages of block `holder` are withdrawn. `recalled` is the recalled block, and the key of its replacement is
   kept; 0: the items have expired. */
void prove_withdraw(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t holder,
                    uint64_t recalled);
/* Call instead, before the marked items leave the holder's pages, if no replacement will prove the others. The key gives way to
   their salts, which takes 33 bytes for each item. */
void prove_rest(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t holder,
                const struct recall *marked);

/* Appends the proof of the item at `cursor` to `out` (cleared first), verified against its author's chain; `facts` has views into
   `out`. ERR_NOT_FOUND: part of the item's block is no longer stored, or the block arrived before salt keys were kept.
   ERR_UNKNOWN_AUTHOR: the author is not pinned. ERR_SIGNATURE, ERR_REVOKED: errors of the entry. ERR_DENIED: it came by a one-way
   link. ERR_CORRUPT, ERR_MEMORY. */
enum err prove_item(struct engine *engine, uint64_t cursor, struct buf *out, struct proof_facts *facts) MUST_USE;
/* A proof takes the hashes of all items of its block. Between these two calls they are kept, for work that proves many items. No
   page may change meanwhile. */
void prove_many_begin(struct engine *engine);
void prove_many_end(struct engine *engine);
struct proving {
    struct making *blocks; /* null: none are kept */
    size_t count;          /* that were read so far */
};
MODULE_STATE(proving);
/* An error of prove_item, for people. */
const char *prove_failure(enum err err);

#endif
