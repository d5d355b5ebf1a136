#include "gossip/core/carriers.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/sharing/restoring/late_epochs.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/runtime/meter.h"
#include "node/engine/holdings/objects/list_note.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/sharing/ingest/reader.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/ownlog/pair_texts.h"
#include "node/engine/base/ownlog/pairs.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/store/salvage.h"

#include <stdlib.h>
#include <string.h>

/* Turns payloads into pages. Payloads that arrive before the secret of their epoch wait. */

enum err reader_init(struct engine *engine) {
    struct reader *reader = reader_of(engine);
    reader->block = block_new(engine->codec);
    return reader->block ? OK : ERR_MEMORY;
}

void reader_free(struct engine *engine) {
    struct reader *reader = reader_of(engine);
    for (size_t i = 0; i < reader->held_count; i++) buf_free(&reader->held[i].payload);
    free(reader->held);
    block_free(reader->block);
    unread_free(&reader->unread);
}

void reader_entries(struct engine *engine, struct store_batch *batch, struct bytes entries, uint64_t ticket) {
    while (entries.size > 0) {
        struct entry entry;
        if (entry_parse(&entry, entries) != OK) return; /* the core parsed it */
        if (entry.type == ENTRY_EPOCH) epochs_arrived(engine, &entry);
        if (entry.type == ENTRY_EPOCH) late_epochs_entry(engine, batch, &entry);
        if (entry.type == ENTRY_EPOCH) lost_epochs_arrived(engine, entry.agency_id);
        if (entry.type == ENTRY_PREKEY) {
            rows_put(batch, ROW_KEY(ROW_PREKEY, entry.node_id), entry.body);
            late_epochs_prekey(engine, batch, &entry);
            pairs_prekey_entry(engine, &entry);
        }
        if (entry.type == ENTRY_LEVEL) node_levels_entry(engine, batch, &entry);
        if (entry.type == ENTRY_KEM_KEY) pairs_key_entry(engine, batch, &entry);
        pair_texts_entry(engine, batch, &entry);
        if (entry.type == ENTRY_RECALL) recall_entry(engine, batch, &entry, ticket);
        entries = bytes_of(entries.data + entry.size, entries.size - entry.size);
    }
}

/* --- pages --- */

/* Indexes a page's items and announces them to the modules. Returns the earliest time at which one expires; 0: none expires. */
static uint64_t frame_terms(struct engine *engine, struct store_batch *batch, const struct page_head *page, struct bytes plain) {
    struct item item;
    struct bytes encoded;
    struct cursor walk = cursor_of(plain);
    uint64_t first_ms = 0;
    labelmap_note(&engine->labels, page->cursor, TLP_NONE); /* makes room */
    for (uint32_t i = 0; block_frame_next(&walk, &encoded); i++) {
        if (item_decode(&item, encoded) != OK) {
            engine->counters.blocks_bad++; /* stored, but never shown: the author's mistake */
            continue;
        }
        engine->counters.observables_unknown += item.observables_unknown;
        versions_ahead(engine, item.id); /* only a prefetch */
        store_batch_terms(batch, page->cursor + i, &item);
        labelmap_note(&engine->labels, page->cursor + i, item.tlp);
        struct page_head head = *page;
        kept_head(engine, &head, &item);
        modules_arrived(engine, batch, &(struct arrived){&head, page->cursor + i, &item});
        uint64_t end_ms = lifetime_end_here_ms(engine, page, &item);
        if (end_ms != 0 && (first_ms == 0 || end_ms < first_ms)) first_ms = end_ms;
    }
    modules_page_arrived(engine, batch);
    return first_ms;
}

/* The label map covers every item before `end` that was stored since the start. */
static void labels_go_on(struct engine *engine, uint64_t end) {
    uint64_t whole = end / LABELMAP_SPAN * LABELMAP_SPAN;
    labelmap_known(&engine->labels, engine->labels_from, end);
    if (whole > engine->labels_from) engine->labels_from = whole;
}

static bool first_item(const struct block *block, struct bytes *first) {
    struct cursor walk = cursor_of(block_frame_count(block) > 0 ? block_frame_plain(block, 0) : bytes_of(NULL, 0));
    return block_frame_next(&walk, first);
}

