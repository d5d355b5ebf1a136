#include "node/engine/query/values.h"

#include "node/control/requests_objects.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/ledger/ledger.h"
#include "node/formats/values/tlsprint.h"
#include "node/engine/blocking/blocklists.h"
#include "node/engine/objects/object.h"
#include "node/formats/stix/particular_terms.h"

#define TURN_ITEMS VALUES_CURSORS_MIN
/* how many stored items one request for values scans if it wants only the values of indicators, which are quick to read from stored
   summaries */
#define TURN_CLAIMS 8192
/* the collected values are sent once they reach this size, which is well below the size limit of a frame */
#define FRAME_BYTES (128 * 1024)

static void value_put(struct buf *out, struct observable value) {
    buf_put_u8(out, (uint8_t)value.kind);
    buf_put_u16(out, (uint16_t)value.value.size);
    buf_put(out, value.value);
}

static void term_put(void *context, struct bytes term) { value_put(context, (struct observable){OBSERVABLE_TEXT, term}); }

/* Appends the identifiers and persons of the objects after the cursor `after`, up to `last`. Unless `all`, only indicators and the
   records of persons count. */
static enum err terms_put(struct engine *engine, bool all, uint64_t after, uint64_t last, struct buf *out) {
    uint64_t cursors[PARTICULAR_SPAN];
    char room[PARTICULAR_SPAN_BYTES];
    struct object_view view;
    for (uint64_t span = (after + 1) / PARTICULAR_SPAN; after < last && span <= last / PARTICULAR_SPAN; span++) {
        const size_t count =
            store_find_value(engine->store, particular_span_term(span * PARTICULAR_SPAN, room), cursors, PARTICULAR_SPAN);
        if (store_find_result(engine->store) != OK) return store_find_result(engine->store);
        for (size_t i = 0; i < count; i++) {
            if (cursors[i] <= after || cursors[i] > last || object_view_at(engine, &view, cursors[i]) != OK) continue;
            if (!all && !bytes_equal_text(view.item.type, "indicator") && !person_record_type(view.item.type)) continue;
            if (!particular_terms(&view.item, term_put, out)) return ERR_MEMORY;
        }
    }
    return OK;
}

static void item_put(struct buf *out, const struct item *item) {
    for (size_t i = 0; i < item->observable_count; i++) {
        const struct observable *value = &item->observables[i];
        /* Of plain text values, list only JA3 and JA4 fingerprints. Identifiers come as terms; other texts are too ambiguous. */
        if (value->kind == OBSERVABLE_TEXT && !tlsprint_fits(TLSPRINT_JA3, *value) && !tlsprint_fits(TLSPRINT_JA4, *value))
            continue;
        value_put(out, *value);
    }
}

static void page_put(const struct page *page, uint64_t after, struct buf *out) {
    struct item item;
    struct cursor walk = cursor_of(page->plain);
    struct bytes encoded;
    for (uint64_t cursor = page->head.cursor; block_frame_next(&walk, &encoded); cursor++) {
        if (cursor <= after || encoded.size == 0 || item_decode(&item, encoded) != OK) continue;
        item_put(out, &item);
    }
}

/* Appends the next stored values after the cursor *after, and advances *after. With `all`, these are the values of one page;
   otherwise only the values of the indicators in the next range of cursors. ERR_NOT_FOUND: no values are left. */
static enum err next_put(struct engine *engine, bool all, uint64_t *after, struct buf *out) {
    struct page page;
    struct claims *claims = &blocklists_of(engine)->claims;
    if (*after >= claims_end(engine)) return ERR_NOT_FOUND;
    const enum err err = all ? store_page_from(engine->store, *after + 1, &page) : claims_after(claims, engine, *after);
    if (err != OK) return err;
    if (all) page_put(&page, *after, out);
    while (!all && claims_next(claims)) item_put(out, &claims->view.item);
    *after = all ? page.head.cursor + page.head.item_count - 1 : claims->last;
    return OK;
}

/* Sends the collected values in frames of limited size. A value may be split across two frames, because the client concatenates
   them. */
static void values_send(struct client *client, uint64_t tag, struct buf *out) {
    for (size_t at = 0; at < out->size; at += FRAME_BYTES)
        server_answer(client, FRAME_ANSWER_VALUES, tag,
                      bytes_of(out->data + at, out->size - at < FRAME_BYTES ? out->size - at : FRAME_BYTES));
    buf_clear(out);
}

enum err query_values(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_held *ask = frame->record;
    enum err err = OK;
    uint64_t after = ask->after, end = after + (ask->all ? TURN_ITEMS : TURN_CLAIMS);
    struct buf *out = &engine->scratch;
    buf_clear(out);
    if (after == 0) ledger_access(engine, client, "match");
    while (after < end && (err = next_put(engine, ask->all, &after, out)) == OK) {
        if (out->size >= FRAME_BYTES) values_send(client, frame->tag, out);
    }
    const enum err terms_err = terms_put(engine, ask->all, ask->after, after, out);
    if (terms_err != OK) err = terms_err;
    if (err != OK && err != ERR_NOT_FOUND) return server_refuse(client, err, "a stored page cannot be read: it is damaged on disk");
    values_send(client, frame->tag, out);
    uint64_t told[2] = {after, err == OK};
    return server_counts(client, frame->tag, told, 2);
}
