#include "node/engine/operation/migrations/old_copies.h"

#include "node/engine/base/memory/address.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define TURN_ITEMS 1024

static enum err untold_put(struct engine *engine, uint64_t before) {
    struct store_batch *batch = store_batch_new(engine->store);
    rows_put_numbers(batch, ROW_KEY(ROW_COPIES_UNTOLD), &before, 1);
    store_commit(engine->store, batch, 0);
    return OK;
}

enum err old_copies_load(struct engine *engine) {
    struct old_copies *old = old_copies_of(engine);
    bool found;
    const enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_COPIES_UNTOLD), &old->before, 1, &found);
    if (err != OK || found) return err;
    const uint64_t next = store_cursor_next(engine->store);
    old->before = next > 1 ? next : 0;
    return untold_put(engine, old->before);
}

static uint64_t copy_next(void *context, uint64_t cursor) {
    const struct engine *engine = context;
    const struct owed_list *copies = owed_list_of(engine, OWED_COPIES);
    const uint64_t next = copies ? spans_next(&copies->spans, cursor) : UINT64_MAX;
    return next != UINT64_MAX ? next : store_cursor_end(engine->store);
}

/* A sibling that was sent the copy stores it, and needs no fact. */
static bool siblings_read(struct engine *engine, const struct page_head *head) {
    const struct sent_readers *readers = &address_of(engine, head->node_id, head->seq)->readers;
    for (const struct sent_reader *reader = readers->list; reader < readers->list + readers->count; reader++)
        if (!reader->heir && memcmp(reader->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0 &&
            memcmp(reader->node_id, head->node_id, NODE_ID_BYTES) != 0)
            return true;
    return false;
}

/* Appends the copy with the first stored item of its form. It has none if that one was recalled alone. */
static enum err twin_add(struct engine *engine, const struct object_view *view, struct buf *twins) {
    const struct stored_versions stored = stored_versions(engine, view->item.id);
    const struct stored_version *copy = stored_at(stored, view->item.modified_ms, view->cursor);
    for (const struct stored_version *each = stored.list; copy && each < copy; each++) {
        if (each->form != copy->form || !holders_own(engine, each) || owed_is_copy(engine, each->cursor)) continue;
        const struct twin twin = {holders_first_place(engine, each), item_place_of(&view->head, view->cursor)};
        buf_put_raw(twins, &twin, sizeof twin);
        break;
    }
    return stored.err;
}

void old_copies_work(struct engine *engine) {
    struct old_copies *old = old_copies_of(engine);
    if (old->before == 0) return;
    struct walk walk = {.engine = engine,
                        .depth = WALK_STORED,
                        .after = old->after,
                        .before = old->before,
                        .past_damage = true,
                        .items_max = TURN_ITEMS,
                        .skip = copy_next,
                        .context = engine};
    struct object_view view;
    struct buf twins = {0};
    while (walk_next(&walk, &view))
        if (owed_is_copy(engine, view.cursor) && !siblings_read(engine, &view.head))
            old->failed |= twin_add(engine, &view, &twins) != OK;
    old->failed |= walk_end(&walk) != OK;
    old->failed |= copied_put(engine, NULL, &twins, true) != OK;
    buf_free(&twins);
    old->after = walk.after;
    engine_wake_at(engine, 0);
    if (!walk.done) return;
    old->before = 0;
    memory_work(engine); /* the facts come before the flag */
    if (old->failed || untold_put(engine, 0) != OK)
        engine_tell(engine, LOG_STORE_DAMAGED, NULL, "the agency's other nodes do not know of all copies from before the upgrade");
}
