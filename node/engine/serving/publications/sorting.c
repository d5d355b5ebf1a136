#include "node/engine/serving/publications/sorting.h"

#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/base/memory/address.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/serving/publications/counts.h"
#include "node/engine/serving/publications/parts.h"
#include "node/engine/serving/query/plan.h"
#include "node/engine/holdings/recall/receipts/recalled.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/comment.h"
#include "node/formats/stix/subject.h"
#include "node/formats/text/input.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TURN_ITEMS  4096
#define SKIPPED_MAX 1024  /* pages that one call passes over */
#define FULL_ITEMS  200   /* a block with fewer items is taken for the last of its publication */
#define FOLLOWS_MS  10000 /* the most time between two blocks of a run */
#define ROUGH_PARTS 10000 /* of a list, after which a rough sorting reads only its last page, where a report would be */
#define ROWS_MAX    (1u << 20)

void sorting_free(struct sorting *sorting) {
    for (size_t i = 0; i < sorting->run_count; i++) inflight_free(&sorting->runs[i].named);
    free(sorting->runs);
    free(sorting->rows);
    hashtable_free(&sorting->by_id);
    buf_free(&sorting->members);
    buf_free(&sorting->kept);
    additions_free(&sorting->additions);
    *sorting = (struct sorting){0};
}

/* --- rows --- */

static size_t row_new(struct sorting *sorting, struct row row) {
    struct row *grown =
        sorting->count < ROWS_MAX ? array_room(sorting->rows, sorting->count, &sorting->capacity, sizeof *grown) : NULL;
    if (!grown) return 0;
    sorting->rows = grown;
    grown[sorting->count++] = row;
    return sorting->count;
}

struct row *sorting_row(struct sorting *sorting, uint64_t id) {
    const uint64_t hash = id ^ id << 32;
    size_t index;
    for (const void *at = NULL; hashtable_index_next(&sorting->by_id, hash, &at, &index);)
        if (sorting->rows[index].id == id) return &sorting->rows[index];
    const size_t number = row_new(sorting, (struct row){.id = id});
    return number != 0 && hashtable_index_add(&sorting->by_id, hash, number - 1) ? &sorting->rows[number - 1] : NULL;
}

static void type_add(struct row *row, struct row_type more) {
    struct row_type *each = row->types;
    while (each < row->types + ROW_TYPES_MAX && each->count > 0 && each->type != more.type) each++;
    if (each < row->types + ROW_TYPES_MAX && more.count > 0) *each = (struct row_type){each->count + more.count, more.type};
}

/* Types beyond the limits count among the parts only. */
static struct row_type type_of(struct sorting *sorting, struct bytes type) {
    uint8_t at = 0;
    while (at < sorting->type_count && !bytes_equal_text(type, sorting->types[at])) at++;
    if (at == sorting->type_count && at < SORTING_TYPES_MAX && !memchr(type.data, 0, type.size))
        memcpy(sorting->types[sorting->type_count++], type.data, type.size);
    return (struct row_type){at < sorting->type_count, at};
}

static void row_join(struct row *row, const struct row *more) {
    if (row->parts == 0) row->first = more->first;
    if (row->parts == 0 || more->title_rank > row->title_rank) {
        row->title = more->title;
        row->title_rank = more->title_rank;
    }
    row->parts += more->parts;
    row->shared += more->shared;
    row->tlp = tlp_stricter(row->tlp, more->tlp);
    row->matches |= more->matches;
    for (size_t i = 0; i < ROW_TYPES_MAX; i++) type_add(row, more->types[i]);
}

static struct row row_of_object(struct sorting *sorting, const struct object_view *view) {
    const bool matches =
        !sorting->words || words_take(sorting->words, &view->item) ||
        (!sorting->own && words_within(sorting->words, bytes_of_text(engine_agency_name(sorting->engine, view->author))));
    return (struct row){.first = view->cursor,
                        .parts = 1,
                        .title = view->cursor,
                        .title_rank = counts_title_rank(&view->item),
                        .tlp = view->item.tlp,
                        .matches = matches,
                        .types = {type_of(sorting, view->item.type)}};
}

static void member_add(struct sorting *sorting, size_t row, const struct row *object) {
    row_join(&sorting->rows[row - 1], object);
    if (sorting->single) buf_put_raw(&sorting->members, &(struct member){object->first, row, object->tlp}, sizeof(struct member));
}

