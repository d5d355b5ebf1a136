#include "node/engine/holdings/objects/recall_rows.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/groups.h"
#include "node/formats/stix/comment.h"
#include "node/engine/base/owed/owed.h"

#include <string.h>

LAYOUT_OF(recall_row, recall_row, IS8(1), U8(state), U8(reader, 0, OURS_UNKNOWN), U64(by), U64(noted_ms), U64(withdrawn_ms),
          /* in the stored row, the encoded struct recall follows these fixed-size fields */
          U64(erased_ms), U64(count), FIXED(agency_id));

enum err recall_row_read(struct recall_row *out, struct bytes value) {
    struct pack_reader reader = pack_reader_of(value);
    if (!schema_next(out, recall_row_schema(), &reader)) return ERR_CORRUPT;
    return recall_read(&out->recall, out->by, bytes_of(reader.cursor.at, reader.cursor.left)) == OK ? OK : ERR_CORRUPT;
}

enum err recall_row_get(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                        struct recall_row *out) {
    SCOPED struct buf value = {0};
    enum err err = rows_need(engine->store, ROW_KEY(ROW_RECALL, node_id, block), &value);
    if (err == OK) err = recall_row_read(out, bytes_of_buf(&value));
    return err;
}

bool recall_row_find(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block, struct recall_row *out) {
    const enum err err = recall_row_get(engine, node_id, block, out);
    if (err != OK && err != ERR_NOT_FOUND) rows_halt(engine, ROW_KEY(ROW_RECALL, node_id, block), err);
    return err == OK;
}

void recall_row_put(struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                    const struct recall_row *row) {
    SCOPED struct buf value = {0};
    (void)schema_write(&value, recall_row_schema(), row);
    recall_write(&value, &row->recall);
    if (!value.failed) rows_put(batch, ROW_KEY(ROW_RECALL, node_id, block), bytes_of_buf(&value));
}

enum err recall_unheld_get(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block, struct recall *out) {
    SCOPED struct buf value = {0};
    bool found;
    enum err err = rows_get(engine->store, ROW_KEY(ROW_LOST_UNHELD, node_id, block), &value, &found);
    if (found && recall_read(out, INT64_MAX, bytes_of_buf(&value)) != OK) err = ERR_CORRUPT;
    if (err != OK || !found) *out = (struct recall){.block = block};
    return err;
}

void recall_unheld_put(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                       const struct recall *recall) {
    SCOPED struct buf value = {0};
    recall_write(&value, recall);
    if (value.failed) engine_fail(engine, "out of memory for a recall");
    rows_put(batch, ROW_KEY(ROW_LOST_UNHELD, node_id, recall->block), bytes_of_buf(&value));
}

enum err recall_block_readers(struct engine *engine, uint64_t block, struct buf *out) {
    struct entry entry;
    struct block_body body;
    bool verified;
    buf_clear(&engine->scratch_entry);
    enum err err = store_entry(engine->store, engine->node_id, block, &engine->scratch_entry, &verified);
    if (err == OK) err = entry_parse(&entry, bytes_of_buf(&engine->scratch_entry));
    if (err == OK) err = entry.type == ENTRY_BLOCK ? block_body_read(&body, entry.body) : ERR_NOT_FOUND;
    if (err != OK) return err;
    return rows_get_or_halt(engine, ROW_KEY(ROW_AUDIENCE, body.epoch_seq), out) ? OK : ERR_NOT_FOUND;
}

bool recall_place_find(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                       struct recall_place *out) {
    SCOPED struct buf value = {0};
    *out = (struct recall_place){.holder = block, .own = true};
    if (store_block(engine->store, node_id, block, &out->cursor, &out->items)) return true;
    if (rows_get_or_halt(engine, ROW_KEY(ROW_ALIAS, node_id, block), &value)) {
        struct cursor cursor = cursor_of(bytes_of_buf(&value));
        out->own = false;
        out->holder = cursor_u64(&cursor);
        while (cursor.left >= 2 && out->map_count < BLOCK_ITEMS_MAX) out->map[out->map_count++] = cursor_u16(&cursor);
    }
    return !out->own && store_block(engine->store, node_id, out->holder, &out->cursor, &out->items);
}

bool recall_page_next(struct engine *engine, const struct recall_place *place, uint64_t *cursor, struct page *page) {
    const uint64_t end = place->cursor + place->items;
    enum err err = *cursor < end ? store_page_from(engine->store, *cursor, page) : ERR_NOT_FOUND;
    if (err != OK && err != ERR_NOT_FOUND && page->head.item_count == 0)
        page->head = (struct page_head){.cursor = *cursor, .item_count = 1}; /* its extent is unknown, so go on item by item */
    if (err == ERR_NOT_FOUND || page->head.cursor >= end) return false;
    if (err != OK) page->plain = bytes_of(NULL, 0);
    *cursor = page->head.cursor + page->head.item_count;
    return true;
}

