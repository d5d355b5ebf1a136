/* salvage: drops the copied records that fail the store's own checks or have lost their other half, and counts the rest anew. */
#include "node/store/salvage_private.h"

#include "crypto/pair.h"
#include "crypto/secret.h"
#include "node/base/texts.h"
#include "node/store/keys.h"

#include <sodium.h>
#include <stdio.h>

struct settling {
    struct salvaging *work;
    struct keyring *vault;
    struct store_totals totals;
    struct bucket_counts buckets;
    uint64_t ledger_rows;
    struct buf plain;
};

/* Copies the value, if it has exactly this size. With a null `out`: is there one? */
static bool stands(struct salvaging *work, enum rocks_family family, struct bytes key, uint8_t *out, size_t size) {
    rocksdb_pinnableslice_t *slice;
    struct bytes value;
    const enum err err = rocks_get(&work->to, family, key, &slice, &value);
    if (err != OK && err != ERR_NOT_FOUND) salvaging_fail(work, err);
    if (err != OK) return false;
    const bool fits = !out || value.size == size;
    if (out && fits) memcpy(out, value.data, size);
    rocksdb_pinnableslice_destroy(slice);
    return fits;
}

/* Keeps the records for which `sound` is true. */
static void family_sift(struct settling *settling, enum rocks_family family,
                        bool (*sound)(struct settling *, struct bytes key, struct bytes value)) {
    struct salvaging *work = settling->work;
    struct rocks_range range;
    struct bytes key, value;
    rocks_range_begin(&range, &work->to, family, bytes_of(NULL, 0), bytes_of(NULL, 0));
    while (work->err == OK && rocks_range_next(&range, &key, &value))
        if (!sound(settling, key, value)) salvaging_delete(work, family, key);
    salvaging_fail(work, rocks_range_end(&range));
    salvaging_write(work);
}

static bool lost(struct settling *settling, enum rocks_family family) {
    settling->work->salvage->hurt[family] = true;
    return false;
}

static bool tag_fits(const struct settling *settling, enum rocks_family family, struct bytes key, struct bytes value) {
    if (key.size != STORE_RECORD_KEY_BYTES || value.size < KEYRING_TAG_BYTES) return false;
    const size_t size = value.size - KEYRING_TAG_BYTES;
    return keyring_tag_matches(settling->vault, bytes_of(value.data + size, KEYRING_TAG_BYTES), (uint8_t)family, key,
                               bytes_of(value.data, size));
}

/* All keys derive from the store's id. If both its copies are lost, so is every record that is sealed or tagged. */
static void identity_settle(struct settling *settling, const uint8_t *store_key) {
    struct salvaging *work = settling->work;
    struct watermark *mark = &work->salvage->mark;
    uint8_t record[STORE_IDENTITY_BYTES];
    const bool kept = stands(work, ROCKS_META, bytes_of_text(META_IDENTITY), record, sizeof record);
    if (kept) memcpy(mark->instance, record + 1, sizeof mark->instance);
    if (!kept && !mark->known) randombytes_buf(mark->instance, sizeof mark->instance);
    settling->vault = keyring_new(store_key, bytes_of(mark->instance, sizeof mark->instance));
    if (!settling->vault) {
        salvaging_fail(work, ERR_MEMORY);
    } else if (!kept) {
        (void)lost(settling, ROCKS_META);
        store_identity_put(record, mark->instance, settling->vault);
        salvaging_put(work, ROCKS_META, bytes_of_text(META_IDENTITY), bytes_of(record, sizeof record));
    } else {
        salvaging_fail(work, store_identity_check(record, settling->vault, work->why));
    }
}

/* The ledger stays as it is, sound or not. */
/* The engine makes these anew if all are gone, but would not notice that some are. */
static bool is_findings_index(struct bytes key) {
    static const struct row_kind *const kinds[] = {ROW_INDEXED,     ROW_INDEXED_TERMS, ROW_FINDINGS_BY,
                                                   ROW_FINDINGS_OF, ROW_FINDINGS_NAME, ROW_FINDINGS_UNNAMED};
    for (size_t i = 0; i < countof(kinds); i++)
        if (bytes_begins(key, kinds[i]->prefix)) return true;
    return false;
}

