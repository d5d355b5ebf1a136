/* copied: where this agency's nodes have sealed its objects again for a partner (owed/owed.h). Only the node that makes a copy
   stores it. The others learn from these facts who has the object, and what to recall if that node is lost. A sibling that gets a
   copy may never have the original, so for such a copy the fact leads the other way. gossip/AGENCY.md 6.3 */
#ifndef NODE_COPIED_H
#define NODE_COPIED_H

#include "crypto/agency.h"
#include "node/engine/base/memory/memory.h"

struct draft;
struct page_head;

/* An item of a block of this agency. */
struct item_place {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    uint32_t index;
};
struct item_place item_place_of(const struct page_head *head, uint64_t cursor);

/* One item, where the siblings have it and where it also stands. */
struct twin {
    struct item_place known, other;
};
/* Records the array of these. `for_partner`: `other` is the copy. */
enum err copied_put(struct engine *engine, struct store_batch *batch, const struct buf *twins, bool for_partner);
/* Records the originals of an own block's items, in the batch that stores it. */
void copied_keep(struct engine *engine, struct store_batch *batch, const struct draft *draft);
/* Appends a struct item_place for each block of another node that has the item too, as far as one fact tells. */
enum err copied_to(const struct engine *engine, const struct item_place *original, struct buf *places);
/* Visits the originals of all copies that a node has made for partners, in one pass over the facts. */
struct copied_run {
    uint64_t copy;          /* the block of the copies */
    const uint8_t *node_id; /* the node and block of their originals */
    uint64_t seq;
    struct bytes map; /* a bit for each item of that block, lowest first */
};
typedef void copied_run_visit(void *context, const struct copied_run *run);
enum err copied_by(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], copied_run_visit *visit,
                   void *context);
/* Does the block hold copies? False also if that cannot be read. */
bool copied_block(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);

#endif
