#include "node/engine/sharing/inquiries/status_ask.h"

#include "node/control/requests_sharing.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/inquiries/inquiry_row.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/formats/stix/about.h"
#include "node/formats/text/person.h"

/* Under `reason_for_looking` a console user reads requests only with a reason, which no look at an object asks for. */
static void request_add(struct person_status *out, struct engine *engine, const struct client *client,
                        const struct inquiry_row *row) {
    const bool withheld = engine->policy.reason_for_looking && client->principal.role != BY_LOGIN;
    const struct item item = {.marks = row->marks, .tlp = inquiry_row_tlp(row)};
    char id[2 * INQUIRY_ID_BYTES + 1];
    hex_encode(id, bytes_of(row->inquiry.id, INQUIRY_ID_BYTES));
    const struct status_told told = {.type = bytes_of_text("request"),
                                     .id = bytes_of_text(id),
                                     .kind = bytes_of_text(inquiry_kind_name(row->inquiry.kind)),
                                     .text = withheld ? bytes_of_text("") : row->inquiry.text,
                                     .urgent = row->inquiry.urgency != INQUIRY_NORMAL,
                                     .until_ms = inquiry_row_due_ms(row)};
    status_add(out, engine, told, &item, row->head.of_us ? row->head.other : engine->agency_id);
}

/* The index only says whether the rows are worth reading. */
static void requests_add(struct person_status *out, struct engine *engine, const struct client *client, struct bytes id) {
    char room[ABOUT_TERM_BYTES];
    struct inquiry_row row;
    uint64_t any;
    if (store_find_value(engine->store, (struct observable){OBSERVABLE_TEXT, about_id_term(room, id)}, &any, 1) == 0) return;
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_inquiries, i, NULL, 0, &row)) != SIZE_MAX; i++)
        if (bytes_equal(row.inquiry.about_text, id) && dialogue_open(&dialogue_inquiries, &row, engine_wall_ms(engine)) &&
            dialogue_shown(engine, client, &dialogue_inquiries, &row))
            request_add(out, engine, client, &row);
}

void status_for(struct person_status *out, const struct sight *sight, const struct client *client, const struct item *item,
                const uint8_t author[static AGENCY_ID_BYTES]) {
    status_of(out, sight, item, author);
    if (person_record_type(item->type) && (client->principal.role & (BY_LOGIN | BY_ANALYSTS)))
        requests_add(out, sight->engine, client, item->id);
}

static bool stored_status(struct person_status *out, const struct sight *sight, const struct client *client,
                          const struct ask_status *ask) {
    struct walk walk = {.engine = sight->engine, .depth = WALK_OBJECTS, .backwards = true, .past_damage = true};
    struct object_view view;
    bool found = false;
    walk_find(&walk, found_id(ask->id));
    while (!found && walk_next(&walk, &view)) {
        if (ask->author.size > 0 && !bytes_equal_text(ask->author, engine_agency_name(sight->engine, view.author))) continue;
        found = bytes_equal(view.item.id, ask->id) && sight_shows(sight, &view);
        if (found) status_for(out, sight, client, &view.item, view.author);
    }
    walk_leave(&walk);
    return found;
}

enum err status_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_status *ask = frame->record;
    struct person_status status = {0};
    struct document_rows alerts = {0}, others = {0};
    struct sight sight;
    sight_of_person(&sight, engine, &client->principal);
    if (!stored_status(&status, &sight, client, ask)) return server_refuse_as(client, ERR_NOT_FOUND, "object.unreadable");
    status_rows(&alerts, status_list(&status), true);
    status_rows(&others, status_list(&status), false);
    alerts.values.failed |= status.rows.failed;
    ledger_access(engine, client, "person status");
    ledger_access_asked(engine, client, 0, ask->id);
    ledger_client_of(client)->look.shown += status.count;
    (void)reply(client, frame, KEY("alerts", &alerts), KEY("tasks_and_requests", &others));
    buf_free(&status.rows);
    buf_free(&alerts.values);
    buf_free(&others.values);
    return OK;
}
