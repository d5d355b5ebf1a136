#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/rows.h"

/* Changes the count of blocks that were read, and saves it in the same batch as those blocks' pages, so that `comity status` never
   disagrees with the stored pages. */
void blocks_read_change(struct engine *engine, struct store_batch *batch, int change) {
    if (change > 0 || engine->counters.blocks_read > 0) engine->counters.blocks_read += (uint64_t)(int64_t)change;
    rows_put_numbers(batch, ROW_KEY(ROW_BLOCKS_READ), &engine->counters.blocks_read, 1);
}
