#include "node/engine/holdings/recall/holds/standing_holds.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/base/ledger/subject_rules.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/filter/filter.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/values/within.h"

#include <stdlib.h>
#include <sys/param.h>

#define TURN_ITEMS  512
#define TURN_BYTES  (4u << 20)
#define PLACE_ITEMS 4096 /* without anything to keep, the place is written once in so many items */

enum { IN_FORCE = 1, RELEASED = 2 };

SCHEMA(standing_hold, IS(1), UINT(scope, HOLD_FILTER, HOLD_SUBJECT), STR(what, 1, STANDING_WHAT_BYTES_MAX),
       FIXED_OR_EMPTY(group_id), STR(order, 1, HOLD_ORDER_BYTES_MAX), STR(by, 0, PRINCIPAL_TEXT_BYTES), UINT(since_ms),
       BIN(request, 0, 16), NAMES(objects, 1, ITEM_ID_BYTES_MAX));

/* --- the holds in force --- */

const char *standing_hold_name(char out[static STANDING_NAME_BYTES], const uint8_t id[static STANDING_ID_BYTES]) {
    memcpy(out, STANDING_PREFIX, sizeof STANDING_PREFIX);
    hex_encode(out + strlen(STANDING_PREFIX), bytes_of(id, STANDING_ID_BYTES));
    return out;
}

static struct standing_row *row_find(const struct engine *engine, const uint8_t *id) {
    const struct standing_holds *holds = standing_holds_of(engine);
    for (size_t i = 0; i < holds->count; i++)
        if (memcmp(holds->rows[i].id, id, STANDING_ID_BYTES) == 0) return &holds->rows[i];
    return NULL;
}

const struct standing_row *standing_hold_find(const struct engine *engine, const uint8_t id[static STANDING_ID_BYTES]) {
    return row_find(engine, id);
}

void standing_hold_place_keep(struct store_batch *batch, struct standing_row *row) {
    if (row->failure != OK) return; /* so the next start tries again */
    row->kept_at = row->objects.err == OK ? row->objects.after : row->objects.missed - 1;
    rows_put_numbers(batch, ROW_KEY(ROW_HOLD_AT, row->id), (uint64_t[]){row->kept_at, row->records}, 2);
}

static void row_free(struct standing_row *row) {
    filter_free(row->filter);
    buf_free(&row->value);
}

static enum err row_read(struct standing_row *row, struct bytes value) {
    struct filter_problem problem;
    buf_put(&row->value, bytes_of(value.data + 1, value.size - 1));
    if (row->value.failed) return ERR_MEMORY;
    if (!standing_hold_read(&row->hold, bytes_of_buf(&row->value))) return ERR_FORMAT;
    return row->hold.scope == HOLD_FILTER ? filter_parse(&row->filter, row->hold.what, &problem) : OK;
}

static enum err fact_take(struct engine *engine, const struct memory_fact *fact) {
    struct standing_holds *holds = standing_holds_of(engine);
    struct standing_row row = {0};
    uint64_t place[2] = {0};
    if (fact->key.size != STANDING_ID_BYTES || fact->value.size == 0) return OK;
    struct standing_row *known = row_find(engine, fact->key.data);
    if (fact->value.data[0] == RELEASED) {
        holds->ended = true;
        if (known) row_free(known);
        if (known) *known = holds->rows[--holds->count];
    }
    if (known || fact->value.data[0] != IN_FORCE) return OK;
    memcpy(row.id, fact->key.data, STANDING_ID_BYTES);
    /* A hold whose place cannot be read looks at all objects again. */
    if (rows_get_numbers(engine->store, ROW_KEY(ROW_HOLD_AT, row.id), place, 2, NULL) != OK) place[0] = place[1] = 0;
    row.kept_at = row.objects.after = place[0];
    row.records = place[1];
    enum err err = row_read(&row, fact->value);
    struct standing_row *grown = err == OK ? array_room(holds->rows, holds->count, &holds->capacity, sizeof *grown) : NULL;
    if (grown) (holds->rows = grown)[holds->count++] = row;
    if (!grown) row_free(&row);
    return err == OK && !grown ? ERR_MEMORY : err;
}

static bool fact_visit(void *engine, const struct memory_fact *fact) {
    const enum err err = fact_take(engine, fact);
    if (err == ERR_MEMORY) engine_fail(engine, "out of memory for a standing hold");
    if (err != OK) engine_notice(engine, "a standing hold of another node cannot be applied here: %s", err_text(err));
    return true;
}

void standing_holds_learned(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    (void)batch;
    (void)fact_visit(engine, fact);
}

static enum err fact_put(struct engine *engine, const uint8_t *id, struct bytes value) {
    const struct memory_fact fact = {.kind = FACT_STANDING_HOLD, .key = bytes_of(id, STANDING_ID_BYTES), .value = value};
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = memory_put(engine, batch, &fact);
    if (err == OK) err = fact_take(engine, &fact);
    store_commit(engine->store, batch, 0);
    engine_settle(engine);
    return err;
}