/* --- runs --- */

/* Does block `seq` of the node belong to the run of the one before it? */
static bool block_follows(struct engine *engine, const uint8_t *node_id, uint64_t seq) {
    uint64_t cursor;
    uint32_t items;
    if (seq < 2 || !store_block(engine->store, node_id, seq - 1, &cursor, &items) || items < FULL_ITEMS) return false;
    if (!store_block(engine->store, node_id, seq, &cursor, &items)) return false;
    return object_written_ms(engine, node_id, seq, UINT64_MAX) - object_written_ms(engine, node_id, seq - 1, 0) <= FOLLOWS_MS;
}

/* The blocks of this page's run, and the cursors around them. Blocks may arrive in any order. */
static struct run run_around(struct engine *engine, const struct page_head *head) {
    struct run run = {.first_seq = head->seq, .last_seq = head->seq, .first = head->cursor, .end = head->cursor + head->item_count};
    memcpy(run.node_id, head->node_id, NODE_ID_BYTES);
    while (block_follows(engine, run.node_id, run.first_seq)) run.first_seq--;
    while (block_follows(engine, run.node_id, run.last_seq + 1)) run.last_seq++;
    for (uint64_t seq = run.first_seq, cursor; seq <= run.last_seq; seq++) {
        uint32_t items;
        if (!store_block(engine->store, run.node_id, seq, &cursor, &items)) continue;
        if (cursor < run.first) run.first = cursor;
        if (cursor + items > run.end) run.end = cursor + items;
    }
    return run;
}

static void run_close(struct sorting *sorting, size_t at) {
    struct run *run = &sorting->runs[at];
    struct member *members = (struct member *)(void *)sorting->members.data;
    if (run->tail != 0) {
        row_join(&sorting->rows[run->row - 1], &sorting->rows[run->tail - 1]);
        sorting->rows[run->tail - 1].parts = 0;
        for (size_t i = 0; i < sorting->members.size / sizeof *members; i++)
            if (members[i].row == run->tail) members[i].row = run->row;
    }
    inflight_free(&run->named);
    *run = sorting->runs[--sorting->run_count];
}

static struct run *run_open(const struct sorting *sorting, const struct page_head *head) {
    for (struct run *run = sorting->runs; run < sorting->runs + sorting->run_count; run++)
        if (memcmp(run->node_id, head->node_id, NODE_ID_BYTES) == 0 && head->seq >= run->first_seq && head->seq <= run->last_seq)
            return run;
    return NULL;
}

/* The run of this page. Null: it begins outside the range, or memory ran out. */
static struct run *run_of(struct sorting *sorting, const struct page_head *head) {
    struct engine *engine = sorting->engine;
    for (size_t i = sorting->run_count; i-- > 0;)
        if (sorting->runs[i].end <= head->cursor) run_close(sorting, i);
    struct run *run = run_open(sorting, head);
    if (run) return run->wanted ? run : NULL;
    if (!(run = array_room(sorting->runs, sorting->run_count, &sorting->run_capacity, sizeof *run))) {
        sorting->members.failed = true;
        return NULL;
    }
    sorting->runs = run;
    run += sorting->run_count++;
    *run = run_around(engine, head);
    run->wanted = run->first >= sorting->from && run->first < sorting->until;
    random_bytes(&engine->random, run->named.key, sizeof run->named.key);
    return run->wanted ? run : NULL;
}

static void named_add(void *context, struct bytes id, enum reference_kind kind) {
    struct inflight *named = context;
    if (kind == REFERENCE_PROPERTY) (void)inflight_add(named, inflight_mark_of(named, id));
}

/* The mark of the object's MISP event; 0: none. Most runs have no events, and only one object of each page is read to know. */
static uint64_t event_of(struct run *run, const struct object_view *view) {
    uint8_t room[UUID_CHARS];
    if (!run->events && view->cursor != view->head.cursor && run->row != 0) return 0;
    const struct bytes uuid = jsonpick_string(view->item.text, "extensions." MISP_EXTENSION ".event.uuid", room, sizeof room);
    run->events |= uuid.size > 0;
    return uuid.size > 0 ? inflight_mark_of(&run->named, uuid) : 0;
}

