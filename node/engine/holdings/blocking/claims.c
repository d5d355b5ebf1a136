#include "node/engine/holdings/blocking/claims.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/properties.h"
#include "node/formats/stix/web_facts.h"

#include <string.h>
#include <sys/param.h>

/* size limit of the summary of the indicators in one span of store positions; a larger span gets no stored summary and is read from
   its pages in parts */
#define ROWS_BYTES_MAX (4 * 1024 * 1024)

SCHEMA(claim_row, UINT(cursor), BIN(page), UINT(tlp, 0, TLP_RED), BOOL(passed_on), UINT(modified_ms), UINT(valid_until_ms),
       UINT(from_ms), UINT(until_ms), UINT(dated_ms), BIN(id, 0, ITEM_ID_BYTES_MAX), BIN(marks), BIN(values));
SCHEMA_OF(claim_page, page_head, FIXED(node_id), FIXED(agency_id), UINT(seq), UINT(arrived_ms), UINT(cursor), UINT(item_first),
          FIXED(rank.node_id), UINT(rank.seq), UINT(rank.written_ms));

/* --- one object --- */

static uint8_t value_says(const struct blockable *blockable, enum verdict_reason text, size_t index) {
    const bool alone = !blockable->joined && (blockable->named[index / 64] >> index % 64 & 1) != 0;
    switch (text) {
    case VERDICT_REPORTED: return alone ? VERDICT_REPORTED : VERDICT_MENTIONED;
    case VERDICT_BENIGN: return alone ? VERDICT_BENIGN | CLAIM_OVERRULES : VERDICT_MENTIONED;
    /* A revocation may cancel other reports of the value, unless the revoked indicator had called the value benign: revoking that
       does not say that the value is harmless. */
    case VERDICT_REVOKED: return alone && !blockable->harmless ? VERDICT_REVOKED | CLAIM_OVERRULES : VERDICT_REVOKED;
    case VERDICT_PATTERN: return VERDICT_MENTIONED;
    default: return (uint8_t)text;
    }
}

uint64_t claim_dated_least_ms(const struct item *item) { return property_dates_possible(item->text) ? 0 : item->modified_ms; }

void claim_read(struct claim *out, const struct item *item) {
    static struct web_facts_reader *reader; /* the parser of indicators' JSON; created on first use, and never freed */
    struct web_facts facts;
    out->from_ms = 0;
    out->until_ms = 0;
    out->dated_ms = 0;
    out->text = claim_possible(item) ? VERDICT_UNSOUND : VERDICT_MENTIONED;
    if (!reader) reader = web_facts_new();
    if (!claim_possible(item) || !reader || web_facts_read(reader, item, &facts) != OK) {
        memset(out->says, (int)out->text, item->observable_count);
        return;
    }
    out->text = verdict_of_text(&facts.blockable);
    out->from_ms = facts.blockable.from_ms;
    out->until_ms = facts.blockable.until_ms;
    out->dated_ms =
        facts.last_seen_ms ? facts.last_seen_ms : MAX(facts.attribute_ms ? facts.attribute_ms : item->modified_ms, out->from_ms);
    for (size_t i = 0; i < item->observable_count; i++) out->says[i] = value_says(&facts.blockable, out->text, i);
}

enum err object_copy_at(struct engine *engine, struct object_view *out, struct buf *copy, uint64_t cursor) {
    struct page_head head;
    struct bytes encoded;
    const char *why;
    const enum err err = store_item(engine->store, cursor, &head, &out->item, &encoded);
    if (err != OK) return err;
    buf_clear(copy);
    buf_put(copy, encoded);
    return copy->failed ? ERR_MEMORY : object_view_of(engine, out, &head, cursor, bytes_of_buf(copy), &why);
}

