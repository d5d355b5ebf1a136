/* lost recalls: an agency recalls objects that one of its lost nodes published. Only the lost node could write the RECALL entry,
   but its log has ended. So another node of the agency tells all partners which items of which block to remove. Each partner
   removes them as if the author had recalled them, and sends receipts. PROTOCOL.md 5.6

   Meta keys:
     "lost/NODE/BLOCK/TEXT": items to remove once the block is here. Value: the sending node (16 bytes), the statement's text, the
       number of the entry that carried the statement (8).
     "lost-unheld/NODE/BLOCK": see recall_unheld_get. */
#ifndef NODE_LOST_RECALL_H
#define NODE_LOST_RECALL_H

#include "gossip/records/recall.h"
#include "gossip/codec/schema.h"
#include "node/engine/holdings/objects/recall_text.h"
#include "node/engine/base/owed/owed_terms.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/holdings/recall/receipts/recalled.h"

#define LOST_RECALL_TYPE "comity-recall-lost"

struct lost_recall {
    uint8_t node_id[NODE_ID_BYTES]; /* the lost node, which published the block */
    enum recall_cause cause;
    /* which block and which of its items to recall, encoded like the body of a RECALL entry that names no new block for the
       remaining items */
    struct bytes recall;
};
SCHEMA_FOR(lost_recall);

/* --- on the node that recalls on behalf of the lost node --- */

/* Is this a node of the agency, which may be null, that can no longer recall anything itself? */
bool lost_recall_node(const struct agency *agency, const uint8_t *node_id);
/* The same for this agency, if its other nodes may recall in that one's place. */
bool lost_recall_of(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* Adds a stored item of a lost node of this agency to `noted`, the list for lost_recall_make. `id_mark` is from recalled_mark. */
void lost_recall_note(struct buf *noted, const struct page_head *head, uint64_t cursor, uint64_t id_mark);
/* Recalls the lost nodes' items that lost_recall_note collected in `noted`, and frees `noted`. */
void lost_recall_make(struct engine *engine, struct buf *noted, enum recall_cause cause, struct bytes reason,
                      struct secrecy source);
/* Tells an agency again the recalls that were carried out here since that time: it has a new node, was unpinned, or was away
   until they expired. */
enum err lost_recall_repeat(struct engine *engine, struct store_batch *batch, const struct agency *partner, uint64_t since_ms);
/* Queues the marked items of one of this agency's blocks for a reader, in a lost node's place. `items` follows the block's
   replacements. `flags` are those of owed/owed.h. */
enum lost_items { LOST_ITEMS_OWED, LOST_ITEMS_ENDED, LOST_ITEMS_ELSEWHERE };
enum lost_items lost_items_owe(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                               struct recall *items, const uint8_t agency_id[static AGENCY_ID_BYTES], enum owed_reason reason);
struct copied_run;
struct recall lost_originals(const struct copied_run *run); /* marks them in their block */
/* No sibling stores a node's copies for a partner. Queues their originals for it anew; `copies` has the blocks' numbers. */
struct spans;
enum err lost_copies_owe(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                         const struct spans *copies, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Call when a node answers that it held nothing of the block. If it is a reader, it is sent what remains: the other nodes have
   dropped the payload. */
void lost_recall_lacked(struct engine *engine, struct store_batch *batch, struct own_block block,
                        const uint8_t reader[static NODE_ID_BYTES]);
/* Appends the numbers, 8 bytes each, of the lost node's blocks of which `node` has answered that it held nothing, and was not known
   to be a reader. Its answer may come before the epoch's secret, which shows that it is one. */
enum err lost_recall_unserved(struct engine *engine, const uint8_t lost[static NODE_ID_BYTES],
                              const uint8_t node[static NODE_ID_BYTES], struct buf *blocks);
/* May the store still contain items that were recalled on behalf of a lost node? */
bool lost_recall_waits(const struct engine *engine);

/* --- on every node: carrying out recalls made on behalf of a lost node --- */

enum err lost_recall_load(struct engine *engine);
void lost_recall_work(struct engine *engine);
/* call when a received block is read: if a recall made on behalf of a lost node waits for that block, the recall is scheduled */
void lost_recall_came(struct engine *engine, const struct page_head *head);
void lost_recall_again(struct engine *engine); /* call when a chain has come: it may have the revocation that a recall awaits */
/* Takes a stored statement again if it has left no record, as at a relay of an earlier release. */
void lost_recall_found(struct engine *engine, struct store_batch *batch, const struct arrived *object);
/* Is this a block of that agency's lost node of which nothing is here, and nothing can come any more? */
bool lost_recall_needless(struct engine *engine, const uint8_t *agency_id, const uint8_t *node_id, uint64_t block);
statement_handler lost_recall_take;

#endif
