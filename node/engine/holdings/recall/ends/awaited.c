#include "node/engine/holdings/recall/ends/awaited.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/memory/siblings.h"

#include <stdlib.h>
#include <string.h>

#define LATE_MS      (10ull * 60 * 1000) /* a node that has not recalled after this long is reported */
#define LOOK_MS      10000
#define UNTIL_LINKED INT64_MAX /* as `since_ms`: see struct awaited_end */

SCHEMA(awaited_item, IS(1), FIXED(node_id), UINT(seq), UINT(index, 0, BLOCK_ITEMS_MAX - 1), UINT(id_mark), UINT(since_ms),
       UINT(expires_ms), UINT(cause, RECALL_BY_AUTHOR, RECALL_BY_ERASURE), RECORD(source, secrecy),
       STR(reason, 0, RECALL_REASON_BYTES_MAX));

static void row_put(struct engine *engine, uint64_t number, const struct awaited_item *item) {
    struct awaited *awaited = awaited_of(engine);
    struct awaited_row *grown = array_room(awaited->rows, awaited->count, &awaited->capacity, sizeof *grown);
    if (!grown) {
        engine_fail(engine, "out of memory for a recall");
        return;
    }
    awaited->rows = grown;
    grown[awaited->count] = (struct awaited_row){number, *item};
    grown[awaited->count++].item.reason = (struct bytes){0};
    awaited->next = number + 1;
}

static void item_add(struct engine *engine, struct store_batch *batch, const struct item_place *place, const struct item *object,
                     enum recall_cause cause, struct bytes reason, uint64_t since_ms) {
    struct awaited_item item = {.seq = place->seq,
                                .index = place->index,
                                .id_mark = recalled_mark(engine, batch, object->id),
                                .since_ms = since_ms,
                                .expires_ms = recalled_needed_until(object),
                                .cause = cause,
                                .source = secrecy_of_item(engine, object, engine->agency_id, NULL),
                                /* The reason for an erasure may name the person. */
                                .reason = cause == RECALL_BY_ERASURE ? bytes_of_text("it was erased") : reason};
    SCOPED struct buf value = {0};
    memcpy(item.node_id, place->node_id, NODE_ID_BYTES);
    if (awaited_item_write(&value, &item) != OK) engine_fail(engine, "out of memory for a recall");
    rows_put(batch, ROW_KEY(ROW_AWAITED_RECALL, awaited_of(engine)->next), bytes_of_buf(&value));
    row_put(engine, awaited_of(engine)->next, &item);
}

void awaited_add(struct engine *engine, struct store_batch *batch, const struct item_place *place, const struct item *object,
                 enum recall_cause cause, struct bytes reason) {
    item_add(engine, batch, place, object, cause, reason, engine_wall_ms(engine));
}

enum err awaited_copies(struct engine *engine, struct store_batch *batch, struct stored_versions stored,
                        const struct stored_version *version, struct awaited_end end) {
    SCOPED struct buf places = {0};
    struct item_place place;
    struct page_head head;
    struct item item;
    struct bytes encoded;
    if (!holders_own(engine, version)) return OK;
    enum err err = holders_copies(engine, stored, version, &places);
    if (err == OK && places.size > 0) err = store_item(engine->store, version->cursor, &head, &item, &encoded);
    for (size_t at = 0; err == OK && at < places.size; at += sizeof place) {
        memcpy(&place, places.data + at, sizeof place);
        if (!end.left || lost_recall_of(engine, place.node_id)) {
            recalled_item_ended(engine, batch, &place, &item);
            awaited_add(engine, batch, &place, &item, end.cause, end.reason);
        } else if (!sibling_linked(engine, place.node_id)) {
            item_add(engine, batch, &place, &item, RECALL_BY_EXPIRY, recall_ground_text(GROUND_LEFT_LIST), UNTIL_LINKED);
        }
    }
    return err;
}

void awaited_recalled(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall) {
    (void)batch;
    (void)recall;
    if (agency_node_find(gossip_agency(engine->gossip, 0), node_id)) awaited_of(engine)->look_ms = 0;
}

static bool is_open(struct engine *engine, const struct awaited_item *item) {
    struct recall recall = {.block = item->seq};
    if (item->since_ms == UNTIL_LINKED && !lost_recall_of(engine, item->node_id)) return !sibling_linked(engine, item->node_id);
    recall_mark(&recall, item->index);
    return item->expires_ms > engine_wall_ms(engine) && withdraw_today(engine, item->node_id, &recall);
}

static bool same_block(const struct awaited_item *a, const struct awaited_item *b) {
    return a->seq == b->seq && a->cause == b->cause && memcmp(a->node_id, b->node_id, NODE_ID_BYTES) == 0;
}

/* Recalls in the lost node's place the items of the rows from `first` on that are in one block. Returns their number. */
static size_t lost_recall(struct engine *engine, const struct awaited_row *first, const struct awaited_row *end) {
    struct awaited_item stored = {0};
    struct buf noted = {0}, value = {0};
    struct secrecy source = {0};
    size_t count = 0;
    for (; first + count < end && same_block(&first->item, &first[count].item); count++) {
        const struct awaited_item *item = &first[count].item;
        struct page_head head = {.seq = item->seq, .item_first = item->index};
        memcpy(head.node_id, item->node_id, NODE_ID_BYTES);
        lost_recall_note(&noted, &head, 0, item->id_mark);
        secrecy_join(&source, item->source);
    }
    /* The recall does not wait for its reason. */
    if (rows_get(engine->store, ROW_KEY(ROW_AWAITED_RECALL, first->number), &value, NULL) != OK ||
        !awaited_item_read(&stored, bytes_of_buf(&value)))
        stored.reason = bytes_of_text("it was recalled");
    lost_recall_make(engine, &noted, first->item.cause, stored.reason, source);
    buf_free(&value);
    return count;
}

