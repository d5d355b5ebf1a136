#include "node/engine/base/memory/memory.h"
#include "node/engine/base/runtime/meter.h"
#include "node/engine/holdings/recall/ends/left.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/holdings/recall/holds/holds.h"
#include "node/engine/holdings/recall/withdrawals/notices.h"
#include "node/engine/holdings/recall/receipts/receipts.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/ends/secondhand.h"
#include "node/store/health.h"
#include "node/store/keys.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/objects/object.h"
#include "node/store/read_failures.h"

#include <string.h>

/* Removes items in two steps: first they are no longer shown (withdrawn), then no file contains them (erased). The author gets a
   receipt for each step. Only one commit that changes pages is in progress at a time. */

#define SOON_MS      50
#define UNKNOWN_EACH 64 /* per pass: logs with an erased block of which it is not known yet whether this node reads it */

/* --- pages --- */

struct change {
    struct engine *engine;
    struct store_batch *batch;
    const struct recall *marked;
    enum tombstone_cause cause;
    struct buf copy, plain; /* the page before and after the change */
    size_t removed;
    struct recall hidden; /* items whose end was told before (left.h) */
};

/* Rewrites the page with its marked items empty. */
static void page_change(struct change *change, const struct page *page) {
    struct item item;
    struct bytes encoded;
    size_t removed = 0, left = 0;
    buf_clear(&change->copy);
    buf_put(&change->copy, page->plain); /* other pages are read during the loop */
    struct cursor walk = cursor_of(bytes_of_buf(&change->copy));
    buf_clear(&change->plain);
    for (uint32_t i = 0; block_frame_next(&walk, &encoded); i++) {
        bool gone = encoded.size > 0 && recall_marked(change->marked, page->head.item_first + i);
        if (gone && item_decode(&item, encoded) == OK) {
            ending_follows(change->engine, change->batch, &(struct arrived){&page->head, page->head.cursor + i, &item},
                           change->cause);
            recalled_item_removed(change->engine, change->batch, &page->head, page->head.item_first + i, &item);
            if (change->cause == TOMBSTONE_RECALL && memcmp(page->head.agency_id, change->engine->agency_id, AGENCY_ID_BYTES) == 0)
                notices_values_note(change->engine, change->batch, &item);
            store_batch_terms_delete(change->batch, page->head.cursor + i, &item);
            if (!recall_marked(&change->hidden, page->head.item_first + i))
                tombstones_note(change->engine, change->batch, &page->head, page->head.cursor + i, &item, change->cause);
        }
        removed += gone;
        left += !gone && encoded.size > 0;
        buf_put_u32(&change->plain, gone ? 0 : (uint32_t)encoded.size);
        if (!gone) buf_put(&change->plain, encoded);
    }
    if (removed == 0) return;
    struct bytes plain = left > 0 ? bytes_of_buf(&change->plain) : bytes_of(NULL, 0);
    enum err err = change->copy.failed || change->plain.failed
                       ? ERR_MEMORY
                       : store_batch_page_change(change->batch, &page->head, plain, removed);
    if (err != OK) engine_fail(change->engine, "a page cannot be changed: %s", err_text(err));
    change->removed += removed;
}

static bool page_marked(const struct recall *marked, const struct page_head *head) {
    for (uint32_t i = 0; i < head->item_count; i++)
        if (recall_marked(marked, head->item_first + i)) return true;
    return false;
}