bool recall_place_of(const struct recall_place *place, uint32_t index, uint32_t *held) {
    if (place->own) {
        *held = index;
        return index < place->items;
    }
    if (index == 0 || index - 1 >= place->map_count) return false;
    *held = place->map[index - 1];
    return *held < place->items;
}

/* The inverse of recall_index_behind. */
static uint32_t index_before(const struct recall *recall, uint32_t behind) {
    uint32_t index = 0;
    while (index + 1 < BLOCK_ITEMS_MAX && (recall_marked(recall, index) || behind-- > 1)) index++;
    return index;
}

/* A replacement's RECALL is the next entry. */
uint64_t recall_first_block(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                            uint32_t *index) {
    SCOPED struct buf bytes = {0};
    struct entry entry;
    struct recall recall;
    bool verified;
    for (size_t hops = 0; hops < BLOCK_ITEMS_MAX; hops++) {
        buf_clear(&bytes);
        if (store_entry(engine->store, node_id, seq + 1, &bytes, &verified) != OK) break;
        if (entry_parse(&entry, bytes_of_buf(&bytes)) != OK || entry.type != ENTRY_RECALL) break;
        if (recall_read(&recall, entry.seq, entry.body) != OK || recall.replacement != seq) break;
        seq = recall.block;
        if (index) *index = index_before(&recall, *index);
    }
    return seq;
}

struct item_place recall_first_place(const struct engine *engine, struct item_place place) {
    if (memcmp(place.node_id, engine->node_id, NODE_ID_BYTES) != 0)
        place.seq = recall_first_block(engine, place.node_id, place.seq, &place.index);
    return place;
}

void recall_remains_owe(struct engine *engine, struct store_batch *batch, const struct recall_place *place,
                        const struct recall *recall, const uint8_t *agency_id, enum owed_reason reason) {
    const uint32_t items = place->own ? place->items : place->map_count + 1;
    struct spans remains = {0};
    uint32_t held;
    for (uint32_t i = 0; i < items && i < BLOCK_ITEMS_MAX; i++)
        if (!(recall && recall_marked(recall, i)) && recall_place_of(place, i, &held) &&
            spans_add(&remains, place->cursor + held, place->cursor + held + 1) != OK)
            engine_fail(engine, "out of memory for the objects owed to an agency");
    const bool named = remains.count > 0 && !owed_has(engine, OWED_EVERYBODY, remains.list->from);
    owed_add(engine, batch, agency_id, (struct owed_terms){.reason = reason, .named = named}, remains.list, remains.count);
    owed_of(engine)->look_ms = 0;
    spans_free(&remains);
}

bool revocation_doubts(const struct engine *engine, const struct tombstone_cut_known *cut, uint64_t seq) {
    SCOPED struct buf bytes = {0};
    struct entry entry;
    /* a log entry that is not stored here has no known date, so assume that it is recent enough for the node's revocation to hide
       it */
    bool verified, recent = true;
    if (store_entry(engine->store, cut->node_id, seq, &bytes, &verified) == OK && entry_parse(&entry, bytes_of_buf(&bytes)) == OK)
        recent = entry.time_ms >= cut->since_ms;
    return recent;
}

bool revocation_hides(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    const struct node_cuts *cuts = node_cuts_of(engine);
    struct gossip_log_view log;
    if (gossip_retracted(engine->gossip, node_id, seq)) return true;
    for (size_t i = 0; i < cuts->count; i++) {
        const struct tombstone_cut_known *cut = &cuts->list[i];
        if (seq <= cut->after || memcmp(cut->node_id, node_id, NODE_ID_BYTES) != 0) continue;
        bool pinned = gossip_log_find(engine->gossip, node_id, &log);
        if (cut->since_ms == 0) return !pinned;
        const struct agency *agency = pinned ? engine_agency(engine, log.agency_id) : NULL;
        const struct agency_node *node = agency ? agency_node_find(agency, node_id) : NULL;
        return (!node || node->suspended) && revocation_doubts(engine, cut, seq);
    }
    return false;
}

bool reshare_admitted(const struct engine *engine, const uint8_t via[static AGENCY_ID_BYTES], const struct item *original) {
    struct marks marks;
    return marks_decode(&marks, original->marks) == OK && marks.group.size > 0 &&
           (groups_passes(engine, marks.group, via) || comment_may_pass(original, via, engine->agency_id));
}

bool recall_item_follow(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t *seq, uint32_t *index) {
    struct recall_row row;
    for (;;) {
        const enum err err = recall_unheld_get(engine, node_id, *seq, &row.recall);
        if (err != OK) rows_halt(engine, ROW_KEY(ROW_LOST_UNHELD, node_id, *seq), err);
        if (recall_marked(&row.recall, *index)) return false;
        if (!recall_row_find(engine, node_id, *seq, &row)) return true;
        if (recall_marked(&row.recall, *index)) return false;
        if (row.recall.replacement <= *seq) return true; /* so the numbers only grow, and the loop ends */
        *index = recall_index_behind(&row.recall, *index);
        *seq = row.recall.replacement;
    }
}

bool reshare_was_recalled(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint32_t index) {
    return !recall_item_follow(engine, node_id, &seq, &index);
}
