/* store: taking things back: which pages a block has, pages with fewer items, terms that go, and the rounds after which no file holds
   what was taken out. */
#include "node/store/store_private.h"

#include "crypto/layout.h"
#include "crypto/secret.h"
#include "node/store/handover.h"
#include "node/store/keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void put(struct store_batch *batch, enum rocks_family family, struct bytes key, struct bytes value) {
    rocksdb_writebatch_put_cf(batch->commit.batch, batch->store->rocks.families[family], (const char *)key.data, key.size,
                              (const char *)value.data, value.size);
    batch->bytes += key.size + value.size;
}

static void drop(struct store_batch *batch, enum rocks_family family, struct bytes key) {
    rocksdb_writebatch_delete_cf(batch->commit.batch, batch->store->rocks.families[family], (const char *)key.data, key.size);
    batch->bytes += key.size;
}

/* --- which pages a block has --- */

void store_batch_block(struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint64_t cursor,
                       uint32_t items) {
    uint8_t raw[STORE_RECORD_KEY_BYTES], row[STORE_BLOCK_ROW_BYTES];
    put_be64(row, cursor);
    put_be32(row + 8, items);
    put(batch, ROCKS_BLOCKS, store_record_key(raw, node_id, seq), bytes_of(row, sizeof row));
}

void store_batch_block_delete(struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    uint8_t raw[STORE_RECORD_KEY_BYTES];
    drop(batch, ROCKS_BLOCKS, store_record_key(raw, node_id, seq));
}

bool store_block(struct store *store, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint64_t *cursor,
                 uint32_t *items) {
    uint8_t raw[STORE_RECORD_KEY_BYTES];
    rocksdb_pinnableslice_t *slice;
    struct bytes value;
    const enum err error = rocks_get(&store->rocks, ROCKS_BLOCKS, store_record_key(raw, node_id, seq), &slice, &value);
    if (store_read_note(store, error) != OK) return false;
    bool whole = value.size == STORE_BLOCK_ROW_BYTES;
    if (whole) *cursor = get_be64(value.data), *items = get_be32(value.data + 8);
    rocksdb_pinnableslice_destroy(slice);
    return whole;
}

/* --- pages and terms --- */

static void erase_add(struct store_batch *batch, enum rocks_family family, struct bytes key) {
    if (!erasure_add(&batch->erasure, family, key) && batch->commit.result == OK) batch->commit.result = ERR_MEMORY;
}

static size_t page_stored_bytes(struct store *store, struct bytes key) {
    rocksdb_pinnableslice_t *slice;
    struct bytes value;
    if (rocks_get(&store->rocks, ROCKS_PAGES, key, &slice, &value) != OK) return 0;
    rocksdb_pinnableslice_destroy(slice);
    return key.size + value.size;
}

enum err store_batch_page_change(struct store_batch *batch, const struct page_head *head, struct bytes plain, size_t removed) {
    struct store *store = batch->store;
    uint8_t key[PAGES_KEY_BYTES];
    put_be64(key, head->cursor + head->item_count - 1);
    erase_add(batch, ROCKS_PAGES, bytes_of(key, sizeof key));
    store_batch_summaries_erase(batch, head);
    store_handover_drop(store);
    batch->rewrote = true;
    batch->added.items -= removed;
    struct store_usage *usage = store_batch_usage(batch, head->node_id);
    usage->object_bytes -= page_stored_bytes(store, bytes_of(key, sizeof key)) + batch->terms_deleted * STORE_TERM_BYTES;
    batch->terms_deleted = 0;
    if (plain.size == 0) {
        drop(batch, ROCKS_PAGES, bytes_of(key, sizeof key));
        batch->added.pages--;
        bucket_counts_change(&store->bucket_counts, &store->rocks, batch->commit.batch, head->bucket, -1);
        return OK;
    }
    struct page_head changed = *head;
    changed.plain_bytes = (uint32_t)plain.size;
    enum err error = pages_seal_plain(store->pages, batch->commit.batch, &batch->buckets, &changed, plain);
    if (error == OK) usage->object_bytes += pages_sealed_bytes(store->pages);
    return error;
}