/* The row that an object of the run belongs to; 0: out of memory. */
static size_t run_row(struct sorting *sorting, struct run *run, const struct object_view *view) {
    const struct row empty = {.run = run->first, .time_ms = view->head.arrived_ms};
    const uint64_t event = event_of(run, view), mark = inflight_mark_of(&run->named, view->item.id);
    const bool report = event == 0 && subject_class_of(view->item.type) == SUBJECT_REPORT;
    const bool named = inflight_has(&run->named, mark);
    if (run->row == 0) run->row = row_new(sorting, empty);
    if (run->row == 0 || named || (event != 0 && event == run->cover)) return run->row;
    if (!report && event == 0 && run->covered && run->tail == 0) run->tail = row_new(sorting, empty);
    if (!report && event == 0) return run->covered ? run->tail : run->row;
    if (run->covered) run->row = run->tail != 0 ? run->tail : row_new(sorting, empty);
    run->tail = 0;
    run->covered = true;
    run->cover = event;
    inflight_clear(&run->named);
    if (report && references_each(view->item.text, named_add, &run->named) != OK) inflight_clear(&run->named);
    return run->row;
}

/* --- the walk --- */

/* The standing publications of an own object, each once. Returns their number. */
static size_t standing_each(struct engine *engine, const struct item *item, struct buf *out) {
    struct finding_head head;
    const bool findings = finding_head_pick(&head, item);
    const struct inclusion said = {.id = head.notification};
    const struct inclusions found = findings ? (struct inclusions){&said, 1} : register_of_object(engine, item->id);
    buf_clear(out);
    for (size_t i = 0; i < found.count; i++) {
        const struct registered *row = register_find(engine, found.list[i].id, NULL);
        size_t before = 0;
        while (found.list[before].id != found.list[i].id) before++;
        if (row && row->recalled_ms == 0 && before == i) buf_put_u64(out, row->id);
    }
    return out->size / 8;
}

/* Does the object count here? An own one counts where its node first sent the current form: under 0.3.0 a sibling also got the
   history for a new member, which joins several publications in one block. */
static bool is_placed(const struct sight *sight, const struct object_view *view) {
    if (!agency_is_own(sight->engine, view->author)) return sight_shows(sight, view);
    const struct stored_versions stored = stored_rivals(sight->engine, view->item.id);
    const struct stored_version *current = stored_current(stored, view->author), *first = current;
    if (!current || stored.err != OK) return sight_shows(sight, view);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (each->shown && !each->version.passed_on && each->form == current->form && each->seq < first->seq &&
            memcmp(each->node_id, current->node_id, NODE_ID_BYTES) == 0)
            first = each;
    return first->cursor == view->cursor && sight_allows(sight, view);
}

struct joining {
    struct sorting *sorting;
    struct run *run;
    const struct object_view *home;
    size_t row; /* 0: it has none yet */
};

static void addition_join(void *context, const struct object_view *view) {
    struct joining *joining = context;
    const struct row object = row_of_object(joining->sorting, view);
    if (joining->row == 0) joining->row = run_row(joining->sorting, joining->run, joining->home);
    if (joining->row != 0) member_add(joining->sorting, joining->row, &object);
    joining->sorting->members.failed |= joining->row == 0;
}

/* A partner's object stands in its run, together with what was added to it. An addition stands only there. */
static enum err received_take(struct sorting *sorting, const struct sight *sight, const struct object_view *view) {
    struct joining joining = {sorting, run_of(sorting, &view->head), view, 0};
    if (!joining.run) return OK;
    const bool shown = sight_shows(sight, view);
    sorting->hidden |= !shown && !sight_allows(sight, view);
    if (shown && !(additions_have(&sorting->additions, view->cursor) && addition_home(sight, view) != 0))
        addition_join(&joining, view);
    additions_each(&sorting->additions, sight, view, addition_join, &joining);
    return OK;
}

/* The strictest label under which the readers of an own publication have the object. The current version may be another
   publication's. */
static enum tlp label_at_readers(struct engine *engine, uint64_t id, const struct object_view *view) {
    const struct stored_versions stored = stored_rivals(engine, view->item.id);
    struct publication_head head;
    enum tlp tlp = TLP_NONE;
    bool several = false;
    for (size_t i = 0; i < stored.count; i++) several |= stored.list[i].shown && stored.list[i].version.tlp != view->item.tlp;
    if (!several || !register_find(engine, id, &head)) return view->item.tlp;
    for (size_t at = 0; at + REGISTER_READER_BYTES <= head.readers.size; at += REGISTER_READER_BYTES) {
        const struct stored_version *held = holders_version_at(engine, stored, head.readers.data + at);
        if (held) tlp = tlp_stricter(tlp, held->version.tlp);
    }
    return tlp != TLP_NONE ? tlp : view->item.tlp;
}

