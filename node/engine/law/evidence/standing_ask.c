/* Requests that set, release and list standing holds (node/engine/holdings/recall/holds/standing_holds.h), and the one by which a
   person agrees to a partner's request to preserve data. */
#include "node/engine/law/evidence/evidence.h"

#include "crypto/units.h"
#include "node/engine/holdings/own_records/case_holds.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/holds/standing_holds.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/inquiries/inquiry_row.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/serving/query/selection.h"

#include <stdio.h>

static const char *const SCOPES[] = {
    [HOLD_FILTER] = "filter", [HOLD_GROUP] = "group", [HOLD_CASE] = "case", [HOLD_SUBJECT] = "about"};

static enum err filter_allowed(struct engine *engine, struct client *client, struct bytes text) {
    struct selection selection;
    enum err err = selection_read(&selection, engine, client, &(struct selector){.filter = text});
    if (selection_asks_score(&selection)) err = server_refuse_as(client, ERR_DENIED, "hold.standing-score");
    selection_free(&selection);
    return err;
}

enum err standing_set(struct engine *engine, struct client *client, const struct ask_standing_hold *ask, struct standing_hold hold,
                      uint8_t *id) {
    char by[PRINCIPAL_TEXT_BYTES];
    struct group_known *group;
    struct case_file file;
    enum err err = OK;
    principal_text(by, &client->principal);
    hold.by = bytes_of_text(by);
    hold.scope = ask->scope;
    hold.what = ask->what;
    hold.order = ask->order;
    hold.since_ms = engine_wall_ms(engine);
    if (ask->scope == HOLD_FILTER) err = filter_allowed(engine, client, ask->what);
    if (ask->scope == HOLD_CASE) err = case_asked(engine, client, ask->what, &file);
    if (ask->scope == HOLD_GROUP && groups_named(engine, ask->what, &group) != OK)
        return server_refuse_as(client, ERR_NOT_FOUND, "hold.standing-group");
    if (ask->scope == HOLD_GROUP) memcpy(hold.group_id, group->id, HASH_BYTES);
    if (err != OK) return err;
    err = standing_hold_add(engine, &hold, id);
    if (err == ERR_FULL) return server_refuse_as(client, err, "hold.standing-too-many", WITH(most, STANDING_HOLDS_MAX));
    if (err != ERR_RANGE) return err;
    return server_refuse_as(client, err, "hold.standing-texts", WITH(most, HOLD_ORDER_BYTES_MAX),
                            WITH(what_most, STANDING_WHAT_BYTES_MAX));
}

enum err standing_ask_hold(struct engine *engine, struct client *client, const struct frame *frame) {
    uint8_t id[STANDING_ID_BYTES];
    char name[STANDING_NAME_BYTES];
    const struct ask_standing_hold *ask = frame->record;
    /* The other scopes reach beyond what a user may see. */
    if (client->principal.role != BY_LOGIN && ask->scope != HOLD_CASE) return server_refuse_as(client, ERR_DENIED, "hold.scope");
    const enum err err = standing_set(engine, client, ask, (struct standing_hold){0}, id);
    return err == OK ? reply(client, frame, KEY("hold", standing_hold_name(name, id))) : err;
}

static enum err settled_answer(struct engine *engine, struct client *client) {
    if (standing_holds_busy(engine) || case_holds_busy(engine) || recalls_of(engine)->writing) return OK;
    engine_settle(engine);
    return server_counts(client, client->tag, (uint64_t[]){1}, 1);
}

enum err standing_ask_await(struct engine *engine, struct client *client, const struct frame *frame) {
    server_later(client, frame->tag, settled_answer);
    return settled_answer(engine, client);
}

enum err standing_ask_release(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes name = ((const struct ask_noted *)frame->record)->name;
    const size_t prefix = strlen(STANDING_PREFIX);
    uint8_t id[STANDING_ID_BYTES];
    if (name.size < prefix || !hex_decode(id, sizeof id, bytes_of(name.data + prefix, name.size - prefix)) ||
        !standing_hold_find(engine, id))
        return server_refuse_as(client, ERR_NOT_FOUND, "hold.standing-unknown");
    const enum err err = standing_hold_release(engine, id);
    return err == OK ? standing_ask_await(engine, client, frame) : err;
}

