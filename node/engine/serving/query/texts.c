#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/serving/query/found_events.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/base/runtime/runtime.h"

/* Full-text search: for names in other spellings, and for words that are in no index. */

static void cursor_note(void *cursors, const struct page_head *head, uint64_t cursor, struct bytes encoded) {
    (void)head;
    (void)encoded;
    buf_put_raw(cursors, &cursor, sizeof cursor);
}

/* Old versions are not sent, since the newest may contain other words. */
enum err query_texts(struct engine *engine, struct client *client, const struct frame *frame, struct bytes question, bool folds) {
    SCOPED struct buf cursors = {0};
    struct ledger_scan scan = {.take = cursor_note, .context = &cursors};
    struct object_view view;
    struct sight sight;
    struct found_events events = {0};
    enum err err = ledger_scan_turn(engine, question, &scan);
    if (err == OK) err = buf_result(&cursors);
    const struct found found = {(uint64_t *)(void *)cursors.data, cursors.size / sizeof(uint64_t)};
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS, .among = &found, .past_damage = true};
    sight_of_person(&sight, engine, &client->principal);
    sight.folds = folds;
    scan.found = 0;
    while (walk_next(&walk, &view)) {
        if (!sight_shows(&sight, &view) || (folds && !found_events_take(&events, &sight, true, &view))) continue;
        query_counted_answer(&sight, client, frame->tag, &view);
        scan.found++;
    }
    walk_leave(&walk);
    found_events_free(&events);
    ledger_scan_looked(engine, client, "search", &scan);
    return ledger_scan_answer(client, frame->tag, &scan, err);
}
