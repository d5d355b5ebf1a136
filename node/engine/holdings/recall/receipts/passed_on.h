/* passed on: an author does not know to whom a reader has passed an object on. So that reader reports a recalled block as erased
   only when its own readers have erased their copies, and says so if one of them cannot be waited for. PROTOCOL.md 5.6

   Meta key "passed-on/NODE/BLOCK": the receipt for this block is held back. Value: when the recall came, and when this
   agency had recalled its copies (8 bytes each; 0: not yet).
   "passed-doubt/NODE/BLOCK": the receipt has to tell of a reader that has not answered. */
#ifndef NODE_PASSED_ON_H
#define NODE_PASSED_ON_H

#include "crypto/agency.h"
#include "node/engine/holdings/objects/recall_text.h"

struct engine;
struct store_batch;
struct recall;

/* Call when an object of the block is recalled that this agency has passed on. */
void passed_on_await(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block);
/* Call for each recall, before passed_on_await: the receipt waits until this node's guests have fetched the deletion. */
void passed_on_guests(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                      const struct recall *recall);
/* Call when a guest has fetched deletions, or is gone. Recalls and receipts that wait are looked at again. */
void passed_on_guests_moved(struct engine *engine);
/* Call when this agency has recalled all such copies. */
void passed_on_recalled(struct engine *engine);
/* Call when the recall of copies that was made at this time is over, and a reader may still have one. */
void passed_on_doubt(struct engine *engine, uint64_t recalled_ms);
/* Call when an object of the block has gone where no receipt can come from. */
void passed_on_unconfirmed(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                           uint64_t block);
/* How far the readers of this agency's copies have come: withdrawn, erased or doubted. */
enum recall_state passed_on_readers(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block);
/* What the author is told of a block that is erased here. */
enum recall_state passed_on_state(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block);
void passed_on_work(struct engine *engine);

#endif
