#include "node/engine/serving/publications/counts.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/holdings/objects/personal.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/stix/comment.h"
#include "node/formats/stix/sensitive.h"
#include "node/formats/stix/subject.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define RECENT_SORTS     32 /* an object joins one of the last so many sorts, or begins another */
#define UNREGISTERED_MAX 64 /* with more, the tile is counted again when the register grows: their publication may be under way */

SCHEMA(counts_sort, UINT(publication), UINT(shared_sum), UINT(cursor), UINT(count), FIXED(node_id), UINT(seq), UINT(arrived_ms),
       STR(type, 1, ITEM_TYPE_BYTES_MAX), BIN(marks), UINT(tlp, 0, TLP_RED), UINT(title_rank));
SCHEMA(counts_tile, IS(1), UINT(end), UINT(until_ms), UINT(parts), RECORDS(sorts, counts_sort), UINTS(odd));

unsigned counts_title_rank(const struct item *item) {
    const enum subject_class class = subject_class_of(item->type);
    return class == SUBJECT_REPORT ? 3 : class != SUBJECT_NONE ? 2 : item->observable_count > 0;
}

/* --- forgetting --- */

static void tile_forget(struct engine *engine, struct store_batch *batch, uint64_t cursor) {
    struct counts *counts = counts_of(engine);
    const uint64_t tile = cursor / COUNTS_TILE;
    counts->changing = true;
    if (!counts->any || counts->forgotten == tile + 1) return;
    struct store_batch *into = batch ? batch : store_batch_new(engine->store);
    rows_drop(into, ROW_KEY(ROW_COUNTS, tile));
    if (!batch) store_commit(engine->store, into, 0);
    counts->forgotten = tile + 1;
}

static void id_forget(struct engine *engine, struct store_batch *batch, struct bytes id) {
    uint64_t *cursors = NULL;
    size_t count = 0;
    counts_of(engine)->changing = true;
    if (!counts_of(engine)->any) return;
    const struct read_mark mark = store_read_mark(engine->store);
    const bool known = store_find_id_all(engine->store, id, &cursors, &count) == OK;
    store_read_excuse(engine->store, mark); /* all tiles are forgotten instead */
    for (size_t i = 0; i < count; i++) tile_forget(engine, batch, cursors[i]);
    for (uint64_t at = 0; !known && at < store_cursor_next(engine->store); at += COUNTS_TILE) tile_forget(engine, batch, at);
    free(cursors);
}

void counts_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    struct item room;
    const struct item *item = walk_inside(object->item, &room);
    const bool may_be_own = item != object->item || agency_is_own(engine, object->head->agency_id);
    if (item && may_be_own && !statement_is(item->type) && !versions_single(engine, item)) id_forget(engine, batch, item->id);
}

void counts_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    if (agency_is_own(engine, object->author) && !statement_is(object->item->type)) tile_forget(engine, batch, object->cursor);
}

enum err counts_load(struct engine *engine) {
    end_table_of(engine)->own_ends = id_forget;
    if (rows_any(engine->store, ROW_RANGE(ROW_COUNTS), &counts_of(engine)->any) != OK) counts_of(engine)->any = true;
    return OK;
}

void counts_work(struct engine *engine) {
    counts_of(engine)->forgotten = 0;
    counts_of(engine)->changing &= store_pending(engine->store) > 0;
}

/* --- counting --- */

struct counting {
    const struct sight *sight;
    struct counts_tile tile;
    struct buf sorts, odd; /* struct counts_sort; MessagePack */
    struct arena texts;
    size_t unregistered;
    bool failed;
};

static bool text_matters(const struct sight *sight, const struct item *item) {
    const struct policy_context *policy = &sight->facts.context;
    if (comment_has_type(item->type) || sensitive_type(item->type) != 0) return true;
    const unsigned kinds = sensitive_itself(item);
    if (kinds != 0 && kinds != sensitive_itself(&(struct item){.type = item->type, .marks = item->marks})) return true;
    return item->marks.size > 0 && ((policy->about_person && policy->about_person(item->type, item->text)) ||
                                    (policy->sensitive && policy->sensitive(item->type, item->text)) ||
                                    (policy->roles_of && policy->roles_of(item->text) != 0));
}

/* The one publication that has ever had the object, if it stands. A part of a notification names it. */
static const struct registered *publication_of(struct counting *counting, const struct item *item) {
    struct engine *engine = counting->sight->engine;
    struct finding_head head;
    const bool findings = finding_head_pick(&head, item);
    const struct inclusion said = {.id = head.notification};
    const struct inclusions found = findings ? (struct inclusions){&said, 1} : register_of_object(engine, item->id);
    counting->unregistered += found.count == 0;
    for (size_t i = 1; i < found.count; i++)
        if (found.list[i].id != found.list[0].id) return NULL;
    const struct registered *row = found.count > 0 ? register_find(engine, found.list[0].id, NULL) : NULL;
    return row && row->recalled_ms == 0 ? row : NULL;
}