/* True for a replacement block whose items are already stored: its statements are processed, and it gets no pages. */
static bool aliased(struct engine *engine, struct store_batch *batch, const struct page_head *head, const struct block *block,
                    uint64_t *holder) {
    struct bytes first;
    return first_item(block, &first) && recall_alias(engine, batch, head, first, holder);
}

#define ADDED_AHEAD_US 5000 /* how far the dates may run ahead of the clock */

/* Returns the time at which the first of `count` items is added, so that the last item falls on a full millisecond. A client whose
   dates have no microseconds (JavaScript) can then name exactly the last item that it has seen, and does not receive the whole page
   again at every poll. The rounding is skipped if the dates would run too far ahead of the clock, as with many small pages in one
   millisecond. */
static uint64_t added_at(struct engine *engine, uint64_t arrived_ms, uint32_t count) {
    uint64_t now_us = arrived_ms * 1000, first_us = now_us > engine->added_next_us ? now_us : engine->added_next_us;
    uint64_t to_full_us = (1000 - (first_us + count - 1) % 1000) % 1000;
    if (first_us + to_full_us <= now_us + ADDED_AHEAD_US) first_us += to_full_us;
    engine->added_next_us = first_us + count;
    return first_us;
}

enum err reader_page(struct engine *engine, struct store_batch *batch, struct page_head *page, uint64_t now_ms, struct bytes packed,
                     struct bytes plain) {
    page->added_us = added_at(engine, now_ms, page->item_count);
    const enum err err = store_batch_page(batch, page, packed);
    if (err != OK) return err;
    const uint64_t over_ms = frame_terms(engine, batch, page, plain);
    labels_go_on(engine, page->cursor + page->item_count);
    if (over_ms != 0) store_batch_due_page(batch, over_ms > now_ms ? over_ms : now_ms, page->cursor);
    return OK;
}

enum err reader_pages(struct engine *engine, struct store_batch *batch, const struct page_head *head, const struct block *block) {
    struct page_head page = *head;
    uint64_t first = 0, holder = 0;
    bool pages = !aliased(engine, batch, head, block, &holder);
    page.item_first = 0;
    for (size_t i = 0; pages && i < block_frame_count(block); i++) {
        struct block_frame frame = block_frame_at(block, i);
        page.cursor = store_cursor_next(engine->store);
        if (page.cursor == 0) page.cursor = 1; /* in a feed request, 0 means "from the beginning" */
        if (first == 0) first = page.cursor;
        page.item_count = frame.item_count;
        page.plain_bytes = frame.plain_bytes;
        page.rank = rank_of_note(block_note_of(frame.packed));
        enum err err = reader_page(engine, batch, &page, head->arrived_ms, frame.packed, block_frame_plain(block, i));
        if (err != OK) return err;
        page.item_first += frame.item_count;
    }
    if (pages) store_batch_block(batch, head->node_id, head->seq, first, page.item_first), recall_came(engine, head);
    if (!pages) retention_alias(engine, batch, head, holder, block);
    pages ? prove_keep(batch, head, block) : prove_replace(engine, batch, head, holder, block);
    blocks_read_change(engine, batch, 1);
    lost_recall_came(engine, head);
    return OK;
}

void reader_count_load(struct engine *engine) {
    uint64_t cursor, added_us;
    if (store_newest(engine->store, &cursor, &added_us) == OK && added_us > 0) engine->added_next_us = added_us + 1;
    engine->labels_from = store_cursor_next(engine->store);
    if (rows_get_numbers(engine->store, ROW_KEY(ROW_BLOCKS_READ), &engine->counters.blocks_read, 1, NULL) != OK)
        engine->counters.blocks_read = 0; /* nothing depends on it */
}

/* --- payloads --- */

/* The core treats the payload as missing and requests it again. */
static void refuse(struct engine *engine, uint64_t ticket) {
    engine_follow_up(engine, &(struct follow_up){.kind = ACTION_STORE_PAYLOAD, .ticket = ticket});
}