static bool same_hold(const struct standing_hold *one, const struct standing_hold *other) {
    return one->scope == other->scope && bytes_equal(one->what, other->what) && bytes_equal(one->order, other->order) &&
           bytes_equal(one->request, other->request) && memcmp(one->group_id, other->group_id, HASH_BYTES) == 0;
}

enum err standing_hold_add(struct engine *engine, const struct standing_hold *hold, uint8_t id[static STANDING_ID_BYTES]) {
    const struct standing_holds *holds = standing_holds_of(engine);
    struct standing_row tried = {0};
    SCOPED struct buf value = {0};
    for (size_t i = 0; i < holds->count; i++) {
        memcpy(id, holds->rows[i].id, STANDING_ID_BYTES);
        if (same_hold(&holds->rows[i].hold, hold)) return OK;
    }
    random_bytes(&engine->random, id, STANDING_ID_BYTES);
    buf_put_u8(&value, IN_FORCE);
    enum err err = holds->count < STANDING_HOLDS_MAX ? standing_hold_write(&value, hold) : ERR_FULL;
    if (err == OK) err = row_read(&tried, bytes_of_buf(&value));
    if (err == OK) err = fact_put(engine, id, bytes_of_buf(&value));
    row_free(&tried);
    return err;
}

enum err standing_hold_release(struct engine *engine, const uint8_t id[static STANDING_ID_BYTES]) {
    uint8_t copy[STANDING_ID_BYTES];
    memcpy(copy, id, sizeof copy);
    return fact_put(engine, copy, bytes_of(&(uint8_t){RELEASED}, 1));
}

/* --- what a hold covers --- */

/* The value, what lies inside it or is about it, and a person of the same name unless the date of birth differs. What hit/no-hit
   would take for the subject is kept too: evidence that is lost cannot be looked at again. */
static bool has_subject(const struct item *item, struct bytes subject) {
    struct subject_meanings meanings = {0};
    struct person_wanted wanted;
    SCOPED struct buf scratch = {0};
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    bool has = bytes_equal(about_text(item, room), subject);
    if (subject_meanings_guess(&meanings, subject))
        for (size_t i = 0; i < meanings.count; i++)
            has |= ledger_asked_tells(item, meanings.list[i]) || within_item(item, meanings.list[i]);
    arena_free(&meanings.arena);
    if (has) return true;
    person_wanted_of(&wanted, subject);
    const struct particular_match match = ledger_match(&wanted, item, &scratch);
    if (match.closeness == PERSON_NO_COUNTRY || (match.closeness != PERSON_ABSENT && match.birth == BIRTH_SAME)) return true;
    return match.closeness >= PERSON_SAME_WORDS && match.birth != BIRTH_DIFFERS;
}

static bool covers(struct engine *engine, const struct standing_row *row, struct filter_subject *subject) {
    const struct standing_hold *hold = &row->hold;
    struct pack_reader ids = pack_reader_of(hold->objects.values);
    struct marks marks;
    for (uint32_t i = 0; i < hold->objects.count; i++)
        if (bytes_equal(pack_read_str(&ids), subject->item->id)) return true;
    if (marks_decode(&marks, subject->item->marks) != OK) marks = (struct marks){0};
    const struct group_known *group = marks.group.size == HASH_BYTES ? groups_find(engine, marks.group.data) : NULL;
    subject->group = group ? bytes_of_text(group_name(group)) : bytes_of(NULL, 0);
    subject->now_ms = engine_wall_ms(engine);
    switch (hold->scope) {
    case HOLD_FILTER: return filter_takes(row->filter, subject);
    case HOLD_GROUP: return bytes_equal(marks.group, bytes_of(hold->group_id, HASH_BYTES));
    case HOLD_CASE: return bytes_equal(marks.case_ref, hold->what);
    case HOLD_SUBJECT: return has_subject(subject->item, hold->what);
    }
    return false;
}

void standing_hold_look(struct engine *engine, struct store_batch *batch, struct standing_row *row, struct filter_subject *subject,
                        uint64_t cursor) {
    SCOPED struct buf parts = {0};
    if (statement_is(subject->item->type) || !covers(engine, row, subject)) return;
    const uint32_t count = file_object_parts(&parts, subject->item);
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&parts));
    const struct bytes in_case = cursor == 0 && row->hold.scope == HOLD_CASE ? row->hold.what : bytes_of(NULL, 0);
    char room[ITEM_ID_BYTES_MAX + 1];
    enum err err =
        parts.failed ? ERR_MEMORY : hold_cover(engine, batch, hold_name(room, subject->item->id, in_case), row->id, cursor);
    for (uint32_t i = 0; i < count && err == OK; i++) {
        const struct bytes id = pack_read_str(&ids);
        if (id.size > 0 && id.size <= ITEM_ID_BYTES_MAX) err = hold_cover(engine, batch, hold_name(room, id, in_case), row->id, 0);
    }
    if (err != OK) row->failure = err;
}

static void object_look(struct engine *engine, struct store_batch *batch, struct standing_row *row,
                        const struct object_view *view) {
    struct filter_subject subject = {.item = &view->item,
                                     .author = bytes_of_text(engine_agency_name(engine, view->author)),
                                     .author_id = view->author,
                                     .arrived_ms = view->head.arrived_ms};
    standing_hold_look(engine, batch, row, &subject, view->cursor);
}

