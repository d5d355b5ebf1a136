#include "node/engine/serving/publications/additions.h"

#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/holdings/recall/receipts/recalled.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/json_out.h"
#include "node/formats/stix/addition.h"
#include "node/formats/stix/comment.h"
#include "node/formats/stix/correction.h"

#include <stdlib.h>
#include <sys/param.h>

struct addition_row {
    uint64_t mark, cursor;
};

/* --- at the author --- */

enum err addition_make(struct engine *engine, const struct item *item, const struct item *subject, struct buf *out,
                       struct buf *parts) {
    uint8_t room[ITEM_ID_BYTES_MAX];
    const struct bytes further = addition_part_of(subject->text, room);
    SCOPED struct buf id = {0}, text = {0};
    struct json_out json = json_out_of(&id);
    struct item marked = *item;
    json_out_string(&json, further.size > 0 ? further : subject->id);
    const bool written = !id.failed && correction_member_set(&text, item->text, ADDITION_KEY, bytes_of_buf(&id));
    marked.text = bytes_of_buf(&text);
    const struct part part = {recalled_mark(engine, NULL, item->id), part_version(item)};
    buf_put_raw(parts, &part, sizeof part);
    return written ? item_encode(out, &marked) : ERR_MEMORY;
}

void additions_register(struct engine *engine, struct bytes subject_id, const struct part *parts, size_t count) {
    const struct inclusions found = register_of_object(engine, subject_id);
    SCOPED struct buf ids = {0}, value = {0};
    for (size_t i = 0; i < found.count; i++) buf_put_u64(&ids, found.list[i].id);
    for (size_t at = 0; at < ids.size; at += 8) {
        struct publication_head head;
        const uint64_t id = get_be64(ids.data + at);
        buf_clear(&value);
        if (register_standing(engine, id, &head, &value) != OK || (at > 0 && id == get_be64(ids.data + at - 8))) continue;
        head.time_ms = MAX(engine_wall_ms(engine), head.time_ms + 1);
        register_put(engine, id, &head, parts, count);
    }
    if (ids.failed) engine_fail(engine, "out of memory for a publication");
}

/* --- the rows --- */

/* Empty: the item is no addition. */
static struct bytes id_named(const struct item *item, uint8_t room[static ITEM_ID_BYTES_MAX]) {
    const struct bytes id = addition_part_of(item->text, room);
    if (id.size > 0 || !correction_may_be(item->text) || !correction_is(item->text)) return id;
    return bytes_of(memcpy(room, item->id.data, item->id.size), item->id.size);
}

/* The mark of the id that a partner's item names; 0: it is no addition. What another agency has passed on is none. */
static uint64_t mark_named(struct engine *engine, const struct page_head *head, const struct item *item) {
    uint8_t room[ITEM_ID_BYTES_MAX];
    if (agency_is_own(engine, head->agency_id) || statement_is(item->type)) return 0;
    const struct bytes id = id_named(item, room);
    return id.size > 0 ? store_id_mark(engine->store, id) | 1 : 0;
}

void additions_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    const uint64_t mark = mark_named(engine, object->head, object->item);
    if (mark != 0) rows_put(batch, ROW_KEY(ROW_ADDITION, mark, object->cursor), bytes_of(NULL, 0));
}

void additions_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    const uint64_t mark = mark_named(engine, object->head, object->item);
    if (mark != 0) rows_erase(batch, ROW_KEY(ROW_ADDITION, mark, object->cursor));
}

static uint64_t cursor_key(uint64_t cursor) { return cursor * 0x9e3779b97f4a7c15u; }

static enum err row_load(void *context, const struct stored_row *stored) {
    struct additions *additions = context;
    struct addition_row *row = hashtable_add(&additions->by_mark, sizeof *row, stored->numbers[0]);
    if (!row) return ERR_MEMORY;
    row->cursor = stored->numbers[1];
    return hashtable_note(&additions->cursors, cursor_key(row->cursor)) == ERR_MEMORY ? ERR_MEMORY : OK;
}

enum err additions_load(struct additions *additions, struct engine *engine) {
    if (additions->loaded) return OK;
    additions->loaded = true;
    return rows_load(engine->store, ROW_RANGE(ROW_ADDITION), row_load, additions);
}

void additions_free(struct additions *additions) {
    hashtable_free(&additions->by_mark);
    hashtable_free(&additions->cursors);
}

bool additions_have(const struct additions *additions, uint64_t cursor) {
    return hashtable_find(&additions->cursors, cursor_key(cursor)) != NULL;
}

/* --- homes --- */

static uint64_t first_version(struct engine *engine, struct bytes id, const uint8_t *author) {
    const struct stored_versions stored = stored_versions(engine, id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (stored_shown_of(each, author) && !each->version.passed_on) return each->cursor;
    return 0;
}

uint64_t addition_home(const struct sight *sight, const struct object_view *view) {
    uint8_t room[2][ITEM_ID_BYTES_MAX], author[AGENCY_ID_BYTES];
    const uint64_t cursor = view->cursor;
    const struct bytes id = view->via ? bytes_of(NULL, 0) : id_named(&view->item, room[0]);
    struct object_view home;
    memcpy(author, view->author, AGENCY_ID_BYTES);
    /* A correction that an earlier release has stored has no row. */
    struct store *store = sight->engine->store;
    bool noted = false;
    if (id.size == 0 || rows_get(store, ROW_KEY(ROW_ADDITION, store_id_mark(store, id) | 1, cursor), NULL, &noted) != OK) return 0;
    const uint64_t first = noted ? first_version(sight->engine, id, author) : 0;
    if (first == 0 || first == cursor || object_view_at(sight->engine, &home, first) != OK) return 0;
    /* A home stands in its own run. Otherwise two objects that name each other would be listed nowhere. */
    const struct bytes further = addition_part_of(home.item.text, room[1]);
    const bool settled = !comment_is(&home.item) && (further.size == 0 || bytes_equal(further, id));
    return settled && sight_allows(sight, &home) ? first : 0;
}

static int cursor_compare(const void *one, const void *other) {
    const uint64_t a = *(const uint64_t *)one, b = *(const uint64_t *)other;
    return a < b ? -1 : a > b;
}

void additions_each(const struct additions *additions, const struct sight *sight, const struct object_view *home,
                    addition_visit *visit, void *context) {
    if (additions->by_mark.count == 0) return;
    const uint64_t mark = store_id_mark(sight->engine->store, home->item.id) | 1;
    struct buf cursors = {0};
    for (const struct addition_row *row = NULL; (row = hashtable_next(&additions->by_mark, mark, row));)
        buf_put_raw(&cursors, &row->cursor, sizeof row->cursor);
    if (cursors.failed) engine_fail(sight->engine, "out of memory for a publication");
    if (cursors.size == 0) return;
    const struct found among = {(uint64_t *)(void *)cursors.data, cursors.size / sizeof(uint64_t)};
    struct walk walk = {.engine = sight->engine, .depth = WALK_OBJECTS, .among = &among, .past_damage = true};
    struct object_view view;
    qsort(among.cursors, among.count, sizeof *among.cursors, cursor_compare);
    while (walk_next(&walk, &view))
        if (!comment_is(&view.item) && sight_shows(sight, &view) && addition_home(sight, &view) == home->cursor)
            visit(context, &view);
    walk_leave(&walk);
    buf_free(&cursors);
}
