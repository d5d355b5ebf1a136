#include "node/engine/objects/newest.h"

#include "node/engine/runtime/runtime.h"
#include "node/engine/objects/versions.h"

#include <string.h>

#define HITS_MAX 1024

static struct newest *place_of(struct query_newest *newest, uint64_t mark, const uint8_t *author) {
    const size_t places = sizeof newest->list / sizeof *newest->list;
    size_t at = (size_t)mark % places;
    while (newest->list[at].mark != 0 &&
           (newest->list[at].mark != mark || memcmp(newest->list[at].author, author, AGENCY_ID_BYTES) != 0))
        at = (at + 1) % places;
    return &newest->list[at];
}

static bool later(const struct newest *than, const struct object_view *other) {
    struct object_view known;
    static const uint8_t somebody[AGENCY_ID_BYTES];
    known.item.modified_ms = than->modified_ms;
    known.cursor = than->cursor;
    known.via = than->passed_on ? somebody : NULL;
    return object_view_superseded(&known, other);
}

static void take(struct newest *out, const struct object_view *view) {
    out->modified_ms = view->item.modified_ms;
    out->cursor = view->cursor;
    out->passed_on = view->via != NULL;
}

void query_newest_begin(struct query_newest *newest) { memset(newest, 0, sizeof *newest); }

bool query_newest_other(struct query_newest *newest, struct engine *engine, const struct object_view *view) {
    struct object_view other;
    static uint64_t cursors[HITS_MAX];
    uint8_t id[ITEM_ID_BYTES_MAX];
    if (versions_single(engine, &view->item)) return false;
    uint64_t mark = store_id_mark(engine->store, view->item.id) | 1;
    struct newest *best = place_of(newest, mark, view->author);
    if (best->mark != 0) return best->cursor != view->cursor;
    if (newest->count == QUERY_NEWEST_MAX) return versions_superseded(engine, view);
    size_t id_bytes = view->item.id.size, count = store_find_id(engine->store, view->item.id, cursors, HITS_MAX);
    if (count == HITS_MAX) return versions_superseded(engine, view); /* the newest may be missing */
    /* copy the object's id, because reading its other versions may evict the page that holds the id from the cache */
    memcpy(id, view->item.id.data, id_bytes);
    best->mark = mark;
    memcpy(best->author, view->author, AGENCY_ID_BYTES);
    take(best, view);
    newest->count++;
    for (size_t i = 0; i < count && count > 1; i++) {
        if (cursors[i] == view->cursor || object_view_at(engine, &other, cursors[i]) != OK) continue;
        if (memcmp(other.author, best->author, AGENCY_ID_BYTES) != 0 || !bytes_equal(other.item.id, bytes_of(id, id_bytes)))
            continue;
        if (later(best, &other)) take(best, &other);
    }
    return best->cursor != view->cursor;
}