static bool is_only_version(struct engine *engine, const struct object_view *view) {
    const struct stored_versions stored = stored_rivals(engine, view->item.id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (agency_is_own(engine, each->author) && (each->cursor != view->cursor || !each->current)) return false;
    return stored.err == OK;
}

static bool sorts_alike(const struct counts_sort *a, const struct counts_sort *b) {
    return a->publication == b->publication && a->seq == b->seq && a->arrived_ms == b->arrived_ms && a->tlp == b->tlp &&
           a->title_rank == b->title_rank && bytes_equal(a->type, b->type) && bytes_equal(a->marks, b->marks) &&
           memcmp(a->node_id, b->node_id, NODE_ID_BYTES) == 0;
}

static void sort_add(struct counting *counting, const struct registered *publication, const struct object_view *view) {
    struct counts_sort *sorts = (struct counts_sort *)(void *)counting->sorts.data;
    const size_t count = counting->sorts.size / sizeof *sorts;
    struct counts_sort sort = {publication->id,
                               publication->shared_sum,
                               view->cursor,
                               1,
                               {0},
                               view->head.seq,
                               view->head.arrived_ms,
                               view->item.type,
                               view->item.marks,
                               view->item.tlp,
                               counts_title_rank(&view->item)};
    memcpy(sort.node_id, view->head.node_id, NODE_ID_BYTES);
    for (size_t back = 1; back <= MIN(count, RECENT_SORTS); back++) {
        if (!sorts_alike(&sorts[count - back], &sort)) continue;
        sorts[count - back].count++;
        return;
    }
    sort.type = arena_copy(&counting->texts, sort.type);
    if (sort.marks.size > 0) sort.marks = arena_copy(&counting->texts, sort.marks);
    counting->failed |= sort.type.size != view->item.type.size || sort.marks.size != view->item.marks.size;
    buf_put_raw(&counting->sorts, &sort, sizeof sort);
}

static void object_count(struct counting *counting, const struct object_view *view) {
    struct engine *engine = counting->sight->engine;
    const struct item *item = &view->item;
    if (!agency_is_own(engine, view->author) || statement_is(item->type)) return;
    const struct ends ends = ends_of(engine, (struct object_name){engine->agency_id, item->id});
    const uint64_t end_ms = lifetime_end_ms(item);
    const bool plain = ends.count == 0 && !lifetime_over(item, counting->sight->facts.context.now_ms) &&
                       !owed_is_copy(engine, view->cursor) && !text_matters(counting->sight, item) && is_only_version(engine, view);
    const struct registered *publication = plain ? publication_of(counting, item) : NULL;
    if (!publication) {
        pack_write_uint(&counting->odd, view->cursor);
        counting->tile.odd.count++;
        return;
    }
    sort_add(counting, publication, view);
    if (end_ms != 0 && (counting->tile.until_ms == 0 || end_ms < counting->tile.until_ms)) counting->tile.until_ms = end_ms;
}

static uint64_t foreign_skip(void *context, uint64_t cursor) {
    const struct counting *counting = context;
    const struct engine *engine = counting->sight->engine;
    struct page_head head;
    while (cursor < counting->tile.end && store_page_head(engine->store, cursor, &head) == OK &&
           !agency_is_own(engine, head.agency_id))
        cursor = head.cursor + head.item_count;
    return cursor;
}

static uint64_t parts_stamp(const struct engine *engine) { return registry_of(engine)->inclusions.count + 1; }

/* An object has a mark under each key of the agency, and the register cannot tell that two of them mean the same. */
static bool keys_are_several(const struct engine *engine) { return end_table_of(engine)->key_count > 1; }

static enum err tile_count(struct buf *out, const struct sight *sight, uint64_t first, uint64_t end) {
    struct engine *engine = sight->engine;
    struct counting counting = {.sight = sight, .tile.end = end};
    struct walk walk = {.engine = engine,
                        .depth = WALK_STORED,
                        .after = first > 0 ? first - 1 : 0,
                        .before = end,
                        .skip = foreign_skip,
                        .context = &counting};
    struct object_view view;
    SCOPED struct buf sorts = {0};
    while (walk_next(&walk, &view)) object_count(&counting, &view);
    enum err err = walk_end(&walk);
    if (err == OK && (counting.failed || counting.sorts.failed || counting.odd.failed)) err = ERR_MEMORY;
    counting.tile.sorts.count = (uint32_t)(counting.sorts.size / sizeof(struct counts_sort));
    for (size_t i = 0; i < counting.tile.sorts.count && err == OK; i++)
        err = counts_sort_write(&sorts, (const struct counts_sort *)(const void *)counting.sorts.data + i);
    counting.tile.sorts.values = bytes_of_buf(&sorts);
    counting.tile.odd.values = bytes_of_buf(&counting.odd);
    if (counting.unregistered > UNREGISTERED_MAX || (keys_are_several(engine) && sorts.size > 0))
        counting.tile.parts = parts_stamp(engine);
    if (err == OK) err = counts_tile_write(out, &counting.tile);
    buf_free(&counting.sorts);
    buf_free(&counting.odd);
    arena_free(&counting.texts);
    return err;
}

/* --- reading --- */

static bool tile_holds(const struct counts_tile *tile, const struct sight *sight, uint64_t end) {
    const struct engine *engine = sight->engine;
    struct pack_reader each = pack_reader_of(tile->sorts.values);
    struct counts_sort sort;
    if (tile->end > end || tile->end + COUNTS_UNCOUNTED <= end || (tile->end < end && end % COUNTS_TILE == 0)) return false;
    if (tile->until_ms != 0 && tile->until_ms <= sight->facts.context.now_ms) return false;
    if (tile->parts != 0 ? tile->parts != parts_stamp(engine) : keys_are_several(engine) && tile->sorts.count > 0) return false;
    while (each.cursor.left > 0 && schema_next(&sort, counts_sort_schema(), &each)) {
        const struct registered *row = register_find(engine, sort.publication, NULL);
        if (!row || row->recalled_ms != 0 || row->shared_sum != sort.shared_sum) return false;
    }
    return true;
}

/* A relationship or a file is withheld from a tool with the person that it belongs to. */
static bool tile_serves(const struct counts_tile *tile, const struct sight *sight) {
    struct pack_reader each = pack_reader_of(tile->sorts.values);
    struct counts_sort sort;
    if (!sight->scope || sight->scope->withheld == 0) return true;
    while (each.cursor.left > 0 && schema_next(&sort, counts_sort_schema(), &each))
        if (personal_may_belong(sort.type)) return false;
    return true;
}

/* An end hides its object at once. If a sibling made it, the tile is forgotten only when the object has been found and removed. */
static bool ends_are_carried_out(const struct engine *engine) {
    const struct ending *ending = ending_of(engine);
    return ending->recalled >= ending->next && ending->failed == 0 && ending->searches == 0 && ending->search_again_ms == 0 &&
           !recalls_of(engine)->writing && !lost_recall_waits(engine);
}

bool counts_get(struct counts_tile *out, struct buf *room, bool *made, const struct sight *sight, uint64_t tile) {
    struct engine *engine = sight->engine;
    const uint64_t first = tile * COUNTS_TILE, end = MIN(first + COUNTS_TILE, store_cursor_end(engine->store));
    bool found;
    *made = false;
    if (end < first + COUNTS_UNCOUNTED || counts_of(engine)->changing || !ends_are_carried_out(engine)) return false;
    if (scope_guest(sight->scope)) return false;
    buf_clear(room);
    const struct read_mark mark = store_read_mark(engine->store);
    if (rows_get(engine->store, ROW_KEY(ROW_COUNTS, tile), room, &found) != OK) found = false;
    store_read_excuse(engine->store, mark); /* the pages are read instead */
    if (found && counts_tile_read(out, bytes_of_buf(room)) && tile_holds(out, sight, end)) return tile_serves(out, sight);
    buf_clear(room);
    *made = true;
    if (tile_count(room, sight, first, end) != OK || !counts_tile_read(out, bytes_of_buf(room))) return false;
    if (!engine->room.full) {
        struct store_batch *batch = store_batch_new(engine->store);
        rows_put(batch, ROW_KEY(ROW_COUNTS, tile), bytes_of_buf(room));
        store_commit(engine->store, batch, 0);
        *counts_of(engine) = (struct counts){.any = true};
    }
    return tile_serves(out, sight);
}

bool counts_shown(const struct sight *sight, const struct counts_sort *sort) {
    struct engine *engine = sight->engine;
    struct object_view view; /* too large to be zeroed for each sort */
    if (revocation_hides(engine, sort->node_id, sort->seq) || owed_is_copy(engine, sort->cursor)) return false;
    view.head = (struct page_head){.cursor = sort->cursor, .seq = sort->seq, .arrived_ms = sort->arrived_ms};
    memcpy(view.head.node_id, sort->node_id, NODE_ID_BYTES);
    memcpy(view.head.agency_id, engine->agency_id, AGENCY_ID_BYTES);
    view.cursor = sort->cursor;
    view.author = engine->agency_id;
    view.via = NULL;
    view.item.type = sort->type;
    view.item.tlp = sort->tlp;
    view.item.marks = sort->marks;
    view.item.id = view.item.text = bytes_of_text("");
    view.item.modified_ms = view.item.valid_until_ms = 0;
    view.item.observable_count = view.item.observables_unknown = 0;
    view.item.revoked = false;
    return sight_allows(sight, &view);
}
