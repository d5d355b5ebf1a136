/* Determines which version of its author's object an item is. Most ids occur once, and this is known without the index once all
   items have been recorded. Stored items are scanned in turns when the web process, a long feed or a publication first needs them;
   new items are recorded as they arrive. A large store is scanned as soon as the node runs. */
#include "node/control/page_record.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/objects/versions.h"
#include "node/engine/ownlog/owed.h"
#include "node/engine/objects/heldlabels.h"
#include "node/engine/objects/object.h"
#include "node/engine/objects/recall_rows.h"
#include "node/engine/objects/valueids.h"
#include "node/engine/policy/secrecy_of.h"

#include <stdlib.h>
#include <string.h>

#define VERSIONS_MAX 4096 /* cursors examined for one id */
#define TURN_ITEMS   4096
#define EARLY_ITEMS  100000 /* with more items, the first query would wait noticeably */

/* A re-shared object is indexed under the id of the object inside. */
static void versions_note(struct engine *engine, const struct item *item) {
    struct item original;
    struct share_facts facts;
    bool passed_on = bytes_equal_text(item->type, SHARE_TYPE) && share_read(&facts, &original, item->text) == OK;
    heldlabels_note(heldlabels_of(engine), passed_on ? &original : item);
    if (!engine->ids.once) return;
    if (passed_on) idset_note(&engine->ids, store_id_mark(engine->store, original.id));
    idset_note(&engine->ids, store_id_mark(engine->store, item->id));
}

void versions_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    (void)batch;
    versions_note(engine, object->item);
}

void versions_begin(struct engine *engine) {
    if (engine->ids.once || !idset_init(&engine->ids)) return;
    engine->ids_at = 0;
    engine->ids_end = store_cursor_next(engine->store);
}

enum err versions_init(struct engine *engine) {
    random_bytes(&engine->random, (uint8_t *)&heldlabels_of(engine)->key, sizeof heldlabels_of(engine)->key);
    random_bytes(&engine->random, valueids_of(engine)->key, sizeof valueids_of(engine)->key);
    return OK;
}

void versions_free(struct engine *engine) {
    heldlabels_free(heldlabels_of(engine));
    valueids_free(valueids_of(engine));
}

void versions_start(struct engine *engine) {
    heldlabels_of(engine)->before = store_cursor_next(engine->store);
    if (store_cursor_next(engine->store) > EARLY_ITEMS) versions_begin(engine);
}

bool versions_busy(const struct engine *engine) {
    return engine->ids.once && engine->ids_at < engine->ids_end && engine->ids_at < store_cursor_end(engine->store);
}

static uint64_t page_note(struct engine *engine, const struct page *page) {
    struct item item;
    struct cursor walk = cursor_of(page->plain);
    struct bytes encoded;
    for (uint64_t cursor = page->head.cursor; block_frame_next(&walk, &encoded); cursor++) {
        if (item_decode(&item, encoded) != OK) continue;
        labelmap_note(&engine->labels, cursor, item.tlp);
        versions_note(engine, &item);
    }
    /* All earlier labels are known, except for the span that this page continues. */
    labelmap_known(&engine->labels, engine->ids_at / LABELMAP_SPAN * LABELMAP_SPAN, page->head.cursor + page->head.item_count);
    return page->head.item_count;
}

void versions_go_on(struct engine *engine) {
    uint64_t looked = 0;
    while (versions_busy(engine) && looked < TURN_ITEMS) {
        struct page page;
        enum err err = store_page_from(engine->store, engine->ids_at, &page);
        bool damaged = err == ERR_CORRUPT && page.head.item_count > 0;
        if (err != OK && !damaged) {
            /* At the end of the store, no earlier item is left. After a read error, every later query must use the index. */
            engine->ids_at = err == ERR_NOT_FOUND ? store_cursor_end(engine->store) : UINT64_MAX - 1;
            if (err != ERR_NOT_FOUND) engine->ids_end = UINT64_MAX;
            return;
        }
        looked += damaged ? 1 : page_note(engine, &page);
        engine->ids_at = page.head.cursor + page.head.item_count;
    }
}

