#include "node/engine/holdings/recall/holds/holds.h"
#include "node/engine/holdings/recall/withdrawals/notices.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/inherited.h"

#include <stdlib.h>
#include <string.h>

/* Stores RECALL entries and reports them to the core, and tracks which pages contain a block's items. */

/* A future-dated recall is checked soon, because its notice is on the way, and then at growing intervals. */
#define AHEAD_FIRST_MS 250
#define AHEAD_LAST_MS  60000

/* --- rows --- */

static struct recall_waiting *waiting_new(struct engine *engine) {
    struct recalls *recalls = recalls_of(engine);
    struct recall_waiting *grown = array_room(recalls->waiting, recalls->count, &recalls->capacity, sizeof *grown);
    if (!grown) {
        engine_fail(engine, "out of memory for a recall");
        return NULL;
    }
    recalls->waiting = grown;
    struct recall_waiting *waiting = &recalls->waiting[recalls->count++];
    *waiting = (struct recall_waiting){0};
    return waiting;
}

enum ours recall_reads(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block) {
    struct entry entry;
    struct block_body body;
    bool verified;
    if (memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0) return OURS_NO;
    buf_clear(&engine->scratch_entry);
    if (store_entry(engine->store, node_id, block, &engine->scratch_entry, &verified) != OK) return OURS_NO;
    if (entry_parse(&entry, bytes_of_buf(&engine->scratch_entry)) != OK || entry.type != ENTRY_BLOCK) return OURS_NO;
    if (block_body_read(&body, entry.body) != OK) return OURS_NO;
    return epochs_ours(engine, node_id, body.epoch_seq);
}

/* Does entry `by` recall the block? If this node removed the block on its own (withdraw_bar), the row names an entry that does
   not. */
static bool by_author(struct engine *engine, const uint8_t *node_id, uint64_t by, uint64_t block) {
    struct recall recall;
    struct entry entry;
    bool verified;
    buf_clear(&engine->scratch_entry);
    return store_entry(engine->store, node_id, by, &engine->scratch_entry, &verified) == OK &&
           entry_parse(&entry, bytes_of_buf(&engine->scratch_entry)) == OK && entry.type == ENTRY_RECALL &&
           recall_read(&recall, entry.seq, entry.body) == OK && recall.block == block;
}

/* Did an earlier entry of the log already recall this block? A removal by this node alone does not count: the author's recall
   replaces it. */
static bool said_before(struct engine *engine, const struct entry *entry, uint64_t block) {
    struct recall_row held;
    if (!recall_row_find(engine, entry->node_id, block, &held) || held.by >= entry->seq) return false;
    return by_author(engine, entry->node_id, held.by, block);
}

void recall_entry(struct engine *engine, struct store_batch *batch, const struct entry *entry, uint64_t ticket) {
    bool own = memcmp(entry->node_id, engine->node_id, NODE_ID_BYTES) == 0;
    struct recall_row row = {.by = entry->seq, .noted_ms = own ? engine_wall_ms(engine) : clock_earliest_ms(engine)};
    if (recall_read(&row.recall, entry->seq, entry->body) != OK) return;
    /* A block is recalled only once: a second recall changes nothing, and causes no erase round and no receipts. */
    if (said_before(engine, entry, row.recall.block)) return;
    memcpy(row.agency_id, entry->agency_id, AGENCY_ID_BYTES);
    struct recall_waiting *waiting = waiting_new(engine);
    if (!waiting) return;
    memcpy(waiting->node_id, entry->node_id, NODE_ID_BYTES);
    waiting->block = row.recall.block, waiting->replacement = row.recall.replacement;
    waiting->ticket = ticket;
    if (!own && recall_ahead(entry->time_ms, row.noted_ms)) waiting->dated_ms = entry->time_ms;
    recall_row_put(batch, entry->node_id, row.recall.block, &row);
    own ? engine->counters.recalls_made++ : engine->counters.recalls_heard++;
}