size_t withdraw_items(struct engine *engine, struct store_batch *batch, const struct recall_place *place,
                      const struct recall *marked, enum tombstone_cause cause) {
    struct change change = {.engine = engine, .batch = batch, .marked = marked, .cause = cause};
    struct page page;
    holds_keep(engine, batch, place, marked, cause);
    memory_pack_begin(engine, batch, recall_count(marked));
    for (uint64_t cursor = place->cursor; !engine->stopping && recall_page_next(engine, place, &cursor, &page);) {
        if (page.plain.size == 0 || !page_marked(marked, &page.head)) continue;
        if (change.removed == 0) left_remove(engine, batch, &page.head, place, marked, &change.hidden);
        page_change(&change, &page);
    }
    memory_pack_end(engine);
    buf_free(&change.copy), buf_free(&change.plain);
    /* An item may once have waited in the outbox, sealed with the store's key. */
    if (change.removed > 0) store_batch_erase_between(batch, META_SEALED, META_SEALED_END);
    return change.removed;
}

void withdraw_commit(struct engine *engine, struct store_batch *batch) {
    struct recalls *recalls = recalls_of(engine);
    tombstones_seal(engine, batch);
    recalls->writing = true;
    recalls->ticket = ticket_of(TICKET_RECALL, ++recalls->tickets);
    store_commit(engine->store, batch, recalls->ticket);
}

void withdraw_stored(struct engine *engine, uint64_t ticket) {
    struct recalls *recalls = recalls_of(engine);
    if (ticket == 0) return;
    if (recalls->writing && ticket == recalls->ticket) {
        recalls->writing = false;
        tombstones_stored(engine);
        if (recalls->round_due_ms == 0 && store_erase_due(engine->store))
            recalls->round_due_ms = engine_monotonic_ms(engine) + RECALL_ROUND_MS;
    }
    for (size_t i = 0; i < recalls->count; i++)
        if (recalls->waiting[i].ticket == ticket) recalls->waiting[i].ticket = 0;
}

bool withdraw_waits(const struct engine *engine) {
    const struct recalls *recalls = recalls_of(engine);
    if (recalls->writing) return true;
    for (size_t i = 0; i < recalls->count; i++)
        if (!recalls->waiting[i].withdrawn && recalls->waiting[i].again_ms == 0 &&
            memcmp(recalls->waiting[i].node_id, engine->node_id, NODE_ID_BYTES) == 0)
            return true;
    return false;
}

/* --- withdrawn --- */

/* Converts the block's marked items to indexes in the holder's pages. */
static void marks_of(const struct recall_place *place, const struct recall *recall, bool all, struct recall *out) {
    uint32_t held;
    *out = (struct recall){0};
    for (uint32_t i = 0; all && i < place->items; i++) recall_mark(out, i);
    for (uint32_t i = 0; !all && i < 8u * recall->map_bytes; i++)
        if (recall_marked(recall, i) && recall_place_of(place, i, &held)) recall_mark(out, held);
}

void withdraw_payload(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    struct event event = {.kind = EVENT_DROPPED, .dropped = {.node_id = node_id}};
    bool own = memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0;
    if (!store_payload_exists(engine->store, node_id, seq)) return;
    event.dropped.bytes = store_payload_bytes(engine->store, node_id, seq);
    store_batch_payload_erase(batch, node_id, seq);
    if (own || recall_reads(engine, node_id, seq) == OURS_YES) blocks_read_change(engine, batch, -1);
    if (!own && engine_step(engine, &event) != OK) engine_fail(engine, "out of memory");
}

/* Converts the marked items that `recall` did not recall to indexes in the replacement. */
static void marks_behind(const struct recall *recall, struct recall *marked) {
    struct recall behind = {0};
    for (uint32_t i = 0; i < 8u * marked->map_bytes; i++)
        if (recall_marked(marked, i) && !recall_marked(recall, i)) recall_mark(&behind, recall_index_behind(recall, i));
    *marked = behind;
}

/* Gets a row in order to change it. That of the author's recall may be on its way to the disk, and must not be overwritten. */
static bool row_for_change(struct engine *engine, const uint8_t *node_id, uint64_t block, struct recall_row *row) {
    if (store_pending(engine->store) > 0 && gossip_recalled(engine->gossip, node_id, block)) store_wait(engine->store);
    return recall_row_find(engine, node_id, block, row);
}

