#include "node/engine/holdings/recall/receipts/recalled.h"

#include "gossip/codec/schema_table.h"
#include "gossip/statements/inquiry.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/receipts/recalled_reason.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/lifetime.h"

#include <stdlib.h>
#include <string.h>

#define KEY_BYTES MEMORY_KEY_BYTES_MAX

struct recalled_version {
    uint8_t node_id[NODE_ID_BYTES];
    struct recalled_object object;
};
SCHEMA_FOR(recalled_version);

struct ended_item {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t expires_ms; /* of the object, which needs no recall afterwards */
};
SCHEMA_FOR(ended_item);

/* The greater value wins, so the later round. */
SCHEMA(own_recall, UINT(round), UINT(time_ms), FIXED(by), UINT(by_seq), RECORD(told, sent_audience), RECORD(source, secrecy),
       BOOL(named), STR(reason, 0, RECALL_REASON_BYTES_MAX));
SCHEMA(recalled_version, FIXED(node_id), RECORD(object, recalled_object));
SCHEMA(ended_item, FIXED(node_id), UINT(expires_ms));

static struct bytes recall_key(uint8_t out[static KEY_BYTES], struct own_block block) {
    memcpy(out, block.node_id, NODE_ID_BYTES);
    put_be64(out + NODE_ID_BYTES, block.seq);
    return bytes_of(out, KEY_BYTES);
}

/* The mark 8, the first bytes of the node 6, the block 8, the index 2. */
static struct bytes object_key(uint8_t out[static KEY_BYTES], uint64_t mark, struct own_block block, uint32_t index) {
    put_be64(out, mark);
    memcpy(out + 8, block.node_id, 6);
    put_be64(out + 14, block.seq);
    put_be16(out + 22, (uint16_t)index);
    return bytes_of(out, KEY_BYTES);
}

static uint64_t mark_of(const struct engine *engine, size_t key, struct bytes id) {
    uint8_t hash[END_HASH_BYTES];
    ends_hash(engine, key, (struct object_name){engine->agency_id, id}, hash);
    return get_be64(hash);
}

uint64_t recalled_mark(struct engine *engine, struct store_batch *batch, struct bytes id) {
    return mark_of(engine, ends_key(engine, batch), id);
}

/* --- making the facts --- */

static struct bytes reason_kept(enum recall_cause cause, struct bytes reason) {
    return cause == RECALL_BY_ERASURE ? bytes_of_text("it was erased") : reason;
}

static void failure_tell(struct engine *engine, enum err err) {
    if (err != OK) engine_event(engine, LOG_RECALL_FAILED, NULL, "the record of a recall cannot be kept: %s", err_text(err));
}

enum err recalled_put(struct engine *engine, struct store_batch *batch, struct own_block block, const struct own_recall *recalled) {
    uint8_t key[KEY_BYTES];
    return memory_put_record(engine, batch, FACT_RECALL, recall_key(key, block), own_recall_schema(), recalled);
}

enum err recalled_object_put(struct engine *engine, struct store_batch *batch, struct own_block block, uint64_t mark,
                             const struct recalled_object *object) {
    struct recalled_version version = {.object = *object};
    uint8_t key[KEY_BYTES];
    memcpy(version.node_id, block.node_id, NODE_ID_BYTES);
    version.object.reason = reason_kept(object->cause, object->reason);
    return memory_put_record(engine, batch, FACT_RECALLED_OBJECT, object_key(key, mark, block, 0), recalled_version_schema(),
                             &version);
}

static enum err fact_get(const struct engine *engine, struct own_block block, struct own_recall *out, struct buf *text) {
    uint8_t key[KEY_BYTES];
    buf_clear(text);
    const enum err err = memory_get(engine, FACT_RECALL, recall_key(key, block), text);
    return err == OK && !own_recall_read(out, bytes_of_buf(text)) ? ERR_CORRUPT : err;
}