static bool meta_sound(struct settling *settling, struct bytes key, struct bytes value) {
    struct salvage *salvage = settling->work->salvage;
    settling->ledger_rows += bytes_begins(key, META_LEDGER_ROW);
    if (bytes_equal_text(key, META_COUNTS) && value.size == sizeof settling->totals) {
        settling->totals.cursor_next = get_be64(value.data);
        salvage->payloads_before = get_be64(value.data + 24);
        salvage->entries_before = get_be64(value.data + 40);
    }
    if (bytes_equal_text(key, META_INDEX_MARK) || bytes_begins(key, META_BUCKET_PAGES)) return false;
    if (bytes_begins(key, ROW_COUNTS->prefix)) return false; /* they may count what is lost */
    if (settling->work->salvage->hurt[ROCKS_META] && is_findings_index(key)) return false;
    if (!bytes_begins(key, META_SEALED) || bytes_begins(key, META_LEDGER_DETAILS)) return true;
    buf_clear(&settling->plain);
    const enum err err = keyring_unseal(settling->vault, &settling->plain, key, value);
    if (err == ERR_MEMORY) salvaging_fail(settling->work, err);
    if (err == OK && bytes_begins(key, META_BUCKET_KEY)) { /* a key without pages is still deleted in its time */
        uint32_t number = 0;
        for (size_t i = strlen(META_BUCKET_KEY); i < key.size; i++) number = 10 * number + (uint32_t)(key.data[i] - '0');
        for (int change = 1; change >= -1; change -= 2)
            bucket_counts_change(&settling->buckets, &settling->work->to, settling->work->batch, number, change);
    }
    return err == OK || lost(settling, ROCKS_META);
}

static bool entry_sound(struct settling *settling, struct bytes key, struct bytes value) {
    if (!tag_fits(settling, ROCKS_ENTRIES, key, value)) return lost(settling, ROCKS_ENTRIES);
    settling->totals.entries++;
    return true;
}

/* A payload whose pages left no trace must arrive again to be read. */
static bool payload_sound(struct settling *settling, struct bytes key, struct bytes value) {
    struct salvaging *work = settling->work;
    const bool traceless = work->salvage->hurt[ROCKS_PAGES] && work->salvage->hurt[ROCKS_BLOCKS] && !work->salvage->log_lost &&
                           !stands(work, ROCKS_BLOCKS, key, NULL, 0);
    return (tag_fits(settling, ROCKS_PAYLOADS, key, value) && stands(work, ROCKS_PLACES, key, NULL, 0) &&
            stands(work, ROCKS_ENTRIES, key, NULL, 0) && !traceless) ||
           lost(settling, ROCKS_PAYLOADS);
}

static bool place_sound(struct settling *settling, struct bytes key, struct bytes value) {
    if (value.size != STORE_PLACE_BYTES || !stands(settling->work, ROCKS_PAYLOADS, key, NULL, 0))
        return lost(settling, ROCKS_PAYLOADS);
    settling->totals.payloads += !pair_sized(get_be32(value.data));
    settling->totals.payload_bytes += get_be32(value.data);
    return true;
}

/* A block's pages follow each other, and each tells its place in the block. */
static void block_note(struct salvaging *work, const struct page_head *head) {
    uint8_t raw[STORE_RECORD_KEY_BYTES], row[STORE_BLOCK_ROW_BYTES];
    const struct bytes key = store_record_key(raw, head->node_id, head->seq);
    const uint64_t first = head->cursor - head->item_first;
    const uint32_t items = head->item_first + head->item_count;
    if (stands(work, ROCKS_BLOCKS, key, row, sizeof row) && get_be64(row) >= first && get_be32(row + 8) >= items) return;
    put_be64(row, first);
    put_be32(row + 8, items);
    salvaging_put(work, ROCKS_BLOCKS, key, bytes_of(row, sizeof row));
}

