#include "node/engine/holdings/objects/walk.h"

#include "crypto/bisect.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/runtime.h"

#include <assert.h>
#include <stdlib.h>

#define FOUND_FIRST 64

/* --- cursors from the index --- */

static int cursor_order(const void *one, const void *other) {
    const uint64_t *a = one, *b = other;
    return *a < *b ? -1 : *a > *b;
}

static void found_settle(struct found *found) {
    size_t kept = 1;
    while (kept < found->count && found->cursors[kept - 1] < found->cursors[kept]) kept++;
    if (kept >= found->count) return;
    qsort(found->cursors, found->count, sizeof *found->cursors, cursor_order);
    kept = 1;
    for (size_t i = 1; i < found->count; i++)
        if (found->cursors[i] != found->cursors[kept - 1]) found->cursors[kept++] = found->cursors[i];
    found->count = kept;
}

enum err found_add(struct found *found, struct engine *engine, struct observable term) {
    struct store *store = engine->store;
    /* An object takes room once for each network around the address that it has, but is counted once. */
    const size_t times = term.kind == OBSERVABLE_IPV4 || term.kind == OBSERVABLE_IPV6 ? 8 * term.value.size : 1;
    for (size_t room = FOUND_FIRST * times;;) {
        uint64_t *grown = realloc(found->cursors, (found->count + room) * sizeof *grown);
        if (!grown) return store_read_note(store, ERR_MEMORY);
        found->cursors = grown;
        const size_t count = term.kind == 0 ? store_find_id(store, term.value, grown + found->count, room)
                                            : store_find_value(store, term, grown + found->count, room);
        if (count * times >= room) {
            room = 4 * count * times;
            continue;
        }
        found->count += count;
        found_settle(found);
        return store_find_result(store);
    }
}

void found_free(struct found *found) {
    free(found->cursors);
    *found = (struct found){0};
}

/* How many of the cursors are below this one? */
static size_t found_below(const struct found *found, uint64_t cursor) {
    return BISECT(i, 0, found->count, found->cursors[i] < cursor);
}

/* --- the position --- */

static void begin(struct walk *walk) {
    const uint64_t end = store_cursor_end(walk->engine->store);
    walk->own.begun = true;
    walk->own.mark = store_read_mark(walk->engine->store);
    if (walk->backwards && (walk->before == 0 || walk->before > end)) walk->before = end > 0 ? end : 1;
}

static void pass(struct walk *walk, uint64_t cursor) {
    if (walk->backwards && cursor < walk->before) walk->before = cursor;
    if (!walk->backwards && cursor > walk->after) walk->after = walk->before && cursor >= walk->before ? walk->before - 1 : cursor;
}

static bool is_left(const struct walk *walk, uint64_t cursor) {
    return cursor > walk->after && (walk->before == 0 || cursor < walk->before);
}

/* The next cursor at which an item may stand; 0: none. */
static uint64_t cursor_next(const struct walk *walk) {
    uint64_t cursor = walk->backwards ? walk->before - 1 : walk->after + 1;
    if (walk->among) {
        const size_t at = found_below(walk->among, walk->backwards ? walk->before : cursor) - walk->backwards;
        cursor = at < walk->among->count ? walk->among->cursors[at] : 0;
    }
    return is_left(walk, cursor) ? cursor : 0;
}

void walk_back(struct walk *walk) {
    assert(walk->own.cursor != 0);
    if (walk->backwards)
        walk->before = walk->own.cursor + 1;
    else
        walk->after = walk->own.cursor - 1;
}

static uint64_t page_far_end(const struct walk *walk, const struct page_head *head) {
    return walk->backwards ? head->cursor : head->cursor + head->item_count - 1;
}

void walk_page_skip(struct walk *walk) {
    assert(walk->own.head.item_count > 0);
    pass(walk, page_far_end(walk, &walk->own.head));
}

/* --- damage --- */

