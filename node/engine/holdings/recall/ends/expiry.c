#include "gossip/records/marks.h"
#include "node/engine/base/runtime/meter.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/ends/ending.h"

#include <string.h>

/* Expired objects are removed automatically. Rows sorted by time name the page or payload that expires next, so the work is
   proportional to the amount that expires. Each pass does a bounded part of the work. */

#define EXPIRY_EVERY_MS  1000
#define EXPIRY_BACK_MS   60000
#define EXPIRY_BEHIND_MS 60000  /* the longest wait for objects that are on their way */
#define EXPIRY_DAMAGE_MS 600000 /* a page that cannot be read is tried again after this time */

/* The first cursors of the pages that a batch changes, so that no page is changed twice from the same state. */
struct touched {
    uint64_t pages[EXPIRY_PAGES_MAX], blocks[EXPIRY_PAGES_MAX];
    size_t count;
};

/* This node also recalls its own expired items, so that the rest of their block reaches readers that were offline. */
static void own_recall(struct engine *engine, const struct page_head *head, uint32_t index) {
    struct recall_task *task = &recalls_of(engine)->expired;
    if (memcmp(head->node_id, engine->node_id, NODE_ID_BYTES) != 0) return;
    if (task->reason.size == 0) buf_put_text(&task->reason, "expired");
    task->cause = RECALL_BY_EXPIRY;
    task->active = true;
    enum err err = recall_task_add(engine, task, head->cursor + index);
    if (err == ERR_MEMORY) engine_fail(engine, "out of memory while objects expire");
}

/* Earlier releases noted in this way an older version of an object that had expired. */
static void older_end(struct engine *engine, struct store_batch *batch, uint64_t cursor) {
    struct page_head head;
    struct item item;
    struct bytes encoded;
    if (store_item(engine->store, cursor, &head, &item, &encoded) != OK) return;
    ending_one(engine, batch, (struct object_name){head.agency_id, item.id}, cursor, RECALL_BY_EXPIRY,
               (struct ending_reason){.text = bytes_of_text("expired")});
}

/* The expired items of a page. */
struct over {
    struct recall marked;
    bool early; /* this node's policy ended one of them before its author's expiry date */
};

/* Marks the expired items of a page. Returns the time at which the next item expires. */
static uint64_t page_marks(struct engine *engine, const struct page *page, uint64_t now_ms, struct over *out) {
    struct item item;
    struct bytes encoded;
    uint64_t next = 0;
    struct cursor walk = cursor_of(page->plain);
    for (uint32_t i = 0; block_frame_next(&walk, &encoded); i++) {
        if (encoded.size == 0 || item_decode(&item, encoded) != OK) continue;
        uint64_t end_ms = lifetime_end_here_ms(engine, &page->head, &item);
        bool over = end_ms != 0 && end_ms <= now_ms;
        if (over) recall_mark(&out->marked, page->head.item_first + i);
        out->early = out->early || (over && !lifetime_over(&item, now_ms));
        if (!over && end_ms != 0 && (next == 0 || end_ms < next)) next = end_ms;
    }
    return next;
}

/* Removes the expired items of the page at `cursor`. False: this batch has already changed the page. */
static bool page_expire(struct engine *engine, struct store_batch *batch, struct touched *touched, uint64_t cursor,
                        uint64_t now_ms) {
    struct recall_place place;
    struct page page;
    struct over over = {0};
    const struct recall *marked = &over.marked;
    const enum err err = store_page_at(engine->store, cursor, &page);
    if (err != OK && err != ERR_NOT_FOUND) store_batch_due_page(batch, now_ms + EXPIRY_DAMAGE_MS, cursor);
    if (err != OK) return true;
    const struct page_head head = page.head;
    uint64_t next = page_marks(engine, &page, now_ms, &over);
    for (size_t i = 0; i < touched->count; i++) /* prove_rest reads the whole block as it is stored */
        if (touched->pages[i] == head.cursor || (over.early && touched->blocks[i] == head.cursor - head.item_first)) return false;
    if (next != 0) store_batch_due_page(batch, next, head.cursor);
    if (marked->map_bytes == 0) return true;
    const struct meter meter = meter_start(head.node_id);
    touched->blocks[touched->count] = head.cursor - head.item_first;
    touched->pages[touched->count++] = head.cursor;
    /* One item of the page is enough: the replacement of its block leaves out all expired items. */
    size_t before = recalls_of(engine)->expired.item_count;
    for (uint32_t i = 0; i < head.item_count && recalls_of(engine)->expired.item_count == before; i++)
        if (recall_marked(marked, head.item_first + i)) own_recall(engine, &head, i);
    place = (struct recall_place){.holder = head.seq, .cursor = head.cursor, .items = head.item_count, .own = true};
    /* The author replaces a block whose items have expired, but knows nothing of this agency's shorter retention. */
    if (over.early) prove_rest(engine, batch, head.node_id, head.seq, marked);
    if (!over.early) prove_withdraw(engine, batch, head.node_id, head.seq, 0);
    recalls_of(engine)->items_expired +=
        withdraw_items(engine, batch, &place, marked, over.early ? TOMBSTONE_RETENTION : TOMBSTONE_EXPIRY);
    if (over.early) withdraw_bar(engine, batch, head.node_id, head.agency_id, head.seq, marked);
    meter_stop(engine, &meter, 0);
    return true;
}

