#include "node/apps/console/engine/dossiers/shelves.h"

#include "crypto/bisect.h"
#include "node/apps/console/engine/dossiers/subject_row.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/properties.h"
#include "node/formats/text/fold.h"
#include "node/formats/misp/misp_archive.h"

#include <stdlib.h>
#include <string.h>

#define TURN_ITEMS 4096
#define TURN_BYTES (2 * 1024 * 1024)
#define RUN_GAP    64   /* cursors of other shelves that a run may span */
#define QUIET_MS   1000 /* unless a list waits, the work begins when nothing has arrived for so long */

const char *shelf_kind_name(enum shelf_kind kind) {
    static const char *const names[SHELF_KIND_COUNT] = {"actor",     "campaign", "domain",       "email",  "hash",
                                                        "ip",        "malware",  "relationship", "remark", "report",
                                                        "technique", "url",      "other"};
    return names[kind];
}

static enum shelf_kind kind_of_value(enum observable_kind kind) {
    switch (kind) {
    case OBSERVABLE_IPV4:
    case OBSERVABLE_IPV6: return SHELF_IP;
    case OBSERVABLE_DOMAIN: return SHELF_DOMAIN;
    case OBSERVABLE_URL: return SHELF_URL;
    case OBSERVABLE_EMAIL: return SHELF_EMAIL;
    case OBSERVABLE_TEXT: return SHELF_OTHER;
    default: return SHELF_HASH;
    }
}

static enum shelf_kind kind_of_type(struct bytes type) {
    static const enum shelf_kind classes[SUBJECT_CLASSES] = {
        [SUBJECT_NONE] = SHELF_OTHER,        [SUBJECT_REPORT] = SHELF_REPORT,   [SUBJECT_ACTOR] = SHELF_ACTOR,
        [SUBJECT_CAMPAIGN] = SHELF_CAMPAIGN, [SUBJECT_MALWARE] = SHELF_MALWARE, [SUBJECT_TECHNIQUE] = SHELF_TECHNIQUE,
        [SUBJECT_OTHER] = SHELF_OTHER};
    if (bytes_equal_text(type, "indicator")) return SHELF_OTHER;
    if (bytes_equal_text(type, "relationship")) return SHELF_RELATIONSHIP;
    return subject_is_remark(type) ? SHELF_REMARK : classes[subject_class_of(type)];
}

struct shelf_name shelf_name_of(const struct object_view *view) {
    const struct item *item = &view->item;
    struct shelf_name name = {.tlp = (uint8_t)item->tlp, .kind = (uint8_t)kind_of_type(item->type)};
    memcpy(name.author, view->author, AGENCY_ID_BYTES);
    for (size_t i = 0; i < item->observable_count; i++) {
        const enum shelf_kind kind = kind_of_value(item->observables[i].kind);
        if (name.kind == SHELF_OTHER) name.kind = (uint8_t)kind;
        if (kind != SHELF_OTHER) name.kinds |= (uint16_t)(1u << kind);
    }
    name.kinds |= (uint16_t)(1u << name.kind);
    return name;
}

uint64_t slip_key(struct engine *engine, const struct subject *subject, const struct jsontree *tree,
                  const struct object_view *view) {
    const uint64_t facts[] = {store_id_mark(engine->store, subject->id),
                              store_id_mark(engine->store, subject->title),
                              store_id_mark(engine->store, bytes_of(view->author, AGENCY_ID_BYTES)),
                              subject_date_ms(subject, tree, view),
                              subject->event ? 0 : view->cursor,
                              view->item.tlp};
    return store_id_mark(engine->store, bytes_of(facts, sizeof facts));
}

/* --- noting --- */

/* Null: out of memory. */
static struct shelf *shelf_for(struct shelves *shelves, const struct shelf_name *name) {
    if (shelves->count > 0 && memcmp(&shelves->list[shelves->recent].name, name, sizeof *name) == 0)
        return &shelves->list[shelves->recent];
    const uint64_t hash = hashtable_hash(bytes_of(name, sizeof *name));
    for (const void *at = NULL; hashtable_index_next(&shelves->places, hash, &at, &shelves->recent);)
        if (memcmp(&shelves->list[shelves->recent].name, name, sizeof *name) == 0) return &shelves->list[shelves->recent];
    struct shelf *grown = array_room(shelves->list, shelves->count, &shelves->capacity, sizeof *grown);
    if (grown) shelves->list = grown;
    if (!grown || !hashtable_index_add(&shelves->places, hash, shelves->count)) return NULL;
    shelves->recent = shelves->count++;
    grown[shelves->recent] = (struct shelf){.name = *name};
    return &grown[shelves->recent];
}

static bool run_note(struct shelf *shelf, uint64_t cursor) {
    struct shelf_run *last = shelf->runs.size > 0 ? (struct shelf_run *)(void *)(shelf->runs.data + shelf->runs.size) - 1 : NULL;
    if (last && cursor - last->last <= RUN_GAP)
        last->last = cursor;
    else
        buf_put_raw(&shelf->runs, &(struct shelf_run){cursor, cursor}, sizeof *last);
    return !shelf->runs.failed;
}

struct naming {
    char text[SUBJECT_WORDS_BYTES];
    size_t size;
};

static void name_add(void *context, struct bytes name) {
    struct naming *naming = context;
    if (naming->size + 2 > sizeof naming->text) return;
    (void)fold_scripts(naming->text + naming->size, sizeof naming->text - naming->size, name, false);
    naming->size += strlen(naming->text + naming->size) + 1;
}

