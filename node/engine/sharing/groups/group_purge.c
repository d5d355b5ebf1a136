#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/formats/table/generate.h"
#include "node/engine/holdings/recall/withdrawals/visibility.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/base/policy/groups.h"
#include "gossip/statements/share.h"
#include "node/engine/sharing/groups/group_errands.h"
#include "node/engine/holdings/recall/ends/awaited.h"

#include <string.h>

/* When a group is over, its objects are removed. Each node recalls its own objects (the readers' receipts show who complied). It
   also removes other authors' objects at once, with the payloads that could restore them, in case those authors never return. The
   walk over the pages runs in small steps; after a crash it restarts and finds the remaining objects. Objects that arrive later are
   removed too. PROTOCOL.md 5.7 */

#define PURGE_EVERY_MS  1000
#define PURGE_PAGES_MAX 64 /* pages per step */

/* Marks the group's items in all pages of the block. */
static void block_marks(struct engine *engine, const struct recall_place *place, const uint8_t *group_id, struct recall *marked) {
    struct recall of_page;
    struct page page;
    *marked = (struct recall){0};
    for (uint64_t cursor = place->cursor; !engine->stopping && recall_page_next(engine, place, &cursor, &page);) {
        if (!group_page_marks(&page, group_id, &of_page)) continue;
        for (uint32_t i = 0; i < 8u * of_page.map_bytes; i++)
            if (recall_marked(&of_page, i)) recall_mark(marked, i);
    }
}

static void reason_put(struct buf *out, const struct group_known *known) { recall_ground_group_put(out, group_name(known)); }

/* A sibling recalls its items itself, unless it is lost first. A former member hears of the end in no other way. */
static void sibling_await(struct engine *engine, struct store_batch *batch, const struct group_known *known,
                          const struct recall_place *place, const struct recall *marked) {
    struct buf reason = {0};
    reason_put(&reason, known);
    for (uint32_t i = 0; i < 8u * marked->map_bytes; i++) {
        struct page_head head;
        struct item item;
        struct bytes encoded;
        if (!recall_marked(marked, i) || store_item(engine->store, place->cursor + i, &head, &item, &encoded) != OK) continue;
        const struct item_place where = item_place_of(&head, place->cursor + i);
        awaited_add(engine, batch, &where, &item, RECALL_BY_AUTHOR, bytes_of_buf(&reason));
    }
    buf_free(&reason);
}

static void copies_await(struct engine *engine, struct store_batch *batch, const struct group_known *known, uint64_t cursor) {
    struct page_head head;
    struct item item;
    struct bytes encoded;
    struct buf reason = {0};
    if (memory_count(engine, FACT_COPIED) == 0 || store_item(engine->store, cursor, &head, &item, &encoded) != OK) return;
    const uint64_t modified_ms = item.modified_ms;
    const struct stored_versions stored = stored_versions(engine, item.id);
    const struct stored_version *version = stored_at(stored, modified_ms, cursor);
    reason_put(&reason, known);
    const struct awaited_end end = {.cause = RECALL_BY_AUTHOR, .reason = bytes_of_buf(&reason)};
    const enum err err = version ? awaited_copies(engine, batch, stored, version, end) : stored.err;
    if (err != OK)
        engine_tell(engine, LOG_RECALL_FAILED, NULL, "other nodes' copies of a group's object cannot be found: %s", err_text(err));
    buf_free(&reason);
}

/* Purges another author's block in one step: the items, their proofs, and the payload, which the node's prekeys can open for up to
   75 days. A later recall by the author has the same effect. */
