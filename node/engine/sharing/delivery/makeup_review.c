/* Looks once at each page with objects of this agency that have other versions, belong to a group, or were published by a node that
   is retired. The pages that wait are known only in memory; after a start, all pages from the stored cursor on are looked at again,
   which changes nothing that was done. */
#include "node/engine/sharing/delivery/makeup.h"

#include "node/engine/base/memory/address.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/ownlog/exclusion.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/holdings/recall/ends/narrow.h"
#include "node/engine/holdings/objects/later.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/read_failures.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/recall/ends/left.h"
#include "node/engine/base/memory/copied.h"
#include "node/engine/holdings/objects/ends.h"

#include <string.h>
#include <sys/param.h>

#define PAGES_MAX    16    /* in one round */
#define UNSAVED_MOST 65536 /* so many cursors may pass before the stored cursor follows */

static void spans_put(struct engine *engine, struct spans *spans, uint64_t from, uint64_t until) {
    if (from < until && spans_add(spans, from, until) != OK) engine_fail(engine, "out of memory for the objects to review");
}

static void reviewed_keep(struct engine *engine, struct store_batch *batch, uint64_t cursor) {
    struct makeup *makeup = makeup_of(engine);
    makeup->reviewed = cursor;
    rows_put_numbers(batch, ROW_KEY(ROW_REVIEWED), (uint64_t[]){cursor, makeup->retired}, 2);
}

enum err makeup_review_load(struct engine *engine) {
    struct makeup *makeup = makeup_of(engine);
    uint64_t stored[2] = {0};
    bool found;
    const enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_REVIEWED), stored, 2, &found);
    const uint64_t next = store_cursor_next(engine->store);
    if (err != OK && err != ERR_CORRUPT) return err; /* after damage all is reviewed again */
    makeup->reviewed = stored[0];
    makeup->retired = stored[1];
    /* An earlier release has filed nothing, which matters only if there are groups. */
    if (err == OK && !found && groups_of(engine)->count == 0) {
        struct store_batch *batch = store_batch_new(engine->store);
        reviewed_keep(engine, batch, next);
        store_commit(engine->store, batch, 0);
    }
    spans_put(engine, &makeup->unreviewed, MAX(makeup->reviewed, 1), next);
    return OK;
}

/* --- what brings a page here --- */

/* Returns the id of the item's group; null: it has none. */
static const uint8_t *group_of(const struct item *item) {
    struct marks marks;
    const bool has = item->marks.size >= HASH_BYTES && marks_decode(&marks, item->marks) == OK && marks.group.size == HASH_BYTES;
    return has ? marks.group.data : NULL;
}

void makeup_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    const struct page_head *head = object->head;
    (void)batch;
    if (memcmp(head->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0 || statement_is(object->item->type)) return;
    const bool own = memcmp(head->node_id, engine->node_id, NODE_ID_BYTES) == 0;
    if (!versions_single(engine, object->item) || (own ? group_of(object->item) != NULL : address_retired(engine, head->node_id)))
        spans_put(engine, &makeup_of(engine)->unreviewed, object->cursor, object->cursor + 1);
}

/* A block that is not here yet is reviewed when it arrives. */
static void block_again(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, uint64_t seq) {
    uint64_t cursor;
    uint32_t items;
    for (struct recall_row row; !store_block(engine->store, node_id, seq, &cursor, &items); seq = row.recall.replacement)
        if (!recall_row_find(engine, node_id, seq, &row) || row.recall.replacement <= seq) return;
    spans_put(engine, &makeup_of(engine)->unreviewed, cursor, cursor + items);
    if (cursor < makeup_of(engine)->reviewed) reviewed_keep(engine, batch, cursor);
}

void makeup_addressed(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    if (fact->key.size == NODE_ID_BYTES + 8) block_again(engine, batch, fact->key.data, get_be64(fact->key.data + NODE_ID_BYTES));
}

void makeup_learned(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    struct makeup *makeup = makeup_of(engine);
    (void)batch;
    (void)fact;
    for (size_t i = 0; i < makeup->undecided.count; i++)
        spans_put(engine, &makeup->unreviewed, makeup->undecided.list[i].from, makeup->undecided.list[i].until);
    spans_free(&makeup->undecided);
}

struct adopting {
    struct engine *engine;
    struct store_batch *batch;
};

static void copy_adopt(void *context, const struct copied_run *run) {
    const struct adopting *adopting = context;
    block_again(adopting->engine, adopting->batch, run->node_id, run->seq);
}

/* Has all blocks of a retired node reviewed, and the originals of its copies. */
static enum err node_adopt(struct adopting *adopting, const struct agency_node *node) {
    struct engine *engine = adopting->engine;
    const struct read_mark reads = store_read_mark(engine->store);
    struct gossip_log_view log;
    const uint64_t last = gossip_log_find(engine->gossip, node->id, &log) ? log.head : 0;
    uint64_t cursor;
    uint32_t items;
    for (uint64_t seq = 1; seq <= last; seq++)
        if (store_block(engine->store, node->id, seq, &cursor, &items)) block_again(engine, adopting->batch, node->id, seq);
    enum err err = copied_by(engine, node->id, copy_adopt, adopting);
    if (err == OK) err = makeup_queue_adopt(engine, adopting->batch, node->id);
    return err != OK ? err : store_read_since(engine->store, reads);
}

