#include "node/engine/blocking/egress.h"
#include "node/engine/ledger/ledger_scan.h"
#include "node/engine/objects/newest.h"
#include "node/engine/query/query.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/runtime/records.h"

/* Full-text search: for names in other spellings, and for words that are in no index. */

static void cursor_note(void *context, const struct page_head *head, uint64_t cursor, struct bytes encoded) {
    (void)head;
    (void)encoded;
    buf_put_u64(context, cursor);
}

/* Sends the object at `cursor` if the client may see it. Skips messages between nodes, and old versions, since the newest may
   contain other words. */
static bool object_answer(struct engine *engine, struct client *client, uint64_t tag, uint64_t cursor,
                          struct query_newest *newest) {
    struct object_view view;
    struct policy_facts facts;
    if (object_view_at(engine, &view, cursor) != OK || statement_is(view.item.type)) return false;
    policy_context_fill(&facts, engine, POLICY_LOCAL, NULL);
    const struct egress leaving = egress_of(&view, NULL);
    if (!egress_allowed(engine, &facts, &leaving) || query_newest_other(newest, engine, &view)) return false;
    /* Read the object again, because looking up its other versions may have evicted its page from the cache. */
    if (object_view_at(engine, &view, cursor) != OK) return false;
    buf_clear(&engine->scratch);
    query_object_body(engine, &engine->scratch, &view, true);
    server_answer(client, FRAME_ANSWER_OBJECT, tag, bytes_of_buf(&engine->scratch));
    return true;
}

enum err query_texts(struct engine *engine, struct client *client, const struct frame *frame, struct bytes question) {
    struct query_newest newest;
    struct buf cursors = {0};
    struct ledger_scan scan = {.take = cursor_note, .context = &cursors};
    enum err err = ledger_scan_turn(engine, question, &scan);
    if (err == OK) err = buf_result(&cursors);
    query_newest_begin(&newest);
    scan.found = 0;
    for (size_t at = 0; at < cursors.size && err == OK; at += 8)
        scan.found += object_answer(engine, client, frame->tag, get_be64(cursors.data + at), &newest);
    ledger_scan_looked(engine, client, "search", &scan);
    buf_free(&cursors);
    return ledger_scan_answer(client, frame->tag, &scan, err);
}