void awaited_work(struct engine *engine) {
    struct awaited *awaited = awaited_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    size_t kept = 0, replaced = 0;
    if (awaited->count == 0 || recalls_of(engine)->writing) return;
    engine_wake_at(engine, awaited->look_ms > now_ms ? awaited->look_ms : now_ms + LOOK_MS);
    if (awaited->look_ms > now_ms) return;
    struct store_batch *batch = store_batch_new(engine->store);
    awaited->look_ms = now_ms + LOOK_MS;
    for (size_t i = 0; i < awaited->count; i++) {
        const struct awaited_row row = awaited->rows[i];
        if (i >= replaced && is_open(engine, &row.item)) {
            if (!lost_recall_of(engine, row.item.node_id)) {
                awaited->rows[kept++] = row;
                continue;
            }
            replaced = i + lost_recall(engine, &awaited->rows[i], awaited->rows + awaited->count);
        }
        rows_drop(batch, ROW_KEY(ROW_AWAITED_RECALL, row.number));
    }
    if (kept < awaited->count)
        store_commit(engine->store, batch, 0);
    else
        store_batch_free(batch);
    awaited->count = kept;
}

bool awaited_from(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct awaited *awaited = awaited_of(engine);
    if (memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0) return ending_recalls(engine);
    for (size_t i = 0; i < awaited->count; i++) {
        const struct awaited_item *item = &awaited->rows[i].item;
        if (item->since_ms != UNTIL_LINKED && memcmp(item->node_id, node_id, NODE_ID_BYTES) == 0 && is_open(engine, item))
            return true;
    }
    return false;
}

/* Is one of these items of the block awaited? Null: any. */
static bool has_row(const struct engine *engine, const uint8_t *node_id, uint64_t seq, const struct recall *items) {
    const struct awaited *awaited = awaited_of(engine);
    for (size_t i = 0; i < awaited->count; i++) {
        const struct awaited_item *item = &awaited->rows[i].item;
        if (item->seq != seq || item->since_ms == UNTIL_LINKED || memcmp(item->node_id, node_id, NODE_ID_BYTES) != 0) continue;
        if (!items || recall_marked(items, item->index)) return true;
    }
    return false;
}

struct copy_check {
    struct engine *engine;
    uint64_t copy;
    bool ended;
};

static void originals_check(void *context, const struct copied_run *run) {
    struct copy_check *check = context;
    if (run->copy != check->copy || check->ended) return;
    const struct recall first = lost_originals(run);
    struct recall today = first;
    (void)withdraw_today(check->engine, run->node_id, &today);
    check->ended = recall_count(&today) < recall_count(&first) || has_row(check->engine, run->node_id, first.block, &first) ||
                   has_row(check->engine, run->node_id, today.block, &today);
}

bool awaited_in(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    struct copy_check check = {.engine = engine, .copy = seq};
    if (has_row(engine, node_id, seq, NULL)) return true;
    /* A copy has no row if its original ended here before the copy was known, or by its own node's RECALL entry. */
    return copied_block(engine, node_id, seq) && (copied_by(engine, node_id, originals_check, &check) != OK || check.ended);
}

bool awaited_unlinked(const struct engine *engine) {
    const struct awaited *awaited = awaited_of(engine);
    for (size_t i = 0; i < awaited->count; i++) {
        const struct awaited_item *item = &awaited->rows[i].item;
        if (item->since_ms != UNTIL_LINKED && !lost_recall_of(engine, item->node_id) && !sibling_linked(engine, item->node_id))
            return true;
    }
    return false;
}

/* One matter for each node that is late, however many objects it has to recall. */
void awaited_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    const struct awaited *awaited = awaited_of(engine);
    for (const struct agency_node *node = own->nodes; node < own->nodes + own->node_count; node++) {
        struct matter matter = {.urgent = true};
        uint64_t count = 0, last_mark = 0;
        char hex[9];
        for (const struct awaited_row *row = awaited->rows; row < awaited->rows + awaited->count; row++) {
            const struct awaited_item *item = &row->item;
            if (memcmp(item->node_id, node->id, NODE_ID_BYTES) != 0 || item->since_ms + LATE_MS > visitor->now_ms) continue;
            if (item->id_mark == last_mark || matter_count(visitor, &matter, item->source, 1) == 0) continue;
            if (count++ == 0) matter.since_ms = item->since_ms;
            last_mark = item->id_mark;
        }
        if (count == 0) continue;
        hex_encode(hex, bytes_of(node->id, 4));
        matter_id(&matter, MATTER_DELIVERY, "recall-%s", hex);
        matter_cause(&matter, "sibling.recall",
                     "this agency's node %s has not recalled %llu object%s that another node recalled: partners may still have "
                     "its copies; it does so when it runs and is linked. If it is lost, revoke it",
                     hex, (unsigned long long)count, count == 1 ? "" : "s");
        matter_command(&matter, "comity peers");
        visitor->visit(visitor->context, &matter);
    }
}

static bool row_load(void *context, const struct stored_row *row) {
    struct awaited_item item;
    if (awaited_item_read(&item, row->value)) row_put(context, row->numbers[0], &item);
    return true;
}

enum err awaited_load(struct engine *engine) { return rows_each(engine->store, ROW_RANGE(ROW_AWAITED_RECALL), row_load, engine); }

void awaited_free(struct engine *engine) { free(awaited_of(engine)->rows); }
