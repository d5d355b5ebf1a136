/* lost recalls: an agency recalls objects that one of its lost nodes published. Only the lost node could write the RECALL entry,
   but its log has ended. So another node of the agency tells all partners which items of which block to remove. Each partner
   removes them as if the author had recalled them, and sends receipts. PROTOCOL.md 5.6

   Such a block gets a local mark: a number above all entry numbers, so that it can be listed among this node's recalled blocks.

   Meta keys:
     "lost/NODE/BLOCK/TEXT": items to remove once the block is here. Value: the sending node (16 bytes), the statement's text, the
       number of the entry that carried the statement (8).
     "lost-recalled/MARK": at the sending node, the block that has this mark. Value: node (16 bytes), block (8). */
#ifndef NODE_LOST_RECALL_H
#define NODE_LOST_RECALL_H

#include "gossip/records/recall.h"
#include "gossip/codec/schema.h"
#include "node/engine/objects/recall_text.h"
#include "node/engine/ownlog/statement.h"
#include "node/control/secrecy.h"

#define LOST_RECALL_TYPE "comity-recall-lost"

struct lost_recall {
    uint8_t node_id[NODE_ID_BYTES]; /* of the lost node */
    enum recall_cause cause;
    struct bytes recall; /* as the body of a RECALL entry, without a replacement */
};
SCHEMA_FOR(lost_recall);

/* --- the sending node --- */

/* Is this a node of this agency that can no longer recall anything itself? */
bool lost_recall_of(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* Adds a lost node's item, which is in this node's pages, to `noted`. */
void lost_recall_note(struct buf *noted, const struct page_head *head, uint64_t cursor, uint64_t id_mark);
/* Recalls all items in `noted`, and frees it. */
void lost_recall_make(struct engine *engine, struct buf *noted, enum recall_cause cause, struct bytes reason,
                      struct secrecy source);
/* May this node's pages still contain items that are to be removed? */
bool lost_recall_waits(const struct engine *engine);
/* Finds the block with this mark; false: there is none. */
bool lost_recall_block(struct engine *engine, uint64_t mark, uint8_t node_id[static NODE_ID_BYTES], uint64_t *block);
uint64_t lost_recall_mark(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block);

/* --- all nodes --- */

enum err lost_recall_load(struct engine *engine) MUST_USE;
void lost_recall_work(struct engine *engine);
void lost_recall_came(struct engine *engine, const struct page_head *head); /* a block is being read */
statement_handler lost_recall_take;

#endif