static bool slip_note(struct engine *engine, struct jsontree *tree, const struct object_view *view) {
    struct shelves *shelves = shelves_of(engine);
    struct naming naming = {.size = 0};
    struct subject subject;
    uint8_t uuid[UUID_CHARS];
    size_t known;
    if (bytes_equal_text(view->item.type, MISP_REST_TYPE)) return true; /* its label is not the event's */
    if (subject_class_of(view->item.type) == SUBJECT_NONE && property_event(view->item.text, uuid).size == 0) return true;
    if (!subject_read(&subject, tree, &view->item) || subject.class == SUBJECT_NONE) return true;
    const uint64_t key = slip_key(engine, &subject, tree, view);
    for (const void *at = NULL; subject.event && hashtable_index_next(&shelves->events, key, &at, &known);) {
        if (shelves->slips[known].key != key) continue;
        shelves->slips[known].last = view->cursor;
        return true;
    }
    struct slip *grown = array_room(shelves->slips, shelves->slip_count, &shelves->slip_capacity, sizeof *grown);
    if (grown) shelves->slips = grown;
    if (!grown || (subject.event && !hashtable_index_add(&shelves->events, key, shelves->slip_count))) return false;
    if (subject.title.size == 0) name_add(&naming, bytes_of("", 0));
    subject_names(&subject, tree, name_add, &naming);
    struct slip *slip = &grown[shelves->slip_count++];
    *slip = (struct slip){.key = key,
                          .first = view->cursor,
                          .last = view->cursor,
                          .date_ms = subject_date_ms(&subject, tree, view),
                          .names = arena_copy(&shelves->texts, bytes_of(naming.text, naming.size)),
                          .event = subject.event ? arena_copy(&shelves->texts, subject.id) : bytes_of(NULL, 0),
                          .shelf = (uint32_t)shelves->recent,
                          .class = subject.class};
    return slip->names.size == naming.size && (slip->event.size > 0) == (subject.event != 0);
}

static void turn_take(struct engine *engine) {
    struct shelves *shelves = shelves_of(engine);
    struct walk walk = follow_walk(engine, &shelves->follow, WALK_UNVERIFIED);
    const struct read_mark reads = store_read_mark(engine->store);
    struct object_view view;
    struct jsontree tree;
    if ((shelves->err = jsontree_init(&tree)) != OK) return;
    walk.items_max = TURN_ITEMS;
    walk.bytes_max = TURN_BYTES;
    while (shelves->err == OK && walk_next(&walk, &view)) {
        if (statement_is(view.item.type)) continue;
        const struct shelf_name name = shelf_name_of(&view);
        struct shelf *shelf = shelf_for(shelves, &name);
        if (!shelf || !run_note(shelf, view.cursor) || !slip_note(engine, &tree, &view)) shelves->err = ERR_MEMORY;
    }
    follow_end(&shelves->follow, &walk);
    store_read_excuse(engine->store, reads); /* `follow` keeps the failure, and each list tells of it */
    jsontree_free(&tree);
}

/* --- the module --- */

void shelves_free(struct engine *engine) {
    struct shelves *shelves = shelves_of(engine);
    for (size_t i = 0; i < shelves->count; i++) buf_free(&shelves->list[i].runs);
    free(shelves->list);
    free(shelves->slips);
    hashtable_free(&shelves->places);
    hashtable_free(&shelves->events);
    arena_free(&shelves->texts);
    *shelves = (struct shelves){.used = shelves->used, .goal = shelves->goal};
}

void shelves_wake(struct engine *engine) { shelves_of(engine)->used = true; }

static bool is_behind(const struct engine *engine) {
    const struct shelves *shelves = shelves_of(engine);
    return shelves->used && shelves->err == OK && follow_behind(engine, &shelves->follow);
}

enum err shelves_reach(struct engine *engine, uint64_t cursor) {
    struct shelves *shelves = shelves_of(engine);
    if (shelves->err != OK) shelves_free(engine);
    shelves->used = true;
    if (cursor > shelves->goal) shelves->goal = cursor;
    if (is_behind(engine) && shelves->follow.after < cursor) turn_take(engine);
    return shelves->err != OK ? shelves->err : is_behind(engine) && shelves->follow.after < cursor ? ERR_BUSY : OK;
}

bool shelves_busy(const struct engine *engine) {
    const struct shelves *shelves = shelves_of(engine);
    const bool quiet =
        shelves->end == store_cursor_end(engine->store) && engine_monotonic_ms(engine) >= shelves->end_since_ms + QUIET_MS;
    return is_behind(engine) && (quiet || shelves->follow.after < shelves->goal);
}

void shelves_work(struct engine *engine) {
    struct shelves *shelves = shelves_of(engine);
    if (!shelves->used) return;
    if (follow_mended(engine, &shelves->follow)) shelves_free(engine);
    if (shelves->end != store_cursor_end(engine->store)) {
        shelves->end = store_cursor_end(engine->store);
        shelves->end_since_ms = engine_monotonic_ms(engine);
    }
    if (shelves_busy(engine))
        turn_take(engine);
    else if (is_behind(engine))
        engine_wake_at(engine, shelves->end_since_ms + QUIET_MS);
}

/* An erased name does not stay in memory. A MISP event's slip stays, since other attributes may share it. */
void shelves_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct shelves *shelves = shelves_of(engine);
    const size_t at = BISECT(i, 0, shelves->slip_count, shelves->slips[i].first < object->cursor);
    (void)batch;
    if (at == shelves->slip_count || shelves->slips[at].first != object->cursor || shelves->slips[at].event.size > 0) return;
    memset((void *)(uintptr_t)shelves->slips[at].names.data, 0, shelves->slips[at].names.size);
    shelves->slips[at].class = SUBJECT_NONE;
}
