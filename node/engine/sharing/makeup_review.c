/* Looks once at each page with objects of this agency that belong to a group. The pages that wait are known only in memory; after a
   start, all pages from the stored cursor on are looked at again, which changes nothing that was done. */
#include "node/engine/sharing/makeup.h"

#include "node/engine/ownlog/exclusion.h"
#include "node/engine/ownlog/owed.h"
#include "node/engine/policy/groups.h"
#include "node/engine/runtime/runtime.h"
#include "node/store/keys.h"

#include <string.h>
#include <sys/param.h>

#define PAGES_MAX    64    /* in one round */
#define UNSAVED_MOST 65536 /* so many cursors may pass before the stored cursor follows */

static void unreviewed_add(struct engine *engine, uint64_t from, uint64_t until) {
    if (from < until && spans_add(&makeup_of(engine)->unreviewed, from, until) != OK)
        engine_fail(engine, "out of memory for the objects to review");
}

static bool keeps_history(const struct group_known *known) {
    return known->group && known->group->roster.history == ROSTER_HISTORY_ALL;
}

enum err makeup_review_load(struct engine *engine) {
    struct makeup *makeup = makeup_of(engine);
    const enum err err = meta_numbers(engine->store, META_REVIEWED, &makeup->reviewed, 1);
    const uint64_t next = store_cursor_next(engine->store);
    if (err != OK && err != ERR_NOT_FOUND) return err;
    if (err == ERR_NOT_FOUND) {
        /* An earlier release has filed nothing. */
        struct store_batch *batch = store_batch_new(engine->store);
        if (!batch) return ERR_MEMORY;
        makeup->reviewed = groups_of(engine)->count > 0 ? 0 : next;
        meta_numbers_put(batch, META_REVIEWED, &makeup->reviewed, 1);
        store_commit(engine->store, batch, 0);
    }
    unreviewed_add(engine, MAX(makeup->reviewed, 1), next);
    return OK;
}

/* Returns the id of the item's group; null: it has none. */
static const uint8_t *group_of(const struct item *item) {
    struct marks marks;
    const bool has = item->marks.size >= HASH_BYTES && marks_decode(&marks, item->marks) == OK && marks.group.size == HASH_BYTES;
    return has ? marks.group.data : NULL;
}

void makeup_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    (void)batch;
    if (memcmp(object->head->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0 || statement_is(object->item->type)) return;
    if (group_of(object->item)) unreviewed_add(engine, object->cursor, object->cursor + 1);
}

/* --- one page --- */

struct reviewing {
    struct engine *engine;
    struct store_batch *batch;
    struct buf page;     /* a copy, because other pages are read meanwhile */
    struct buf withheld; /* the exclusion list of the page's block */
    uint8_t group_id[HASH_BYTES];
    struct span run; /* consecutive objects of that group, yet to be filed */
};

static void run_file(struct reviewing *reviewing) {
    if (reviewing->run.from < reviewing->run.until)
        owed_add(reviewing->engine, reviewing->batch, reviewing->group_id, OWED_SET, bytes_of_buf(&reviewing->withheld),
                 &reviewing->run, 1);
    reviewing->run = (struct span){0};
}

static void item_file(struct reviewing *reviewing, const struct item *item, uint64_t cursor) {
    const uint8_t *group_id = group_of(item);
    const struct group_known *known = group_id ? groups_find(reviewing->engine, group_id) : NULL;
    /* A member of a hidden group does not know whether it has a history, and may become its admin. */
    if (!known || (known->group && !keeps_history(known)) || owed_has(reviewing->engine, group_id, cursor)) return;
    if (reviewing->run.until != cursor || memcmp(reviewing->group_id, group_id, HASH_BYTES) != 0) {
        run_file(reviewing);
        memcpy(reviewing->group_id, group_id, HASH_BYTES);
        reviewing->run.from = cursor;
    }
    reviewing->run.until = cursor + 1;
}

static enum err page_review(struct reviewing *reviewing, const struct page_head *head) {
    struct engine *engine = reviewing->engine;
    struct page page;
    struct item item;
    struct bytes encoded;
    if (memcmp(head->node_id, engine->node_id, NODE_ID_BYTES) != 0 || owed_is_copy(engine, head->cursor)) return OK;
    exclusion_of(engine->store, head->seq, &reviewing->withheld);
    if (exclusion_copy(bytes_of_buf(&reviewing->withheld))) return OK;
    const enum err err = store_page_at(engine->store, head->cursor, &page);
    if (err != OK) return err == ERR_CORRUPT || err == ERR_NOT_FOUND ? OK : err; /* the store has logged the damage */
    buf_clear(&reviewing->page);
    buf_put(&reviewing->page, page.plain);
    if (reviewing->page.failed || reviewing->withheld.failed) return ERR_MEMORY;
    struct cursor walk = cursor_of(bytes_of_buf(&reviewing->page));
    for (uint64_t cursor = head->cursor; block_frame_next(&walk, &encoded); cursor++) {
        if (encoded.size == 0 || item_decode(&item, encoded) != OK || statement_is(item.type)) continue;
        item_file(reviewing, &item, cursor);
    }
    run_file(reviewing);
    return OK;
}

/* --- the round --- */

/* The first cursor that waits and is on disk, or else the end of what is on disk. */
static uint64_t next_cursor(const struct engine *engine) {
    const struct spans *unreviewed = &makeup_of(engine)->unreviewed;
    const uint64_t end = store_cursor_end(engine->store);
    return unreviewed->count > 0 ? MIN(unreviewed->list->from, end) : end;
}

static enum err next_review(struct reviewing *reviewing) {
    struct engine *engine = reviewing->engine;
    struct page_head head;
    const uint64_t from = next_cursor(engine), end = store_cursor_end(engine->store);
    enum err err = store_page_head(engine->store, from, &head);
    const bool there = err == OK && head.cursor < end;
    if (there) err = page_review(reviewing, &head);
    if (err != OK && err != ERR_NOT_FOUND)
        engine_event(engine, LOG_STORE_DAMAGED, NULL,
                     "objects from number %llu on cannot be compared with what their readers have: %s", (unsigned long long)from,
                     err_text(err));
    const uint64_t until = there ? head.cursor + head.item_count : err == OK || err == ERR_NOT_FOUND ? end : from + 1;
    return err == ERR_MEMORY ? err : spans_remove(&makeup_of(engine)->unreviewed, from, until);
}

bool makeup_review(struct engine *engine) {
    struct makeup *makeup = makeup_of(engine);
    const uint64_t end = store_cursor_end(engine->store);
    if (next_cursor(engine) == end && end < makeup->reviewed + UNSAVED_MOST) return true;
    struct reviewing reviewing = {.engine = engine, .batch = store_batch_new(engine->store)};
    enum err err = reviewing.batch ? OK : ERR_MEMORY;
    for (size_t pages = 0; err == OK && pages < PAGES_MAX && next_cursor(engine) < end; pages++) err = next_review(&reviewing);
    buf_free(&reviewing.page);
    buf_free(&reviewing.withheld);
    if (err != OK) engine_fail(engine, "out of memory for the objects to review");
    if (!reviewing.batch) return false;
    const uint64_t next = next_cursor(engine);
    if (store_batch_bytes(reviewing.batch) > 0 || next >= makeup->reviewed + UNSAVED_MOST) {
        makeup->reviewed = next;
        meta_numbers_put(reviewing.batch, META_REVIEWED, &next, 1);
        store_commit(engine->store, reviewing.batch, 0);
    } else {
        store_batch_free(reviewing.batch);
    }
    if (next < end) engine_wake_at(engine, 0);
    return next >= end;
}