static uint64_t reached(const struct standing_row *row) {
    return row->failure != OK ? row->kept_at : row->objects.err == OK ? row->objects.after : row->objects.missed - 1;
}

void standing_holds_leaving(struct engine *engine, struct store_batch *batch, const struct recall_place *place,
                            const struct recall *marked) {
    const struct standing_holds *holds = standing_holds_of(engine);
    uint64_t least = UINT64_MAX;
    struct object_view view;
    struct page page;
    for (size_t i = 0; i < holds->count; i++) least = MIN(least, reached(&holds->rows[i]));
    for (uint64_t cursor = place->cursor;
         holds->count > 0 && !engine->stopping && recall_page_next(engine, place, &cursor, &page);) {
        const struct page_head head = page.head;
        struct walk walk = {.engine = engine, .depth = WALK_UNVERIFIED, .after = MAX(least, head.cursor - 1), .past_damage = true};
        walk.before = head.cursor + head.item_count;
        while (walk.after + 1 < walk.before && walk_next(&walk, &view)) {
            if (!recall_marked(marked, head.item_first + (uint32_t)(view.cursor - head.cursor))) continue;
            for (size_t i = 0; i < holds->count; i++)
                if (view.cursor > reached(&holds->rows[i])) object_look(engine, batch, &holds->rows[i], &view);
        }
        walk_leave(&walk);
    }
}

/* --- the module --- */

static void row_follow(struct engine *engine, struct standing_row *row) {
    struct store_batch *batch = store_batch_new(engine->store);
    struct walk walk = follow_walk(engine, &row->objects, WALK_UNVERIFIED);
    struct object_view view;
    struct hold hold;
    uint64_t number;
    bool held = false;
    walk.items_max = TURN_ITEMS;
    walk.bytes_max = TURN_BYTES;
    while (walk_next(&walk, &view)) {
        object_look(engine, batch, row, &view);
        held |= hold_find(engine, view.item.id, &hold, &number);
    }
    follow_end(&row->objects, &walk);
    if (!held && row->objects.after < row->kept_at + PLACE_ITEMS) {
        store_batch_free(batch);
        return;
    }
    standing_hold_place_keep(batch, row);
    store_commit(engine->store, batch, 0);
}

/* A hold that this node cannot read, or has not heard of since a restore, has not ended. */
static bool has_ended(const struct engine *engine, const uint8_t id[static STANDING_ID_BYTES]) {
    SCOPED struct buf value = {0};
    return !row_find(engine, id) && memory_get(engine, FACT_STANDING_HOLD, bytes_of(id, STANDING_ID_BYTES), &value) == OK &&
           value.size > 0 && value.data[0] == RELEASED;
}

static void ended_lift(struct engine *engine) {
    bool changed = false;
    engine_settle(engine);
    if (recalls_of(engine)->writing) return;
    struct store_batch *batch = store_batch_new(engine->store);
    const enum err err = holds_uncover(engine, batch, has_ended, &changed);
    if (err != OK) engine_notice(engine, "what a released hold kept cannot be deleted until the next start: %s", err_text(err));
    standing_holds_of(engine)->ended = false;
    if (changed)
        withdraw_commit(engine, batch);
    else
        store_batch_free(batch);
}

void standing_holds_work(struct engine *engine) {
    struct standing_holds *holds = standing_holds_of(engine);
    if (holds->ended) ended_lift(engine);
    for (size_t i = 0; i < holds->count && !recalls_of(engine)->writing; i++) {
        (void)follow_mended(engine, &holds->rows[i].objects);
        if (follow_behind(engine, &holds->rows[i].objects)) row_follow(engine, &holds->rows[i]);
    }
}

bool standing_holds_busy(const struct engine *engine) {
    const struct standing_holds *holds = standing_holds_of(engine);
    bool busy = holds->ended;
    for (size_t i = 0; i < holds->count; i++) busy |= follow_behind(engine, &holds->rows[i].objects);
    return busy && !recalls_of(engine)->writing;
}

enum err standing_holds_load(struct engine *engine) {
    uint64_t *known_ms = &standing_holds_of(engine)->known_ms;
    bool known;
    const enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_HOLDS_KNOWN), known_ms, 1, &known);
    if (err != OK) return err;
    if (!known) {
        struct store_batch *batch = store_batch_new(engine->store);
        *known_ms = recalls_of(engine)->holds.count > 0 ? engine_wall_ms(engine) : 0;
        rows_put_numbers(batch, ROW_KEY(ROW_HOLDS_KNOWN), known_ms, 1);
        store_commit(engine->store, batch, 0);
    }
    return memory_each(engine, FACT_STANDING_HOLD, bytes_of(NULL, 0), fact_visit, engine);
}

void standing_holds_free(struct engine *engine) {
    struct standing_holds *holds = standing_holds_of(engine);
    for (size_t i = 0; i < holds->count; i++) row_free(&holds->rows[i]);
    free(holds->rows);
    *holds = (struct standing_holds){0};
}