void recalled_note(struct engine *engine, struct store_batch *batch, struct own_block block, enum recall_cause cause,
                   struct bytes reason, struct secrecy source, struct bytes marks) {
    const bool lost = memcmp(block.node_id, engine->node_id, NODE_ID_BYTES) != 0;
    struct own_recall before,
        recalled = {.time_ms = engine_wall_ms(engine), .source = source, .reason = reason_kept(cause, reason)};
    struct buf text = {0};
    memcpy(recalled.by, engine->node_id, NODE_ID_BYTES);
    recalled.named = marks.size > 0;
    recalled.by_seq = lost ? publisher_of(engine)->durable + 1 : publisher_of(engine)->head;
    if (fact_get(engine, block, &before, &text) == OK) {
        recalled.round = before.round + (before.round < UINT32_MAX);
        secrecy_join(&recalled.source, before.source);
    }
    buf_free(&text);
    enum err err = lost ? sent_audience_of_all(engine, batch, &recalled.told) : OK;
    if (err == OK) err = recalled_put(engine, batch, block, &recalled);
    memory_pack_begin(engine, batch, marks.size / 8);
    for (size_t at = 0; err == OK && at < marks.size; at += 8)
        err = recalled_object_put(engine, batch, block, get_be64(marks.data + at),
                                  &(struct recalled_object){recalled.time_ms, cause, reason});
    memory_pack_end(engine);
    failure_tell(engine, err);
    recall_due_add(engine, block, &recalled, false);
}

uint64_t recalled_needed_until(const struct item *item) {
    const uint64_t end_ms = lifetime_end_ms(item);
    return end_ms ? end_ms : INT64_MAX;
}

void recalled_item_ended(struct engine *engine, struct store_batch *batch, const struct item_place *place,
                         const struct item *item) {
    struct own_block block = {.seq = place->seq};
    struct ended_item ended = {.expires_ms = recalled_needed_until(item)};
    uint8_t key[KEY_BYTES];
    memcpy(block.node_id, place->node_id, NODE_ID_BYTES);
    memcpy(ended.node_id, place->node_id, NODE_ID_BYTES);
    const struct bytes name = object_key(key, recalled_mark(engine, batch, item->id), block, place->index);
    failure_tell(engine, memory_put_record(engine, batch, FACT_ENDED_ITEM, name, ended_item_schema(), &ended));
}

/* The item's node may be off, of an earlier release, or lost before it could tell. So whoever sees the item end says where it
   was. */