bool store_terms_ready(struct store *store) { return !index_writing(store->index); }

void store_batch_terms_delete(struct store_batch *batch, uint64_t cursor, const struct item *item) {
    struct store *store = batch->store;
    struct index_lengths lengths = {0};
    size_t count = 0;
    if (!store_terms_of(store, item, cursor, &lengths, &store->terms, &count, &store->terms_capacity) ||
        !index_forget(store->index, cursor)) {
        store_batch_failed(batch, ERR_MEMORY);
        return;
    }
    for (size_t i = 0; i < count && index_filed(store->index, cursor); i++) {
        uint8_t key[STORE_TERM_BYTES];
        put_be64(key, store->terms[i].hash);
        put_be64(key + 8, cursor);
        drop(batch, ROCKS_INDEX, bytes_of(key, sizeof key));
        erase_add(batch, ROCKS_INDEX, bytes_of(key, sizeof key));
    }
    batch->terms_deleted += count;
}

void store_batch_erase_between(struct store_batch *batch, const char *first, const char *last) {
    erase_add(batch, ROCKS_META, bytes_of_text(first));
    erase_add(batch, ROCKS_META, bytes_of_text(last));
}

void store_batch_erase_meta(struct store_batch *batch, const char *key) {
    store_batch_meta_delete(batch, key);
    erase_add(batch, ROCKS_META, bytes_of_text(key));
}

void store_batch_payload_erase(struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    uint8_t raw[STORE_RECORD_KEY_BYTES];
    struct bytes key = store_record_key(raw, node_id, seq);
    store_batch_payload_delete(batch, node_id, seq);
    erase_add(batch, ROCKS_PLACES, key); /* where its key stands */
}

/* The month that now lies in and the one before may still get pages, of a clock that is set back a little. */
static uint32_t bucket_first(uint64_t now_ms) {
    uint32_t today = buckets_number(now_ms, now_ms);
    return today > 0 ? today - 1 : 0;
}

bool store_buckets_over(const struct store *store, uint64_t now_ms) {
    return bucket_counts_any_over(&store->bucket_counts, bucket_first(now_ms));
}

void store_batch_buckets_end(struct store_batch *batch, uint64_t now_ms) {
    struct store *store = batch->store;
    uint32_t number;
    while (bucket_counts_over(&store->bucket_counts, &store->rocks, batch->commit.batch, bucket_first(now_ms), &number)) {
        char name[STORE_META_KEY_BYTES_MAX];
        snprintf(name, sizeof name, META_BUCKET_KEY "%lu", (unsigned long)number);
        store_batch_erase_meta(batch, name);
        pages_bucket_end(store->pages, number);
    }
}

/* --- rounds --- */

uint64_t store_erase(struct store *store) {
    (void)store_erased(store); /* this round retries the work that the last round left unfinished */
    if (erasure_empty(&store->erasure) || eraser_busy(store->eraser)) return 0;
    pages_changed(store->pages);
    index_rest(store->index);
    uint64_t free_bytes, size_bytes;
    if (!store_disk(store, &free_bytes, &size_bytes)) free_bytes = UINT64_MAX; /* it is tried */
    if (store_has_aside(store)) free_bytes = 0; /* no rewriting reaches those files, so the round ends unfinished at once */
    eraser_start(store->eraser, &store->erasure, free_bytes);
    store->erase_unfinished = false;
    return ++store->erase_rounds;
}

