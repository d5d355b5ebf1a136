#include "node/engine/base/memory/list_facts.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/access/guests.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KEY_BYTES (NODE_ID_BYTES + 8)
#define NO_MEMORY "out of memory for the agency's lists"

LAYOUT(list_row, U64(time_ms), FIXED(id.bytes), CHARS8(name), U64(count), CHARS8(fault), U64(fault_ms), FLAG(fetched));

/* --- lists --- */

static void row_take(struct engine *engine, const struct list_row *row) {
    struct list_rows *lists = list_rows_of(engine);
    const struct list_row *known = list_row_find(engine, row->id);
    const size_t at = known ? (size_t)(known - lists->rows) : lists->count;
    struct list_row *grown = known ? lists->rows : array_room(lists->rows, lists->count, &lists->capacity, sizeof *grown);
    if (!grown) {
        engine_fail(engine, NO_MEMORY);
        return;
    }
    lists->rows = grown;
    lists->count += at == lists->count;
    grown[at] = *row;
    if (guest_list_is(row->id))
        snprintf(grown[at].author, sizeof grown[at].author, GUEST_AUTHOR_PREFIX "%.*s", (int)GUEST_NAME_BYTES_MAX, row->name);
    else
        snprintf(grown[at].author, sizeof grown[at].author, LIST_AUTHOR_PREFIX "%.*s",
                 (int)(sizeof row->author - sizeof LIST_AUTHOR_PREFIX), row->name);
}

void list_row_put(struct engine *engine, struct list_row row) {
    const struct list_row *known = list_row_find(engine, row.id);
    row.time_ms = engine_wall_ms(engine);
    if (known && known->time_ms >= row.time_ms) row.time_ms = known->time_ms + 1;
    row_take(engine, &row);
    const enum err err = memory_put_record(engine, NULL, FACT_LIST, bytes_of(row.id.bytes, LIST_ID_BYTES), list_row_schema(), &row);
    if (err != OK) engine_fail(engine, "a list cannot be stored: %s", err_text(err));
}

/* --- their blocks --- */

static void key_of(uint8_t out[static KEY_BYTES], const uint8_t *node_id, uint64_t seq) {
    memcpy(out, node_id, NODE_ID_BYTES);
    put_be64(out + NODE_ID_BYTES, seq);
}

static int block_compare(const void *a, const void *b) { return memcmp(a, b, KEY_BYTES); }

static struct list_block *block_find(const struct list_blocks *blocks, const uint8_t *key) {
    return blocks->count > 0 ? bsearch(key, blocks->rows, blocks->count, sizeof *blocks->rows, block_compare) : NULL;
}

static void block_take(struct engine *engine, const uint8_t *key, const uint8_t *list) {
    struct list_blocks *blocks = list_blocks_of(engine);
    if (block_find(blocks, key)) return;
    struct list_block *grown = array_room(blocks->rows, blocks->count, &blocks->capacity, sizeof *grown);
    if (!grown) {
        engine_fail(engine, NO_MEMORY);
        return;
    }
    blocks->rows = grown;
    size_t at = blocks->count++;
    for (; at > 0 && block_compare(&grown[at - 1], key) > 0; at--) grown[at] = grown[at - 1];
    memcpy(grown[at].key, key, KEY_BYTES);
    memcpy(grown[at].list.bytes, list, LIST_ID_BYTES);
}

void list_block_keep(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                     struct list_id list) {
    uint8_t key[KEY_BYTES];
    if (!list_set(list)) return;
    key_of(key, node_id, seq);
    block_take(engine, key, list.bytes);
    const struct memory_fact fact = {
        .kind = FACT_LIST_BLOCK, .key = bytes_of(key, sizeof key), .value = bytes_of(list.bytes, LIST_ID_BYTES)};
    const enum err err = memory_put(engine, batch, &fact);
    if (err != OK) engine_fail(engine, "the list of a block cannot be stored: %s", err_text(err));
}

struct list_id list_of_block(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    uint8_t key[KEY_BYTES];
    key_of(key, node_id, seq);
    const struct list_block *block = block_find(list_blocks_of(engine), key);
    return block ? block->list : (struct list_id){0};
}

/* --- facts --- */

void list_facts_learned(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    struct list_row row = {0};
    (void)batch;
    if (fact->kind == FACT_LIST && list_row_read(&row, fact->value) && list_name_valid(bytes_of_text(row.name)))
        row_take(engine, &row);
    if (fact->kind == FACT_LIST_BLOCK && fact->key.size == KEY_BYTES && fact->value.size == LIST_ID_BYTES)
        block_take(engine, fact->key.data, fact->value.data);
}

static bool fact_load(void *context, const struct memory_fact *fact) {
    list_facts_learned(context, NULL, fact);
    return true;
}

enum err list_facts_load(struct engine *engine) {
    const enum err err = memory_each(engine, FACT_LIST, bytes_of(NULL, 0), fact_load, engine);
    return err == OK ? memory_each(engine, FACT_LIST_BLOCK, bytes_of(NULL, 0), fact_load, engine) : err;
}

void list_facts_free(struct engine *engine) {
    free(list_rows_of(engine)->rows);
    free(list_blocks_of(engine)->rows);
}