uint64_t claim_key(const struct engine *engine, struct observable value) {
    uint8_t text[2 + ITEM_VALUE_BYTES_MAX];
    const size_t size = value.value.size < ITEM_VALUE_BYTES_MAX ? value.value.size : ITEM_VALUE_BYTES_MAX;
    /* prefix the value with a byte that begins no object's id, so that hashes of values and of ids cannot coincide */
    text[0] = 0xff;
    text[1] = (uint8_t)value.kind;
    if (size > 0) memcpy(text + 2, value.value.data, size);
    const uint64_t key = store_id_mark(engine->store, bytes_of(text, 2 + size));
    return key != 0 ? key : 1;
}

/* --- from pages to rows --- */

/* Appends the indicator's row to claims->rows. `page` is the encoded header of its page if this is that page's first row. */
static void row_put(struct claims *claims, const struct object_view *view, const struct buf *page) {
    const struct item *item = &view->item;
    claim_read(&claims->claim, item);
    buf_clear(&claims->copy);
    for (size_t i = 0; i < item->observable_count; i++) {
        buf_put_u8(&claims->copy, (uint8_t)item->observables[i].kind);
        buf_put_u8(&claims->copy, claims->claim.says[i]);
        buf_put_u16(&claims->copy, (uint16_t)item->observables[i].value.size);
        buf_put(&claims->copy, item->observables[i].value);
    }
    (void)claim_row_write(&claims->rows, &(struct claim_row){.cursor = view->cursor,
                                                             .page = bytes_of_buf(page),
                                                             .tlp = item->tlp,
                                                             .passed_on = view->via != NULL,
                                                             .modified_ms = item->modified_ms,
                                                             .valid_until_ms = item->valid_until_ms,
                                                             .from_ms = claims->claim.from_ms,
                                                             .until_ms = claims->claim.until_ms,
                                                             .dated_ms = claims->claim.dated_ms,
                                                             .id = item->id,
                                                             .marks = item->marks,
                                                             .values = bytes_of_buf(&claims->copy)});
    claims->rows.failed |= claims->copy.failed || page->failed;
}

/* Builds the summary rows of the indicators at the store positions after `after`, up to claims->last, from their pages. At the size
   limit it lowers claims->last, and clears *whole. */
static enum err rows_make(struct claims *claims, struct engine *engine, uint64_t after, bool *whole) {
    struct walk walk = {
        .engine = engine, .depth = WALK_UNVERIFIED, .after = after, .before = claims->last + 1, .past_damage = true};
    struct object_view view;
    SCOPED struct buf head = {0};
    uint64_t page_cursor = 0;
    buf_clear(&claims->rows);
    buf_put_u8(&claims->rows, CLAIMS_VERSION);
    while ((claims->rows.size <= ROWS_BYTES_MAX || walk.after <= claims->after) && walk_next(&walk, &view)) {
        if (!claim_possible(&view.item)) continue;
        buf_clear(&head);
        if (view.head.cursor != page_cursor) (void)claim_page_write(&head, &view.head);
        page_cursor = view.head.cursor;
        row_put(claims, &view, &head);
    }
    const enum err err = walk_end(&walk);
    if (!walk.done) claims->last = walk.after;
    *whole = *whole && walk.done;
    return claims->rows.failed ? store_read_note(engine->store, ERR_MEMORY) : err;
}

/* Fills claims->rows with the indicators of one span of store positions: from the span's stored summary or, if there is none, from
   its pages. */
static enum err rows_read(struct claims *claims, struct engine *engine, uint64_t span) {
    bool whole = claims->last == (span + 1) * STORE_SPAN_CURSORS - 1;
    buf_clear(&claims->rows);
    const bool stored = whole && store_summary(engine->store, span, &claims->rows) == OK;
    if (stored && claims->rows.size > 0 && claims->rows.data[0] == CLAIMS_VERSION) return OK;
    /* Do not store the summary of these indicators while a removal of objects is being written: the pages still contain the removed
       objects, so the summary would preserve erased data. */
    whole = whole && !recalls_of(engine)->writing && !engine->room.full;
    const uint64_t before_span = span > 0 ? span * STORE_SPAN_CURSORS - 1 : 0;
    const enum err err = rows_make(claims, engine, whole ? before_span : claims->after, &whole);
    if (err == OK && whole) {
        struct store_batch *batch = store_batch_new(engine->store);
        store_batch_summary(batch, span, bytes_of_buf(&claims->rows));
        store_commit(engine->store, batch, 0);
    }
    return err;
}

