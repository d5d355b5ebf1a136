/* list_facts: this agency's lists, and which blocks carry their objects. Both are facts of its memory. What a list has now is
   not kept anywhere: it is the objects of its blocks that have not ended. gossip/AGENCY.md 6.7 */
#ifndef NODE_LIST_FACTS_H
#define NODE_LIST_FACTS_H

#include "gossip/codec/schema.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/base/runtime/list_rows.h"

#define LIST_ROWS_MAX 4096

SCHEMA_FOR(list_row);

struct list_block {
    uint8_t key[NODE_ID_BYTES + 8]; /* node, block */
    struct list_id list;
};

struct list_blocks {
    struct list_block *rows; /* by rising key */
    size_t count, capacity;
};
MODULE_STATE(list_blocks);

enum err list_facts_load(struct engine *engine);
void list_facts_free(struct engine *engine);
memory_handler list_facts_learned;

/* Adds the list, or replaces its row. It is stored in this round or the next. */
void list_row_put(struct engine *engine, struct list_row row);
/* Records the list of a block of this agency, in the batch that stores the block; null: it is stored already. */
void list_block_keep(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                     struct list_id list);
/* The list of a block of one of this agency's nodes; zeros: it has none. Reads no disk. */
struct list_id list_of_block(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);

#endif