void recall_ended_tell(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block) {
    struct event event = {.kind = EVENT_LACKING, .lacking = {.node_id = node_id, .seq = block, .why = LACK_ENDED}};
    struct entry entry;
    struct block_body body;
    struct buf bytes = {0}; /* the caller may be using the engine's scratch buffer */
    bool verified;
    if (store_entry(engine->store, node_id, block, &bytes, &verified) == OK && entry_parse(&entry, bytes_of_buf(&bytes)) == OK &&
        entry.type == ENTRY_BLOCK && block_body_read(&body, entry.body) == OK) {
        event.lacking.expires_ms = body.expires_ms;
        engine_must_step(engine, &event);
    }
    buf_free(&bytes);
}

/* Was the row made without a RECALL entry, by withdraw_bar or withdraw_for? */
static bool without_entry(struct engine *engine, const uint8_t *node_id, const struct recall_row *row) {
    return row->by == row->recall.block + 1 && !by_author(engine, node_id, row->by, row->recall.block);
}

bool recall_for_lost(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], const struct recall_row *row) {
    return row->reader == OURS_YES && without_entry(engine, node_id, row); /* withdraw_bar sends no receipts */
}

bool recall_only_here(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], const struct recall_row *row) {
    return row->reader != OURS_YES && without_entry(engine, node_id, row);
}

void recall_ended_keep(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                       uint64_t block) {
    rows_put(batch, ROW_KEY(ROW_RECALL_ENDED, node_id, block), bytes_of("", 1));
    recall_ended_tell(engine, node_id, block);
}

/* Did this node remove items of the row's block on its own? */
static bool ended_here(struct engine *engine, const uint8_t *node_id, const struct recall_row *row) {
    if (!without_entry(engine, node_id, row)) return false;
    return row->reader != OURS_YES || rows_get_or_halt(engine, ROW_KEY(ROW_RECALL_ENDED, node_id, row->recall.block), NULL);
}

void recall_await_erased(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block) {
    struct recall_waiting *waiting = waiting_new(engine);
    if (!waiting) return;
    memcpy(waiting->node_id, node_id, NODE_ID_BYTES);
    waiting->block = block;
    waiting->withdrawn = true;
}

/* --- future-dated recalls --- */

/* Returns the date of another node's entry if it was in the future on arrival, else 0. Returns `unknown` if the entry is not stored
   yet. */
static uint64_t ahead_ms(struct engine *engine, const uint8_t *node_id, uint64_t seq, uint64_t came_ms, uint64_t unknown) {
    struct entry entry;
    bool verified;
    if (memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0) return 0;
    buf_clear(&engine->scratch_entry);
    if (store_entry(engine->store, node_id, seq, &engine->scratch_entry, &verified) != OK) return unknown;
    if (entry_parse(&entry, bytes_of_buf(&engine->scratch_entry)) != OK) return unknown;
    return recall_ahead(entry.time_ms, came_ms) ? entry.time_ms : 0;
}

/* Records that a notice confirms the recall: the author recalled the objects, and they did not just expire by a wrong clock. */
static void meant_note(struct engine *engine, struct store_batch *batch, const struct page_head *head,
                       const struct recall_notice *notice) {
    struct recalls *recalls = recalls_of(engine);
    uint64_t earliest_ms = clock_earliest_ms(engine), came_ms = head->arrived_ms < earliest_ms ? head->arrived_ms : earliest_ms;
    if (notice->cause == RECALL_BY_EXPIRY || ahead_ms(engine, head->node_id, head->seq, came_ms, 1) == 0) return;
    rows_put(batch, ROW_KEY(ROW_RECALL_MEANT, head->node_id, notice->block), bytes_of("", 1));
    for (size_t i = 0; i < recalls->count; i++) recalls->waiting[i].look_ms = recalls->waiting[i].pause_ms = 0;
}

