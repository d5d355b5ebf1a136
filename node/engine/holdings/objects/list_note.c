#include "node/engine/holdings/objects/list_note.h"

#include "node/engine/base/memory/list_facts.h"
#include "node/engine/base/memory/siblings.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define KIND      2 /* 1 is a rank */
#define TAG_BYTES 8

static struct block_note note_make(const struct engine *engine, size_t key, struct list_id list) {
    struct block_note note = {.size = 1 + TAG_BYTES, .data = {KIND}};
    uint8_t hash[END_HASH_BYTES];
    ends_hash(engine, key, (struct object_name){engine->agency_id, bytes_of(list.bytes, LIST_ID_BYTES)}, hash);
    memcpy(note.data + 1, hash, TAG_BYTES);
    return note;
}

struct block_note list_note_of(struct engine *engine, struct list_id list) {
    return list_set(list) ? note_make(engine, ends_key(engine, NULL), list) : (struct block_note){0};
}

/* Zeros: the list, or the key, is newer than all that this node knows. */
static struct list_id list_named(const struct engine *engine, const struct block_note *note) {
    const struct list_rows *lists = list_rows_of(engine);
    for (size_t key = 0; key < end_table_of(engine)->key_count; key++)
        for (const struct list_row *row = lists->rows; row < lists->rows + lists->count; row++) {
            const struct block_note made = note_make(engine, key, row->id);
            if (memcmp(made.data, note->data, made.size) == 0) return row->id;
        }
    return (struct list_id){0};
}

/* --- partners' lists --- */

static uint64_t block_mark(const struct engine *engine, const uint8_t *node_id, uint64_t seq) {
    uint8_t name[NODE_ID_BYTES + 8];
    memcpy(name, node_id, NODE_ID_BYTES);
    put_be64(name + NODE_ID_BYTES, seq);
    return store_id_mark(engine->store, bytes_of(name, sizeof name));
}

static void partner_list_keep(struct engine *engine, struct store_batch *batch, const struct page_head *head) {
    uint8_t name[NODE_ID_BYTES + 8];
    const uint64_t mark = block_mark(engine, head->node_id, head->seq);
    memcpy(name, head->node_id, NODE_ID_BYTES);
    put_be64(name + NODE_ID_BYTES, head->seq);
    if (hashtable_note(partner_lists_of(engine), mark) == ERR_MEMORY) engine_fail(engine, "out of memory for a partner's list");
    rows_put(batch, ROW_KEY(ROW_PARTNER_LIST, mark), bytes_of(name, sizeof name));
}

struct loading {
    struct engine *engine;
    struct store_batch *batch;
};

/* Forgets a block of which nothing is stored any more. */
static enum err partner_list_load(void *context, const struct stored_row *row) {
    struct loading *loading = context;
    struct engine *engine = loading->engine;
    uint64_t cursor;
    uint32_t items;
    if (row->value.size != NODE_ID_BYTES + 8) return ERR_CORRUPT;
    const uint64_t seq = get_be64(row->value.data + NODE_ID_BYTES);
    const struct read_mark mark = store_read_mark(engine->store);
    if (store_block(engine->store, row->value.data, seq, &cursor, &items) || store_read_since(engine->store, mark) != OK)
        return hashtable_note(partner_lists_of(engine), block_mark(engine, row->value.data, seq)) == ERR_MEMORY ? ERR_MEMORY : OK;
    if (!loading->batch) loading->batch = store_batch_new(engine->store);
    rows_drop(loading->batch, row->key);
    return OK;
}

enum err partner_lists_load(struct engine *engine) {
    struct loading loading = {engine, NULL};
    const enum err err = rows_load(engine->store, ROW_RANGE(ROW_PARTNER_LIST), partner_list_load, &loading);
    if (loading.batch) store_commit(engine->store, loading.batch, 0);
    return err;
}

void partner_lists_free(struct engine *engine) { hashtable_free(partner_lists_of(engine)); }

/* --- any list --- */

void list_note_take(struct engine *engine, struct store_batch *batch, const struct page_head *head, const struct block *block) {
    const bool own = memcmp(head->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    /* A sibling that has a link tells its facts itself. */
    if (own && (sibling_linked(engine, head->node_id) || list_rows_of(engine)->count == 0)) return;
    if (own && list_set(list_of_block(engine, head->node_id, head->seq))) return;
    for (size_t i = 0; i < block_frame_count(block); i++) {
        const struct block_note note = block_note_of(block_frame_at(block, i).packed);
        if (note.size != 1 + TAG_BYTES || note.data[0] != KIND) continue;
        if (own)
            list_block_keep(engine, batch, head->node_id, head->seq, list_named(engine, &note));
        else
            partner_list_keep(engine, batch, head);
        return;
    }
}

bool list_note_in_edition(const struct engine *engine, const struct page_head *head) {
    if (!author_is_ours(engine, head->agency_id))
        return hashtable_find(partner_lists_of(engine), block_mark(engine, head->node_id, head->seq)) != NULL;
    const struct list_row *row = list_row_find(engine, list_of_block(engine, head->node_id, head->seq));
    return row && (row->count > 0 || row->fetched); /* `--to self` alone makes a list without editions */
}
