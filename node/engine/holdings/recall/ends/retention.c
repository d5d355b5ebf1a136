#include "gossip/core/carriers.h"
#include "node/base/clock.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/objects/ends.h"

#include <string.h>

/* Retention: the policy setting labels.LABEL.retention_max limits how long this node keeps other agencies' objects, counted from
   their arrival. The due row of a page says when to check the page. If the limits have changed since the last start, every page of
   another agency gets a due row. */

#define BATCH_PAGES 4096

static bool foreign(const struct engine *engine, const struct page_head *head) {
    return memcmp(head->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0;
}

/* --- a block whose items are in the pages of another block --- */

void retention_alias(struct engine *engine, struct store_batch *batch, const struct page_head *head, uint64_t holder,
                     const struct block *block) {
    struct recall_place place;
    struct item item;
    struct page_head first;
    uint64_t arrived_ms = 0, end_ms = 0;
    struct bytes encoded;
    if (!foreign(engine, head)) return;
    /* If the pages are already gone, this payload must be erased too. */
    if (recall_place_find(engine, head->node_id, holder, &place) && store_page_head(engine->store, place.cursor, &first) == OK &&
        first.seq == holder && memcmp(first.node_id, head->node_id, NODE_ID_BYTES) == 0)
        arrived_ms = first.arrived_ms;
    for (size_t i = 0; i < block_frame_count(block); i++) {
        struct cursor walk = cursor_of(block_frame_plain(block, i));
        while (block_frame_next(&walk, &encoded)) {
            if (item_decode(&item, encoded) != OK) continue;
            /* The author does not know what was erased here, and seals it again. */
            const uint64_t item_ms =
                ends_erased(engine, head->agency_id, &item) ? head->arrived_ms : lifetime_label_end_ms(engine, arrived_ms, &item);
            if (item_ms != 0 && (end_ms == 0 || item_ms < end_ms)) end_ms = item_ms;
        }
    }
    if (end_ms == 0) return;
    store_batch_due_payload(batch, end_ms > head->arrived_ms ? end_ms : head->arrived_ms, head->node_id, head->seq);
}

void retention_payload(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                       uint64_t now_ms) {
    struct recall_place place;
    struct entry entry;
    struct block_body body;
    struct recall notice = {0};
    /* Keys that were to be kept briefly stay if this node has become a carrier of their author meanwhile. */
    if (blocks_body(engine, node_id, seq, &body) && block_has_keys(&body, seq) && body.expires_ms > now_ms &&
        body.expires_ms < now_ms + ABSENCE_MS_MAX && !gossip_keys_brief(engine->gossip, node_id)) {
        store_batch_due_payload(batch, body.expires_ms, node_id, seq);
        return;
    }
    bool early = recall_reads(engine, node_id, seq) == OURS_YES &&
                 entry_parse(&entry, bytes_of_buf(&engine->scratch_entry)) == OK && block_body_read(&body, entry.body) == OK &&
                 body.expires_ms > now_ms;
    if (early && recall_place_find(engine, node_id, seq, &place) && !place.own) {
        recall_mark(&notice, 0); /* the notice about the replaced block */
        withdraw_bar(engine, batch, node_id, entry.agency_id, seq, &notice);
    } else {
        withdraw_payload(engine, batch, node_id, seq);
    }
}

/* --- startup --- */

static uint64_t shortest_ms(const struct policy_settings *policy) {
    uint64_t shortest = 0;
    for (size_t label = 0; label <= TLP_RED; label++) {
        uint64_t most_ms = policy->labels[label].retention_max_ms;
        if (most_ms != 0 && (shortest == 0 || most_ms < shortest)) shortest = most_ms;
    }
    return shortest;
}

/* True if the limits are the same as at the last start. If none are stored, there were no limits. */
static bool maxima_kept(struct engine *engine, struct bytes maxima) {
    struct buf before = {0};
    bool told;
    /* Without the old limits, all pages are checked against the new ones. */
    if (rows_get(engine->store, ROW_KEY(ROW_RETENTION), &before, &told) != OK) told = false;
    bool same = told ? bytes_equal(bytes_of_buf(&before), maxima) : shortest_ms(&engine->policy) == 0;
    buf_free(&before);
    return same;
}

enum err retention_load(struct engine *engine) {
    uint8_t maxima[8 * (TLP_RED + 1)];
    uint64_t shortest = shortest_ms(&engine->policy), count = 0;
    struct page_head head;
    for (size_t label = 0; label <= TLP_RED; label++) put_be64(maxima + 8 * label, engine->policy.labels[label].retention_max_ms);
    if (maxima_kept(engine, bytes_of(maxima, sizeof maxima))) return OK;
    struct store_batch *batch = store_batch_new(engine->store);
    for (uint64_t cursor = 1; shortest != 0; cursor = head.cursor + head.item_count) {
        enum err err = store_page_head(engine->store, cursor, &head);
        if (err == ERR_NOT_FOUND) break;
        if (err != OK) {
            store_batch_free(batch);
            return err;
        }
        /* Check the page at the earliest time at which one of its items can expire. That check schedules the next one. */
        if (foreign(engine, &head)) store_batch_due_page(batch, head.arrived_ms + shortest, head.cursor);
        if (++count % BATCH_PAGES != 0) continue;
        store_commit(engine->store, batch, 0);
        batch = store_batch_new(engine->store);
    }
    rows_put(batch, ROW_KEY(ROW_RETENTION), bytes_of(maxima, sizeof maxima));
    store_commit(engine->store, batch, 0);
    return OK;
}