void withdraw_bar(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                  const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t block, const struct recall *of_block) {
    struct recall marks = *of_block, *marked = &marks;
    if (store_carried(node_id)) return; /* it has no payload */
    while (block != 0 && marked->map_bytes > 0) {
        struct recall_row row;
        bool recalled = row_for_change(engine, node_id, block, &row);
        struct event event = {.kind = EVENT_RECALL};
        withdraw_payload(engine, batch, node_id, block);
        event.recall.node_id = node_id;
        event.recall.block = block;
        event.recall.by = block + 1;
        if (!recalled && engine_step(engine, &event) != OK) engine_fail(engine, "out of memory");
        if (!recalled) {
            uint64_t now_ms = engine_wall_ms(engine);
            row = (struct recall_row){.state = RECALL_WITHDRAWN, .by = block + 1, .noted_ms = now_ms, .withdrawn_ms = now_ms};
            memcpy(row.agency_id, agency_id, AGENCY_ID_BYTES);
            row.recall = *marked;
            row.recall.block = block;
            row.recall.replacement = 0;
            recall_row_put(batch, node_id, block, &row);
            recall_await_erased(engine, node_id, block);
            recall_ended_tell(engine, node_id, block);
        }
        if (recalled) marks_behind(&row.recall, marked);
        if (recalled && marked->map_bytes > 0 && recall_for_lost(engine, node_id, &row))
            recall_ended_keep(engine, batch, node_id, block);
        block = recalled ? row.recall.replacement : 0;
    }
}

bool withdraw_today(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], struct recall *recall) {
    struct recall_row row = {0};
    struct recall left = {0};
    bool recalled;
    while ((recalled = recall_row_find(engine, node_id, recall->block, &row)) && row.recall.replacement != 0) {
        marks_behind(&row.recall, recall);
        recall->block = row.recall.replacement;
    }
    recalled = recalled && !recall_only_here(engine, node_id, &row);
    for (uint32_t i = 0; i < 8u * recall->map_bytes; i++)
        if (recall_marked(recall, i) && !(recalled && recall_marked(&row.recall, i))) recall_mark(&left, i);
    left.block = recall->block;
    *recall = left;
    return left.map_bytes > 0;
}

void withdraw_for(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                  const uint8_t agency_id[static AGENCY_ID_BYTES], const struct recall *recall, enum recall_cause cause,
                  uint64_t written_ms) {
    struct recall_place place;
    const uint64_t block = recall->block, now_ms = engine_wall_ms(engine);
    struct event event = {.kind = EVENT_RECALL, .recall = {.node_id = node_id, .block = block, .by = block + 1}};
    struct recall marked;
    struct recall_row row;
    const bool stored = recall_place_find(engine, node_id, block, &place);
    if (!recall_row_find(engine, node_id, block, &row)) {
        row = (struct recall_row){.by = block + 1, .noted_ms = now_ms, .recall = {.block = block}};
        engine_must_step(engine, &event);
        withdraw_payload(engine, batch, node_id, block);
    } else if (row.by == block + 1 && row.reader == OURS_NO) { /* made by withdraw_bar */
        recall_ended_keep(engine, batch, node_id, block);
    }
    for (uint32_t i = 0; i < 8u * recall->map_bytes; i++)
        if (recall_marked(recall, i)) recall_mark(&row.recall, i);
    memcpy(row.agency_id, agency_id, AGENCY_ID_BYTES);
    if (stored) {
        const enum tombstone_cause told = cause == RECALL_BY_ERASURE ? TOMBSTONE_ERASURE : TOMBSTONE_RECALL;
        marks_of(&place, recall, false, &marked);
        prove_rest(engine, batch, node_id, place.holder, &marked);
        ending_of(engine)->recall_for_lost = true;
        ending_of(engine)->recall_written_ms = cause == RECALL_BY_EXPIRY ? 0 : written_ms;
        engine->counters.objects_withdrawn += withdraw_items(engine, batch, &place, &marked, told);
        /* Items that were removed here before count too: a receipt for none asks for the block's remains. */
        for (uint32_t i = 0; i < marked.map_bytes; i++) row.count += (uint64_t)__builtin_popcount(marked.map[i]);
        ending_of(engine)->recall_for_lost = false;
        ending_of(engine)->recall_written_ms = 0;
    }
    modules_recalled(engine, batch, node_id, recall);
    row.state = RECALL_WITHDRAWN, row.withdrawn_ms = now_ms, row.reader = OURS_YES;
    recall_row_put(batch, node_id, block, &row);
    recall_receipt_say(engine, batch, node_id, &row, row.state);
    recall_await_erased(engine, node_id, block);
}

