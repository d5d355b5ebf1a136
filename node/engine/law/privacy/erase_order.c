#include "node/engine/law/privacy/erase_order.h"

#include "node/control/requests_privacy.h"
#include "node/engine/law/erasure/erase.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/law/privacy/erase_shown.h"
#include "node/engine/law/privacy/privacy_find.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"

#include <assert.h>
#include <string.h>

#define TURN_ROWS 1024

/* --- the choice --- */

/* `kind`: CASE_CURSOR for own records, otherwise 0. */
static struct schema_list found_among(struct buf *out, struct schema_list chosen, const struct findings *findings, uint64_t kind) {
    struct pack_reader numbers = pack_reader_of(chosen.values);
    uint32_t count = 0;
    for (uint32_t i = 0; i < chosen.count; i++) {
        const uint64_t number = pack_read_uint(&numbers) & ~CASE_CURSOR;
        if (!findings_at(findings, number | kind)) continue;
        pack_write_uint(out, number);
        count++;
    }
    return (struct schema_list){count, bytes_of_buf(out)};
}

/* Replaces the order's body, into which `ask` points. */
static enum err choice_narrow(struct erase_ordered *order, struct ask_privacy ask, const struct findings *findings) {
    struct buf cursors = {0}, records = {0}, body = {0};
    ask.cursors = found_among(&cursors, ask.cursors, findings, 0);
    ask.records = found_among(&records, ask.records, findings, CASE_CURSOR);
    const enum err err = cursors.failed || records.failed || findings->memory_failed ? ERR_MEMORY : ask_privacy_write(&body, &ask);
    buf_free(&cursors);
    buf_free(&records);
    buf_free(&order->body);
    order->body = body;
    return err;
}

/* --- what stays --- */

/* An object takes its earlier versions with it. */
static bool goes_with(const struct engine *engine, const struct subject_object *held, const struct erasure_thing *thing) {
    struct item item;
    if (held->kept || held->own_record != (thing->row != NULL)) return false;
    if (thing->row) return held->cursor == (CASE_CURSOR | thing->number);
    return strcmp(held->author, engine_agency_name(engine, thing->author)) == 0 &&
           item_decode(&item, bytes_of_buf(&held->encoded)) == OK && bytes_equal(item.id, thing->item->id) &&
           item.modified_ms <= thing->item->modified_ms;
}

/* A finding counts as erased once its `named` is cleared. */
static void finding_strike(void *context, const struct erasure_thing *thing) {
    struct privacy_search *search = context;
    struct findings *findings = &search->person;
    for (struct subject_object *held = findings->held; held < findings->held + findings->count; held++)
        if (held->named && goes_with(search->engine, held, thing)) held->named = false;
}

static bool is_doubtful(const struct subject_object *held) {
    return held->linked || held->undated || held->unread || held->by_content;
}

static bool doubt_end(void *context, const struct erasure_thing *thing) {
    struct privacy_search *search = context;
    struct findings *findings = &search->person;
    for (struct subject_object *held = findings->held; held < findings->held + findings->count; held++) {
        if (!is_doubtful(held) || !goes_with(search->engine, held, thing)) continue;
        held->named = true;
        held->linked = held->undated = held->unread = held->by_content = false;
    }
    return true;
}

enum err erase_order_foresee(struct privacy_search *search) {
    const struct findings *findings = &search->person;
    SCOPED struct buf values = {0}, request = {0};
    struct document_rows cursors = {0};
    bool doubts = false;
    for (const struct subject_object *held = findings->held; held < findings->held + findings->count; held++) {
        doubts |= is_doubtful(held) && !held->own_record; /* no own record belongs to something else */
        if (!held->named || !held->by_text || held->at[0] || is_doubtful(held)) continue;
        pack_write_uint(&cursors.values, held->cursor);
        cursors.count++;
    }
    const struct ask_erase erase = {.values = observables_list(&values, findings->meanings.list, findings->meanings.count),
                                    .reason = bytes_of_text("preview"),
                                    .cursors = {cursors.count, bytes_of_buf(&cursors.values)}};
    enum err err = values.failed || cursors.values.failed ? ERR_MEMORY : ask_erase_write(&request, &erase);
    if (err == OK && doubts) err = ledger_erase_try(search->engine, bytes_of_buf(&request), doubt_end, search);
    buf_free(&cursors.values);
    return err;
}

static bool something_stays(const struct findings *findings) {
    for (const struct subject_object *held = findings->held; held < findings->held + findings->count; held++)
        if (held->named) return true;
    return findings->more || findings->memory_failed;
}

/* --- the ledger's searches --- */