/* Call for an object that stands in other publications than the wanted one. */
static void kept_note(struct sorting *sorting, const struct sight *sight, const struct object_view *view) {
    const struct registered *row = register_find(sorting->engine, sorting->only, NULL);
    if (!row || row->recalled_ms == 0) return;
    const uint64_t mark = recalled_mark(sorting->engine, NULL, view->item.id), cursor = view->cursor;
    if (!register_includes(sorting->engine, sorting->only, mark) || !sight_shows(sight, view)) return;
    buf_put_u64(&sorting->kept, mark);
    buf_put_u64(&sorting->kept, cursor);
}

/* Findings have too many words for the index, so every plan leads through them. This saves parsing them. */
static bool of_other_notification(const struct sorting *sorting, const struct item *item) {
    char hex[17];
    if (!sorting->single || !finding_part_is(item)) return false;
    snprintf(hex, sizeof hex, "%016" PRIx64, sorting->only);
    return !jsonpick_may_have(item->text, bytes_of_text(hex));
}

static enum err object_take(struct sorting *sorting, const struct sight *sight, const struct object_view *view, struct buf *ids) {
    if (of_other_notification(sorting, &view->item)) return OK;
    const size_t count = sorting->own ? standing_each(sorting->engine, &view->item, ids) : 0;
    if (count == 0 && (comment_is(&view->item) || finding_part_is(&view->item))) return OK;
    if (!sorting->own) return received_take(sorting, sight, view);
    bool wanted = count == 0 ? sorting->only == 0 : !sorting->single;
    for (size_t i = 0; i < count; i++) wanted |= get_be64(ids->data + 8 * i) == sorting->only;
    struct run *run = wanted && count == 0 ? run_of(sorting, &view->head) : NULL;
    if (!wanted && count > 0 && sorting->only != 0) kept_note(sorting, sight, view);
    if (!wanted || (count == 0 && !run)) return OK;
    const bool shown = count == 0 ? is_placed(sight, view) : sight_shows(sight, view);
    sorting->hidden |= !shown && !sight_allows(sight, view);
    if (!shown) return OK;
    struct row object = row_of_object(sorting, view);
    object.shared = count > 1;
    for (size_t i = 0; i < count; i++) {
        const uint64_t id = get_be64(ids->data + 8 * i);
        if (sorting->single && id != sorting->only) continue;
        const struct row *row = sorting_row(sorting, id);
        if (!row) return ERR_MEMORY;
        object.tlp = label_at_readers(sorting->engine, id, view);
        member_add(sorting, (size_t)(row - sorting->rows) + 1, &object);
    }
    const size_t row = run ? run_row(sorting, run, view) : 0;
    if (row != 0) member_add(sorting, row, &object);
    return run && row == 0 ? ERR_MEMORY : OK;
}

/* Is the page of a received run that was met before, and of which no more has to be read? */
static bool page_spared(const struct sorting *sorting, const struct page_head *head) {
    const struct run *run = sorting->own ? NULL : run_open(sorting, head);
    if (!run || !run->wanted) return run != NULL;
    if (!sorting->rough || run->row == 0 || run->covered || run->events || head->cursor + head->item_count >= run->end)
        return false;
    struct row *row = &sorting->rows[run->row - 1];
    row->rough = row->parts >= ROUGH_PARTS;
    return row->rough;
}

/* Passes over the pages of the other side, and beyond the range over those of no open run. */
static uint64_t pages_skip(void *context, uint64_t cursor) {
    const struct sorting *sorting = context;
    struct page_head head;
    uint64_t end = sorting->until;
    for (size_t i = 0; i < sorting->run_count; i++)
        if (sorting->runs[i].wanted && sorting->runs[i].end > end) end = sorting->runs[i].end;
    for (size_t i = 0; i < SKIPPED_MAX && store_page_head(sorting->engine->store, cursor, &head) == OK; i++) {
        if (head.cursor >= end) return store_cursor_end(sorting->engine->store);
        /* Own pages also have the lists that the agency keeps for itself, whose objects are their source's. */
        const bool lists = !sorting->own && memory_count(sorting->engine, FACT_LIST) > 0;
        if ((lists || agency_is_own(sorting->engine, head.agency_id) == sorting->own) &&
            (head.cursor < sorting->until || run_open(sorting, &head)) && !page_spared(sorting, &head))
            break;
        cursor = head.cursor + head.item_count;
    }
    return cursor;
}