static bool complete(const struct engine *engine) { return engine->ids.once && engine->ids_at >= engine->ids_end; }

bool versions_single(struct engine *engine, const struct item *item) {
    return complete(engine) && !idset_several(&engine->ids, store_id_mark(engine->store, item->id));
}

void versions_ahead(const struct engine *engine, struct bytes id) {
    if (engine->ids.once) idset_ahead(&engine->ids, store_id_mark(engine->store, id));
}

bool versions_none(const struct engine *engine, struct bytes id) {
    return complete(engine) && !idset_any(&engine->ids, store_id_mark(engine->store, id));
}

unsigned versions_of(struct engine *engine, uint64_t cursor, const struct page_head *head, const struct item *item, unsigned labels,
                     const struct scope *scope) {
    struct item other;
    static uint64_t cursors[VERSIONS_MAX];
    unsigned versions = CONTROL_VERSION_LAST | CONTROL_VERSION_FIRST, copied = 0;
    size_t count = versions_single(engine, item) ? 1 : store_find_id(engine->store, item->id, cursors, VERSIONS_MAX);
    for (size_t i = 0; i < count && count > 1; i++) {
        struct page_head there;
        struct bytes encoded;
        if (cursors[i] == cursor || owed_is_copy(engine, cursors[i])) continue;
        if (store_item(engine->store, cursors[i], &there, &other, &encoded) != OK) continue;
        if (!bytes_equal(other.id, item->id) || revocation_hides(engine, there.node_id, there.seq)) continue;
        const bool within = item_within(&other, labels, scope);
        if (within && other.modified_ms == item->modified_ms) copied = PAGE_RECORD_COPIED;
        if (memcmp(there.agency_id, head->agency_id, AGENCY_ID_BYTES) != 0) continue;
        bool newer = other.modified_ms > item->modified_ms || (other.modified_ms == item->modified_ms && cursors[i] > cursor);
        if (newer || within) versions &= newer ? ~(unsigned)CONTROL_VERSION_LAST : ~(unsigned)CONTROL_VERSION_FIRST;
    }
    return (versions ? versions : CONTROL_VERSION_BETWEEN) | copied;
}

static bool superseded_by(struct engine *engine, const struct object_view *view, struct bytes id, const uint8_t *author,
                          uint64_t cursor) {
    struct object_view other;
    return cursor != view->cursor && object_view_at(engine, &other, cursor) == OK &&
           memcmp(other.author, author, AGENCY_ID_BYTES) == 0 && bytes_equal(other.item.id, id) &&
           object_view_superseded(view, &other);
}

/* Looks at the nearest cursors first. Asking for each of n versions then reads n log n objects, in whatever order they came. */
bool versions_superseded(struct engine *engine, const struct object_view *view) {
    uint8_t id_copy[ITEM_ID_BYTES_MAX], author[AGENCY_ID_BYTES];
    uint64_t *cursors;
    size_t count, at = 0;
    bool superseded = false;
    if (versions_single(engine, &view->item)) return false;
    const struct bytes id = bytes_of(id_copy, view->item.id.size);
    memcpy(id_copy, view->item.id.data, id.size); /* the page that holds it may leave the cache */
    memcpy(author, view->author, AGENCY_ID_BYTES);
    if (store_find_id_all(engine->store, id, &cursors, &count) == ERR_MEMORY)
        engine_fail(engine, "out of memory for the versions of an object");
    while (at < count && cursors[at] < view->cursor) at++;
    for (size_t away = 0; count > 1 && away < count && !superseded; away++)
        superseded = (at + away < count && superseded_by(engine, view, id, author, cursors[at + away])) ||
                     (away < at && superseded_by(engine, view, id, author, cursors[at - away - 1]));
    free(cursors);
    return superseded;
}