void withdraw_said_again(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                         uint64_t block) {
    struct recall_row row;
    if (recall_row_find(engine, node_id, block, &row) && recall_for_lost(engine, node_id, &row))
        recall_receipt_say(engine, batch, node_id, &row, recall_receipt_state(engine, node_id, &row));
}

void withdraw_none(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                   const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t block) {
    struct recall_row row = {.reader = OURS_YES, .recall.block = block};
    memcpy(row.agency_id, agency_id, AGENCY_ID_BYTES);
    recall_receipt_say(engine, batch, node_id, &row, RECALL_ERASED);
}

/* Drops the block's payload now, although its recall still waits for its date. */
static void payload_ends(struct engine *engine, struct store_batch *batch, const struct recall_waiting *waiting,
                         struct recall_row *row) {
    struct event event = {.kind = EVENT_RECALL, .recall = {.node_id = waiting->node_id, .block = waiting->block, .by = row->by}};
    engine_must_step(engine, &event);
    withdraw_payload(engine, batch, waiting->node_id, waiting->block);
    row->withdrawn_ms = engine_wall_ms(engine);
    recall_row_put(batch, waiting->node_id, waiting->block, row);
}

/* The recalled objects are also in the payloads of earlier blocks that this block replaced. If the recalls of those blocks are
   still waiting, their payloads are dropped now, and their pages are changed later. */
static void payloads_before(struct engine *engine, struct store_batch *batch, const struct recall_waiting *of) {
    uint64_t block = of->block;
    for (size_t i = recalls_of(engine)->count; i-- > 0;) {
        const struct recall_waiting each = recalls_of(engine)->waiting[i];
        struct recall_row row;
        if (each.withdrawn || each.dated_ms == 0 || each.replacement != block) continue;
        if (memcmp(each.node_id, of->node_id, NODE_ID_BYTES) != 0) continue;
        if (!recall_row_find(engine, each.node_id, each.block, &row)) continue;
        payload_ends(engine, batch, &each, &row);
        block = each.block;
    }
}

bool withdraw_readable(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], const struct recall *recall) {
    const struct read_mark mark = store_read_mark(engine->store);
    struct recall_place place;
    struct recall marked;
    struct page page;
    if (!secondhand_readable(engine, node_id, recall)) return false;
    if (!recall_place_find(engine, node_id, recall->block, &place)) return store_read_since(engine->store, mark) == OK;
    marks_of(&place, recall, false, &marked);
    for (uint32_t i = 0; i < place.items; i++) {
        const enum err err = recall_marked(&marked, i) ? store_page_at(engine->store, place.cursor + i, &page) : ERR_NOT_FOUND;
        if (err != OK && err != ERR_NOT_FOUND) return false;
        if (err == OK) i = page.head.item_first + page.head.item_count - 1u;
    }
    return true;
}

