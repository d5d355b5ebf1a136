#include "node/engine/ledger/text_index.h"

#include "gossip/codec/schema_table.h"
#include "node/formats/stix/comparison_keys.h"

#include <string.h>

#define STRETCHES_MAX 128 /* most stretches (indexed ranges of cursors) that one call of text_index_skip skips */

LAYOUT(text_index_head, U64(version), U64(unkeyed), FIXED(texts));

#define LAYOUT_VERSION 2
#define ROW_MANY       TEXT_INDEX_SLICES

uint64_t text_index_version(void) {
    return (uint64_t)LAYOUT_VERSION << 48 | (uint64_t)TEXT_KEYS_VERSION << 32 | COMPARISON_REVISION << 16;
}

bool text_index_head_load(struct store *store, uint64_t stretch, struct text_index_head *out) {
    struct buf part = {0};
    const bool read = store_stretch(store, (struct stretch_part){stretch, TEXT_INDEX_HEAD}, &part) == OK &&
                      text_index_head_read(out, bytes_of_buf(&part));
    buf_free(&part);
    return read && out->version == text_index_version();
}

struct bytes text_index_type_key(struct bytes type, uint8_t room[static TEXT_INDEX_TYPE_BYTES]) {
    room[0] = 0; /* no key that is made from a text begins with a zero byte, so a type's key cannot collide with one */
    if (type.size > 0) memcpy(room + 1, type.data, type.size);
    return bytes_of(room, 1 + type.size);
}

static unsigned shelf_of(uint64_t hash) { return (unsigned)(hash >> 32) % TEXT_INDEX_SHELVES; }
static uint32_t row_of(uint64_t hash) { return (uint32_t)hash * 2 * ROW_MANY; }

void text_index_rows_put(struct buf shelves[static TEXT_INDEX_SHELVES], uint64_t hash, uint64_t slices) {
    struct buf *shelf = &shelves[shelf_of(hash)];
    if (__builtin_popcountll(slices) > 2) {
        buf_put_u32(shelf, row_of(hash) | ROW_MANY);
        buf_put_u64(shelf, slices);
        return;
    }
    for (; slices != 0; slices &= slices - 1) buf_put_u32(shelf, row_of(hash) | (uint32_t)__builtin_ctzll(slices));
}

struct shelves {
    struct store *store;
    uint64_t stretch;
    struct buf shelf;
};

/* Returns a bit for each slice of cursors whose texts may have this key. If that part of the index cannot be read, all bits are
   set. */
static uint64_t key_places(void *context, struct bytes key) {
    struct shelves *shelves = context;
    const uint64_t hash = store_id_mark(shelves->store, key);
    uint64_t slices = 0;
    buf_clear(&shelves->shelf);
    if (store_stretch(shelves->store, (struct stretch_part){shelves->stretch, shelf_of(hash)}, &shelves->shelf) != OK)
        return UINT64_MAX;
    for (size_t at = 0; at + 4 <= shelves->shelf.size; at += 4) {
        const uint32_t row = get_be32(shelves->shelf.data + at);
        uint64_t named = 1ull << row % TEXT_INDEX_SLICES;
        if (row & ROW_MANY) {
            if (at + 12 > shelves->shelf.size) return UINT64_MAX;
            named = get_be64(shelves->shelf.data + at + 4);
            at += 8;
        }
        if (row - row_of(hash) < 2 * ROW_MANY) slices |= named;
    }
    return slices;
}

static void stretch_enter(struct text_index_scan *scan, uint64_t stretch) {
    struct shelves shelves = {.store = scan->store, .stretch = stretch};
    const bool indexed = text_index_head_load(scan->store, stretch, &scan->head);
    scan->stretch_end = (stretch + 1) * STORE_STRETCH_CURSORS;
    scan->slices = indexed ? scan->where(scan->wanted, key_places, &shelves) | scan->head.unkeyed : UINT64_MAX;
    buf_free(&shelves.shelf);
}

uint64_t text_index_skip(struct text_index_scan *scan, uint64_t cursor) {
    for (size_t stretches = 0;; cursor = text_index_slice_end(cursor)) {
        if (cursor >= scan->stretch_end) {
            if (stretches++ == STRETCHES_MAX) break;
            stretch_enter(scan, cursor / STORE_STRETCH_CURSORS);
        }
        const size_t slice = cursor % STORE_STRETCH_CURSORS / TEXT_INDEX_SLICE;
        if (scan->slices >> slice & 1) break;
        /* no item has the cursor 0, so the first slice is whole from cursor 1 */
        const bool whole = cursor % TEXT_INDEX_SLICE == 0 || cursor == 1;
        if (whole) scan->texts_passed += get_be16(scan->head.texts + 2 * slice);
    }
    return cursor;
}
