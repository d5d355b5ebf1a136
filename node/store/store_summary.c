/* store_summary: stores what callers derive from pages: a summary for each span of cursors, and the parts of each stretch. They
   have the family "default" nearly to themselves, in the order of their cursors. So their files do not overlap, and an erasure
   rewrites only those around the changed page. */
#include "node/store/store_private.h"
#include "node/store/store_stretch.h"

#include <string.h>
#include <zstd.h>

#define PREFIX     ROCKS_SUMMARY_PREFIX
#define SPAN_BYTES (sizeof PREFIX - 1 + 8)
#define KEY_BYTES  (SPAN_BYTES + 1)
#define PACK_LEVEL 1

static struct bytes key_of(uint8_t out[static KEY_BYTES], uint64_t span) {
    memcpy(out, PREFIX, sizeof PREFIX - 1);
    put_be64(out + sizeof PREFIX - 1, span);
    return bytes_of(out, SPAN_BYTES);
}

/* Makes the store key for a part of the data derived from a stretch of cursors. It sorts right after the key of the summary of the
   stretch's first span. */
static struct bytes part_key_of(uint8_t out[static KEY_BYTES], struct stretch_part place) {
    (void)key_of(out, place.stretch * (STORE_STRETCH_CURSORS / STORE_SPAN_CURSORS));
    out[SPAN_BYTES] = (uint8_t)place.part;
    return bytes_of(out, KEY_BYTES);
}

static void sealed_put(struct store_batch *batch, struct bytes key, struct bytes value) {
    struct buf *sealed = &batch->store->scratch;
    buf_clear(sealed);
    keyring_seal(batch->store->vault, sealed, key, value);
    if (sealed->failed)
        store_batch_failed(batch, buf_result(sealed));
    else
        store_batch_put(batch, ROCKS_DEFAULT, key, bytes_of_buf(sealed), bytes_of(NULL, 0));
}

static enum err sealed_get(struct store *store, struct bytes key, struct buf *out) {
    rocksdb_pinnableslice_t *slice;
    struct bytes value;
    enum err error = rocks_get(&store->rocks, ROCKS_DEFAULT, key, &slice, &value);
    if (error != OK) return error;
    error = keyring_unseal(store->vault, out, key, value);
    rocksdb_pinnableslice_destroy(slice);
    return error;
}

/* A summary is a zstd frame. If there is no memory to make one, it stands as it is, as all do that 0.3.0 wrote; none begins like a
   frame. */
void store_batch_summary(struct store_batch *batch, uint64_t span, struct bytes summary) {
    uint8_t raw[KEY_BYTES];
    SCOPED struct buf packed = {0};
    const size_t most = ZSTD_compressBound(summary.size);
    uint8_t *room = buf_grow(&packed, most);
    const size_t size = room ? ZSTD_compress(room, most, summary.data, summary.size, PACK_LEVEL) : 0;
    sealed_put(batch, key_of(raw, span), room && !ZSTD_isError(size) ? bytes_of(room, size) : summary);
}

static enum err summary_unpack(struct buf *out, struct bytes stored) {
    const unsigned long long size = ZSTD_getFrameContentSize(stored.data, stored.size);
    if (size == ZSTD_CONTENTSIZE_ERROR) {
        buf_put(out, stored);
        return buf_result(out);
    }
    uint8_t *room = buf_grow(out, size);
    if (out->failed) return buf_result(out);
    return ZSTD_decompress(room, size, stored.data, stored.size) == size ? OK : ERR_CORRUPT;
}

enum err store_summary(struct store *store, uint64_t span, struct buf *out) {
    uint8_t raw[KEY_BYTES];
    SCOPED struct buf stored = {0};
    enum err error = sealed_get(store, key_of(raw, span), &stored);
    if (error == OK) error = summary_unpack(out, bytes_of_buf(&stored));
    return error;
}

void store_batch_stretch(struct store_batch *batch, struct stretch_part place, struct bytes data) {
    uint8_t raw[KEY_BYTES];
    sealed_put(batch, part_key_of(raw, place), data);
}

enum err store_stretch(struct store *store, struct stretch_part place, struct buf *out) {
    uint8_t raw[KEY_BYTES];
    return sealed_get(store, part_key_of(raw, place), out);
}

struct stretch_range store_stretches_changed(struct store *store) {
    const struct stretch_range changed = store->stretches_changed;
    store->stretches_changed = (struct stretch_range){0};
    return changed;
}

static void erase(struct store_batch *batch, struct bytes key) {
    rocksdb_writebatch_delete_cf(batch->commit.batch, batch->store->rocks.families[ROCKS_DEFAULT], (const char *)key.data,
                                 key.size);
    if (!erasure_add(&batch->erasure, ROCKS_DEFAULT, key)) store_batch_failed(batch, ERR_MEMORY);
}

void store_batch_summaries_erase(struct store_batch *batch, const struct page_head *head) {
    uint8_t raw[KEY_BYTES];
    const uint64_t last = head->cursor + head->item_count - 1;
    for (uint64_t span = head->cursor / STORE_SPAN_CURSORS; span <= last / STORE_SPAN_CURSORS; span++)
        erase(batch, key_of(raw, span));
    for (uint64_t stretch = head->cursor / STORE_STRETCH_CURSORS; stretch <= last / STORE_STRETCH_CURSORS; stretch++) {
        if (batch->stretch_erased == stretch + 1) continue;
        batch->stretch_erased = stretch + 1;
        struct stretch_range *changed = &batch->store->stretches_changed;
        if (changed->end == 0 || stretch < changed->first) changed->first = stretch;
        if (stretch >= changed->end) changed->end = stretch + 1;
        for (unsigned part = 0; part < STORE_STRETCH_PARTS; part++)
            erase(batch, part_key_of(raw, (struct stretch_part){stretch, part}));
    }
}

enum err store_summaries_clear(struct store *store) {
    uint8_t low[KEY_BYTES], high[KEY_BYTES];
    char *error = NULL;
    rocksdb_delete_range_cf(store->rocks.db, store->rocks.write, store->rocks.families[ROCKS_DEFAULT],
                            (const char *)key_of(low, 0).data, SPAN_BYTES, (const char *)key_of(high, UINT32_MAX).data, SPAN_BYTES,
                            &error);
    return rocks_err(error, store->why);
}