/* Takes note of the reads that failed since the last call. True: none did. */
static bool reads_good(struct walk *walk) {
    const enum err err = store_read_since(walk->engine->store, walk->own.mark);
    if (err == OK) return true;
    walk->own.mark = store_read_mark(walk->engine->store);
    walk->own.err = err;
    walk->own.stopped = !walk->past_damage;
    if (walk->missed == 0) walk->missed = walk->own.cursor != 0 ? walk->own.cursor : walk->after + 1;
    if (walk->own.stopped && walk->own.cursor != 0) walk_back(walk);
    return false;
}

static bool head_readable(const struct walk *walk, uint64_t from, uint64_t away) {
    struct page_head head;
    const enum err err = store_page_head(walk->engine->store, walk->backwards ? from - away : from + away, &head);
    return err == OK || err == ERR_NOT_FOUND;
}

/* Nothing tells how many pages a damaged part of a file held, so its far end is searched for, first in growing steps. */
static void damage_pass(struct walk *walk, uint64_t from) {
    const uint64_t end = store_cursor_end(walk->engine->store);
    const uint64_t most = walk->backwards ? from : end - from;
    uint64_t bad = 0, good = 1;
    assert(from < end);
    for (; good < most && !head_readable(walk, from, good); good *= 2) bad = good;
    if (good > most) good = most;
    while (bad + 1 < good) {
        const uint64_t middle = bad + (good - bad) / 2;
        *(head_readable(walk, from, middle) ? &good : &bad) = middle;
    }
    pass(walk, walk->backwards ? from - bad : from + bad);
}

/* --- pages --- */

static bool page_has(const struct page_head *head, uint64_t cursor) {
    return cursor >= head->cursor && cursor - head->cursor < head->item_count;
}

static void page_keep(struct walk *walk, const struct page *page) {
    buf_clear(&walk->own.page);
    buf_clear(&walk->own.items);
    buf_put(&walk->own.page, page->plain);
    struct bytes *items = (void *)buf_grow(&walk->own.items, page->head.item_count * sizeof *items);
    if (!items || walk->own.page.failed) {
        (void)store_read_note(walk->engine->store, ERR_MEMORY);
        pass(walk, page_far_end(walk, &page->head));
        return;
    }
    struct cursor frame = cursor_of(bytes_of_buf(&walk->own.page));
    for (size_t i = 0; i < page->head.item_count; i++)
        if (!block_frame_next(&frame, &items[i])) items[i] = bytes_of(NULL, 0);
    walk->own.head = page->head;
    walk->bytes += page->plain.size;
}

/* Going backwards, no page holds `cursor`: passes the gap by halving. */
static void gap_pass(struct walk *walk, uint64_t cursor) {
    uint64_t low = walk->after, high = cursor; /* no page has a cursor from `high` to `cursor` */
    while (low + 1 < high) {
        struct page_head head;
        const uint64_t middle = low + (high - low) / 2;
        const enum err err = store_page_head(walk->engine->store, middle, &head);
        *(err == ERR_NOT_FOUND || (err == OK && head.cursor > cursor) ? &high : &low) = middle;
    }
    pass(walk, high);
}

/* Copies the page that holds `cursor`, or moves the position on. */
static void page_load(struct walk *walk, uint64_t cursor) {
    struct store *store = walk->engine->store;
    struct page page = {0};
    const bool in_order = !walk->among && !walk->backwards;
    const uint64_t worth = !walk->among && walk->skip ? walk->skip(walk->context, cursor) : cursor;
    walk->own.head.item_count = 0;
    if (worth != cursor) pass(walk, walk->backwards ? worth + 1 : worth - 1);
    walk->done = !is_left(walk, worth) || worth >= store_cursor_end(store);
    if (walk->done) return;
    walk->own.cursor = worth;
    const enum err err = in_order ? store_page_from(store, worth, &page) : store_page_at(store, worth, &page);
    if (err == OK) {
        walk->done = in_order && walk->before != 0 && page.head.cursor >= walk->before;
        if (in_order) pass(walk, page.head.cursor - 1);
        if (!walk->done) page_keep(walk, &page);
        return;
    }
    walk->looked++;
    walk->done = err == ERR_NOT_FOUND && in_order;
    if (walk->done || (err != ERR_NOT_FOUND && !walk->past_damage)) return;
    if (walk->among)
        pass(walk, worth);
    else if (err == ERR_NOT_FOUND)
        gap_pass(walk, worth);
    else if (page_has(&page.head, worth) && page_far_end(walk, &page.head) < store_cursor_end(store))
        pass(walk, page_far_end(walk, &page.head));
    else
        damage_pass(walk, worth);
}

