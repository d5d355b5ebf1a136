/* Determines which version of its author's object an item is. Most ids occur once, and this is known without the index once all
   items have been recorded. Stored items are scanned in turns when the web process, a long feed or a publication first needs them;
   new items are recorded as they arrive. A large store is scanned as soon as the node runs. A stretch that has a roll (roll.h) is
   not read. */
#include "node/control/page_record.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/value_labels.h"
#include "node/engine/holdings/objects/valueids.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/roll.h"
#include "node/control/scope.h"

#include <stdlib.h>
#include <string.h>

#define TURN_ITEMS  4096
#define EARLY_ITEMS 100000 /* with more items, the first query would wait noticeably */

/* A re-shared object is indexed under the id of the object inside. */
static void versions_note(struct engine *engine, const struct page_head *head, const struct item *item) {
    struct item original;
    struct share_facts facts;
    bool passed_on = bytes_equal_text(item->type, SHARE_TYPE) && share_read(&facts, &original, item->text) == OK;
    const bool foreign = passed_on || memcmp(head->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0;
    value_labels_note(value_labels_of(engine), passed_on ? &original : item, foreign);
    if (!engine->ids.once) return;
    if (passed_on) idset_note(&engine->ids, store_id_mark(engine->store, original.id));
    idset_note(&engine->ids, store_id_mark(engine->store, item->id));
}

void versions_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    (void)batch;
    versions_note(engine, object->head, object->item);
}

void versions_begin(struct engine *engine) {
    if (engine->ids.once || !idset_init(&engine->ids)) return;
    engine->ids_at = 0;
    engine->ids_end = store_cursor_next(engine->store);
}

enum err versions_init(struct engine *engine) {
    random_bytes(&engine->random, valueids_of(engine)->key, sizeof valueids_of(engine)->key);
    return OK;
}

void versions_free(struct engine *engine) {
    value_labels_free(value_labels_of(engine));
    valueids_free(valueids_of(engine));
}

void versions_start(struct engine *engine) {
    value_labels_of(engine)->key = store_id_mark(engine->store, bytes_of_text("\xfe held labels")); /* no id begins so */
    value_labels_of(engine)->before = store_cursor_next(engine->store);
    if (store_cursor_next(engine->store) > EARLY_ITEMS) versions_begin(engine);
}

bool versions_busy(const struct engine *engine) {
    return engine->ids.once && engine->ids_at < engine->ids_end && engine->ids_at < store_cursor_end(engine->store);
}

void versions_go_on(struct engine *engine) {
    if (!versions_busy(engine)) return;
    const uint64_t from = engine->ids_at, stretch = from / STORE_STRETCH_CURSORS, end = store_cursor_end(engine->store);
    const uint64_t next = (stretch + 1) * STORE_STRETCH_CURSORS;
    if (from % STORE_STRETCH_CURSORS == 0 && next <= engine->ids_end && roll_call(engine, stretch)) {
        engine->ids_at = next;
        return;
    }
    struct walk walk = {.engine = engine,
                        .depth = WALK_STORED,
                        .after = from > 0 ? from - 1 : 0,
                        .before = next < engine->ids_end ? next : engine->ids_end,
                        .items_max = TURN_ITEMS};
    struct object_view view;
    while (walk_next(&walk, &view)) {
        labelmap_note(&engine->labels, view.cursor, view.item.tlp);
        versions_note(engine, &view.head, &view.item);
    }
    const enum err err = walk_end(&walk);
    /* All earlier labels are known, except for the span that this turn continues. */
    labelmap_known(&engine->labels, from / LABELMAP_SPAN * LABELMAP_SPAN, walk.after + 1);
    engine->ids_at = !walk.done ? walk.after + 1 : walk.before < end ? walk.before : end;
    if (err == OK) return;
    /* What could not be read may be a version of anything, so every later query must use the index. */
    engine->ids_at = UINT64_MAX - 1;
    engine->ids_end = UINT64_MAX;
}

static bool complete(const struct engine *engine) { return engine->ids.once && engine->ids_at >= engine->ids_end; }

bool versions_single_id(struct engine *engine, struct bytes id) {
    return complete(engine) && !idset_several(&engine->ids, store_id_mark(engine->store, id));
}

bool versions_single(struct engine *engine, const struct item *item) { return versions_single_id(engine, item->id); }

void versions_ahead(const struct engine *engine, struct bytes id) {
    if (engine->ids.once) idset_ahead(&engine->ids, store_id_mark(engine->store, id));
}

bool versions_none(const struct engine *engine, struct bytes id) {
    return complete(engine) && !idset_any(&engine->ids, store_id_mark(engine->store, id));
}

static bool is_within(const struct stored_version *stored, unsigned labels, const struct scope *scope) {
    const struct bytes group = bytes_of(stored->group_id, stored->grouped ? HASH_BYTES : 0);
    return stored->shown && (labels >> stored->version.tlp & 1) != 0 && scope_takes(scope, group);
}

/* Does the reader see another stored item with this one's id and date? */
static bool is_copied(struct stored_versions stored, const struct stored_version *own, unsigned labels, const struct scope *scope) {
    const struct stored_version *other = own;
    while (other > stored.list && other[-1].version.modified_ms == own->version.modified_ms) other--;
    for (; other < stored.list + stored.count && other->version.modified_ms == own->version.modified_ms; other++)
        if (other != own && is_within(other, labels, scope)) return true;
    return false;
}

unsigned versions_of(struct engine *engine, uint64_t cursor, const struct item *item, unsigned labels, const struct scope *scope) {
    const struct stored_versions stored = stored_rivals(engine, item->id);
    const struct stored_version *own = stored_at(stored, item->modified_ms, cursor);
    if (!own) return CONTROL_VERSION_LAST | CONTROL_VERSION_FIRST;
    const struct stored_version *first = stored.list;
    while (first < own && (!is_within(first, labels, scope) || memcmp(first->author, own->author, AGENCY_ID_BYTES) != 0)) first++;
    const unsigned versions = (own->current ? CONTROL_VERSION_LAST : 0) | (first == own ? CONTROL_VERSION_FIRST : 0);
    return (versions ? versions : CONTROL_VERSION_BETWEEN) | (is_copied(stored, own, labels, scope) ? PAGE_RECORD_COPIED : 0);
}

bool versions_superseded(struct engine *engine, const struct object_view *view) {
    const struct stored_versions stored = stored_rivals(engine, view->item.id);
    const struct stored_version *own = stored_at(stored, view->item.modified_ms, view->cursor);
    if (stored.err != OK && stored.count > 0) return true; /* the version that cannot be read may be the later one */
    if (own) return !own->current;
    /* It is not in the index yet. */
    const struct stored_version *current = stored_current(stored, view->author);
    return current && current->version.modified_ms > view->item.modified_ms;
}

enum tlp versions_label(struct engine *engine, const struct item *item, const uint8_t author[static AGENCY_ID_BYTES]) {
    store_read_aside(engine->store, true);
    const struct stored_version *current = stored_current(stored_rivals(engine, item->id), author);
    store_read_aside(engine->store, false);
    return current ? tlp_stricter(item->tlp, current->version.tlp) : item->tlp;
}