/* Stores one payload in one batch: the bytes as received, and the items if this node is a reader. */
static void payload_write(struct engine *engine, uint64_t ticket, const uint8_t *node_id, uint64_t seq,
                          const struct block_body *body, struct bytes payload, const struct epoch *epoch) {
    struct gossip_log_view log;
    /* It may have been recalled meanwhile. If its author was unpinned meanwhile, the core no longer knows. */
    if (!gossip_log_find(engine->gossip, node_id, &log) || gossip_recalled(engine->gossip, node_id, seq)) {
        refuse(engine, ticket);
        return;
    }
    struct store_batch *batch = store_batch_new(engine->store);
    uint64_t bad = engine->counters.blocks_bad;
    if (epoch && epoch->state == EPOCH_OURS) {
        struct page_head head = {.seq = seq, .arrived_ms = engine_wall_ms(engine), .expires_ms = body->expires_ms};
        memcpy(head.node_id, node_id, NODE_ID_BYTES);
        memcpy(head.agency_id, epoch->agency_id, AGENCY_ID_BYTES);
        struct bytes first;
        enum err err = block_open(reader_of(engine)->block, payload, &body->seal, epoch->secret, body->index);
        if (err == OK && first_item(reader_of(engine)->block, &first) && recall_early(engine, node_id, seq, first)) {
            block_reset(reader_of(engine)->block);
            store_batch_free(batch);
            refuse(engine, ticket);
            return;
        }
        /* A payload that was lost to damage arrives again, and its objects are here already. */
        const bool known = err == OK && store_block_holds(engine->store, node_id, seq, reader_of(engine)->block);
        if (err == OK && !known) list_note_take(engine, batch, &head, reader_of(engine)->block);
        if (err == OK && !known) err = reader_pages(engine, batch, &head, reader_of(engine)->block);
        if (err == OK && !known) ledger_in(engine, batch, &head, body, block_item_count(reader_of(engine)->block));
        if (err != OK) {
            /* The author signed the block in this form: it is relayed to other nodes, but not shown here. */
            engine->counters.blocks_bad++;
            const char *who = engine_agency_name(engine, epoch->agency_id);
            engine_event(engine, LOG_BLOCK_UNREADABLE, LOG_FIELDS(LOG_TEXT("agency", who), LOG_NUMBER("block", seq)),
                         "block %llu of %s is addressed to us and cannot be read: %s", (unsigned long long)seq, who, err_text(err));
        }
        block_reset(reader_of(engine)->block);
    }
    if (engine->counters.blocks_bad != bad) {
        if (!unread_keep(&reader_of(engine)->unread, batch, node_id, seq, body->expires_ms))
            engine_fail(engine, "out of memory while storing a payload");
        refuse(engine, 0);
    }
    if (block_has_keys(body, seq)) pair_texts_payload(engine, batch, node_id, seq, body, payload);
    store_batch_payload(batch, node_id, seq, payload);
    const bool brief = block_has_keys(body, seq) && gossip_keys_brief(engine->gossip, node_id);
    const uint64_t longer_ms = block_has_slots(body, seq) ? AUTHOR_EPOCH_MS : 0;
    uint64_t most = engine_wall_ms(engine) + (brief ? KEYS_BRIEF_MS : PUBLISHER_EXPIRE_MS + longer_ms);
    store_batch_due_payload(batch, body->expires_ms < most ? body->expires_ms : most, node_id, seq);
    store_commit(engine->store, batch, ticket);
}

/* The same, at the cost of the payload's author. */
static void payload_store(struct engine *engine, uint64_t ticket, const uint8_t *node_id, uint64_t seq,
                          const struct block_body *body, struct bytes payload, const struct epoch *epoch) {
    const struct meter meter = meter_start(node_id);
    payload_write(engine, ticket, node_id, seq, body, payload, epoch);
    meter_stop(engine, &meter, 0);
}

/* Is there room for one more waiting payload of this agency, of this size? */
static bool agency_has_room(const struct reader *reader, const uint8_t *agency_id, size_t bytes) {
    size_t count = 1;
    for (size_t i = 0; i < reader->held_count; i++) {
        if (memcmp(reader->held[i].agency_id, agency_id, AGENCY_ID_BYTES) != 0) continue;
        bytes += reader->held[i].payload.size;
        count++;
    }
    return bytes <= READER_HELD_BYTES_EACH && count <= READER_HELD_EACH;
}