static void block_purge(struct engine *engine, struct store_batch *batch, struct group_known *known, const struct page_head *head) {
    struct recall_place place;
    struct recall marked;
    if (!recall_place_find(engine, head->node_id, head->seq, &place)) return;
    block_marks(engine, &place, known->id, &marked);
    if (marked.map_bytes == 0) return;
    if (memcmp(head->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0) sibling_await(engine, batch, known, &place, &marked);
    withdraw_items(engine, batch, &place, &marked, TOMBSTONE_GROUP);
    prove_withdraw(engine, batch, head->node_id, head->seq, 0);
    withdraw_bar(engine, batch, head->node_id, head->agency_id, place.holder, &marked);
    known->purge_cursor = place.cursor + place.items; /* this batch already changes the block's other pages */
}

/* The last version of an own object may be published again outside the group. Those that it replaced may not. */
static void replaced_bar(struct engine *engine, struct store_batch *batch, uint64_t cursor) {
    struct page_head head;
    struct item item;
    struct bytes encoded;
    uint8_t id[ITEM_ID_BYTES_MAX];
    uint64_t last_ms = 0, replaced_ms = 0;
    if (store_item(engine->store, cursor, &head, &item, &encoded) != OK || generate_made(engine->agency_id, &item)) return;
    const struct object_name name = {engine->agency_id, bytes_of(memcpy(id, item.id.data, item.id.size), item.id.size)};
    const struct stored_versions stored = stored_rivals(engine, name.id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        if (!holders_own(engine, each) || each->version.modified_ms == last_ms) continue;
        replaced_ms = last_ms;
        last_ms = each->version.modified_ms;
    }
    if (replaced_ms != 0)
        ends_add(engine, batch, name, &(struct end){END_RECALLED, replaced_ms, END_ALL, END_UNDATED, 0, TLP_NONE});
}

static void page_purge(struct engine *engine, struct store_batch *batch, struct group_known *known, const struct page *page,
                       const struct recall *marked) {
    const struct page_head head = page->head; /* the page may leave the cache meanwhile */
    const bool here = memcmp(head.node_id, engine->node_id, NODE_ID_BYTES) == 0;
    for (uint32_t i = 0; i < head.item_count && memcmp(head.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0; i++) {
        if (!recall_marked(marked, head.item_first + i)) continue;
        replaced_bar(engine, batch, head.cursor + i);
        copies_await(engine, batch, known, head.cursor + i);
        if (here && recall_task_add(engine, &group_errands_of(engine)->purge, head.cursor + i) == ERR_MEMORY)
            engine_fail(engine, "out of memory while a group's objects are recalled");
    }
    if (!here) block_purge(engine, batch, known, &head);
}

/* True when all pages have been visited. */
static bool walk(struct engine *engine, struct group_known *known) {
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = OK;
    for (size_t pages = 0; err == OK && pages < PURGE_PAGES_MAX && !engine->stopping; pages++) {
        struct page page;
        struct recall marked;
        err = store_page_from(engine->store, known->purge_cursor, &page);
        if (err == ERR_CORRUPT && page.head.item_count > 0) {
            known->purge_cursor = page.head.cursor + page.head.item_count;
            err = OK; /* damaged, or erased */
            continue;
        }
        if (err != OK) break;
        known->purge_cursor = page.head.cursor + page.head.item_count;
        if (group_page_marks(&page, known->id, &marked)) page_purge(engine, batch, known, &page, &marked);
    }
    if (store_batch_bytes(batch) > 0)
        withdraw_commit(engine, batch);
    else
        store_batch_free(batch);
    return err == ERR_NOT_FOUND;
}

static void task_begin(struct engine *engine, const struct group_known *known) {
    struct recall_task *task = &group_errands_of(engine)->purge;
    recall_task_free(task);
    reason_put(&task->reason, known);
    task->cause = RECALL_BY_AUTHOR;
}

static void purge(struct engine *engine, struct group_known *known) {
    if (group_errands_of(engine)->purging != known) {
        group_errands_of(engine)->purging = known;
        known->purge_cursor = known->purge_from;
        group_errands_of(engine)->purge_until = store_cursor_next(engine->store);
        task_begin(engine, known);
    }
    if (!group_errands_of(engine)->purge.active) {
        /* Waits for objects that arrived before the walk began and are not on disk yet. Later objects start another walk. */
        bool all_there = store_cursor_end(engine->store) >= group_errands_of(engine)->purge_until;
        if (recalls_of(engine)->writing || !store_terms_ready(engine->store) || !walk(engine, known) || !all_there) return;
        group_errands_of(engine)->purge.active = true;
    }
    recall_task_go_on(engine, &group_errands_of(engine)->purge);
    if (!recall_task_done(engine, &group_errands_of(engine)->purge)) return;
    if (group_errands_of(engine)->purge.item_count > 0 || !known->purged)
        engine_notice(engine, "group %s has ended: %zu own object%s recalled", group_name(known),
                      group_errands_of(engine)->purge.item_count,
                      group_errands_of(engine)->purge.item_count == 1 ? " was" : "s were");
    recall_task_free(&group_errands_of(engine)->purge);
    group_errands_of(engine)->purging = NULL;
    known->purged = true;
    known->purge_from = known->purge_late;
    known->purge_late = 0;
    group_keep_now(engine, known);
}

/* Records a late object in the batch that stores it, so that it is purged even after a crash. */
static void late(struct engine *engine, struct store_batch *batch, struct group_known *known, uint64_t cursor) {
    if (known->purge_from == 0)
        known->purge_from = cursor;
    else if (known->purge_late == 0)
        known->purge_late = cursor;
    if (group_keep(batch, known) != OK) engine_fail(engine, "out of memory for a group");
}

void groups_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    const struct item *item = object->item;
    struct item original;
    struct share_facts facts;
    struct marks marks;
    struct bytes encoded = item->marks;
    visibility_arrived(engine, batch, item->marks);
    if (groups_of(engine)->over == 0) return;
    if (bytes_equal_text(item->type, SHARE_TYPE) && share_read(&facts, &original, item->text) == OK) encoded = original.marks;
    if (encoded.size == 0 || marks_decode(&marks, encoded) != OK || marks.group.size == 0) return;
    struct group_known *known = groups_find(engine, marks.group.data);
    if (known && known->over && !known->carried) late(engine, batch, known, object->cursor);
}

static void over(struct engine *engine, struct group_known *known) {
    known->over = true;
    groups_of(engine)->over++;
    known->purge_from = 1;
    known->changes++;
    engine->facts_changes++;
    group_keep_now(engine, known);
}

void group_errands_free(struct engine *engine) { recall_task_free(&group_errands_of(engine)->purge); }

void groups_pump(struct engine *engine) {
    struct groups *groups = groups_of(engine);
    uint64_t monotonic_ms = engine_monotonic_ms(engine);
    if (monotonic_ms >= groups->look_due_ms) {
        /* A purge cannot be undone, so an expired group waits for a confirmed clock. A closed group does not wait. */
        uint64_t now_ms = clock_erase_ms(engine);
        for (size_t i = 0; i < groups->count; i++)
            if (!groups->list[i]->over && !groups->list[i]->carried && group_phase(groups->list[i], now_ms) == ROSTER_OVER)
                over(engine, groups->list[i]);
        groups->look_due_ms = monotonic_ms + PURGE_EVERY_MS;
    }
    bool busy = false;
    for (size_t i = 0; i < groups->count && !busy; i++) {
        if (groups->list[i]->purge_from == 0 ||
            (group_errands_of(engine)->purging && group_errands_of(engine)->purging != groups->list[i]))
            continue;
        busy = true;
        purge(engine, groups->list[i]);
    }
    busy = group_pass_pump(engine) || busy;
    uint64_t due_ms = busy ? monotonic_ms + 50 : groups->look_due_ms;
    if (groups->count > 0) engine_wake_at(engine, due_ms);
}
