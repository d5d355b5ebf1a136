/* salvage: makes lost pages again from the items of their blocks, at the cursors that they had. So all that refers to an object by
   its cursor stays true, and nothing arrives a second time. */
#include "node/store/salvage_private.h"

#include "crypto/secret.h"

#include <stdlib.h>

#define PAGE_BYTES (64 * 1024) /* a page that is made here ends once it has so many */

struct block_row {
    uint8_t key[STORE_RECORD_KEY_BYTES];
    uint64_t cursor;
    uint32_t count;
};

enum err salvage_commit(struct store *store, struct store_batch *batch) {
    uint64_t ticket;
    store_commit(store, batch, 0);
    store_wait(store);
    return store_completed(store, &ticket);
}

enum err salvage_finish(struct store *store) { return rocks_flush(&store->rocks, store->why); }

/* The time behind the last item before `cursor`. */
static uint64_t added_before(struct store *store, uint64_t cursor) {
    rocksdb_iterator_t *iterator =
        rocksdb_create_iterator_cf(store->rocks.db, store->rocks.read, store->rocks.families[ROCKS_PAGES]);
    struct page_head head;
    uint8_t key[PAGES_KEY_BYTES];
    size_t size;
    put_be64(key, cursor);
    rocksdb_iter_seek_for_prev(iterator, (const char *)key, sizeof key);
    const bool found = rocksdb_iter_valid(iterator) &&
                       store_page_head(store, get_be64((const uint8_t *)rocksdb_iter_key(iterator, &size)), &head) == OK;
    rocksdb_iter_destroy(iterator);
    return found ? head.added_us + head.item_count : 1;
}

/* When a page arrived is lost with it. It gets its block's date, as far as the times of its neighbours allow: they only rise. */
static uint64_t added_guess(struct store *store, uint64_t cursor, uint64_t time_ms) {
    const uint64_t earliest_us = added_before(store, cursor);
    struct page_head next;
    uint64_t added_us = time_ms * 1000;
    if (store_page_head(store, cursor, &next) == OK && added_us > next.added_us - (next.cursor - cursor))
        added_us = next.added_us - (next.cursor - cursor);
    return added_us > earliest_us ? added_us : earliest_us;
}

/* Makes one page of the items from *at on, and before `end`. */
static enum err page_make(struct salvage *salvage, struct store *store, const struct salvage_block *block, uint32_t *at,
                          uint32_t end) {
    struct page_head head = {.cursor = block->cursor + *at, .seq = block->seq, .item_first = *at, .expires_ms = block->expires_ms};
    SCOPED struct buf plain = {0};
    uint64_t items = 0;
    for (; *at < end && plain.size < PAGE_BYTES && head.item_count < BLOCK_FRAME_ITEMS; (*at)++, head.item_count++) {
        if (block->items[*at].size > 0) {
            if (items > 0 && !rank_same(&head.rank, &block->ranks[*at])) break;
            head.rank = block->ranks[*at];
        }
        buf_put_u32(&plain, (uint32_t)block->items[*at].size);
        buf_put(&plain, block->items[*at]);
        items += block->items[*at].size > 0;
    }
    memcpy(head.node_id, block->node_id, NODE_ID_BYTES);
    memcpy(head.agency_id, block->agency_id, AGENCY_ID_BYTES);
    head.plain_bytes = (uint32_t)plain.size;
    head.added_us = added_guess(store, head.cursor, block->time_ms);
    head.arrived_ms = head.added_us / 1000;
    head.bucket = buckets_number(head.expires_ms, head.arrived_ms);
    struct store_batch *batch = items > 0 && !plain.failed ? store_batch_new(store) : NULL;
    if (batch) {
        store_batch_failed(batch,
                           pages_seal_plain(store->pages, batch->commit.batch, &batch->buckets, &head, bytes_of_buf(&plain)));
        bucket_counts_change(&store->bucket_counts, &store->rocks, batch->commit.batch, head.bucket, 1);
        store_batch_due_page(batch, head.arrived_ms, head.cursor); /* what had expired goes again */
        batch->added = (struct store_totals){.items = items, .pages = 1};
    }
    if (plain.data) secret_wipe(plain.data, plain.capacity);
    salvage->items_remade += items;
    return items > 0 ? salvage_commit(store, batch) : OK;
}

/* The next run of the block's items that no page has, from *at on: moves *at to it, and returns its end. */
static uint32_t run_next(struct store *store, const struct salvage_block *block, uint32_t *at) {
    struct page_head head;
    while (*at < block->count && store_page_head(store, block->cursor + *at, &head) == OK &&
           head.cursor < block->cursor + block->count) {
        if (head.cursor > block->cursor + *at) return (uint32_t)(head.cursor - block->cursor);
        *at = (uint32_t)(head.cursor + head.item_count - block->cursor);
    }
    return block->count;
}

static enum err block_drop(struct salvage *salvage, struct store *store, const struct salvage_block *block) {
    struct store_batch *batch = store_batch_new(store);
    struct page page;
    struct bytes item;
    for (uint64_t at = block->cursor; store_page_from(store, at, &page) == OK && page.head.cursor < block->cursor + block->count;) {
        size_t items = 0;
        for (struct cursor walk = cursor_of(page.plain); block_frame_next(&walk, &item);) items += item.size > 0;
        store_batch_failed(batch, store_batch_page_change(batch, &page.head, bytes_of(NULL, 0), items));
        at = page.head.cursor + page.head.item_count;
    }
    store_batch_block_delete(batch, block->node_id, block->seq);
    salvage->items_lost += block->count;
    return salvage_commit(store, batch);
}

