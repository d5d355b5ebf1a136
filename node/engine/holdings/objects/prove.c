#include "node/engine/holdings/objects/prove.h"

#include "gossip/records/fork.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/base/runtime/list_rows.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

/* Sealed in meta, under the block whose pages hold the items: number of the proving block 8, salt key 32, its item count 2, leaf of
   its first item 32 (a replacement's notice, which no page holds). Once this node has removed an item by itself, the key is zeros, and a row follows for each
   item: 0 and its salt, or 1 and the leaf of an item that is gone. */
#define LEAF_RECORD_BYTES (8 + HASH_BYTES + 2 + HASH_BYTES)
#define ROW_BYTES         (1 + HASH_BYTES)
#define BLOCKS_KEPT       32

/* `rows`, unless it is empty, takes the place of the key. */
static void record_put(struct store_batch *batch, const struct page_head *head, uint64_t holder, const struct block *block,
                       struct bytes rows) {
    uint8_t record[LEAF_RECORD_BYTES], *key = record + 8, *first = key + HASH_BYTES + 2, salt[HASH_BYTES];
    struct cursor walk = cursor_of(block_frame_plain(block, 0));
    struct bytes item;
    if (!block_frame_next(&walk, &item)) return; /* a block has an item */
    put_be64(record, head->seq);
    block_leaf_key(key, block);
    put_be16(key + HASH_BYTES, (uint16_t)block_item_count(block));
    block_leaf_salt(salt, key, 0);
    block_leaf_salted(first, salt, item);
    struct buf value = {0};
    if (rows.size > 0) sodium_memzero(key, HASH_BYTES);
    buf_put_raw(&value, record, sizeof record);
    buf_put(&value, rows);
    if (!value.failed) rows_put(batch, ROW_KEY(ROW_LEAF_KEY, head->node_id, holder), bytes_of_buf(&value));
    if (value.size > 0) sodium_memzero(value.data, value.size);
    buf_free(&value);
    sodium_memzero(record, sizeof record);
}

void prove_keep(struct store_batch *batch, const struct page_head *head, const struct block *block) {
    record_put(batch, head, head->seq, block, bytes_of(NULL, 0));
}

