#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/rows.h"

/* Changes the count of blocks that were read, and saves it in the same batch as those blocks' pages, so that `comity status` never
   disagrees with the stored pages. */
void blocks_read_change(struct engine *engine, struct store_batch *batch, int change) {
    if (change > 0 || engine->counters.blocks_read > 0) engine->counters.blocks_read += (uint64_t)(int64_t)change;
    rows_put_numbers(batch, ROW_KEY(ROW_BLOCKS_READ), &engine->counters.blocks_read, 1);
}

bool blocks_body(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, struct block_body *body) {
    struct entry entry;
    bool verified;
    buf_clear(&engine->scratch_entry);
    return store_entry(engine->store, node_id, seq, &engine->scratch_entry, &verified) == OK &&
           entry_parse(&entry, bytes_of_buf(&engine->scratch_entry)) == OK && entry.type == ENTRY_BLOCK &&
           block_body_read(body, entry.body) == OK;
}