void makeup_retired(struct engine *engine) {
    struct makeup *makeup = makeup_of(engine);
    const struct agency *own = gossip_agency(engine->gossip, 0);
    uint64_t retired = 0;
    for (size_t i = 0; i < own->node_count; i++) retired |= (uint64_t)own->nodes[i].revoked << i;
    if (retired == makeup->retired) return;
    struct adopting adopting = {engine, store_batch_new(engine->store)};
    enum err err = OK;
    for (size_t i = 0; err == OK && i < own->node_count; i++)
        if ((retired & ~makeup->retired) >> i & 1) err = node_adopt(&adopting, &own->nodes[i]);
    if (err == OK) err = left_again(engine, adopting.batch);
    if (err == OK) makeup->retired = retired;
    makeup_learned(engine, NULL, NULL); /* no more facts come from such a node */
    reviewed_keep(engine, adopting.batch, makeup->reviewed);
    store_commit(engine->store, adopting.batch, 0);
}

/* --- one page --- */

struct reviewing {
    struct engine *engine;
    struct store_batch *batch;
    struct page_head head;
    struct buf page;     /* a copy, because other pages are read meanwhile */
    struct buf withheld; /* the exclusion list of the page's block */
    bool addressed;      /* otherwise it may hold copies for this node */
    uint8_t group_id[HASH_BYTES];
    struct span run; /* consecutive objects of that group, yet to be filed */
};

static void run_file(struct reviewing *reviewing) {
    struct engine *engine = reviewing->engine;
    const struct bytes withheld = bytes_of_buf(&reviewing->withheld);
    if (reviewing->run.from == reviewing->run.until) return;
    owed_file(engine, reviewing->batch, reviewing->group_id, withheld, &reviewing->run, 1);
    if (memcmp(reviewing->head.node_id, engine->node_id, NODE_ID_BYTES) != 0)
        makeup_history_adopt(engine, reviewing->batch, reviewing->group_id, &reviewing->head, withheld, reviewing->run);
    reviewing->run = (struct span){0};
}

/* Is the item a copy of one that was kept from no member? */
static bool copies_open(const struct reviewing *reviewing, uint64_t cursor) {
    struct engine *engine = reviewing->engine;
    struct item_place place = recall_first_place(engine, item_place_of(&reviewing->head, cursor));
    SCOPED struct buf places = {0};
    bool open = false;
    if (copied_to(engine, &place, &places) != OK) buf_clear(&places);
    for (size_t at = 0; at < places.size && !open; at += sizeof place) {
        memcpy(&place, places.data + at, sizeof place);
        const struct addressed *original = address_of(engine, place.node_id, place.seq);
        open = original->has_address && original->address.withheld.size == 0 && original->address.refused.size == 0;
    }
    return open;
}

static void item_file(struct reviewing *reviewing, const struct item *item, uint64_t cursor) {
    const uint8_t *group_id = group_of(item);
    const struct group_known *known = group_id ? groups_find(reviewing->engine, group_id) : NULL;
    /* A member of a hidden group does not know whether it has a history, and may become its admin. */
    if (!known || (known->group && known->group->roster.history != ROSTER_HISTORY_ALL)) return;
    if (owed_has(reviewing->engine, group_id, cursor) || !(reviewing->addressed || copies_open(reviewing, cursor))) return;
    if (reviewing->run.until != cursor || memcmp(reviewing->group_id, group_id, HASH_BYTES) != 0) {
        run_file(reviewing);
        memcpy(reviewing->group_id, group_id, HASH_BYTES);
        reviewing->run.from = cursor;
    }
    reviewing->run.until = cursor + 1;
}

/* What stays of a recalled publication is sealed anew. It ends no other version, but a later one may have overtaken it. */
static bool may_have_stayed(struct engine *engine, const struct item *item) {
    const struct ends ends = ends_of(engine, (struct object_name){engine->agency_id, item->id});
    for (size_t i = 0; i < ends.count; i++)
        if (ends.list[i].kind == END_DROPPED) return true;
    return false;
}

/* `files`: this node serves the page's objects. `judges`: they may end other versions. */
static enum err items_review(struct reviewing *reviewing, bool files, bool judges) {
    struct engine *engine = reviewing->engine;
    struct page page;
    struct item item;
    struct bytes encoded;
    const enum err err = store_page_at(engine->store, reviewing->head.cursor, &page);
    if (err != OK) return err;
    buf_clear(&reviewing->page);
    buf_put(&reviewing->page, page.plain);
    if (reviewing->page.failed || reviewing->withheld.failed) return ERR_MEMORY;
    struct cursor walk = cursor_of(bytes_of_buf(&reviewing->page));
    for (uint64_t cursor = reviewing->head.cursor; block_frame_next(&walk, &encoded); cursor++) {
        if (encoded.size == 0 || item_decode(&item, encoded) != OK || statement_is(item.type)) continue;
        if (files) item_file(reviewing, &item, cursor);
        if (!judges && !may_have_stayed(engine, &item)) continue;
        if (memcmp(reviewing->head.node_id, engine->node_id, NODE_ID_BYTES) != 0)
            later_restate(engine, reviewing->batch, &item, cursor);
        if (!narrow_judge(engine, reviewing->batch, &item)) spans_put(engine, &makeup_of(engine)->undecided, cursor, cursor + 1);
    }
    run_file(reviewing);
    return OK;
}

