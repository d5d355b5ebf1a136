#include "node/engine/holdings/own_records/person_status.h"

#include "gossip/statements/alert.h"
#include "node/base/moment.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/task.h"
#include "node/formats/text/person.h"
#include "node/engine/base/policy/suspended.h"

#include <stdlib.h>
#include <sys/param.h>

#define TIED_MAX   1024
#define LOOKED_MAX 4096 /* objects that are read for one record */
#define TEXT_BYTES 300

struct tied {
    uint64_t cursor;
    enum status_tie tie;
    bool task;
};

struct gathering {
    const struct sight *sight;
    const struct item *item;
    const uint8_t *author;
    const struct particular *particular; /* of the item, while its terms are looked up */
    struct tied list[TIED_MAX];
    size_t count, looked;
    bool more;
};

static struct observable term_value(struct bytes term) { return (struct observable){OBSERVABLE_TEXT, term}; }

/* Walks over what the index has under a term, the newest first. */
static void walk_under(struct walk *walk, struct engine *engine, struct bytes term) {
    *walk = (struct walk){.engine = engine, .depth = WALK_OBJECTS, .backwards = true, .past_damage = true};
    walk_find(walk, term_value(term));
}

static bool next(struct gathering *gathering, struct walk *walk, struct object_view *view) {
    if (!walk_next(walk, view)) return false;
    gathering->more |= gathering->looked == LOOKED_MAX;
    gathering->looked += gathering->looked < LOOKED_MAX;
    return !gathering->more;
}

bool status_task_done(struct engine *engine, const struct object_view *view) {
    char room[ABOUT_TERM_BYTES];
    struct object_view other;
    struct task task, report;
    bool done = false;
    if (!task_read(&task, &view->item)) return false;
    struct walk walk;
    walk_under(&walk, engine, about_id_term(room, view->item.id));
    while (!done && walk_next(&walk, &other))
        done = task_read(&report, &other.item) && bytes_equal_text(view->item.id, report.of) &&
               task_settled_by(&task, view->author, other.author);
    walk_leave(&walk);
    return done;
}

static bool in_force(const struct sight *sight, const struct object_view *view) {
    uint8_t room[64];
    uint64_t until_ms;
    if (!about_is_notice(view->item.type) || view->item.revoked || !sight_shows(sight, view)) return false;
    if (moment_parse(&until_ms, jsonpick_string(view->item.text, "valid_until", room, sizeof room)) &&
        until_ms <= sight->facts.context.now_ms)
        return false;
    return !status_task_done(sight->engine, view);
}

static void tie_note(struct gathering *gathering, const struct object_view *view, enum status_tie tie) {
    for (size_t i = 0; i < gathering->count; i++) {
        if (gathering->list[i].cursor != view->cursor) continue;
        gathering->list[i].tie = MIN(gathering->list[i].tie, tie);
        return;
    }
    if (!in_force(gathering->sight, view)) return;
    gathering->more |= gathering->count == TIED_MAX;
    if (!gathering->more)
        gathering->list[gathering->count++] = (struct tied){view->cursor, tie, bytes_equal_text(view->item.type, TASK_TYPE)};
}

/* --- by id --- */

/* Several agencies may have a record with one id. An alert means its own author's, and otherwise any of them. Returns false if it
   means another than `author`'s. */
static bool id_meant(struct engine *engine, struct bytes id, const uint8_t *author, const uint8_t *alerter, enum status_tie *tie) {
    if (memcmp(author, alerter, AGENCY_ID_BYTES) == 0) return true;
    const struct stored_versions stored = stored_versions(engine, id);
    for (size_t i = 0; i < stored.count; i++)
        if (stored.list[i].current && memcmp(stored.list[i].author, author, AGENCY_ID_BYTES) != 0) *tie = MAX(*tie, TIE_VALUE);
    return !stored_current(stored, alerter);
}

static void by_id(struct gathering *gathering, struct bytes id, const uint8_t *author, enum status_tie tie) {
    uint8_t text[ITEM_VALUE_BYTES_MAX];
    char room[ABOUT_TERM_BYTES];
    struct object_view view;
    struct walk walk;
    walk_under(&walk, gathering->sight->engine, about_id_term(room, id));
    while (next(gathering, &walk, &view)) {
        enum status_tie its = tie;
        if (bytes_equal(about_text(&view.item, text), id) && id_meant(walk.engine, id, author, view.author, &its))
            tie_note(gathering, &view, its);
    }
    walk_leave(&walk);
}

/* --- by what the record says --- */

