#include "node/engine/base/ledger/text_index.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/ledger/text_draft.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/comparison_keys.h"

#include <string.h>

#define TURN_EFFORT  16384 /* some 20 ms */
#define DRAFT_EFFORT 64    /* of a key that a draft has to search for */

LAYOUT(text_index_head, U64(version), U64(unkeyed), U64(mark_keys), FIXED(texts), FIXED(modified), FIXED(arrived));

#define LAYOUT_VERSION 3
#define ROW_MANY       TEXT_INDEX_SLICES

uint64_t text_index_version(void) {
    return (uint64_t)LAYOUT_VERSION << 48 | (uint64_t)TEXT_KEYS_VERSION << 32 | COMPARISON_REVISION << 16 | ITEM_KEYS_VERSION;
}

bool text_index_head_load(struct store *store, uint64_t stretch, struct text_index_head *out) {
    SCOPED struct buf part = {0};
    const bool read = store_stretch(store, (struct stretch_part){stretch, TEXT_INDEX_HEAD}, &part) == OK &&
                      text_index_head_read(out, bytes_of_buf(&part));
    return read && out->version == text_index_version();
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

/* About seconds, which last into the next century. */
static uint32_t stamp_of(uint64_t time_ms) { return time_ms >> 10 < UINT32_MAX ? (uint32_t)(time_ms >> 10) : UINT32_MAX; }

void text_index_time_note(uint8_t times[static 4 * TEXT_INDEX_SLICES], unsigned slice, uint64_t time_ms) {
    uint8_t *latest = times + 4 * (size_t)slice;
    if (stamp_of(time_ms) > get_be32(latest)) put_be32(latest, stamp_of(time_ms));
}

/* --- asking one stretch --- */

uint64_t text_index_since(const struct text_index_stretch *stretch, bool arrived, uint64_t time_ms) {
    const uint8_t *times = arrived ? stretch->head.arrived : stretch->head.modified;
    uint64_t slices = stretch->head.unkeyed;
    for (size_t slice = 0; slice < TEXT_INDEX_SLICES; slice++)
        slices |= (uint64_t)(get_be32(times + 4 * slice) >= stamp_of(time_ms)) << slice;
    return slices;
}

static uint64_t shelf_places(struct bytes shelf, uint64_t hash) {
    uint64_t slices = 0;
    for (size_t at = 0; at + 4 <= shelf.size; at += 4) {
        const uint32_t row = get_be32(shelf.data + at);
        uint64_t named = 1ull << row % TEXT_INDEX_SLICES;
        if (row & ROW_MANY) {
            if (at + 12 > shelf.size) return KEYS_EVERYWHERE;
            named = get_be64(shelf.data + at + 4);
            at += 8;
        }
        if (row - row_of(hash) < 2 * ROW_MANY) slices |= named;
    }
    return slices;
}

uint64_t text_index_places(void *context, struct bytes key) {
    struct text_index_stretch *stretch = context;
    struct store *store = stretch->scan->engine->store;
    if (stretch->head.unkeyed == KEYS_EVERYWHERE) return KEYS_EVERYWHERE;
    stretch->scan->effort += stretch->draft && text_keys_of_word(key) ? DRAFT_EFFORT : 1;
    if (stretch->draft) return text_draft_places(stretch->draft, key) | stretch->head.unkeyed;
    const uint64_t hash = store_id_mark(store, key);
    const unsigned shelf = shelf_of(hash);
    if (!stretch->loaded[shelf]) {
        stretch->scan->effort += TEXT_INDEX_READ_EFFORT;
        stretch->loaded[shelf] =
            store_stretch(store, (struct stretch_part){stretch->number, shelf}, &stretch->shelves[shelf]) == OK;
    }
    if (!stretch->loaded[shelf]) stretch->head.unkeyed = KEYS_EVERYWHERE;
    return shelf_places(bytes_of_buf(&stretch->shelves[shelf]), hash) | stretch->head.unkeyed;
}

/* A draft answers for the slices that it has read to their end. */
static bool draft_open(struct text_index_stretch *stretch, const struct text_index_draft *draft) {
    if (!draft->keys || draft->stretch != stretch->number) return false;
    const uint64_t whole = (draft->after + 1 - draft->stretch * STORE_STRETCH_CURSORS) / TEXT_INDEX_SLICE;
    stretch->draft = draft->keys;
    stretch->head = draft->head;
    stretch->head.unkeyed |= text_draft_unkeyed(draft->keys) | (whole < TEXT_INDEX_SLICES ? KEYS_EVERYWHERE << whole : 0);
    return true;
}

static void stretch_enter(struct text_index_scan *scan, uint64_t number) {
    const struct text_indexer *indexer = text_indexer_of(scan->engine);
    struct text_index_stretch stretch = {.number = number, .scan = scan};
    if (!draft_open(&stretch, &indexer->last) && !text_index_head_load(scan->engine->store, number, &stretch.head) &&
        !draft_open(&stretch, &indexer->earlier))
        stretch.head = (struct text_index_head){.unkeyed = KEYS_EVERYWHERE};
    scan->effort += TEXT_INDEX_READ_EFFORT;
    scan->stretch_end = (number + 1) * STORE_STRETCH_CURSORS;
    scan->slices = scan->where(scan->wanted, &stretch);
    memcpy(scan->texts, stretch.head.texts, sizeof scan->texts);
    for (size_t i = 0; i < TEXT_INDEX_SHELVES; i++) buf_free(&stretch.shelves[i]);
}

/* --- skipping --- */

bool text_index_tired(const struct text_index_scan *scan) { return scan->effort >= TURN_EFFORT; }

/* Can the slice of `cursor` be passed over? A tired scan enters no further stretch than that of `first`, where its call began. */
static bool is_spared(struct text_index_scan *scan, uint64_t cursor, uint64_t first) {
    const uint64_t number = cursor / STORE_STRETCH_CURSORS;
    if (scan->stretch_end != (number + 1) * STORE_STRETCH_CURSORS) {
        if (cursor != first && text_index_tired(scan)) return false;
        stretch_enter(scan, number);
    }
    return !(scan->slices >> text_index_slice(cursor) & 1);
}

uint64_t text_index_skip(struct text_index_scan *scan, uint64_t cursor, uint64_t end) {
    const uint64_t first = cursor;
    for (; cursor < end && is_spared(scan, cursor, first); cursor = text_index_slice_end(cursor)) {
        /* no item has the cursor 0, so the first slice is whole from cursor 1 */
        const bool whole = cursor % TEXT_INDEX_SLICE == 0 || cursor == 1;
        if (whole) scan->texts_passed += get_be16(scan->texts + 2 * (size_t)text_index_slice(cursor));
    }
    return cursor < end || first >= end ? cursor : end;
}

uint64_t text_index_skip_back(struct text_index_scan *scan, uint64_t cursor, uint64_t after) {
    const uint64_t first = cursor;
    while (cursor > after && is_spared(scan, cursor, first)) {
        const uint64_t slice_first = cursor - cursor % TEXT_INDEX_SLICE;
        cursor = slice_first > after ? slice_first - 1 : after;
    }
    return cursor;
}