/* --- a pass --- */

uint64_t claims_end(const struct engine *engine) {
    const uint64_t end = store_cursor_end(engine->store);
    return end > 0 ? end - 1 : 0;
}

enum err claims_after(struct claims *claims, struct engine *engine, uint64_t after) {
    struct page_head head;
    claims->after = after;
    claims->last = claims_end(engine);
    claims->reader = pack_reader_of(bytes_of(NULL, 0));
    const struct read_mark mark = store_read_mark(engine->store);
    enum err err = store_page_head(engine->store, after + 1, &head);
    store_read_excuse(engine->store, mark); /* this only passes over empty spans, and a summary needs no page */
    if (err == ERR_NOT_FOUND || (err == OK && head.cursor > claims->last)) return OK;
    const uint64_t span = (err == OK && head.cursor > after ? head.cursor : after + 1) / STORE_SPAN_CURSORS;
    if (claims->last >= (span + 1) * STORE_SPAN_CURSORS) claims->last = (span + 1) * STORE_SPAN_CURSORS - 1;
    err = rows_read(claims, engine, span);
    if (!claims->rows.failed) claims->reader = pack_reader_of(bytes_of(claims->rows.data + 1, claims->rows.size - 1));
    return err;
}

static void row_take(struct claims *claims, const struct claim_row *row) {
    struct object_view *view = &claims->view;
    struct item *item = &view->item;
    view->cursor = row->cursor;
    view->author = view->head.agency_id;
    view->via = NULL;
    item->type = bytes_of_text("indicator");
    item->id = row->id;
    item->tlp = row->tlp;
    item->marks = row->marks;
    item->text = bytes_of(NULL, 0);
    item->modified_ms = row->modified_ms;
    item->valid_until_ms = row->valid_until_ms;
    item->observable_count = 0;
    for (struct cursor in = cursor_of(row->values); in.left > 0 && !in.failed && item->observable_count < ITEM_OBSERVABLES_MAX;) {
        struct observable *value = &item->observables[item->observable_count];
        value->kind = (enum observable_kind)cursor_u8(&in);
        claims->claim.says[item->observable_count++] = cursor_u8(&in);
        value->value = cursor_take(&in, cursor_u16(&in));
    }
    claims->claim.from_ms = row->from_ms;
    claims->claim.until_ms = row->until_ms;
    claims->claim.dated_ms = row->dated_ms;
    claims->passed_on = row->passed_on;
}

bool claims_next(struct claims *claims) {
    struct claim_row row;
    while (claims->reader.cursor.left > 0 && schema_next(&row, claim_row_schema(), &claims->reader)) {
        if (row.page.size > 0 && !claim_page_read(&claims->view.head, row.page)) return false;
        if (row.cursor <= claims->after) continue;
        row_take(claims, &row);
        return true;
    }
    return false;
}

bool claims_stands(struct claims *claims, struct engine *engine) {
    struct object_view *view = &claims->view;
    if (revocation_hides(engine, view->head.node_id, view->head.seq) || owed_is_copy(engine, view->cursor)) return false;
    if (claims->passed_on && object_copy_at(engine, view, &claims->copy, view->cursor) != OK) return false;
    /* What has left a list stays in its page for weeks. */
    if (!claims->passed_on && object_ended(engine, &view->head, view->cursor, &view->item)) return false;
    return !versions_superseded(engine, view);
}

void claims_free(struct claims *claims) {
    buf_free(&claims->rows);
    buf_free(&claims->copy);
}