/* Has this node removed an item that the replacement still has? It may have erased it, or been told that it has left its list. */
static bool is_removed(struct engine *engine, const struct page_head *head, uint64_t holder, struct bytes encoded) {
    struct item item;
    if (item_decode(&item, encoded) != OK || author_is_ours(engine, head->agency_id)) return false;
    if (ends_erased(engine, head->agency_id, &item)) return true;
    const struct version first = {.modified_ms = item.modified_ms};
    if (!standing_removal(ends_of(engine, (struct object_name){head->agency_id, item.id}), &first, false)) return false;
    const struct stored_versions stored = stored_versions(engine, item.id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (each->shown && each->seq == holder && each->version.modified_ms == item.modified_ms &&
            memcmp(each->node_id, head->node_id, NODE_ID_BYTES) == 0)
            return false; /* it has returned since that end */
    return true;
}

/* Writes a row for each item of the block. Returns whether one of them was removed here. */
static bool rows_write(struct engine *engine, struct buf *out, const struct page_head *head, uint64_t holder,
                       const struct block *block) {
    uint8_t key[HASH_BYTES], salt[HASH_BYTES], leaf[HASH_BYTES];
    struct bytes encoded;
    uint32_t index = 0;
    bool any = false;
    block_leaf_key(key, block);
    for (size_t i = 0; i < block_frame_count(block); i++)
        for (struct cursor walk = cursor_of(block_frame_plain(block, i)); block_frame_next(&walk, &encoded); index++) {
            const bool gone = is_removed(engine, head, holder, encoded);
            block_leaf_salt(salt, key, index);
            if (gone) block_leaf_salted(leaf, salt, encoded);
            buf_put_u8(out, gone);
            buf_put_raw(out, gone ? leaf : salt, HASH_BYTES);
            any = any || gone;
        }
    sodium_memzero(key, sizeof key);
    sodium_memzero(salt, sizeof salt);
    return any;
}

void prove_replace(struct engine *engine, struct store_batch *batch, const struct page_head *head, uint64_t holder,
                   const struct block *block) {
    rows_erase(batch, ROW_KEY(ROW_LEAF_KEY, head->node_id, holder)); /* the old key must not remain in any file */
    struct buf rows = {0};
    const bool erased = end_table_of(engine)->count > 0 && rows_write(engine, &rows, head, holder, block);
    if (!rows.failed) record_put(batch, head, holder, block, bytes_of(rows.data, erased ? rows.size : 0));
    buf_free(&rows);
}

void prove_withdraw(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t holder,
                    uint64_t recalled) {
    struct buf record = {0};
    const struct row_key key = ROW_KEY(ROW_LEAF_KEY, node_id, holder);
    /* An unreadable key is erased too: that costs proofs, but leaves nothing that tells of the recalled items. */
    if (recalled != 0 && rows_get(engine->store, key, &record, NULL) != OK) buf_clear(&record);
    bool replaced = record.size >= LEAF_RECORD_BYTES && get_be64(record.data) > recalled;
    if (!replaced) rows_erase(batch, key);
    buf_free(&record);
}

/* What the proofs of one block's items are made from. */
struct making {
    struct engine *engine;
    uint8_t agency_id[AGENCY_ID_BYTES], node_id[NODE_ID_BYTES];
    uint64_t holder, seq; /* the block whose pages hold the items, and the proving block */
    uint32_t count;       /* of the proving block's items */
    uint8_t leaf_key[HASH_BYTES];
    struct buf rows, entries;
    struct buf leaves; /* then the levels of the tree above them */
    struct buf places; /* for each item that is here, 2 bytes each: its index in the holder, and in the proving block */
    bool verified;     /* a proof has passed proof_verify, so the signature in `entries` is good */
    enum err err;      /* not OK: no item of the block can be proved */
};

static void making_free(struct making *making) {
    sodium_memzero(making->leaf_key, sizeof making->leaf_key);
    if (making->rows.size > 0) sodium_memzero(making->rows.data, making->rows.size);
    buf_free(&making->rows);
    buf_free(&making->leaves);
    buf_free(&making->places);
    buf_free(&making->entries);
}

static bool is_gone(const struct making *making, size_t index) {
    return making->rows.size > 0 && making->rows.data[index * ROW_BYTES];
}

static void salt_get(uint8_t out[static HASH_BYTES], const struct making *making, size_t index) {
    if (making->rows.size > 0)
        memcpy(out, making->rows.data + index * ROW_BYTES + 1, HASH_BYTES);
    else
        block_leaf_salt(out, making->leaf_key, (uint32_t)index);
}

/* Takes the kept leaves of the items from `index` on that are gone, and returns the index of the next other item. */
static uint32_t gone_skip(struct making *making, uint32_t index) {
    for (; index < making->count && is_gone(making, index); index++)
        memcpy(making->leaves.data + (size_t)index * HASH_BYTES, making->rows.data + (size_t)index * ROW_BYTES + 1, HASH_BYTES);
    return index;
}

/* The record of the block whose pages hold the item. */
static enum err record_read(struct making *making, uint64_t holder) {
    struct buf record = {0};
    enum err err = rows_need(making->engine->store, ROW_KEY(ROW_LEAF_KEY, making->node_id, holder), &record);
    if (err == OK && record.size < LEAF_RECORD_BYTES) err = ERR_CORRUPT;
    if (err == OK) {
        const uint8_t *key = record.data + 8;
        making->seq = get_be64(record.data);
        memcpy(making->leaf_key, key, HASH_BYTES);
        making->count = get_be16(key + HASH_BYTES);
        if (making->count == 0 || making->count > BLOCK_ITEMS_MAX) err = ERR_CORRUPT;
        buf_put_raw(&making->rows, record.data + LEAF_RECORD_BYTES, record.size - LEAF_RECORD_BYTES);
        if (making->rows.size != 0 && making->rows.size != (size_t)making->count * ROW_BYTES) err = ERR_CORRUPT;
        if (err == OK) err = buf_result(&making->rows);
        uint8_t *leaves = err == OK ? buf_grow(&making->leaves, making->count * HASH_BYTES) : NULL;
        if (err == OK && !leaves) err = ERR_MEMORY;
        if (err == OK) memcpy(leaves, key + HASH_BYTES + 2, HASH_BYTES);
    }
    if (record.size > 0) sodium_memzero(record.data, record.size);
    buf_free(&record);
    return err;
}

static void leaf_put(struct making *making, uint32_t index, struct bytes encoded) {
    uint8_t salt[HASH_BYTES];
    salt_get(salt, making, index);
    block_leaf_salted(making->leaves.data + index * HASH_BYTES, salt, encoded);
}

/* Reads the holder's pages; `place` says which of their items belong to the block, and in what order. */
static enum err leaves_read(struct making *making, const struct recall_place *place) {
    uint32_t next = gone_skip(making, place->own ? 0 : 1); /* index in the block; the notice's leaf is already known */
    uint64_t cursor = place->cursor, end = place->cursor + place->items;
    while (cursor < end && next < making->count) {
        struct page page;
        struct bytes encoded;
        enum err err = store_page_from(making->engine->store, cursor, &page);
        if (err != OK) return err;
        struct cursor walk = cursor_of(page.plain);
        uint32_t held = (uint32_t)(page.head.cursor - place->cursor);
        for (; block_frame_next(&walk, &encoded) && next < making->count; held++) {
            uint32_t wanted;
            if (!recall_place_of(place, next, &wanted)) return ERR_NOT_FOUND;
            if (held > wanted || (held == wanted && encoded.size == 0)) return ERR_NOT_FOUND; /* the item was removed */
            if (held < wanted) continue;
            leaf_put(making, next, encoded);
            buf_put_u16(&making->places, (uint16_t)held);
            buf_put_u16(&making->places, (uint16_t)next);
            next = gone_skip(making, next + 1);
        }
        cursor = page.head.cursor + page.head.item_count;
    }
    return next == making->count ? buf_result(&making->places) : ERR_NOT_FOUND;
}

static enum err holder_read(struct making *making, uint64_t holder, struct recall_place *place) {
    const enum err err = record_read(making, holder);
    if (err != OK) return err;
    if (!recall_place_find(making->engine, making->node_id, making->seq, place)) return ERR_NOT_FOUND;
    const uint32_t count = place->own ? place->items : place->map_count + 1;
    return count == making->count ? leaves_read(making, place) : ERR_NOT_FOUND;
}

/* Returns the number of items that stay. */
static size_t rest_write(struct buf *out, const struct making *making, const struct recall_place *place,
                         const struct recall *marked) {
    uint8_t salt[HASH_BYTES] = {0};
    size_t staying = 0;
    buf_put_u64(out, making->seq);
    buf_put_raw(out, salt, sizeof salt);
    buf_put_u16(out, (uint16_t)making->count);
    buf_put_raw(out, making->leaves.data, HASH_BYTES);
    for (uint32_t i = 0, held; i < making->count; i++) {
        const bool gone = is_gone(making, i) || !recall_place_of(place, i, &held) || recall_marked(marked, held);
        if (!gone) salt_get(salt, making, i);
        buf_put_u8(out, gone);
        buf_put_raw(out, gone ? making->leaves.data + (size_t)i * HASH_BYTES : salt, HASH_BYTES);
        staying += !gone;
    }
    return staying;
}

void prove_rest(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t holder,
                const struct recall *marked) {
    struct making making = {.engine = engine};
    struct recall_place place;
    struct buf record = {0};
    memcpy(making.node_id, node_id, NODE_ID_BYTES);
    const bool stays = holder_read(&making, holder, &place) == OK && rest_write(&record, &making, &place, marked) > 0;
    const struct row_key key = ROW_KEY(ROW_LEAF_KEY, node_id, holder);
    rows_erase(batch, key);
    if (stays && !record.failed) rows_put(batch, key, bytes_of_buf(&record));
    if (record.size > 0) sodium_memzero(record.data, record.size);
    buf_free(&record);
    making_free(&making);
}

static bool entry_take(void *context, uint64_t seq, bool verified, struct bytes entry) {
    struct making *making = context;
    (void)seq, (void)verified;
    if (making->entries.size + entry.size > PROOF_ENTRIES_BYTES_MAX) return false;
    buf_put(&making->entries, entry);
    return !making->entries.failed;
}

/* Each level pairs the one below it, and carries an odd last hash up, as hash_merkle_root does. */
static enum err tree_grow(struct making *making) {
    for (size_t at = 0, count = making->count; count > 1; at += count, count = (count + 1) / 2)
        for (size_t i = 0; i < count && !making->leaves.failed; i += 2) {
            uint8_t pair[2 * HASH_BYTES], node[HASH_BYTES];
            const size_t size = i + 1 < count ? 2 : 1;
            memcpy(pair, making->leaves.data + (at + i) * HASH_BYTES, size * HASH_BYTES);
            hash_merkle_root(node, pair, size);
            buf_put_raw(&making->leaves, node, sizeof node);
        }
    return buf_result(&making->leaves);
}

static struct bytes tree_path(const struct making *making, size_t index, uint8_t path[static PROOF_PATH_MAX * HASH_BYTES]) {
    size_t size = 0;
    for (size_t at = 0, count = making->count; count > 1; at += count, count = (count + 1) / 2, index /= 2) {
        if ((index ^ 1) >= count) continue;
        memcpy(path + size, making->leaves.data + (at + (index ^ 1)) * HASH_BYTES, HASH_BYTES);
        size += HASH_BYTES;
    }
    return bytes_of(path, size);
}

static enum err entries_read(struct making *making) {
    const struct agency *agency = engine_agency(making->engine, making->agency_id);
    const struct agency_node *node = agency ? agency_node_find(agency, making->node_id) : NULL;
    if (!node) return ERR_UNKNOWN_AUTHOR;
    enum err err = store_entries(making->engine->store, making->node_id, making->seq, entry_take, making);
    if (err == OK) err = buf_result(&making->entries);
    if (err != OK) return err;
    making->entries.size = fork_run_shorten(bytes_of_buf(&making->entries), node->sign_public).size;
    return making->entries.size > 0 ? OK : ERR_SIGNATURE;
}

static void block_read(struct making *making, struct engine *engine, const struct page_head *head) {
    struct recall_place place;
    *making = (struct making){.engine = engine, .holder = head->seq};
    memcpy(making->agency_id, head->agency_id, AGENCY_ID_BYTES);
    memcpy(making->node_id, head->node_id, NODE_ID_BYTES);
    making->err = holder_read(making, head->seq, &place);
    if (making->err == OK) making->err = entries_read(making);
    if (making->err == OK) making->err = tree_grow(making);
}

static struct making *block_kept(struct engine *engine, const struct page_head *head) {
    struct proving *proving = proving_of(engine);
    for (struct making *each = proving->blocks; each < proving->blocks + BLOCKS_KEPT; each++)
        if (each->engine && each->holder == head->seq && memcmp(each->node_id, head->node_id, NODE_ID_BYTES) == 0) return each;
    struct making *oldest = &proving->blocks[proving->count++ % BLOCKS_KEPT];
    making_free(oldest);
    block_read(oldest, engine, head);
    return oldest;
}

static enum err proof_put(struct making *making, uint64_t cursor, struct buf *out, struct proof_facts *facts) {
    uint8_t path[PROOF_PATH_MAX * HASH_BYTES];
    struct proof proof = {.entries = bytes_of_buf(&making->entries), .item_count = making->count};
    struct page_head head;
    struct item item;
    size_t at = 0;
    enum err err = making->err == OK ? store_item(making->engine->store, cursor, &head, &item, &proof.item) : making->err;
    if (err != OK) return err;
    while (at < making->places.size && get_be16(making->places.data + at) != head.item_first + (cursor - head.cursor)) at += 4;
    if (at == making->places.size) return ERR_NOT_FOUND;
    proof.item_index = get_be16(making->places.data + at + 2);
    proof.path = tree_path(making, proof.item_index, path);
    salt_get(proof.salt, making, proof.item_index);
    buf_clear(out);
    err = proof_encode(out, &proof);
    /* The proof is verified before it is returned. The proofs of one block differ only in what proof_read checks. */
    if (err == OK) err = proof_decode(&proof, bytes_of_buf(out));
    if (err != OK) return err;
    if (making->verified) return proof_read(facts, &proof);
    err = proof_verify(facts, &proof, engine_agency(making->engine, making->agency_id));
    making->verified = err == OK;
    return err;
}

enum err prove_item(struct engine *engine, uint64_t cursor, struct buf *out, struct proof_facts *facts) {
    struct making making = {0};
    struct page page;
    enum err err = store_page_at(engine->store, cursor, &page);
    if (err != OK) return err;
    const struct page_head head = page.head;
    if (store_carried(head.node_id)) return ERR_DENIED;
    if (proving_of(engine)->blocks) return proof_put(block_kept(engine, &head), cursor, out, facts);
    block_read(&making, engine, &head);
    err = proof_put(&making, cursor, out, facts);
    making_free(&making);
    return err;
}

/* Without memory, each proof reads its block again. */
void prove_many_begin(struct engine *engine) {
    *proving_of(engine) = (struct proving){calloc(BLOCKS_KEPT, sizeof(struct making)), 0};
}

void prove_many_end(struct engine *engine) {
    struct proving *proving = proving_of(engine);
    for (size_t i = 0; proving->blocks && i < BLOCKS_KEPT; i++) making_free(&proving->blocks[i]);
    free(proving->blocks);
    proving->blocks = NULL;
}

const char *prove_failure(enum err err) {
    if (err == ERR_DENIED) return "it came by a one-way link, which carries no proofs";
    return err != ERR_NOT_FOUND ? err_text(err)
                                : "other objects of its batch have ended, and its proof with them. The proof returns when the "
                                  "author's node has replaced the batch, for a list within 40 days";
}