/* Modules follow an item from block to block, so a recall also waits for that of the block which its own has replaced. */
static bool is_readable(struct engine *engine, const struct recall_waiting *waiting) {
    struct recall_row row;
    for (const struct recall_waiting *each = recalls_of(engine)->waiting; each < waiting; each++)
        if (each->again_ms != 0 && each->replacement == waiting->block && !memcmp(each->node_id, waiting->node_id, NODE_ID_BYTES))
            return false;
    const enum err err = recall_row_get(engine, waiting->node_id, waiting->block, &row);
    if (err != OK) return err == ERR_NOT_FOUND;
    return withdraw_readable(engine, waiting->node_id, &row.recall);
}

/* Removes the recalled items. If some cannot be read, it removes the others; the recall then stays open, and sends no receipt. */
static void withdraw(struct engine *engine, struct recall_waiting *waiting) {
    struct recall_place place;
    struct recall marked;
    struct recall_row row;
    uint64_t cursor;
    uint32_t items;
    struct recall_waiting copy = *waiting; /* the list may move */
    const bool whole = is_readable(engine, waiting);
    waiting->withdrawn = whole;
    waiting->traced |= !whole;
    waiting->again_ms = whole ? 0 : engine_monotonic_ms(engine) + RECALL_DAMAGE_MS;
    if (!whole && copy.again_ms != 0) return;
    if (!recall_row_find(engine, copy.node_id, copy.block, &row)) return;
    struct event event = {.kind = EVENT_RECALL, .recall = {.node_id = copy.node_id, .block = copy.block, .by = row.by}};
    /* The core read the clock a moment earlier, so it may still have treated the recall as future-dated. */
    engine_must_step(engine, &event);
    struct store_batch *batch = store_batch_new(engine->store);
    withdraw_payload(engine, batch, copy.node_id, copy.block);
    payloads_before(engine, batch, &copy);
    row.reader = recall_reads(engine, copy.node_id, copy.block);
    if (recall_place_find(engine, copy.node_id, copy.block, &place)) {
        /* If the replacement arrived first and has its own pages, all items of this block are removed. */
        bool all = whole && place.own && row.recall.replacement != 0 &&
                   store_block(engine->store, copy.node_id, row.recall.replacement, &cursor, &items);
        marks_of(&place, &row.recall, all, &marked);
        relayed_receipt_withdrawn(engine, batch, copy.node_id, copy.block, row.agency_id, &place, &marked);
        const uint64_t written = row.recall.replacement != 0 ? row.recall.replacement : row.by;
        ending_of(engine)->recall_written_ms = object_written_ms(engine, copy.node_id, written, row.noted_ms);
        row.count += withdraw_items(engine, batch, &place, &marked, TOMBSTONE_RECALL);
        ending_of(engine)->recall_written_ms = 0;
        if (row.count > 0 && row.reader == OURS_NO && memcmp(copy.node_id, engine->node_id, NODE_ID_BYTES) != 0)
            row.reader = OURS_YES;
        holds_recalled(engine, batch, copy.node_id, copy.block, place.holder, &marked);
        prove_withdraw(engine, batch, copy.node_id, place.holder, copy.block);
        if (all) store_batch_block_delete(batch, copy.node_id, copy.block);
        if (!all) recall_alias_ahead(engine, batch, copy.node_id, &place, &row.recall);
    }
    if (!whole) {
        recall_row_put(batch, copy.node_id, copy.block, &row);
        withdraw_commit(engine, batch);
        engine_event(engine, LOG_RECALL_FAILED, NULL,
                     "a recall of %s stays open, because a page cannot be read: see `comity status`",
                     engine_agency_name(engine, row.agency_id));
        return;
    }
    modules_recalled(engine, batch, copy.node_id, &row.recall);
    row.state = RECALL_WITHDRAWN;
    row.withdrawn_ms = engine_wall_ms(engine);
    recall_row_put(batch, copy.node_id, copy.block, &row);
    recall_receipt_say(engine, batch, copy.node_id, &row, row.state);
    withdraw_commit(engine, batch);
    const char *who = engine_agency_name(engine, row.agency_id);
    engine->counters.blocks_withdrawn++;
    engine->counters.objects_withdrawn += row.count;
    log_event(LOG_RECALL_WITHDRAWN,
              LOG_FIELDS(LOG_TEXT("agency", who), LOG_NUMBER("block", copy.block), LOG_NUMBER("objects", row.count)),
              "batch %llu of %s was recalled: %llu objects are withdrawn", (unsigned long long)copy.block, who,
              (unsigned long long)row.count);
}