static void pages_settle(struct settling *settling) {
    struct salvaging *work = settling->work;
    struct pages *pages = pages_new(&work->to, settling->vault);
    struct rocks_range range;
    struct bytes key, value, item;
    struct page page;
    if (!pages) salvaging_fail(work, ERR_MEMORY);
    rocks_range_begin(&range, &work->to, ROCKS_PAGES, bytes_of(NULL, 0), bytes_of(NULL, 0));
    while (work->err == OK && rocks_range_next(&range, &key, &value)) {
        const uint64_t last = key.size == PAGES_KEY_BYTES ? get_be64(key.data) : 0;
        const enum err err = key.size == PAGES_KEY_BYTES ? pages_at(pages, last, &page) : ERR_CORRUPT;
        if (err == ERR_CORRUPT) {
            salvaging_delete(work, ROCKS_PAGES, key);
            salvaging_gap(work, last, last);
            continue;
        }
        salvaging_fail(work, err);
        if (err != OK) break;
        for (struct cursor items = cursor_of(page.plain); block_frame_next(&items, &item);) settling->totals.items += item.size > 0;
        settling->totals.pages++;
        if (last >= settling->totals.cursor_next) settling->totals.cursor_next = last + 1;
        bucket_counts_change(&settling->buckets, &work->to, work->batch, page.head.bucket, 1);
        if (work->salvage->hurt[ROCKS_BLOCKS]) block_note(work, &page.head);
    }
    salvaging_fail(work, rocks_range_end(&range));
    pages_free(pages);
    salvaging_write(work);
}

static bool block_sound(struct settling *settling, struct bytes key, struct bytes value) {
    if (key.size != STORE_RECORD_KEY_BYTES || value.size != STORE_BLOCK_ROW_BYTES) return false;
    const uint64_t end = get_be64(value.data) + get_be32(value.data + 8);
    if (end > settling->totals.cursor_next) settling->totals.cursor_next = end;
    return true;
}

/* No number is given twice: of a cursor, of a row of the ledger, or of an entry of the own log. */
static void ends_settle(struct settling *settling) {
    struct salvaging *work = settling->work;
    struct watermark *mark = &work->salvage->mark;
    char name[sizeof META_USAGE + 2 * NODE_ID_BYTES] = META_USAGE;
    uint8_t end[8 + HASH_BYTES], own[NODE_ID_BYTES], usage[4 * 8];
    if (mark->cursor_next > settling->totals.cursor_next) settling->totals.cursor_next = mark->cursor_next;
    store_totals_put(&work->to, &settling->totals, work->batch);
    if (mark->ledger_number > settling->ledger_rows) {
        work->salvage->ledger_rows_lost = mark->ledger_number - settling->ledger_rows;
        put_be64(end, mark->ledger_number);
        memcpy(end + 8, mark->ledger_hash, HASH_BYTES);
        salvaging_put(work, ROCKS_META, bytes_of_text(META_LEDGER_REACHED), bytes_of(end, sizeof end));
    }
    if (!stands(work, ROCKS_META, bytes_of_text(ROW_OWN_NODE->prefix), own, sizeof own)) return;
    if (sodium_is_zero(mark->own_node, NODE_ID_BYTES)) memcpy(mark->own_node, own, NODE_ID_BYTES);
    hex_encode(name + strlen(META_USAGE), bytes_of(mark->own_node, NODE_ID_BYTES));
    if (stands(work, ROCKS_META, bytes_of_text(name), usage, sizeof usage) && get_be64(usage) > mark->own_seq)
        mark->own_seq = get_be64(usage);
}

void salvaging_settle(struct salvaging *work, const uint8_t store_key[static 32]) {
    struct settling settling = {.work = work};
    identity_settle(&settling, store_key);
    family_sift(&settling, ROCKS_META, meta_sound);
    family_sift(&settling, ROCKS_ENTRIES, entry_sound);
    pages_settle(&settling);
    family_sift(&settling, ROCKS_BLOCKS, block_sound);
    family_sift(&settling, ROCKS_PAYLOADS, payload_sound);
    family_sift(&settling, ROCKS_PLACES, place_sound);
    ends_settle(&settling);
    salvaging_write(work);
    if (settling.plain.data) secret_wipe(settling.plain.data, settling.plain.capacity);
    buf_free(&settling.plain);
    keyring_free(settling.vault);
}
