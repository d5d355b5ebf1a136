/* FRAME_ASK_MATTER: lists the open matters in parts, shows one matter, or acknowledges a matter. */
#include "crypto/units.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/holdings/own_records/person_status.h"
#include "node/engine/serving/matters/matters.h"
#include "node/access/access_files.h"
#include "node/control/requests_node.h"
#include "node/engine/base/policy/accounts.h"
#include "crypto/secret.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/jsonpick.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_put.h"
#include "node/engine/base/runtime/request_answers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* An acknowledgement is kept for at least this long after it was given, even if its matter has closed, because the matter may come
   back. */
#define FORGET_MS       (30 * DAY_MS)
#define FORGET_EVERY_MS (6 * HOUR_MS)

/* Puts the description of the matter's object into its text, if the client may see that object. An alert's person comes first. */
static void text_read(struct engine *engine, const struct client *client, struct matter *matter) {
    static uint8_t room[ITEM_TEXT_BYTES_MAX];
    struct object_view view;
    struct sight sight;
    if (matter->text_cursor == 0 || object_view_at(engine, &view, matter->text_cursor) != OK) return;
    sight_of_person(&sight, engine, &client->principal);
    if (!sight_allows(&sight, &view)) return;
    SCOPED struct buf said = {};
    const struct bytes text = jsonpick_string(view.item.text, "description", room, sizeof room);
    status_person(&said, &sight, &view);
    if (said.size > 0) buf_put_text(&said, ": ");
    buf_put(&said, text);
    matter_text(matter, bytes_of_buf(&said));
    secret_wipe(room, text.size);
    if (said.size > 0) secret_wipe(said.data, said.size);
}

/* An acknowledgement takes a matter out of everybody's inbox, so a user who cannot sign leaves an agreement to those who can. */
static bool left_to_signers(const struct principal *principal, const struct matter *matter) {
    return (principal->role & BY_USERS) && !(principal->rights & RIGHT_SIGN) && matter->cause_id &&
           strcmp(matter->cause_id, "agreement.to-sign") == 0;
}

static struct schema_list acts_list(struct buf *out, const struct principal *principal, const struct matter_row *row) {
    const bool acknowledges =
        row->matter.subject != ABOUT_ACT && row->acknowledged.at_ms == 0 && !left_to_signers(principal, &row->matter);
    const unsigned acts = row->matter.acts | (acknowledges ? CAN(ACKNOWLEDGE) : 0);
    for (enum matter_act act = 0; act < MATTER_ACT_END; act++)
        if (acts >> act & 1) pack_write_str(out, bytes_of_text(matter_act_name(act)));
    return (struct schema_list){(uint32_t)__builtin_popcount(acts), bytes_of_buf(out)};
}

/* Users and tokens get the matter as values too. */
static void row_put(struct engine *engine, const struct client *client, struct buf *out, const struct matter_row *row) {
    static const uint8_t none[AGENCY_ID_BYTES];
    struct matter shown = row->matter;
    const struct matter *matter = &shown;
    const bool user = (client->principal.role & BY_ENTITLED) != 0, valued = user || client->principal.role == BY_TOKEN;
    if (user) text_read(engine, client, &shown);
    bool about = memcmp(matter->agency_id, none, AGENCY_ID_BYTES) != 0;
    SCOPED struct buf values = {0}, acts = {0};
    for (size_t at = 0; valued && at < matter->values_size; at += strlen(matter->values + at) + 1)
        pack_write_str(&values, bytes_of_text(matter->values + at));
    document_map(out, KEY("acknowledged_by", row->acknowledged.by), KEY("acknowledged_ms", row->acknowledged.at_ms),
                 KEY_IF(!valued, KEY("acknowledging_closes", matter->once)),
                 KEY_IF(valued, KEY("acts", acts_list(&acts, &client->principal, row))),
                 KEY("agency", about ? engine_agency_name(engine, matter->agency_id) : ""), KEY("cause", matter->cause),
                 KEY_IF(valued, KEY("cause_id", matter->cause_id ? matter->cause_id : "")), KEY("command", matter->command),
                 KEY("deadline_ms", matter->deadline_ms), KEY("due", row->due), KEY("id", matter->id),
                 KEY("kind", matter_kind_name(matter->kind)), KEY("note", row->acknowledged.note),
                 KEY("since_ms", matter->since_ms), KEY_IF(valued, KEY("subject", matter_subject_name(matter->subject))),
                 KEY_IF(valued, KEY("subject_id", matter->subject_id)), KEY_IF(user, KEY("text", matter->text)),
                 KEY("tlp", tlp_name(matter->source.tlp)), KEY("urgent", matter->urgent),
                 KEY_IF(valued, KEY("values", ((struct schema_list){matter->value_count, bytes_of_buf(&values)}))));
    out->failed |= values.failed || acts.failed;
}