/* --- items --- */

bool walk_unwrap(struct object_view *view) {
    if (!bytes_equal_text(view->item.type, SHARE_TYPE)) return true;
    if (share_read(&view->facts, &view->item, view->item.text) != OK) return false;
    view->via = view->head.agency_id;
    view->author = view->facts.object.entry.agency_id;
    view->encoded = view->facts.encoded;
    return true;
}

const struct item *walk_inside(const struct item *item, struct item *room) {
    struct share_facts facts;
    return !bytes_equal_text(item->type, SHARE_TYPE) ? item : share_read(&facts, room, item->text) == OK ? room : NULL;
}

static bool item_view(struct walk *walk, uint64_t cursor, struct object_view *out) {
    const struct page_head *head = &walk->own.head;
    const struct bytes encoded = ((const struct bytes *)(const void *)walk->own.items.data)[cursor - head->cursor];
    const char *why;
    if (encoded.size == 0) return false; /* it was removed */
    if (walk->depth >= WALK_OBJECTS) {
        if (object_view_of(walk->engine, out, head, cursor, encoded, &why) != OK || statement_is(out->item.type)) return false;
        /* If a read failed on the way, the object may have ended, or have a later version. */
        return (walk->depth == WALK_OBJECTS || !versions_superseded(walk->engine, out)) && reads_good(walk);
    }
    out->head = *head;
    out->cursor = cursor;
    out->author = out->head.agency_id;
    out->via = NULL;
    out->encoded = encoded;
    out->verdict = (struct object_verdict){0};
    if (item_decode(&out->item, encoded) != OK) return false;
    kept_head(walk->engine, &out->head, &out->item);
    return walk->depth == WALK_STORED || walk_unwrap(out);
}

static bool turn_over(const struct walk *walk, bool new_page) {
    if (walk->looked == 0) return false;
    return (walk->items_max != 0 && walk->looked >= walk->items_max) ||
           (walk->bytes_max != 0 && new_page && walk->bytes >= walk->bytes_max) ||
           (walk->end_ms != 0 && engine_monotonic_ms(walk->engine) >= walk->end_ms);
}

void walk_find(struct walk *walk, struct observable term) {
    assert(walk->looked == 0);
    assert(!walk->among || walk->among == &walk->own.found);
    if (!walk->own.begun) begin(walk);
    walk->among = &walk->own.found;
    if (found_add(&walk->own.found, walk->engine, term) != OK) (void)reads_good(walk);
}

bool walk_next(struct walk *walk, struct object_view *out) {
    if (!walk->own.begun) begin(walk);
    for (;;) {
        (void)reads_good(walk);
        if (walk->own.stopped || walk->done) return false;
        const uint64_t cursor = cursor_next(walk);
        const bool held = page_has(&walk->own.head, cursor);
        walk->done = cursor == 0;
        if (walk->done || turn_over(walk, !held)) return false;
        if (!held) {
            page_load(walk, cursor);
            continue;
        }
        walk->own.cursor = cursor;
        walk->looked++;
        pass(walk, cursor);
        assert(!is_left(walk, cursor));
        if (item_view(walk, cursor, out)) return true;
    }
}

void walk_leave(struct walk *walk) {
    if (walk->own.begun) (void)reads_good(walk);
    assert(walk->own.err == OK || walk->missed != 0);
    walk->done = walk->done && !walk->own.stopped;
    if (walk->among == &walk->own.found) walk->among = NULL;
    found_free(&walk->own.found);
    buf_free(&walk->own.page);
    buf_free(&walk->own.items);
    walk->own.head.item_count = 0;
    walk->own.stopped = true;
}

enum err walk_end(struct walk *walk) {
    walk_leave(walk);
    return walk->own.err;
}