static bool any_effect(const struct address *address, const struct page_head *head) {
    for (uint32_t i = 0; i < head->item_count; i++)
        if (address_effect(address, head->item_first + i) != EFFECT_NONE) return true;
    return false;
}

static enum err page_review(struct reviewing *reviewing) {
    struct engine *engine = reviewing->engine;
    const struct page_head *head = &reviewing->head;
    if (memcmp(head->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0 || owed_is_copy(engine, head->cursor)) return OK;
    if (revocation_hides(engine, head->node_id, head->seq)) return OK;
    const uint64_t first = recall_first_block(engine, head->node_id, head->seq, NULL);
    const struct addressed *block = address_of(engine, head->node_id, first);
    const bool addressed = block->has_address;
    bool files = address_retired(engine, head->node_id);
    /* A retired node's version without an address ends no other, but any later one ends it: its readers stay unknown. */
    const bool judges = addressed ? first != head->seq || any_effect(&block->address, head) : files;
    reviewing->addressed = block->has_address || !files;
    buf_clear(&reviewing->withheld);
    buf_put(&reviewing->withheld, block->address.withheld);
    if (files) makeup_page_adopt(engine, reviewing->batch, head, &block->address);
    if (memcmp(head->node_id, engine->node_id, NODE_ID_BYTES) == 0) {
        exclusion_of(engine->store, head->seq, &reviewing->withheld);
        files = !exclusion_copy(bytes_of_buf(&reviewing->withheld));
    }
    files = files && groups_of(engine)->count > 0;
    return files || judges || (addressed && end_table_of(engine)->count > 0) ? items_review(reviewing, files, judges) : OK;
}

/* --- the round --- */

static uint64_t first_of(const struct spans *spans, uint64_t end) { return spans->count > 0 ? MIN(spans->list->from, end) : end; }

static enum err next_review(struct reviewing *reviewing, uint64_t end) {
    struct engine *engine = reviewing->engine;
    const uint64_t from = first_of(&makeup_of(engine)->unreviewed, end);
    const struct read_mark reads = store_read_mark(engine->store);
    enum err err = store_page_head(engine->store, from, &reviewing->head);
    uint64_t until = err == ERR_NOT_FOUND ? end : from + 1;
    if (err == OK) {
        until = reviewing->head.cursor + reviewing->head.item_count;
        err = page_review(reviewing);
    }
    if (err == OK) err = store_read_since(engine->store, reads);
    if (err != OK && err != ERR_NOT_FOUND) {
        engine_tell(engine, LOG_STORE_DAMAGED, NULL, "own objects cannot be compared with what their readers have: %s; will retry",
                    err_text(err));
        spans_put(engine, &makeup_of(engine)->undecided, from, until);
        makeup_of(engine)->retry_ms = engine_monotonic_ms(engine) + STORED_RETRY_MS;
    }
    return err == ERR_MEMORY ? err : spans_remove(&makeup_of(engine)->unreviewed, from, until);
}

bool makeup_review(struct engine *engine) {
    struct makeup *makeup = makeup_of(engine);
    const uint64_t end = store_cursor_end(engine->store);
    if (makeup->retry_ms > engine_monotonic_ms(engine)) {
        engine_wake_at(engine, makeup->retry_ms);
    } else if (makeup->retry_ms != 0) {
        makeup->retry_ms = 0;
        makeup_learned(engine, NULL, NULL);
    }
    const bool due = first_of(&makeup->unreviewed, end) < end;
    if (!due && first_of(&makeup->undecided, end) < makeup->reviewed + UNSAVED_MOST) return true;
    struct reviewing reviewing = {.engine = engine, .batch = store_batch_new(engine->store)};
    enum err err = OK;
    for (size_t pages = 0; err == OK && pages < PAGES_MAX && first_of(&makeup->unreviewed, end) < end; pages++)
        err = next_review(&reviewing, end);
    buf_free(&reviewing.page);
    buf_free(&reviewing.withheld);
    if (err != OK) engine_fail(engine, "out of memory for the objects to review");
    const uint64_t next = first_of(&makeup->unreviewed, end), open = first_of(&makeup->undecided, next);
    if (store_batch_bytes(reviewing.batch) > 0 || open >= makeup->reviewed + UNSAVED_MOST) {
        reviewed_keep(engine, reviewing.batch, open);
        store_commit(engine->store, reviewing.batch, 0);
    } else {
        store_batch_free(reviewing.batch);
    }
    if (next < end) engine_wake_at(engine, 0);
    return next >= end;
}