static void born_note(void *born, const struct particular *particular) { *(uint32_t *)born = particular->born; }

static void by_subject(void *context, struct bytes term) {
    struct gathering *gathering = context;
    const uint32_t born = gathering->particular->born;
    struct object_view view;
    struct walk walk;
    walk_under(&walk, gathering->sight->engine, term);
    while (next(gathering, &walk, &view)) {
        uint32_t theirs = 0;
        about_particulars(&view.item, born_note, &theirs);
        const bool dated = born % 10000 != 0 && theirs % 10000 != 0;
        if (gathering->particular->kind == PARTICULAR_IDENTIFIER)
            tie_note(gathering, &view, TIE_VALUE);
        else if (dated ? born == theirs : born == 0 || theirs == 0 || born / 10000 == theirs / 10000)
            tie_note(gathering, &view, dated ? TIE_BIRTH : TIE_NAME);
    }
    walk_leave(&walk);
}

static void by_other_records(void *context, struct bytes term) {
    struct gathering *gathering = context;
    const enum status_tie tie = gathering->particular->kind == PARTICULAR_PERSON ? TIE_BIRTH : TIE_VALUE;
    struct object_view view;
    struct walk walk;
    walk_under(&walk, gathering->sight->engine, term);
    while (next(gathering, &walk, &view)) {
        const bool same =
            bytes_equal(view.item.id, gathering->item->id) && memcmp(view.author, gathering->author, AGENCY_ID_BYTES) == 0;
        if (!same && !about_is_notice(view.item.type) && sight_shows(gathering->sight, &view))
            by_id(gathering, view.item.id, view.author, tie);
    }
    walk_leave(&walk);
}

static void by_particular(void *context, const struct particular *particular) {
    struct gathering *gathering = context;
    char room[IDENTIFIER_TERM_BYTES];
    struct name name;
    gathering->particular = particular;
    about_particular_terms(particular, by_subject, gathering);
    if (particular->kind == PARTICULAR_IDENTIFIER) by_other_records(gathering, identifier_term(&particular->identifier, room));
    if (particular->kind == PARTICULAR_PERSON && particular->born % 10000 != 0 && name_read(&name, particular->name))
        term_persons(&name, particular->born, by_other_records, gathering);
}

/* --- rows --- */

static struct bytes beginning(struct bytes text, size_t bytes) {
    text.size = MIN(text.size, bytes);
    while (text.size > 0 && !pack_utf8_valid(text)) text.size--;
    return text;
}

static void row_put(struct person_status *out, const struct status_told *row) {
    out->rows.failed |= status_told_write(&out->rows, row) != OK;
    out->count++;
}

static void more_put(struct person_status *out) {
    if (out->count > STATUS_ROWS_MAX) return;
    row_put(out, &(struct status_told){.type = bytes_of_text("more"),
                                       .kind = bytes_of_text("not all are listed"),
                                       .text = bytes_of_text("`comity alert list` has the alerts")});
}

void status_add(struct person_status *out, const struct engine *engine, struct status_told row, const struct item *item,
                const uint8_t author[static AGENCY_ID_BYTES]) {
    SCOPED struct buf conditions = {0}, text = {0};
    struct marks marks;
    if (out->count >= STATUS_ROWS_MAX) {
        more_put(out);
        return;
    }
    if (item->marks.size > 0 && marks_decode(&marks, item->marks) == OK) conditions_line(&conditions, &marks);
    buf_put(&text, beginning(row.text, TEXT_BYTES));
    if (text.size < row.text.size) buf_put_text(&text, "...");
    row.text = bytes_of_buf(&text);
    row.about = beginning(row.about, TEXT_BYTES);
    row.conditions = beginning(bytes_of_buf(&conditions), 4 * TEXT_BYTES);
    row.author = bytes_of_text(engine_agency_name(engine, author));
    row.tlp = bytes_of_text(tlp_name(item->tlp));
    if (partner_shunned(engine, author)) row.standing = bytes_of_text(partner_shunned(engine, author));
    row_put(out, &row);
    out->rows.failed |= conditions.failed || text.failed;
}

static void person_name(void *out, const struct particular *particular) {
    if (particular->kind == PARTICULAR_PERSON && ((struct buf *)out)->size == 0) particular_text(out, particular);
}