/* --- erased --- */

/* False: it is not known yet whether the author expects a receipt. The block is checked again when the key process replies. */
static bool erased(struct engine *engine, struct store_batch *batch, const struct recall_waiting *waiting) {
    struct recall_row row;
    if (!row_for_change(engine, waiting->node_id, waiting->block, &row) || row.state == RECALL_NOTED) return true;
    if (row.reader == OURS_UNKNOWN) row.reader = recall_reads(engine, waiting->node_id, waiting->block);
    if (row.reader == OURS_UNKNOWN) return false;
    const struct meter meter = meter_start(waiting->node_id);
    row.state = RECALL_ERASED;
    row.erased_ms = engine_wall_ms(engine);
    recall_row_put(batch, waiting->node_id, waiting->block, &row);
    const enum recall_state told = recall_receipt_state(engine, waiting->node_id, &row);
    if (told != RECALL_WITHDRAWN) recall_receipt_say(engine, batch, waiting->node_id, &row, told);
    relayed_receipt_erased(engine, batch, waiting->node_id, waiting->block, row.agency_id);
    meter_stop(engine, &meter, 0);
    return true;
}

/* If the last round left old files, none of its blocks counts as erased, and another round is scheduled. */
static void round_again(struct engine *engine) {
    static const char *const obstacles[] = {
        [ERASE_NEEDS_ROOM] = "erasing them needs more free disk, 128 MiB and the size of the store's largest part",
        [ERASE_MET_DAMAGE] = "a damaged file cannot be rewritten until `comity rebuild` has repaired the store",
        [ERASE_FILES_ASIDE] = "a repair has kept the damaged store in store.damaged, which a person has to remove"};
    struct recalls *recalls = recalls_of(engine);
    if (!store_erase_unfinished(engine->store)) return;
    if (recalls->round_due_ms == 0) {
        recalls->round_due_ms = engine_monotonic_ms(engine) + RECALL_AGAIN_MS;
        engine_event(
            engine, LOG_RECALL_FAILED, NULL,
            "recalled and expired objects are shown nowhere, but are still in files: %s. The node tries again every minute",
            obstacles[store_erase_obstacle(engine->store)]);
    }
    engine_wake_at(engine, recalls->round_due_ms);
}

static void round_finish(struct engine *engine) {
    struct recalls *recalls = recalls_of(engine);
    uint64_t finished = store_erased(engine->store), gone = 0;
    struct store_batch *batch = NULL;
    size_t kept = 0;
    uint8_t unknown[UNKNOWN_EACH][NODE_ID_BYTES]; /* the other blocks of these logs wait too, and hold up no other log */
    size_t unknown_count = 0;
    /* A store that a repair has set aside may have objects of which this one knows nothing. */
    if (recalls->count == 0 || store_has_aside(engine->store)) return;
    for (size_t i = 0; i < recalls->count; i++) {
        struct recall_waiting waiting = recalls->waiting[i];
        bool over = waiting.begun && waiting.round <= finished && unknown_count < UNKNOWN_EACH;
        for (size_t k = 0; over && k < unknown_count; k++) over = memcmp(unknown[k], waiting.node_id, NODE_ID_BYTES) != 0;
        if (over && !batch) batch = store_batch_new(engine->store);
        bool done = over && erased(engine, batch, &waiting);
        if (over && !done) memcpy(unknown[unknown_count++], waiting.node_id, NODE_ID_BYTES);
        if (done)
            gone++;
        else
            recalls->waiting[kept++] = waiting;
    }
    recalls->count = kept;
    if (gone == 0) {
        if (batch) store_batch_free(batch);
        return;
    }
    store_commit(engine->store, batch, 0);
    engine->counters.blocks_erased += gone;
    log_event(LOG_RECALL_ERASED, LOG_FIELDS(LOG_NUMBER("blocks", gone)), "%llu recalled batch%s erased from all files",
              (unsigned long long)gone, gone == 1 ? " is" : "es are");
}

