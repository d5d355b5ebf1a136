/* store_summary: stores, for each span of 1,024 objects, a summary of what its indicators say about their values. An erasure must
   remove old summaries from the disk, and rewrites one contiguous key range in each column family. So summaries are kept in the
   family "blocks", whose other records are never erased; in the family "meta" the range would include all sealed keys. */
#include "node/store/store_private.h"

#include <string.h>

#define PREFIX "summary:"
/* size of a summary's key; shorter than a block's key in the same column family, so the two cannot collide */
#define KEY_BYTES (sizeof PREFIX - 1 + 8)

static struct bytes key_of(uint8_t out[static KEY_BYTES], uint64_t span) {
    memcpy(out, PREFIX, sizeof PREFIX - 1);
    put_be64(out + sizeof PREFIX - 1, span);
    return bytes_of(out, KEY_BYTES);
}

void store_batch_summary(struct store_batch *batch, uint64_t span, struct bytes summary) {
    uint8_t raw[KEY_BYTES];
    struct buf *sealed = &batch->store->scratch;
    const struct bytes key = key_of(raw, span);
    buf_clear(sealed);
    keyring_seal(batch->store->vault, sealed, key, summary);
    if (sealed->failed)
        store_batch_failed(batch, buf_result(sealed));
    else
        store_batch_put(batch, ROCKS_BLOCKS, key, bytes_of_buf(sealed), bytes_of(NULL, 0));
}

enum err store_summary(struct store *store, uint64_t span, struct buf *out) {
    uint8_t raw[KEY_BYTES];
    rocksdb_pinnableslice_t *slice;
    struct bytes value;
    const struct bytes key = key_of(raw, span);
    enum err error = rocks_get(&store->rocks, ROCKS_BLOCKS, key, &slice, &value);
    if (error != OK) return error;
    error = keyring_unseal(store->vault, out, key, value);
    rocksdb_pinnableslice_destroy(slice);
    return error;
}

void store_batch_summaries_erase(struct store_batch *batch, const struct page_head *head) {
    uint8_t raw[KEY_BYTES];
    const uint64_t last = (head->cursor + head->item_count - 1) / STORE_SPAN_CURSORS;
    for (uint64_t span = head->cursor / STORE_SPAN_CURSORS; span <= last; span++) {
        const struct bytes key = key_of(raw, span);
        rocksdb_writebatch_delete_cf(batch->commit.batch, batch->store->rocks.families[ROCKS_BLOCKS], (const char *)key.data,
                                     key.size);
        if (!erasure_add(&batch->erasure, ROCKS_BLOCKS, key)) store_batch_failed(batch, ERR_MEMORY);
    }
}

enum err store_summaries_clear(struct store *store) {
    uint8_t low[KEY_BYTES], high[KEY_BYTES];
    char *error = NULL;
    rocksdb_delete_range_cf(store->rocks.db, store->rocks.write, store->rocks.families[ROCKS_BLOCKS],
                            (const char *)key_of(low, 0).data, KEY_BYTES, (const char *)key_of(high, UINT32_MAX).data, KEY_BYTES,
                            &error);
    return rocks_err(error, store->why);
}