void recalled_item_removed(struct engine *engine, struct store_batch *batch, const struct page_head *head, uint32_t index,
                           const struct item *item) {
    if (memcmp(head->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0 ||
        memcmp(head->node_id, engine->node_id, NODE_ID_BYTES) == 0)
        return;
    if (statement_is(item->type) && !bytes_equal_text(item->type, INQUIRY_TYPE)) return;
    /* An item also leaves its page if the replacement of its block has a copy. That is no end. */
    const struct version version = {.modified_ms = item->modified_ms};
    if (!ending_of(engine)->recall_for_lost && !reshare_was_recalled(engine, head->node_id, head->seq, index)) {
        if (ending_of(engine)->recall_written_ms != 0) return;
        const struct ends ends = ends_of(engine, (struct object_name){engine->agency_id, item->id});
        if (ends.err == OK && !standing_removal(ends, &version, true)) return;
    }
    const struct item_place place = item_place_of(head, head->cursor + index - head->item_first);
    recalled_item_ended(engine, batch, &place, item);
}

/* --- reading them --- */

enum err recalled_get(struct engine *engine, struct own_block block, struct own_recall *out, struct buf *text) {
    struct recall_row row;
    enum err err = fact_get(engine, block, out, text);
    if (err != ERR_NOT_FOUND) return err;
    err = recall_row_get(engine, block.node_id, block.seq, &row);
    if (err != OK) return err;
    *out = (struct own_recall){.time_ms = row.noted_ms, .by_seq = row.by, .source = secrecy_unknown()};
    memcpy(out->by, block.node_id, NODE_ID_BYTES);
    return OK;
}

enum err recalled_known(const struct engine *engine, struct own_block block) {
    uint8_t key[KEY_BYTES];
    return memory_get(engine, FACT_RECALL, recall_key(key, block), NULL);
}

bool recalled_of_fact(const struct memory_fact *fact, struct own_block *block, struct own_recall *out) {
    if (fact->key.size != KEY_BYTES) return false;
    memcpy(block->node_id, fact->key.data, NODE_ID_BYTES);
    block->seq = get_be64(fact->key.data + NODE_ID_BYTES);
    return own_recall_read(out, fact->value);
}

struct each {
    recalled_visit *visit;
    void *context;
};

static bool each_visit(void *context, const struct memory_fact *fact) {
    const struct each *each = context;
    struct own_recall recalled;
    struct own_block block;
    return !recalled_of_fact(fact, &block, &recalled) || each->visit(each->context, block, &recalled);
}

enum err recalled_each(const struct engine *engine, recalled_visit *visit, void *context) {
    struct each each = {visit, context};
    return memory_each(engine, FACT_RECALL, bytes_of(NULL, 0), each_visit, &each);
}

enum err recalled_item_find(struct engine *engine, struct own_block *block, uint32_t *index) {
    struct recall_row row;
    enum err err;
    while ((err = recall_row_get(engine, block->node_id, block->seq, &row)) == OK) {
        if (recall_only_here(engine, block->node_id, &row)) return ERR_NOT_FOUND;
        if (recall_marked(&row.recall, *index)) return OK;
        if (row.recall.replacement <= block->seq) return ERR_NOT_FOUND; /* block numbers must increase, so the loop ends */
        *index = recall_index_behind(&row.recall, *index);
        block->seq = row.recall.replacement;
    }
    return err;
}

/* --- one object --- */

void object_recall_free(struct object_recall *recall) {
    for (size_t i = 0; i < recall->count; i++) buf_free(&recall->blocks[i].reason);
    free(recall->blocks);
    *recall = (struct object_recall){0};
}

void object_recall_await(struct object_recall *recall, const uint8_t node_id[static NODE_ID_BYTES]) {
    for (size_t i = 0; i < recall->awaited_count; i++)
        if (memcmp(recall->awaited[i], node_id, NODE_ID_BYTES) == 0) return;
    if (recall->awaited_count < AGENCY_NODES_MAX) memcpy(recall->awaited[recall->awaited_count++], node_id, NODE_ID_BYTES);
}

static bool has_block(const struct object_recall *recall, struct own_block block) {
    for (size_t i = 0; i < recall->count; i++)
        if (recall->blocks[i].block.seq == block.seq && memcmp(recall->blocks[i].block.node_id, block.node_id, NODE_ID_BYTES) == 0)
            return true;
    return false;
}

struct gathering {
    struct engine *engine;
    struct object_recall *recall;
    enum err err;
};

/* `object`, which may be null, has the time and reason of this object's recall. */
static void from_add(struct gathering *gathering, struct own_block block, const struct recalled_object *object) {
    struct object_recall *recall = gathering->recall;
    struct own_recall recalled;
    SCOPED struct buf text = {0};
    if (has_block(recall, block)) return;
    enum err err = recalled_get(gathering->engine, block, &recalled, &text);
    struct recalled_from *grown = err == OK ? array_room(recall->blocks, recall->count, &recall->capacity, sizeof *grown) : NULL;
    if (grown) {
        struct recalled_from *from = &grown[recall->count++];
        recall->blocks = grown;
        *from = (struct recalled_from){block, object ? object->time_ms : recalled.time_ms, recalled.source, {0}};
        buf_put(&from->reason, object ? object->reason : recalled.reason);
    }
    if (err == OK) err = grown ? buf_result(&grown[recall->count - 1].reason) : ERR_MEMORY;
    if (err == ERR_NOT_FOUND)
        object_recall_await(recall, block.node_id); /* the fact of the block is still on its way */
    else
        gathering->err = err;
}

static bool version_of_fact(const struct memory_fact *fact, struct own_block *block, struct recalled_version *out) {
    if (fact->key.size != KEY_BYTES || !recalled_version_read(out, fact->value)) return false;
    *block = (struct own_block){.seq = get_be64(fact->key.data + 14)};
    memcpy(block->node_id, out->node_id, NODE_ID_BYTES);
    return true;
}

struct objects_walk {
    recalled_object_visit *visit;
    void *context;
};

static bool object_visit(void *context, const struct memory_fact *fact) {
    const struct objects_walk *walk = context;
    struct recalled_version version;
    struct own_block block;
    if (version_of_fact(fact, &block, &version)) walk->visit(walk->context, get_be64(fact->key.data), block);
    return true;
}

enum err recalled_objects_each(const struct engine *engine, recalled_object_visit *visit, void *context) {
    return memory_each(engine, FACT_RECALLED_OBJECT, bytes_of(NULL, 0), object_visit, &(struct objects_walk){visit, context});
}

struct reason_walk {
    uint64_t since_ms, found_ms;
    struct buf *out;
};

static bool reason_visit(void *context, const struct memory_fact *fact) {
    struct reason_walk *walk = context;
    struct recalled_version version;
    struct own_block block;
    if (!version_of_fact(fact, &block, &version)) return true;
    if (version.object.time_ms < walk->since_ms || version.object.time_ms >= walk->found_ms) return true;
    walk->found_ms = version.object.time_ms;
    buf_clear(walk->out);
    buf_put(walk->out, version.object.reason);
    return true;
}

void recalled_reason(const struct engine *engine, uint64_t mark, uint64_t since_ms, struct buf *out) {
    struct reason_walk walk = {since_ms, UINT64_MAX, out};
    uint8_t key[8];
    put_be64(key, mark);
    buf_clear(out);
    if (memory_each(engine, FACT_RECALLED_OBJECT, bytes_of(key, sizeof key), reason_visit, &walk) != OK) buf_clear(out);
}

static bool version_visit(void *context, const struct memory_fact *fact) {
    struct gathering *gathering = context;
    struct recalled_version version;
    struct own_block block;
    if (!version_of_fact(fact, &block, &version)) return true;
    from_add(gathering, block, &version.object);
    return gathering->err == OK;
}

static bool item_visit(void *context, const struct memory_fact *fact) {
    struct gathering *gathering = context;
    struct engine *engine = gathering->engine;
    struct ended_item item;
    if (fact->key.size != KEY_BYTES || !ended_item_read(&item, fact->value)) return true;
    struct own_block block = {.seq = get_be64(fact->key.data + 14)};
    uint32_t index = (uint32_t)fact->key.data[22] << 8 | fact->key.data[23];
    if (index >= BLOCK_ITEMS_MAX) return true;
    memcpy(block.node_id, item.node_id, NODE_ID_BYTES);
    const enum err err = recalled_item_find(engine, &block, &index);
    if (err == OK)
        from_add(gathering, block, NULL);
    else if (err != ERR_NOT_FOUND)
        gathering->err = err;
    else if (!has_block(gathering->recall, block) && item.expires_ms > engine_wall_ms(engine))
        object_recall_await(gathering->recall, block.node_id);
    return gathering->err == OK;
}

enum err object_recall_get(struct engine *engine, struct bytes id, struct object_recall *out) {
    struct gathering gathering = {engine, out, OK};
    const size_t keys = end_table_of(engine)->key_count;
    uint8_t marks[END_KEYS_MAX + 1][8];
    enum err err = OK;
    for (size_t i = 0; i < keys; i++) put_be64(marks[i], mark_of(engine, i, id));
    put_be64(marks[keys], store_id_mark(engine->store, id)); /* all that an earlier release has left of the id */
    for (size_t i = 0; i <= keys && err == OK && gathering.err == OK; i++)
        err = memory_each(engine, FACT_RECALLED_OBJECT, bytes_of(marks[i], 8), version_visit, &gathering);
    for (size_t i = 0; i < keys && err == OK && gathering.err == OK; i++)
        err = memory_each(engine, FACT_ENDED_ITEM, bytes_of(marks[i], 8), item_visit, &gathering);
    return err != OK ? err : gathering.err;
}

struct secrecy recall_secrecy_of_id(struct engine *engine, struct bytes id) {
    struct object_recall recall = {0};
    struct secrecy secrecy = object_secrecy_of_id(engine, id, engine->agency_id);
    if (object_recall_get(engine, id, &recall) != OK || recall.awaited_count > 0) secrecy = secrecy_unknown();
    for (size_t i = 0; i < recall.count; i++) secrecy_join(&secrecy, recall.blocks[i].source);
    object_recall_free(&recall);
    return secrecy;
}