void standing_list(struct engine *engine, struct document_rows *rows) {
    const struct standing_holds *holds = standing_holds_of(engine);
    const struct records *objects = &recalls_of(engine)->holds;
    char name[STANDING_NAME_BYTES];
    struct hold one;
    for (const struct standing_row *row = holds->rows; row < holds->rows + holds->count; row++) {
        uint64_t count = 0;
        for (size_t i = 0; i < objects->count; i++)
            for (size_t at = 0; (at > 0 || hold_read(&one, records_at(objects, i))) && at + STANDING_ID_BYTES <= one.under.size;
                 at += STANDING_ID_BYTES)
                count += memcmp(one.under.data + at, row->id, STANDING_ID_BYTES) == 0;
        document_row(rows, KEY("by", row->hold.by), KEY("hold", standing_hold_name(name, row->id)), KEY("objects", count),
                     KEY("order", row->hold.order), KEY("scope", SCOPES[row->hold.scope]), KEY("since_ms", row->hold.since_ms),
                     KEY("what", row->hold.what));
    }
}

/* --- preserving --- */

static const char *preserving_fault(const struct engine *engine, const struct inquiry_row *row) {
    if (row->inquiry.kind != INQUIRY_KIND_PRESERVATION) return "that is no request to preserve data";
    if (!row->head.of_us) return "that request is this agency's own: the other agency preserves";
    if (!dialogue_open(&dialogue_inquiries, row, engine_wall_ms(engine))) return "that request is closed";
    return inquiry_row_preserved(row) ? "the data are preserved already: `comity request extend` makes the period longer" : NULL;
}

static enum err untold_refuse(struct client *client, enum err err, const char *hold) {
    char why[sizeof client->words];
    (void)snprintf(why, sizeof why, "%s", client->words[0] ? client->words : err_text(err));
    return server_refuse_as(client, err, "hold.untold", WITH(hold, hold), WITH(why, why));
}

/* The hold comes first: the requester is never told of one that is not there. */
enum err standing_ask_preserve(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_preserve *ask = frame->record;
    struct ask_standing_hold asked = ask->hold;
    struct inquiry_row row;
    struct buf encoded = {0};
    char order[HOLD_ORDER_BYTES_MAX], digits[2 * INQUIRY_ID_BYTES + 1], name[STANDING_NAME_BYTES];
    uint8_t id[STANDING_ID_BYTES];
    size_t at;
    enum err err = inquiry_named(engine, client, ask->id, &at, &row);
    if (err != OK) return err;
    if (preserving_fault(engine, &row))
        return server_refuse_as(client, ERR_DENIED, "hold.request", WITH(why, preserving_fault(engine, &row)));
    /* Setting the hold waits for the store, and meanwhile rows may change. */
    if (inquiry_row_write(&encoded, &row) != OK || !inquiry_row_read(&row, bytes_of_buf(&encoded))) err = ERR_MEMORY;
    hex_encode(digits, bytes_of(row.inquiry.id, INQUIRY_ID_BYTES));
    (void)snprintf(order, sizeof order, "request %s of %s to preserve data", digits, engine_agency_name(engine, row.head.other));
    if (asked.order.size == 0) asked.order = bytes_of_text(order);
    if (asked.what.size == 0) asked = (struct ask_standing_hold){HOLD_SUBJECT, row.inquiry.about_text, asked.order};
    const struct standing_hold hold = {.request = bytes_of(row.inquiry.id, INQUIRY_ID_BYTES), .objects = row.inquiry.attached};
    uint64_t period_ms = ask->period_ms ? ask->period_ms : row.inquiry.period_ms;
    if (period_ms == 0) period_ms = policy_preservation_of(&engine->policy)->period_days * 24 * HOUR_MS;
    if (err == OK) err = standing_set(engine, client, &asked, hold, id);
    buf_free(&encoded);
    if (err != OK) return err;
    err = inquiry_named(engine, client, ask->id, &at, &row);
    const uint64_t until_ms = engine_wall_ms(engine) + period_ms;
    if (err == OK) err = inquiry_preserved_say(engine, client, at, until_ms);
    if (err != OK) return untold_refuse(client, err, standing_hold_name(name, id));
    return reply(client, frame, KEY("asker", AGENCY(engine, row.head.other)), KEY("hold", standing_hold_name(name, id)),
                 KEY("id", digits), KEY("preserved_until_ms", until_ms));
}