/* False: too many payloads or bytes are waiting already. */
static bool hold(struct engine *engine, const struct action *action, const struct epoch *epoch) {
    struct reader *reader = reader_of(engine);
    struct bytes payload = action->store_payload.payload;
    if (!agency_has_room(reader, epoch->agency_id, payload.size)) return false;
    if (reader->held_count == reader->held_capacity) {
        size_t capacity = reader->held_capacity ? 2 * reader->held_capacity : 16;
        struct held *grown = capacity <= READER_HELD_MAX ? realloc(reader->held, capacity * sizeof *grown) : NULL;
        if (!grown) return false;
        reader->held = grown, reader->held_capacity = capacity;
    }
    struct held *held = &reader->held[reader->held_count++];
    *held =
        (struct held){.ticket = action->store_payload.ticket, .seq = action->store_payload.seq, .body = action->store_payload.body};
    memcpy(held->agency_id, epoch->agency_id, AGENCY_ID_BYTES);
    memcpy(held->node_id, action->store_payload.node_id, NODE_ID_BYTES);
    buf_put(&held->payload, payload);
    if (held->payload.failed) engine_fail(engine, "out of memory while a payload waits for its epoch");
    return true;
}

void reader_refused(struct engine *engine, uint64_t ticket) {
    struct event event = {.kind = EVENT_STORED, .stored = {.ticket = ticket, .refused = true}};
    if (ticket == 0)
        unread_tell(engine);
    else
        engine_must_step(engine, &event);
}

void reader_payload(struct engine *engine, const struct action *action) {
    bool busy = false;
    const struct epoch *epoch = epochs_of_block(engine, action->store_payload.node_id, action->store_payload.seq,
                                                action->store_payload.body.epoch_seq, &busy);
    bool pending = epoch && epoch->state == EPOCH_PENDING;
    if (busy || (pending && !hold(engine, action, epoch))) {
        refuse(engine, action->store_payload.ticket); /* a payload that is stored unread would never be read */
        return;
    }
    if (pending) return;
    payload_store(engine, action->store_payload.ticket, action->store_payload.node_id, action->store_payload.seq,
                  &action->store_payload.body, action->store_payload.payload, epoch);
}

void reader_released(struct engine *engine, const struct epoch *epoch) {
    struct reader *reader = reader_of(engine);
    size_t kept = 0;
    for (size_t i = 0; i < reader->held_count; i++) {
        struct held *held = &reader->held[i];
        if (held->body.epoch_seq != epoch->seq || memcmp(held->node_id, epoch->node_id, NODE_ID_BYTES) != 0) {
            reader->held[kept++] = *held;
            continue;
        }
        payload_store(engine, held->ticket, held->node_id, held->seq, &held->body, bytes_of_buf(&held->payload), epoch);
        buf_free(&held->payload);
    }
    reader->held_count = kept;
}

bool reader_again(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, const struct block_body *body) {
    struct buf payload = {0};
    uint64_t cursor;
    uint32_t items;
    bool busy;
    if (store_block(engine->store, node_id, seq, &cursor, &items) || !store_payload_exists(engine->store, node_id, seq))
        return false;
    const struct epoch *epoch = epochs_of_block(engine, node_id, seq, body->epoch_seq, &busy);
    bool read = epoch && epoch->state == EPOCH_OURS && store_payload(engine->store, node_id, seq, &payload) == OK;
    if (read) payload_store(engine, 0, node_id, seq, body, bytes_of_buf(&payload), epoch);
    buf_free(&payload);
    return read;
}

void reader_truncate(struct engine *engine, const uint8_t *node_id, uint64_t seq) {
    struct reader *reader = reader_of(engine);
    size_t kept = 0;
    for (size_t i = 0; i < reader->held_count; i++) {
        struct held *held = &reader->held[i];
        if (held->seq < seq || memcmp(held->node_id, node_id, NODE_ID_BYTES) != 0) {
            reader->held[kept++] = *held;
            continue;
        }
        refuse(engine, held->ticket);
        buf_free(&held->payload);
    }
    reader->held_count = kept;
}

void reader_work(struct engine *engine) {
    struct reader *reader = reader_of(engine);
    struct gossip_log_view log;
    if (reader->changes == engine->recipients_changes) return;
    reader->changes = engine->recipients_changes;
    for (size_t i = reader->held_count; i-- > 0;) {
        uint8_t node_id[NODE_ID_BYTES];
        if (i >= reader->held_count || gossip_log_find(engine->gossip, reader->held[i].node_id, &log)) continue;
        reader_truncate(engine, memcpy(node_id, reader->held[i].node_id, NODE_ID_BYTES), 0);
    }
}