static void round_begin(struct engine *engine) {
    struct recalls *recalls = recalls_of(engine);
    uint64_t now = engine_monotonic_ms(engine);
    if (recalls->writing || store_erasing(engine->store)) return;
    if (recalls->round_due_ms > now) {
        engine_wake_at(engine, recalls->round_due_ms);
        return;
    }
    /* If this node held none of the recalled items, there is nothing to rewrite. */
    uint64_t round = recalls->round_due_ms ? store_erase(engine->store) : 0;
    recalls->round_due_ms = 0;
    for (size_t i = 0; i < recalls->count; i++) {
        struct recall_waiting *waiting = &recalls->waiting[i];
        if (waiting->withdrawn && !waiting->begun) waiting->begun = true, waiting->round = round;
    }
}

/* If a replacement of this block arrived first and has its own pages, the remaining items would be stored twice, and the next
   recall would find only the replacement's copies. So they are removed from this block's pages, which keep only the recalled
   items. */
static void twins_out(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall_place *place,
                      struct recall_row *row) {
    static uint32_t index[BLOCK_ITEMS_MAX]; /* index in the current block; UINT32_MAX: recalled from an earlier block */
    struct recall twins = {0};
    uint64_t cursor;
    uint32_t items;
    bool own = false;
    for (uint32_t i = 0; i < place->items; i++) index[i] = i;
    do {
        for (uint32_t i = 0; i < place->items; i++)
            if (index[i] != UINT32_MAX)
                index[i] = recall_marked(&row->recall, index[i]) ? UINT32_MAX : recall_index_behind(&row->recall, index[i]);
        own = store_block(engine->store, node_id, row->recall.replacement, &cursor, &items);
    } while (!own && recall_row_find(engine, node_id, row->recall.replacement, row) && row->recall.replacement != 0);
    for (uint32_t i = 0; own && i < place->items; i++)
        if (index[i] != UINT32_MAX) recall_mark(&twins, i);
    if (twins.map_bytes > 0) withdraw_items(engine, batch, place, &twins, TOMBSTONE_RECALL);
}

/* Did the author recall this object after writing this block? */
static bool taken_back(struct engine *engine, const struct recall_waiting *waiting, const struct recall_row *row, struct bytes id) {
    struct object_notice notice;
    struct entry entry;
    struct buf bytes = {0};
    bool verified;
    if (!notices_find(engine, id, &notice) || memcmp(notice.agency_id, row->agency_id, AGENCY_ID_BYTES) != 0) return false;
    bool later = store_entry(engine->store, waiting->node_id, waiting->block, &bytes, &verified) == OK &&
                 entry_parse(&entry, bytes_of_buf(&bytes)) == OK && entry.time_ms <= notice.time_ms;
    buf_free(&bytes);
    return later;
}

/* Objects that have expired only by their author's clock wait here for the date of their recall. If the author then recalls a newer
   version of such an object, the older version is removed too, with the payload that contains it. */