bool recall_waits(struct engine *engine, struct recall_waiting *waiting) {
    uint64_t monotonic_ms = engine_monotonic_ms(engine);
    struct recall_row row;
    bool meant;
    if (waiting->dated_ms == 0 || !recall_ahead(waiting->dated_ms, clock_earliest_ms(engine))) return false;
    if (waiting->look_ms <= monotonic_ms) {
        waiting->pause_ms = waiting->pause_ms ? 2 * waiting->pause_ms : AHEAD_FIRST_MS;
        if (waiting->pause_ms > AHEAD_LAST_MS) waiting->pause_ms = AHEAD_LAST_MS;
        waiting->look_ms = monotonic_ms + waiting->pause_ms;
        if (rows_get(engine->store, ROW_KEY(ROW_RECALL_MEANT, waiting->node_id, waiting->block), NULL, &meant) != OK)
            meant = false; /* the next look tries again */
        if (meant || !recall_row_find(engine, waiting->node_id, waiting->block, &row)) return false;
        /* A reader that cannot read the replacement will never see a notice. */
        bool told = row.recall.replacement != 0 && recall_reads(engine, waiting->node_id, row.recall.replacement) != OURS_NO;
        if (!told && recall_reads(engine, waiting->node_id, waiting->block) == OURS_YES) return false;
    }
    engine_wake_at(engine, waiting->look_ms);
    return true;
}

/* --- startup --- */

/* Reports a row to the core; false: the row cannot be read. `dated_ms` is set for a future-dated recall, which the core is not told
   about until its payload is gone. */
static bool row_tell(struct engine *engine, const struct stored_row *stored, struct recall_row *row, uint64_t *dated_ms) {
    struct event event = {.kind = EVENT_RECALL};
    const uint8_t *node_id = stored->id;
    if (recall_row_read(row, stored->value) != OK) {
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the record of a recall cannot be read");
        return false;
    }
    event.recall.node_id = node_id;
    event.recall.block = row->recall.block;
    event.recall.by = row->by;
    *dated_ms = row->state == RECALL_NOTED ? ahead_ms(engine, node_id, row->by, row->noted_ms, 0) : 0;
    if (*dated_ms != 0 && row->withdrawn_ms == 0) return true;
    engine_must_step(engine, &event);
    if (ended_here(engine, node_id, row)) recall_ended_tell(engine, node_id, row->recall.block);
    return true;
}

static bool row_load(void *context, const struct stored_row *stored) {
    struct engine *engine = context;
    struct recall_row row;
    uint64_t dated_ms;
    if (!row_tell(engine, stored, &row, &dated_ms)) return true;
    struct recall_waiting *waiting = row.state == RECALL_ERASED ? NULL : waiting_new(engine);
    if (!waiting) return true;
    memcpy(waiting->node_id, stored->id, NODE_ID_BYTES);
    waiting->block = row.recall.block, waiting->replacement = row.recall.replacement;
    waiting->dated_ms = dated_ms;
    waiting->withdrawn = row.state == RECALL_WITHDRAWN;
    /* After a restart it is not known which files had to be rewritten. */
    if (waiting->withdrawn) store_erase_all(engine->store), recalls_of(engine)->round_due_ms = 1;
    return true;
}

static bool row_load_again(void *context, const struct stored_row *stored) {
    struct recall_row row;
    uint64_t dated_ms;
    (void)row_tell(context, stored, &row, &dated_ms);
    return true;
}

enum err recalls_load_again(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    return rows_each(engine->store, ROW_RANGE(ROW_RECALL, node_id), row_load_again, engine);
}

enum err recalls_load(struct engine *engine) {
    enum err err = rows_each(engine->store, ROW_RANGE(ROW_RECALL), row_load, engine);
    if (err == OK) err = holds_load(engine);
    return err == OK ? notices_load(engine) : err;
}

void recalls_free(struct engine *engine) {
    free(recalls_of(engine)->waiting);
    free(recalls_of(engine)->due);
    recall_task_free(&recalls_of(engine)->expired);
    records_free(&recalls_of(engine)->orders);
    records_free(&recalls_of(engine)->holds);
    records_free(&recalls_of(engine)->notices);
    buf_free(&recalls_of(engine)->keeping), buf_free(&recalls_of(engine)->lost_blocks);
}

struct dropping {
    struct store_batch *batch;
    uint64_t seq;
};

static bool row_drop(void *context, const struct stored_row *stored) {
    const struct dropping *dropping = context;
    struct recall_row row;
    if (recall_row_read(&row, stored->value) == OK && row.by >= dropping->seq) rows_drop(dropping->batch, stored->key);
    return true;
}

