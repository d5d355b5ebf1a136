/* store_usage: the bytes that each node's log takes in this store. The sums are written with the batches that change them. */
#include "crypto/pair.h"
#include "node/store/store_charge.h"
#include "node/store/keys.h"
#include "node/store/store_private.h"

#include <stdlib.h>
#include <string.h>

#define PAGE_NODE_AT 8 /* offset of the node id in a page's header (pages.h) */

/* Returns the usage counters of a node's log, adding a row if there is none. Null if out of memory. */
static struct usage_row *row_of(struct usage_rows *rows, const uint8_t *node_id) {
    for (size_t i = rows->count; i-- > 0;)
        if (memcmp(rows->list[i].node_id, node_id, NODE_ID_BYTES) == 0) return &rows->list[i];
    struct usage_row *grown = array_room(rows->list, rows->count, &rows->capacity, sizeof *grown);
    if (!grown) return NULL;
    rows->list = grown;
    grown[rows->count] = (struct usage_row){0};
    memcpy(grown[rows->count].node_id, node_id, NODE_ID_BYTES);
    return &grown[rows->count++];
}

/* --- changes --- */

struct store_usage *store_batch_usage(struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES]) {
    static struct store_usage lost;
    struct usage_row *row = row_of(&batch->usage, node_id);
    if (!row) store_batch_failed(batch, ERR_MEMORY);
    return row ? &row->usage : &lost;
}

void store_batch_charge(struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], int64_t bytes) {
    store_batch_usage(batch, node_id)->object_bytes += (uint64_t)bytes;
}

/* Adds `change`, which may be negative in two's complement, to a counter of a node's disk usage. The counter stops at zero, because
   it can be too low: when usage is recounted from the store, index entries are left out. */
static void sum_change(uint64_t *sum, uint64_t change) { *sum = (*sum + change) >> 63 ? 0 : *sum + change; }

static void row_write(struct store_batch *batch, const struct usage_row *row) {
    char name[sizeof META_USAGE + 2 * NODE_ID_BYTES] = META_USAGE;
    uint8_t value[4 * 8];
    hex_encode(name + strlen(META_USAGE), bytes_of(row->node_id, NODE_ID_BYTES));
    put_be64(value, row->usage.entries);
    put_be64(value + 8, row->usage.entry_bytes);
    put_be64(value + 16, row->usage.payloads);
    put_be64(value + 24, row->usage.object_bytes);
    store_batch_meta(batch, name, bytes_of(value, sizeof value));
}

void store_usage_commit(struct store_batch *batch) {
    struct store *store = batch->store;
    for (size_t i = 0; i < batch->usage.count; i++) {
        const struct store_usage *change = &batch->usage.list[i].usage;
        struct usage_row *row = row_of(&store->usage, batch->usage.list[i].node_id);
        if (!row) {
            store_batch_failed(batch, ERR_MEMORY);
            return;
        }
        sum_change(&row->usage.entries, change->entries);
        sum_change(&row->usage.entry_bytes, change->entry_bytes);
        sum_change(&row->usage.payloads, change->payloads);
        sum_change(&row->usage.object_bytes, change->object_bytes);
        if (!store->usage_recounted) row_write(batch, row);
    }
    for (size_t i = 0; store->usage_recounted && i < store->usage.count; i++) row_write(batch, &store->usage.list[i]);
    store->usage_recounted = false;
}

struct store_usage store_usage(const struct store *store, const uint8_t node_id[static NODE_ID_BYTES]) {
    for (size_t i = 0; i < store->usage.count; i++)
        if (memcmp(store->usage.list[i].node_id, node_id, NODE_ID_BYTES) == 0) return store->usage.list[i].usage;
    return (struct store_usage){0};
}

/* --- opening --- */

static bool row_load(void *context, const char *key, struct bytes value) {
    uint8_t node_id[NODE_ID_BYTES];
    struct cursor cursor = cursor_of(value);
    struct usage_row *row =
        hex_decode(node_id, sizeof node_id, bytes_of_text(key + strlen(META_USAGE))) ? row_of(context, node_id) : NULL;
    /* skip a usage record with a bad key, or if out of memory; the per-node sums then differ from the store's totals */
    if (!row) return true;
    row->usage.entries = cursor_u64(&cursor);
    row->usage.entry_bytes = cursor_u64(&cursor);
    row->usage.payloads = cursor_u64(&cursor);
    row->usage.object_bytes = cursor_u64(&cursor);
    return true;
}

/* Recounts each node's usage from a column family, as far as it can be read. Damage is reported only when the damaged record is
   needed. */
static enum err family_count(struct store *store, enum rocks_family family) {
    struct rocks_range range;
    struct bytes key, value;
    struct usage_row *row = NULL;
    bool memory = true;
    rocks_range_begin(&range, &store->rocks, family, bytes_of_text(""), bytes_of_text(""));
    while (memory && rocks_range_next(&range, &key, &value)) {
        const bool page = family == ROCKS_PAGES;
        if (page ? value.size < PAGES_OVERHEAD_BYTES : key.size != STORE_RECORD_KEY_BYTES) continue;
        const uint8_t *node_id = page ? value.data + PAGE_NODE_AT : key.data;
        if (!row || memcmp(row->node_id, node_id, NODE_ID_BYTES) != 0) row = row_of(&store->usage, node_id);
        memory = row != NULL;
        if (row && page) row->usage.object_bytes += key.size + value.size;
        const bool sealed = row && family == ROCKS_PLACES && value.size >= 4 && !pair_sized(get_be32(value.data));
        if (sealed) row->usage.payloads++;
        store->totals.payloads += sealed;
        if (row && family == ROCKS_ENTRIES) {
            row->usage.entries++;
            row->usage.entry_bytes += key.size + value.size;
        }
    }
    const enum err read = rocks_range_end(&range);
    return !memory || read == ERR_MEMORY ? ERR_MEMORY : OK;
}

enum err store_usage_open(struct store *store) {
    uint64_t entries = 0, payloads = 0;
    const bool read = store_meta_each(store, META_USAGE, row_load, &store->usage) == OK;
    for (size_t i = 0; i < store->usage.count; i++) {
        entries += store->usage.list[i].usage.entries;
        payloads += store->usage.list[i].usage.payloads;
    }
    if (read && entries == store->totals.entries && payloads == store->totals.payloads) return OK;
    /* The per-node usage counters do not add up to the store's totals, as when an earlier release wrote this store, so recount them
       from zero. Index entries name no author, and stay uncounted. */
    for (size_t i = 0; i < store->usage.count; i++) store->usage.list[i].usage = (struct store_usage){0};
    /* the total is recounted too, because earlier releases included relayed payloads with ML-KEM ciphertexts in it */
    store->totals.payloads = 0;
    store->usage_recounted = true;
    enum err error = family_count(store, ROCKS_ENTRIES);
    if (error == OK) error = family_count(store, ROCKS_PLACES);
    return error == OK ? family_count(store, ROCKS_PAGES) : error;
}