/* The marks of all that the one wanted publication may have. Empty: the whole range has to be read. */
static void marks_put(struct buf *out, const struct sorting *sorting) {
    const struct registered *row = sorting->only != 0 ? register_find(sorting->engine, sorting->only, NULL) : NULL;
    if (sorting->only == 0 || (row && row->parts > REGISTER_LISTED_MAX)) return;
    buf_put_raw(out, &sorting->only, sizeof sorting->only);
    if (row) buf_put(out, bytes_of_buf(&row->listed));
    if (out->failed) buf_free(out);
}

/* Adds the sorts that begin before the cursor, in their order among the odd objects. */
static enum err sorts_take(struct sorting *sorting, const struct sight *sight, struct pack_reader *sorts, uint64_t before) {
    struct counts_sort sort;
    for (struct pack_reader next = *sorts; next.cursor.left > 0 && schema_next(&sort, counts_sort_schema(), &next); *sorts = next) {
        if (sort.cursor >= before) break;
        if (!counts_shown(sight, &sort)) continue;
        struct row *row = sorting_row(sorting, sort.publication);
        struct row_type type = type_of(sorting, sort.type);
        if (!row) return ERR_MEMORY;
        type.count *= (uint32_t)sort.count;
        row_join(row, &(struct row){.first = sort.cursor,
                                    .parts = sort.count,
                                    .title = sort.cursor,
                                    .title_rank = sort.title_rank,
                                    .tlp = sort.tlp,
                                    .matches = true,
                                    .types = {type}});
    }
    return OK;
}

/* Takes the objects of the walk, and ends it. */
static enum err objects_take(struct sorting *sorting, const struct sight *sight, struct walk *walk, struct pack_reader sorts) {
    struct object_view view;
    SCOPED struct buf ids = {0};
    enum err err = OK;
    while (err == OK && walk_next(walk, &view)) {
        err = sorts_take(sorting, sight, &sorts, view.cursor);
        if (err == OK && agency_is_own(sorting->engine, view.author) == sorting->own && !(sorting->own && view.via))
            err = object_take(sorting, sight, &view, &ids);
    }
    const enum err read = walk_end(walk);
    if (err == OK) err = sorts_take(sorting, sight, &sorts, UINT64_MAX);
    return err != OK ? err : ids.failed ? ERR_MEMORY : read;
}

/* Takes the next tiles by their counts, until a turn's work is done or one has none. False: not even the first has. */
static bool tiles_take(struct sorting *sorting, const struct sight *sight, enum err *err) {
    SCOPED struct buf room = {0}, odd = {0};
    struct counts_tile tile;
    const uint64_t after = sorting->after;
    bool made = false;
    for (size_t work = 0; *err == OK && work < TURN_ITEMS && !made; work += 1 + tile.odd.count + tile.sorts.count / 4) {
        const uint64_t first = sorting->after > 0 ? sorting->after + 1 : 0;
        if (first % COUNTS_TILE != 0 || !counts_get(&tile, &room, &made, sight, first / COUNTS_TILE)) break;
        buf_clear(&odd);
        for (struct pack_reader each = pack_reader_of(tile.odd.values); each.cursor.left > 0 && !each.cursor.failed;)
            buf_put_raw(&odd, &(uint64_t){pack_read_uint(&each)}, sizeof(uint64_t));
        const struct found among = {(uint64_t *)(void *)odd.data, odd.size / sizeof(uint64_t)};
        struct walk walk = {.engine = sight->engine, .depth = WALK_OBJECTS, .among = &among, .past_damage = true};
        *err = odd.failed ? ERR_MEMORY : objects_take(sorting, sight, &walk, pack_reader_of(tile.sorts.values));
        sorting->after = tile.end - 1;
    }
    return sorting->after != after;
}