void recall_truncate(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    struct dropping dropping = {batch, seq};
    if (rows_each(engine->store, ROW_RANGE(ROW_RECALL, node_id), row_drop, &dropping) != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the list of recalled batches cannot be read");
}

/* --- positions of items --- */

/* Records that block `seq` consists of a notice, followed by the unmarked items of the block at `place`. */
static void alias_put(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, uint64_t seq,
                      const struct recall_place *place, const struct recall *gone) {
    struct buf value = {0};
    uint32_t held, items = place->own ? place->items : place->map_count + 1;
    buf_put_u64(&value, place->holder);
    for (uint32_t i = 0; i < items; i++)
        if (!recall_marked(gone, i) && recall_place_of(place, i, &held)) buf_put_u16(&value, (uint16_t)held);
    if (value.failed) engine_fail(engine, "out of memory for a recall");
    rows_put(batch, ROW_KEY(ROW_ALIAS, node_id, seq), bytes_of_buf(&value));
    buf_free(&value);
}

void recall_alias_ahead(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                        const struct recall_place *place, const struct recall *recall) {
    struct recall_place known;
    if (recall->replacement == 0 || recall_place_find(engine, node_id, recall->replacement, &known)) return;
    alias_put(engine, batch, node_id, recall->replacement, place, recall);
}

/* Does this log have a recalled block for which the positions of the remaining items are not recorded yet? */
static bool withdrawing(const struct engine *engine, const uint8_t *node_id) {
    const struct recalls *recalls = recalls_of(engine);
    for (size_t i = 0; i < recalls->count; i++) {
        const struct recall_waiting *waiting = &recalls->waiting[i];
        bool now = !waiting->withdrawn && !waiting->traced;
        if (now && memcmp(waiting->node_id, node_id, NODE_ID_BYTES) == 0) return true;
    }
    return false;
}

void recall_came(struct engine *engine, const struct page_head *head) {
    struct recalls *recalls = recalls_of(engine);
    for (size_t i = 0; i < recalls->count; i++) {
        struct recall_waiting *waiting = &recalls->waiting[i];
        if (waiting->block != head->seq || memcmp(waiting->node_id, head->node_id, NODE_ID_BYTES) != 0) continue;
        waiting->came = true, waiting->traced = false;
    }
}

/* Reads the notice that begins a replacement; false: the item is not such a notice. */
static bool notice_of(struct recall_notice *out, uint64_t seq, struct bytes first) {
    struct item item;
    return item_decode(&item, first) == OK && bytes_equal_text(item.type, RECALL_NOTICE_TYPE) &&
           recall_notice_read(out, item.text) && out->block < seq;
}

bool recall_early(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, struct bytes first) {
    struct recall_place place;
    struct recall_notice notice;
    return withdrawing(engine, node_id) && notice_of(&notice, seq, first) &&
           !recall_place_find(engine, node_id, notice.block, &place);
}

bool recall_alias(struct engine *engine, struct store_batch *batch, const struct page_head *head, struct bytes first,
                  uint64_t *holder) {
    struct recall_place place;
    struct recall_notice notice;
    struct recall gone = {0};
    if (!notice_of(&notice, head->seq, first)) return false;
    meant_note(engine, batch, head, &notice);
    notices_take(engine, batch, head, &notice);
    ending_notice(engine, batch, head, &notice);
    inherited_notice(engine, batch, head, &notice);
    if (!recall_place_find(engine, head->node_id, notice.block, &place)) {
        if (store_pending(engine->store) == 0) return false;
        store_wait(engine->store); /* both blocks may arrive together: the replaced one may still be being written */
        if (!recall_place_find(engine, head->node_id, notice.block, &place)) return false;
    }
    struct pack_reader items = pack_reader_of(notice.items.values);
    for (uint32_t i = 0; i < notice.items.count; i++) recall_mark(&gone, (uint32_t)pack_read_uint(&items));
    *holder = place.holder;
    alias_put(engine, batch, head->node_id, head->seq, &place, &gone);
    if (memcmp(head->node_id, engine->node_id, NODE_ID_BYTES) == 0) {
        rows_put_numbers(batch, ROW_KEY(ROW_RECALL_CARRIER, place.holder), &head->seq, 1);
    }
    return true;
}
