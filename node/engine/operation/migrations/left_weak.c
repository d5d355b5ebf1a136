#include "node/engine/operation/migrations/left_weak.h"

#include "node/base/log.h"
#include "node/base/texts.h"
#include "node/control/matter.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/observable.h"

#include <stdio.h>

struct weak {
    uint64_t key, cursor;
    bool gone;
};

static uint64_t key_of(uint64_t cursor) { return hashtable_hash(bytes_of(&cursor, sizeof cursor)); }

static enum err cursor_note(struct left_weak *weak, uint64_t cursor, struct bytes id) {
    struct weak *row = hashtable_put(&weak->objects, sizeof *row, key_of(cursor));
    if (row) row->cursor = cursor;
    if (weak->named_count < LEFT_WEAK_NAMED) text_cut_copy(weak->named[weak->named_count++].id, sizeof weak->named->id, id);
    weak->changed = true;
    return row ? OK : ERR_MEMORY;
}

static enum err row_load(void *weak, const struct stored_row *row) { return cursor_note(weak, row->numbers[0], row->value); }

enum err left_weak_load(struct engine *engine) {
    return rows_load(engine->store, ROW_RANGE(ROW_LEFT_WEAK), row_load, left_weak_of(engine));
}

void left_weak_free(struct engine *engine) { hashtable_free(&left_weak_of(engine)->objects); }

void left_weak_add(struct engine *engine, struct store_batch *batch, const struct object_view *view, enum tlp needs,
                   struct bytes readers) {
    SCOPED struct buf names = {0};
    if (hashtable_find(&left_weak_of(engine)->objects, key_of(view->cursor))) return;
    if (cursor_note(left_weak_of(engine), view->cursor, view->item.id) != OK)
        engine_fail(engine, "out of memory for objects under weak labels");
    rows_put(batch, ROW_KEY(ROW_LEFT_WEAK, view->cursor), view->item.id);
    for (size_t at = 0; at < readers.size; at += AGENCY_ID_BYTES)
        buf_put_format(&names, "%s%s", at > 0 ? ", " : " to ", engine_agency_name(engine, readers.data + at));
    log_warn("%.*s has left as %s%.*s, although it is restricted under %s", (int)view->item.id.size,
             (const char *)view->item.id.data, tlp_name(view->item.tlp), (int)names.size,
             names.data ? (const char *)names.data : "", tlp_name(needs));
}

void left_weak_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct left_weak *weak = left_weak_of(engine);
    struct weak *row = hashtable_find(&weak->objects, key_of(object->cursor));
    (void)batch;
    if (row) row->gone = weak->changed = true;
    for (size_t i = 0; i < weak->named_count; i++) weak->changed |= bytes_equal_text(object->item->id, weak->named[i].id);
    if (weak->changed) engine_wake_at(engine, 0);
}

/* The value of the object, or of the kept one with its id. */
static void title_find(struct engine *engine, struct weak_name *name) {
    struct walk walk = {.engine = engine, .depth = WALK_CURRENT};
    struct object_view view;
    SCOPED struct buf title = {0};
    walk_find(&walk, found_id(bytes_of_text(name->id)));
    while (title.size == 0 && walk_next(&walk, &view))
        if (bytes_equal_text(view.item.id, name->id) && view.item.observable_count > 0)
            observable_text(&title, view.item.observables[0]);
    walk_leave(&walk);
    text_cut_copy(name->title, sizeof name->title, title.size > 0 ? bytes_of_buf(&title) : bytes_of_text(name->id));
}

void left_weak_work(struct engine *engine) {
    struct left_weak *weak = left_weak_of(engine);
    struct object_view view;
    if (!weak->changed || engine->replaying) return;
    weak->changed = false;
    weak->standing[0] = 0;
    for (size_t i = 0; i < weak->named_count; i++) title_find(engine, &weak->named[i]);
    for (struct weak *row = NULL; !weak->standing[0] && (row = hashtable_each(&weak->objects, row));) {
        row->gone = row->gone || object_view_at(engine, &view, row->cursor) != OK;
        if (!row->gone) text_cut_copy(weak->standing, sizeof weak->standing, view.item.id);
    }
}

void left_weak_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct left_weak *weak = left_weak_of(engine);
    struct matter matter = {.source = secrecy_unknown(), .once = true};
    char titles[LEFT_WEAK_NAMED * (sizeof weak->named->title + 2)] = "";
    if (weak->named_count == 0) return;
    for (size_t i = 0, size = 0; i < weak->named_count; i++)
        size += (size_t)snprintf(titles + size, sizeof titles - size, "%s%s", i > 0 ? ", " : "", weak->named[i].title);
    matter_id(&matter, MATTER_PROBLEM, "weak-labels");
    matter_cause(&matter, "upgrade.weak-labels",
                 "objects that left under too weak a label before the upgrade: %llu, such as %s. The log names their readers. "
                 "Tell the partner whose value it was",
                 (unsigned long long)weak->objects.count, titles);
    const char *id = weak->standing[0] ? weak->standing : weak->named->id;
    if (!matter_word_good(bytes_of_text(id))) id = "ID";
    if (weak->standing[0])
        matter_command(&matter, "comity recall %s --reason 'too weak a label'", id);
    else
        matter_command(&matter, "comity show %s", id);
    visitor->visit(visitor->context, &matter);
}