static bool look_take(void *context, uint64_t number, const struct disclosure_record *record) {
    const struct privacy_search *search = context;
    struct document_rows *looks = &erase_ordered_of(search->client)->looks;
    struct disclosure_row row;
    if (record->row_state != DISCLOSURE_GOOD || record->details_state != DISCLOSURE_GOOD) return true;
    if (disclosure_row_read(&row, bytes_of(record->row, sizeof record->row)) != OK || row.kind != DISCLOSURE_LOOK) return true;
    if (subject_in_row(&search->person.meanings, bytes_of_buf(&record->details), record->salt) != SUBJECT_EXACT) return true;
    pack_write_uint(&looks->values, number);
    looks->count++;
    return true;
}

static enum err looks_turn(struct privacy_search *search, struct erase_ordered *order) {
    const uint64_t from = order->next, until = order->last - from >= TURN_ROWS ? from + TURN_ROWS - 1 : order->last;
    order->next = until + 1;
    const enum err err = store_disclosures(search->engine->store, from, until, look_take, search);
    return err == OK ? buf_result(&order->looks.values) : err;
}

/* --- the requests --- */

void erase_order_left(struct engine *engine, struct client *client) {
    (void)engine;
    buf_free(&erase_ordered_of(client)->body);
    buf_free(&erase_ordered_of(client)->looks.values);
    *erase_ordered_of(client) = (struct erase_ordered){0};
}

static enum err order_end(struct engine *engine, struct client *client, const struct ask_privacy *ask) {
    struct privacy_search *search = privacy_asked_of(client)->search;
    const struct erase_ordered *order = erase_ordered_of(client);
    const enum err err = erase_shown_try(engine, client, ask, finding_strike, search);
    const struct schema_list looks = {order->looks.count, bytes_of_buf(&order->looks.values)};
    return err == OK
               ? erase_shown_carry_out(engine, client, ask, something_stays(&search->person) ? (struct schema_list){0} : looks)
               : err;
}

/* Does one turn. *ended: the request has its reply, or the erasure itself goes on from here. */
static enum err order_turn(struct engine *engine, struct client *client, bool *ended) {
    struct privacy_search *search = privacy_asked_of(client)->search;
    struct erase_ordered *order = erase_ordered_of(client);
    struct ask_privacy ask;
    if (!ask_privacy_read(&ask, bytes_of_buf(&order->body))) return ERR_MEMORY;
    if (search->step != PRIVACY_DONE) return privacy_search_turn(search);
    if (order->step == ORDER_CHOICE) {
        assert(search->scope == PRIVACY_LOCAL); /* or the choice would reach beyond the user */
        order->step = ORDER_REST;
        return choice_narrow(order, ask, &search->person);
    }
    if (order->step == ORDER_REST && !order->preview) {
        order->step = ORDER_LOOKS;
        return privacy_search_begin(engine, client, ask.value, PRIVACY_UNLIMITED);
    }
    if (order->step == ORDER_LOOKS && order->next <= order->last) return looks_turn(search, order);
    *ended = true;
    return order->preview ? erase_shown_preview(engine, client, &ask) : order_end(engine, client, &ask);
}

static enum err order_go_on(struct engine *engine, struct client *client) {
    bool ended = false;
    engine_wake_at(engine, privacy_asked_of(client)->search->wake_ms);
    const enum err err = order_turn(engine, client, &ended);
    if (err == OK && !ended) return OK;
    erase_order_left(engine, client);
    privacy_left(engine, client);
    return ended ? err : server_refuse_as(client, err, "erasure.failed", WITH(why, err_text(err)));
}

static enum err order_begin(struct engine *engine, struct client *client, const struct frame *frame, bool preview) {
    const struct ask_privacy *ask = frame->record;
    struct erase_ordered *order = erase_ordered_of(client);
    if (ask->cursors.count + ask->records.count > PRIVACY_GOES_MAX || ask->marks.count > PRIVACY_GOES_MAX)
        return server_refuse_as(client, ERR_RANGE, "erasure.too-many-chosen");
    const enum err err = privacy_search_begin(engine, client, ask->value, PRIVACY_LOCAL);
    if (err != OK) return err;
    store_wait(engine->store);
    *order = (struct erase_ordered){
        .preview = preview, .next = 1, .last = store_disclosure_last(engine->store, (uint8_t[HASH_BYTES]){0})};
    buf_put(&order->body, frame->body);
    server_later(client, frame->tag, order_go_on);
    return order_go_on(engine, client);
}

enum err erase_order_ask_preview(struct engine *engine, struct client *client, const struct frame *frame) {
    return order_begin(engine, client, frame, true);
}

enum err erase_order_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    return order_begin(engine, client, frame, false);
}