static void sweep(struct engine *engine, uint64_t now_ms) {
    static struct store_due due[EXPIRY_PAGES_MAX];
    struct touched touched;
    struct recalls *recalls = recalls_of(engine);
    if (recalls->expired_until_ms > now_ms) recalls->expired_until_ms = 0;
    size_t count = store_due(engine->store, recalls->expired_until_ms, now_ms, due, EXPIRY_PAGES_MAX);
    bool buckets = count == 0 && store_buckets_over(engine->store, now_ms);
    struct store_batch *batch = count > 0 || buckets ? store_batch_new(engine->store) : NULL;
    if (!batch) {
        recalls->sweep_due_ms = engine_monotonic_ms(engine) + EXPIRY_EVERY_MS;
        /* Objects that arrive later are due later. The margin allows for a clock that is set back a little. */
        recalls->expired_until_ms = now_ms > EXPIRY_BACK_MS ? now_ms - EXPIRY_BACK_MS : 0;
        return;
    }
    if (buckets) store_batch_buckets_end(batch, now_ms);
    touched.count = 0;
    for (size_t i = 0; i < count; i++) {
        bool done = true;
        if (due[i].kind == STORE_DUE_PAYLOAD)
            retention_payload(engine, batch, due[i].node_id, due[i].number, now_ms);
        else if (due[i].kind == STORE_DUE_ITEM)
            older_end(engine, batch, due[i].number);
        else
            done = page_expire(engine, batch, &touched, due[i].number, now_ms);
        if (done) store_batch_due_done(batch, &due[i]);
    }
    withdraw_commit(engine, batch);
}

/* An expired version hides the older ones while it is stored, and ends those that are here when it goes. So it waits for them. */
static bool may_sweep(struct engine *engine) {
    struct recalls *recalls = recalls_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    const bool here = gossip_caught_up(engine->gossip) && now_ms >= engine->started_monotonic_ms + EXPIRY_EVERY_MS;
    if (here)
        recalls->sweep_late_ms = 0;
    else if (recalls->sweep_late_ms == 0)
        recalls->sweep_late_ms = now_ms + EXPIRY_BEHIND_MS;
    return here || now_ms >= recalls->sweep_late_ms;
}

void expiry_anew(struct engine *engine) {
    recalls_of(engine)->expired_until_ms = 0;
    recalls_of(engine)->sweep_due_ms = 0;
}

void expiry_pump(struct engine *engine) {
    struct recalls *recalls = recalls_of(engine);
    struct recall_task *task = &recalls->expired;
    if (!recalls->writing && engine_monotonic_ms(engine) >= recalls->sweep_due_ms) {
        /* Objects that have expired by this clock are always hidden, but they are erased and recalled only when the clock is
           right. */
        uint64_t erase_ms = clock_erase_ms(engine);
        if (erase_ms == 0 || !may_sweep(engine))
            recalls->sweep_due_ms = engine_monotonic_ms(engine) + EXPIRY_EVERY_MS;
        else if (store_terms_ready(engine->store))
            sweep(engine, erase_ms);
        else
            recalls->sweep_due_ms = engine_monotonic_ms(engine) + 50;
    }
    /* If a commit is in progress, its completion wakes the loop. */
    if (!recalls->writing) engine_wake_at(engine, recalls->sweep_due_ms);
    if (!task->active) return;
    recall_task_go_on(engine, task);
    if (recall_task_done(engine, task)) recall_task_free(task);
}
