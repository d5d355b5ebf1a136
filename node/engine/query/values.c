#include "node/control/requests_objects.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/ledger/ledger.h"
#include "node/formats/values/tlsprint.h"

/* Lists the stored values for a client that searches its own data for them (`comity match`). Each request covers a few pages, and
   the client asks again. The client uses `search` to get the matching objects that it may see. */

#define TURN_ITEMS 4096
/* the collected values are sent once they reach this size, which is well below the size limit of a frame */
#define FRAME_BYTES (128 * 1024)

static void item_put(struct buf *out, const struct item *item) {
    for (size_t i = 0; i < item->observable_count; i++) {
        const struct observable *value = &item->observables[i];
        /* Other text is too ambiguous to look for in logs. */
        if (value->kind == OBSERVABLE_TEXT && !tlsprint_fits(TLSPRINT_JA3, *value) && !tlsprint_fits(TLSPRINT_JA4, *value))
            continue;
        buf_put_u8(out, (uint8_t)value->kind);
        buf_put_u16(out, (uint16_t)value->value.size);
        buf_put(out, value->value);
    }
}

static void page_put(const struct page *page, uint64_t after, bool all, struct buf *out) {
    struct item item;
    struct cursor walk = cursor_of(page->plain);
    struct bytes encoded;
    for (uint64_t cursor = page->head.cursor; block_frame_next(&walk, &encoded); cursor++) {
        if (cursor <= after || encoded.size == 0 || item_decode(&item, encoded) != OK) continue;
        if (all || bytes_equal_text(item.type, "indicator")) item_put(out, &item);
    }
}

enum err query_values(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_held *ask = frame->record;
    struct page page;
    enum err err = OK;
    uint64_t after = ask->after, end = after + TURN_ITEMS;
    struct buf *out = &engine->scratch;
    buf_clear(out);
    if (after == 0) ledger_access(engine, client, "match");
    while (after < end && (err = store_page_from(engine->store, after + 1, &page)) == OK) {
        page_put(&page, after, ask->all, out);
        after = page.head.cursor + page.head.item_count - 1;
        if (out->size < FRAME_BYTES) continue;
        server_answer(client, FRAME_ANSWER_VALUES, frame->tag, bytes_of_buf(out));
        buf_clear(out);
    }
    if (err != OK && err != ERR_NOT_FOUND) return server_refuse(client, err, "a stored page cannot be read: it is damaged on disk");
    if (out->size > 0) server_answer(client, FRAME_ANSWER_VALUES, frame->tag, bytes_of_buf(out));
    uint64_t told[2] = {after, err == OK};
    return server_counts(client, frame->tag, told, 2);
}