void store_erase_all(struct store *store) {
    static const uint8_t last[ERASURE_KEY_BYTES_MAX] = {[0 ... ERASURE_KEY_BYTES_MAX - 1] = 0xff};
    const enum rocks_family families[] = {ROCKS_META, ROCKS_PLACES, ROCKS_PAGES, ROCKS_INDEX, ROCKS_DEFAULT};
    for (size_t i = 0; i < sizeof families / sizeof *families; i++) {
        (void)erasure_add(&store->erasure, families[i], bytes_of(last, 0));
        (void)erasure_add(&store->erasure, families[i], bytes_of(last, sizeof last));
    }
}

bool store_erasing(struct store *store) { return eraser_busy(store->eraser); }

bool store_erase_due(const struct store *store) { return !erasure_empty(&store->erasure); }

bool store_erase_unfinished(const struct store *store) { return store->erase_unfinished; }

uint64_t store_erased(struct store *store) {
    if (store->erase_rounds == store->erase_finished || store->erase_unfinished || eraser_busy(store->eraser))
        return store->erase_finished;
    /* Release the readers of the old files, so that RocksDB deletes those files. */
    pages_changed(store->pages);
    index_rest(store->index);
    if (store->error == OK) store->error = eraser_error(store->eraser, store->why);
    store->erase_unfinished = eraser_unfinished(store->eraser, &store->erasure);
    if (store->error == OK && !store->erase_unfinished) store->erase_finished = store->erase_rounds;
    return store->erase_finished;
}

/* --- what falls due --- */

FIXED_LAYOUT(due_layout, store_due, NUMBER(due_ms, 8), NUMBER(kind, 1), RAW(node_id), NUMBER(number, 8));

static struct bytes due_key(uint8_t out[static STORE_DUE_KEY_BYTES], const struct store_due *due) {
    layout_put(out, due_layout(), due);
    return bytes_of(out, STORE_DUE_KEY_BYTES);
}

void store_batch_due_page(struct store_batch *batch, uint64_t due_ms, uint64_t cursor) {
    uint8_t raw[STORE_DUE_KEY_BYTES];
    put(batch, ROCKS_DUE, due_key(raw, &(struct store_due){.due_ms = due_ms, .kind = STORE_DUE_PAGE, .number = cursor}),
        bytes_of(NULL, 0));
}

void store_batch_due_payload(struct store_batch *batch, uint64_t due_ms, const uint8_t node_id[static NODE_ID_BYTES],
                             uint64_t seq) {
    uint8_t raw[STORE_DUE_KEY_BYTES];
    struct store_due due = {.due_ms = due_ms, .kind = STORE_DUE_PAYLOAD, .number = seq};
    memcpy(due.node_id, node_id, NODE_ID_BYTES);
    put(batch, ROCKS_DUE, due_key(raw, &due), bytes_of(NULL, 0));
}

void store_batch_due_item(struct store_batch *batch, uint64_t due_ms, uint64_t cursor) {
    uint8_t raw[STORE_DUE_KEY_BYTES];
    put(batch, ROCKS_DUE, due_key(raw, &(struct store_due){.due_ms = due_ms, .kind = STORE_DUE_ITEM, .number = cursor}),
        bytes_of(NULL, 0));
}

void store_batch_due_done(struct store_batch *batch, const struct store_due *due) {
    uint8_t raw[STORE_DUE_KEY_BYTES];
    drop(batch, ROCKS_DUE, due_key(raw, due));
}

size_t store_due(struct store *store, uint64_t after_ms, uint64_t now_ms, struct store_due *out, size_t max) {
    uint8_t from[8];
    struct rocks_range range;
    struct bytes key, value;
    size_t count = 0;
    put_be64(from, after_ms);
    rocks_range_begin(&range, &store->rocks, ROCKS_DUE, bytes_of(NULL, 0), bytes_of(from, sizeof from));
    while (count < max && rocks_range_next(&range, &key, &value)) {
        struct cursor in = cursor_of(key);
        if (layout_read(&out[count], due_layout(), &in) != OK || in.left > 0 || out[count].due_ms > now_ms) break;
        count++;
    }
    enum err error = rocks_range_end(&range);
    return error == OK ? count : 0;
}