/* --- list --- */

static void counts_put(struct buf *out, const struct matters *matters) {
    const size_t map = document_open(out);
    document_keys(out, KEY("matters_acknowledged", matters->acknowledged), KEY("matters_due", matters->due));
    pack_write_str(out, bytes_of_text("matters_kinds"));
    const size_t kinds = document_open(out);
    for (int kind = MATTER_NONE + 1; kind < MATTER_KIND_END; kind++)
        if (matters->kinds[kind] > 0) document_put_uint(out, matter_kind_name((enum matter_kind)kind), matters->kinds[kind]);
    document_close(out, kinds);
    document_keys(out, KEY("matters_open", matters->open), KEY("matters_urgent", matters->urgent));
    document_close(out, map);
}

/* Sends the client one page of the list of open matters, the numbers of open, urgent and due matters, and the position at which the
   next page begins. */
static void list_send(struct engine *engine, struct client *client, uint64_t tag, const struct matters *matters) {
    struct told_matters end = {.more = matters->more};
    struct buf body = {0};
    for (size_t i = 0; i < matters->count; i++) {
        buf_clear(&body);
        row_put(engine, client, &body, &matters->rows[i]);
        server_answer(client, FRAME_ANSWER_DOCUMENT, tag, bytes_of_buf(&body));
    }
    buf_clear(&body);
    counts_put(&body, matters);
    server_answer(client, FRAME_ANSWER_DOCUMENT, tag, bytes_of_buf(&body));
    buf_free(&body);
    if (end.more) {
        const struct matter_row *last = &matters->rows[matters->count - 1];
        end.place = last->place;
        memcpy(end.id, last->matter.id, sizeof end.id);
    }
    server_record(client, FRAME_ANSWER_DONE, tag, told_matters_schema(), &end);
}

static enum err collect(struct engine *engine, struct client *client, const struct matters_question *question,
                        struct matters *out) {
    enum err err = matters_collect(engine, question, out);
    return err == OK ? OK : server_refuse_as(client, err, "matter.unlisted", WITH(why, err_text(err)));
}

enum err matters_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_matters *ask = frame->record;
    struct matters matters = {0};
    char after[MATTER_ID_BYTES] = "";
    struct matters_question question = {.principal = &client->principal,
                                        .kind = matter_kind_of(ask->kind),
                                        .limit = ask->limit < MATTERS_ROWS_MAX ? ask->limit : MATTERS_ROWS_MAX,
                                        .after_place = ask->place};
    accounts_look(engine, client, "matter");
    if (ask->kind.size > 0 && question.kind == MATTER_NONE)
        return server_refuse_as(client, ERR_FORMAT, "matter.kind-unknown", WITH(kind, ask->kind));
    if (ask->id.size > 0 && ask->id.size < sizeof after) {
        memcpy(after, ask->id.data, ask->id.size);
        question.after_id = after;
    }
    enum err err = collect(engine, client, &question, &matters);
    if (err == OK) list_send(engine, client, frame->tag, &matters);
    matters_free(&matters);
    return err;
}

/* --- one matter --- */

static enum err find(struct engine *engine, struct client *client, struct bytes id, struct matter_row *out) {
    struct matters matters = {0};
    char text[MATTER_ID_BYTES] = "";
    if (id.size < sizeof text && id.size > 0) memcpy(text, id.data, id.size);
    const struct matters_question question = {.principal = &client->principal, .id = text, .limit = 1};
    enum err err = collect(engine, client, &question, &matters);
    if (err == OK && matters.count > 0)
        *out = matters.rows[0];
    else if (err == OK)
        err = server_refuse_as(client, ERR_NOT_FOUND, "matter.unknown", WITH(id, id));
    matters_free(&matters);
    return err;
}