/* Appends the person whom a stored record with this id describes, if the reader may see one. */
static void record_name(struct buf *out, const struct sight *sight, struct bytes id, const uint8_t *alerter) {
    struct walk walk = {.engine = sight->engine, .depth = WALK_OBJECTS, .backwards = true, .past_damage = true};
    struct object_view view;
    enum status_tie tie = TIE_ID;
    walk_find(&walk, found_id(id));
    while (out->size == 0 && walk_next(&walk, &view))
        if (bytes_equal(view.item.id, id) && sight_shows(sight, &view) && id_meant(walk.engine, id, view.author, alerter, &tie))
            out->failed |= !particulars_of_item(&view.item, person_name, out);
    walk_leave(&walk);
}

void status_person(struct buf *out, const struct sight *sight, const struct object_view *notice) {
    uint8_t room[ITEM_VALUE_BYTES_MAX], author[AGENCY_ID_BYTES];
    const struct bytes about = about_text(&notice->item, room);
    memcpy(author, notice->author, sizeof author);
    if (references_is_id(about))
        record_name(out, sight, about, author);
    else
        about_particulars(&notice->item, person_name, out);
}

static void notice_put(struct person_status *out, const struct sight *sight, const struct object_view *view, enum status_tie tie) {
    const struct item *item = &view->item;
    uint8_t about[ITEM_VALUE_BYTES_MAX], kind[64], until[64];
    uint8_t *text = malloc(item->text.size + 1);
    SCOPED struct buf name = {0};
    struct task task;
    struct status_told row = {.type = bytes_of_text("alert"), .id = item->id, .about = about_text(item, about), .tie = tie};
    out->rows.failed |= !text;
    if (text) row.text = jsonpick_string(item->text, "description", text, item->text.size);
    row.kind = jsonpick_string(item->text, "alert_kind", kind, sizeof kind);
    row.urgent = jsonpick_true(item->text, "urgent") || bytes_equal_text(row.kind, "imminent-threat");
    if (!moment_parse(&row.until_ms, jsonpick_string(item->text, "valid_until", until, sizeof until))) row.until_ms = 0;
    if (task_read(&task, item)) {
        row.type = bytes_of_text("task");
        row.kind = bytes_of_text("open");
        row.until_ms = task.due_ms;
    }
    if (references_is_id(row.about)) record_name(&name, sight, row.about, view->author);
    if (name.size > 0) row.about = bytes_of_buf(&name);
    status_add(out, sight->engine, row, item, view->author);
    free(text);
}

static int tied_compare(const void *a, const void *b) {
    const struct tied *one = a, *other = b;
    if (one->task != other->task) return one->task ? 1 : -1;
    if (one->tie != other->tie) return one->tie < other->tie ? -1 : 1;
    return (one->cursor < other->cursor) - (one->cursor > other->cursor);
}

static void rows_put(struct person_status *out, struct gathering *gathering) {
    qsort(gathering->list, gathering->count, sizeof *gathering->list, tied_compare);
    for (size_t i = 0; i < gathering->count && out->count <= STATUS_ROWS_MAX; i++) {
        const struct tied *tied = &gathering->list[i];
        struct walk walk = {.engine = gathering->sight->engine, .depth = WALK_OBJECTS, .after = tied->cursor - 1};
        struct object_view view;
        walk.before = tied->cursor + 1;
        if (walk_next(&walk, &view)) notice_put(out, gathering->sight, &view, tied->tie);
        walk_leave(&walk);
    }
    if (gathering->more) more_put(out);
}

static void by_itself(struct gathering *gathering) {
    struct walk walk = {.engine = gathering->sight->engine, .depth = WALK_OBJECTS, .backwards = true, .past_damage = true};
    struct object_view view;
    walk_find(&walk, found_id(gathering->item->id));
    while (gathering->count == 0 && next(gathering, &walk, &view))
        if (bytes_equal(view.item.text, gathering->item->text) && memcmp(view.author, gathering->author, AGENCY_ID_BYTES) == 0)
            tie_note(gathering, &view, TIE_ID);
    walk_leave(&walk);
}

void status_of(struct person_status *out, const struct sight *sight, const struct item *item,
               const uint8_t author[static AGENCY_ID_BYTES]) {
    const bool alert = bytes_equal_text(item->type, ALERT_TYPE);
    uint64_t any;
    if (!alert && !person_record_type(item->type)) return;
    if (!alert && store_find_value(sight->engine->store, term_value(bytes_of_text(ABOUT_TERM_ANY)), &any, 1) == 0) return;
    struct gathering gathering = {.sight = sight, .item = item, .author = author};
    if (alert) {
        by_itself(&gathering);
    } else {
        by_id(&gathering, item->id, author, TIE_ID);
        out->rows.failed |= !particulars_of_item(item, by_particular, &gathering);
    }
    rows_put(out, &gathering);
}