/* `before`: 0, or where the turn ends at the latest. */
static enum err pages_take(struct sorting *sorting, const struct sight *sight, uint64_t before) {
    struct walk walk = {.engine = sight->engine,
                        .depth = WALK_OBJECTS,
                        .after = sorting->after,
                        .before = before,
                        .past_damage = true,
                        .items_max = TURN_ITEMS,
                        .skip = pages_skip,
                        .context = sorting};
    SCOPED struct buf marks = {0};
    marks_put(&marks, sorting);
    struct plan plan = {.side = sorting->own ? TEXT_INDEX_OWN : TEXT_INDEX_OTHERS,
                        .marks = (const uint64_t *)(const void *)marks.data,
                        .mark_count = marks.size / sizeof(uint64_t)};
    plan_walk(&plan, &walk);
    const enum err err = objects_take(sorting, sight, &walk, pack_reader_of(bytes_of(NULL, 0)));
    plan_free(&plan);
    sorting->done = walk.done && before == 0;
    sorting->after = walk.done && before != 0 ? before - 1 : walk.after;
    return err;
}

enum err sorting_turn(struct sorting *sorting, struct engine *engine, const struct principal *principal) {
    struct sight sight;
    enum err err = sorting->own ? register_open(engine) : additions_load(&sorting->additions, engine);
    if (err != OK) return err;
    sorting->engine = engine;
    sight_of_person(&sight, engine, principal);
    const bool counted = sorting->own && !sorting->single && !sorting->words;
    const uint64_t tile_end = ((sorting->after + 1) / COUNTS_TILE + 1) * COUNTS_TILE;
    if (!counted || !tiles_take(sorting, &sight, &err))
        err = pages_take(sorting, &sight, counted && tile_end < sorting->until ? tile_end : 0);
    while (sorting->done && sorting->run_count > 0) run_close(sorting, 0);
    return err == OK && (sorting->members.failed || sorting->kept.failed) ? ERR_MEMORY : err;
}

void sorting_all(struct sorting *sorting, bool own, uint64_t from, uint64_t until) {
    sorting->own = own;
    sorting->from = from;
    sorting->until = until;
    sorting->after = from > 0 ? from - 1 : 0;
    sorting->done = false;
}

/* --- one publication --- */

/* The current version of the object that the principal sees, this agency's before any other. */
static enum err object_find(struct engine *engine, const struct principal *principal, struct bytes id, const uint8_t *author,
                            struct object_view *out) {
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS};
    struct sight sight;
    uint64_t cursor = 0;
    sight_of_person(&sight, engine, principal);
    walk_find(&walk, found_id(id));
    while (walk_next(&walk, out)) {
        const bool meant =
            author ? memcmp(author, out->author, AGENCY_ID_BYTES) == 0 : cursor == 0 || agency_is_own(engine, out->author);
        if (meant && bytes_equal(out->item.id, id) && is_placed(&sight, out)) cursor = out->cursor;
    }
    const enum err err = walk_end(&walk);
    return err != OK ? err : cursor == 0 ? ERR_NOT_FOUND : object_view_at(engine, out, cursor);
}

/* The newest publication of an own object that the principal may know of, a standing one before any other; 0: none. */
static uint64_t newest_of(struct engine *engine, const struct principal *principal, struct bytes id, bool stored) {
    const struct inclusions found = register_of_object(engine, id);
    uint64_t best = 0, best_rank = 0;
    for (size_t i = 0; i < found.count; i++) {
        struct publication_head head;
        const struct registered *row = register_find(engine, found.list[i].id, &head);
        if (!row || (stored ? row->recalled_ms != 0 : !secrecy_shown(engine, principal, &head.source))) continue;
        const uint64_t rank = head.time_ms | (uint64_t)(row->recalled_ms == 0) << 63;
        if (rank > best_rank) best = row->id;
        if (rank > best_rank) best_rank = rank;
    }
    return best;
}

/* The cursor at which the run begins in whose row the object stands. Views end. */
static uint64_t home_run(struct engine *engine, const struct principal *principal, const struct object_view *view) {
    struct page_head head = view->head;
    struct sight sight;
    sight_of_person(&sight, engine, principal);
    const uint64_t home = agency_is_own(engine, view->author) ? 0 : addition_home(&sight, view);
    if (home != 0 && store_page_head(engine->store, home, &head) != OK) head = view->head;
    return run_around(engine, &head).first;
}