static enum err answer_row(struct engine *engine, struct client *client, const struct frame *frame, const struct matter_row *row) {
    struct buf document = {0};
    row_put(engine, client, &document, row);
    return server_document(client, frame->tag, &document);
}

enum err matters_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct matter_row row;
    enum err err = find(engine, client, ask->name, &row);
    return err == OK ? answer_row(engine, client, frame, &row) : err;
}

/* --- acknowledge --- */

struct meeting {
    const struct acknowledgements *acknowledgements;
    bool *met;
};

static void meet(void *context, const struct matter *matter) {
    const struct meeting *meeting = context;
    const struct acknowledgement *known = acknowledgements_find(meeting->acknowledgements, matter->id);
    if (known) meeting->met[known - meeting->acknowledgements->list] = true;
}

void matters_forget(struct engine *engine) {
    struct forgetting *state = forgetting_of(engine);
    const uint64_t now_ms = engine_wall_ms(engine), monotonic_ms = engine_monotonic_ms(engine);
    struct acknowledgements old = {0};
    struct meeting meeting = {.acknowledgements = &old};
    const struct matter_visitor visitor = {meet, &meeting, now_ms, NULL};
    /* Delete no acknowledgements at the first call: just after the node's start some modules do not know their matters yet, so open
       matters would look closed. */
    const bool starts = state->due_ms == 0;
    if (monotonic_ms < state->due_ms) return;
    state->due_ms = monotonic_ms + FORGET_EVERY_MS;
    if (!starts && acknowledgements_read(&old, engine->store) == OK && old.count > 0)
        meeting.met = calloc(old.count, sizeof *meeting.met);
    struct store_batch *batch = meeting.met ? store_batch_new(engine->store) : NULL;
    if (batch) modules_matters(engine, &visitor);
    for (size_t i = 0; batch && i < old.count; i++)
        if (!meeting.met[i] && old.list[i].at_ms + FORGET_MS < now_ms) acknowledgement_drop(batch, old.list[i].id);
    if (batch) store_commit(engine->store, batch, 0);
    free(meeting.met);
    acknowledgements_free(&old);
}

static void nodes_tell(struct engine *engine, const struct matter *matter, struct acknowledgement said) {
    char key[MATTER_ID_BYTES];
    SCOPED struct buf text = {0};
    said.seen = 0; /* `key` already identifies what the person saw */
    if (matter_common(key, matter) && acknowledgement_write(&text, &said) == OK)
        access_say(engine, ACCESS_MATTER, bytes_of_text(key), bytes_of_buf(&text), false);
}

enum err matters_ask_acknowledge(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_noted *ask = frame->record;
    const struct bytes note = ask->note;
    struct matter_row row;
    struct acknowledgement *said = &row.acknowledged;
    if (note.size > ACKNOWLEDGEMENT_NOTE_BYTES_MAX)
        return server_refuse_as(client, ERR_TOO_BIG, "matter.note-long", WITH(most, ACKNOWLEDGEMENT_NOTE_BYTES_MAX));
    enum err err = find(engine, client, ask->name, &row);
    if (err != OK) return err;
    if (left_to_signers(&client->principal, &row.matter)) {
        char who[PRINCIPAL_TEXT_BYTES];
        principal_text(who, &client->principal);
        return server_refuse_as(client, ERR_DENIED, "right.lacking", WITH(who, who), WITH(right, user_right_name(RIGHT_SIGN)),
                                WITH(user, client->principal.name));
    }
    struct store_batch *batch = store_batch_new(engine->store);
    *said = (struct acknowledgement){.at_ms = engine_wall_ms(engine), .seen = matter_seen(&row.matter)};
    snprintf(said->id, sizeof said->id, "%s", row.matter.id);
    principal_text(said->by, &client->principal);
    if (note.size > 0) memcpy(said->note, note.data, note.size);
    acknowledgement_put(batch, said);
    store_commit(engine->store, batch, 0);
    nodes_tell(engine, &row.matter, *said);
    store_wait(engine->store);
    return answer_row(engine, client, frame, &row);
}