static bool in_gap(const struct salvage *salvage, uint64_t first, uint64_t last) {
    for (size_t i = 0; i < salvage->gap_count; i++)
        if (salvage->gaps[i].first <= last && salvage->gaps[i].last >= first) return true;
    return false;
}

/* The block's items that no page has, other than outside the gaps, where they were withdrawn. */
static uint32_t block_lacks(const struct salvage *salvage, struct store *store, const struct salvage_block *block) {
    uint32_t lacking = 0;
    for (uint32_t at = 0, end; at < block->count; at = end) {
        end = run_next(store, block, &at);
        if (at < end && in_gap(salvage, block->cursor + at, block->cursor + end - 1)) lacking += end - at;
    }
    return lacking;
}

static enum err block_fill(struct salvage *salvage, struct store *store, const struct salvage_block *block) {
    enum err err = OK;
    for (uint32_t at = 0; err == OK && at < block->count;) {
        const uint32_t end = run_next(store, block, &at);
        if (at < end && !in_gap(salvage, block->cursor + at, block->cursor + end - 1)) at = end;
        while (err == OK && at < end) err = page_make(salvage, store, block, &at, end);
    }
    return err;
}

static int row_compare(const void *a, const void *b) {
    const struct block_row *x = a, *y = b;
    return (x->cursor > y->cursor) - (x->cursor < y->cursor);
}

/* The blocks that reach into a gap, in the order of their cursors. */
static enum err rows_list(const struct salvage *salvage, struct store *store, struct buf *rows) {
    struct rocks_range range;
    struct bytes key, value;
    rocks_range_begin(&range, &store->rocks, ROCKS_BLOCKS, bytes_of(NULL, 0), bytes_of(NULL, 0));
    while (rocks_range_next(&range, &key, &value)) {
        struct block_row row = {.cursor = get_be64(value.data), .count = get_be32(value.data + 8)};
        memcpy(row.key, key.data, sizeof row.key);
        if (row.count > 0 && row.count <= BLOCK_ITEMS_MAX && in_gap(salvage, row.cursor, row.cursor + row.count - 1))
            buf_put_raw(rows, &row, sizeof row);
    }
    if (rows->size > 0) qsort(rows->data, rows->size / sizeof(struct block_row), sizeof(struct block_row), row_compare);
    const enum err err = rocks_range_end(&range);
    return err != OK ? err : buf_result(rows);
}

/* Each page is looked at once for what expires in it. */
static enum err dues_make(struct store *store) {
    struct store_batch *batch = store_batch_new(store);
    struct page_head head;
    for (uint64_t at = 0; store_page_head(store, at, &head) == OK; at = head.cursor + head.item_count)
        store_batch_due_page(batch, head.arrived_ms, head.cursor);
    return salvage_commit(store, batch);
}

enum err salvage_pages(struct salvage *salvage, struct store *store, salvage_source *source, void *context) {
    const struct read_mark mark = store_read_mark(store);
    struct salvage_block *block = malloc(sizeof *block);
    SCOPED struct buf rows = {0};
    enum err err = block ? rows_list(salvage, store, &rows) : ERR_MEMORY;
    for (size_t at = 0; err == OK && at < rows.size; at += sizeof(struct block_row)) {
        struct block_row row;
        memcpy(&row, rows.data + at, sizeof row);
        memcpy(block->node_id, row.key, NODE_ID_BYTES);
        block->seq = get_be64(row.key + NODE_ID_BYTES);
        block->cursor = row.cursor;
        block->count = row.count;
        block->lacking = block_lacks(salvage, store, block);
        if (block->lacking == 0) continue;
        memset(block->items, 0, row.count * sizeof *block->items);
        switch (source(context, block)) {
        case SALVAGE_HERE: err = block_fill(salvage, store, block); break;
        case SALVAGE_FETCH: err = block_drop(salvage, store, block); break;
        case SALVAGE_GONE: salvage->items_lost += block->lacking; break;
        }
    }
    free(block);
    if (err == OK && salvage->hurt[ROCKS_DUE]) err = dues_make(store);
    return err != OK ? err : store_read_since(store, mark);
}

bool store_block_holds(struct store *store, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, const struct block *block) {
    uint64_t cursor, same = 0;
    uint32_t count;
    struct bytes item, stored = {0};
    struct page page;
    if (!store_block(store, node_id, seq, &cursor, &count)) return false;
    for (size_t i = 0; i < block_frame_count(block); i++) {
        struct cursor items = cursor_of(block_frame_plain(block, i));
        for (; count > 0 && block_frame_next(&items, &item); count--, cursor++) {
            const enum err err = store_page_at(store, cursor, &page);
            if (err == ERR_NOT_FOUND) continue;
            if (err != OK) return true; /* a second copy would escape a recall, and a repair makes the page from this payload */
            struct cursor walk = cursor_of(page.plain);
            for (uint64_t at = page.head.cursor; at <= cursor; at++)
                if (!block_frame_next(&walk, &stored)) return false;
            if (stored.size > 0 && !bytes_equal(stored, item)) return false;
            same += stored.size > 0;
        }
    }
    return same > 0;
}