static void older_versions_out(struct engine *engine, struct store_batch *batch, const struct recall_waiting *waiting,
                               const struct recall_place *place, struct recall_row row) {
    struct item item;
    struct recall marked, gone = {0};
    struct page page;
    marks_of(place, &row.recall, false, &marked);
    for (uint64_t cursor = place->cursor; recall_page_next(engine, place, &cursor, &page);) {
        struct cursor walk = cursor_of(page.plain);
        struct bytes encoded;
        for (uint32_t i = page.head.item_first; block_frame_next(&walk, &encoded); i++)
            if (encoded.size > 0 && recall_marked(&marked, i) && item_decode(&item, encoded) == OK &&
                taken_back(engine, waiting, &row, item.id))
                recall_mark(&gone, i);
    }
    if (gone.map_bytes == 0) return;
    payload_ends(engine, batch, waiting, &row);
    payloads_before(engine, batch, waiting);
    withdraw_items(engine, batch, place, &gone, TOMBSTONE_RECALL);
}

/* A recall waits for its date, but the recall of its replacement may not have to wait. So the positions of the replacement's items
   are recorded now. */
static void trace(struct engine *engine, struct recall_waiting *waiting) {
    struct recall_place place;
    struct recall_row row;
    const bool found = recall_place_find(engine, waiting->node_id, waiting->block, &place);
    uint64_t newest = 0, added_us;
    if (waiting->came && found && store_newest(engine->store, &newest, &added_us) != OK) newest = UINT64_MAX;
    /* The block's pages cannot be read yet. */
    if (waiting->came && (found ? newest < place.cursor : store_pending(engine->store) > 0)) {
        const uint64_t soon_ms = engine_monotonic_ms(engine) + SOON_MS;
        engine_wake_at(engine, soon_ms);
        return;
    }
    waiting->traced = true, waiting->came = false;
    if (!found || !recall_row_find(engine, waiting->node_id, waiting->block, &row) || row.recall.replacement == 0) return;
    struct store_batch *batch = store_batch_new(engine->store);
    recall_alias_ahead(engine, batch, waiting->node_id, &place, &row.recall);
    older_versions_out(engine, batch, waiting, &place, row);
    if (place.own) twins_out(engine, batch, waiting->node_id, &place, &row);
    withdraw_commit(engine, batch);
}

/* Does one step of a recall at the cost of its author. */
static void metered(struct engine *engine, struct recall_waiting *waiting, void (*step)(struct engine *, struct recall_waiting *)) {
    const struct meter meter = meter_start(waiting->node_id);
    step(engine, waiting);
    meter_stop(engine, &meter, 0);
}

void withdraw_retry(struct engine *engine) {
    struct recalls *recalls = recalls_of(engine);
    for (size_t i = 0; i < recalls->count; i++) {
        if (recalls->waiting[i].again_ms == 0) continue;
        if (!store_terms_ready(engine->store) || !is_readable(engine, &recalls->waiting[i])) return;
        engine_settle(engine);
        metered(engine, &recalls->waiting[i], withdraw);
        engine_settle(engine);
    }
}

void withdraw_pump(struct engine *engine) {
    struct recalls *recalls = recalls_of(engine);
    for (size_t i = 0; i < recalls->count && !recalls->writing && !engine->stopping; i++) {
        struct recall_waiting *waiting = &recalls->waiting[i];
        if (waiting->withdrawn || waiting->ticket != 0) continue;
        if (waiting->again_ms > engine_monotonic_ms(engine)) {
            engine_wake_at(engine, waiting->again_ms);
            continue;
        }
        if (recall_waits(engine, waiting)) {
            if (!waiting->traced) metered(engine, waiting, trace);
            continue;
        }
        if (!store_terms_ready(engine->store)) {
            engine_wake_at(engine, engine_monotonic_ms(engine) + SOON_MS);
            break;
        }
        if (waiting->came) { /* its pages have to be on disk to be found */
            waiting->came = false;
            engine_settle(engine);
            engine_wake_at(engine, 0);
            break;
        }
        metered(engine, waiting, withdraw);
        if (recalls->waiting[i].again_ms != 0) engine_wake_at(engine, recalls->waiting[i].again_ms);
    }
    round_begin(engine);
    round_finish(engine);
    round_again(engine);
    recall_due_pump(engine);
}