struct whereabouts sorting_whereabouts(struct engine *engine, const struct object_view *view) {
    uint8_t block[NODE_ID_BYTES + 8], hash[HASH_BYTES];
    const struct page_head head = view->head;
    const uint64_t id = register_open(engine) == OK ? newest_of(engine, NULL, view->item.id, true) : 0;
    if (id != 0) return (struct whereabouts){id, true};
    memcpy(block, head.node_id, NODE_ID_BYTES);
    put_be64(block + NODE_ID_BYTES, run_around(engine, &head).first_seq);
    hash_of(hash, "comity-run", bytes_of(block, sizeof block), bytes_of(NULL, 0));
    return (struct whereabouts){get_be64(hash) | 1, false};
}

enum err sorting_one(struct sorting *sorting, struct engine *engine, struct client *client, struct bytes name,
                     struct bytes author) {
    uint8_t author_id[AGENCY_ID_BYTES];
    struct object_view view;
    const bool known = author.size == 0 || recipients_id(engine, author, author_id);
    const bool ours = author.size == 0 || (known && agency_is_own(engine, author_id));
    enum err err = register_open(engine);
    if (err != OK) return err;
    sorting->single = true;
    sorting->only = register_id_read(name);
    err = sorting->only != 0 || !known ? ERR_NOT_FOUND
                                       : object_find(engine, &client->principal, name, author.size ? author_id : NULL, &view);
    if (err != OK && err != ERR_NOT_FOUND) return err;
    const bool own = err == OK ? agency_is_own(engine, view.author) : ours;
    struct finding_head findings;
    if (own && err == OK && finding_head_pick(&findings, &view.item)) sorting->only = findings.notification;
    if (own && sorting->only == 0) sorting->only = newest_of(engine, &client->principal, name, err == OK);
    if (sorting->only != 0) {
        sorting_all(sorting, true, 0, store_cursor_end(engine->store));
    } else if (err == OK) {
        sorting->wanted = view.cursor;
        const uint64_t first = home_run(engine, &client->principal, &view);
        sorting_all(sorting, own, first, first + 1);
    } else {
        sorting->done = true;
    }
    return OK;
}

const struct row *sorting_found(struct sorting *sorting, struct engine *engine, const struct principal *principal) {
    struct member *members = (struct member *)(void *)sorting->members.data;
    const size_t count = sorting->members.size / sizeof *members;
    struct publication_head head;
    size_t row = 0, kept = 0;
    if (sorting->only != 0) {
        const bool shown =
            register_find(engine, sorting->only, &head) && (count > 0 || secrecy_shown(engine, principal, &head.source));
        return shown ? sorting_row(sorting, sorting->only) : NULL;
    }
    for (size_t i = 0; i < count; i++)
        if (members[i].cursor == sorting->wanted) row = members[i].row;
    for (size_t i = 0; i < count; i++)
        if (members[i].row == row) members[kept++] = members[i];
    sorting->members.size = kept * sizeof *members;
    return row != 0 ? &sorting->rows[row - 1] : NULL;
}

static void reader_add(const struct engine *engine, struct buf *readers, const uint8_t *agency_id) {
    for (size_t at = 0; at < readers->size; at += REGISTER_READER_BYTES)
        if (memcmp(readers->data + at, agency_id, REGISTER_READER_BYTES) == 0) return;
    if (memcmp(agency_id, engine->agency_id, REGISTER_READER_BYTES) != 0) buf_put_raw(readers, agency_id, REGISTER_READER_BYTES);
}

bool sorting_head(struct engine *engine, const struct row *row, struct publication_head *head, struct buf *readers) {
    struct object_view view;
    struct marks marks;
    if (row->id != 0) return register_find(engine, row->id, head) != NULL;
    if (object_view_at(engine, &view, row->first) != OK || marks_decode(&marks, view.item.marks) != OK) return false;
    *head = (struct publication_head){.time_ms = row->time_ms, .last_count = row->parts, .first_ms = row->time_ms};
    if (marks.group.size == HASH_BYTES) memcpy(head->group_id, marks.group.data, HASH_BYTES);
    const struct addressed *block = address_of(engine, view.head.node_id, view.head.seq);
    head->everybody = block->address.everybody || owed_has(engine, OWED_EVERYBODY, row->first);
    head->others = !block->has_readers;
    buf_clear(readers);
    for (size_t i = 0; i < block->readers.count; i++) reader_add(engine, readers, block->readers.list[i].agency_id);
    for (size_t at = 0; at + 8 <= block->address.away.size; at += 8) reader_add(engine, readers, block->address.away.data + at);
    parts_readers_set(head, readers);
    return true;
}
