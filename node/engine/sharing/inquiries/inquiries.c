#include "node/engine/sharing/inquiries/inquiry_row.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/control/requests_sharing.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/id_choice.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/json/document_open.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/inquiries/unsent.h"
#include "node/formats/stix/request_object.h"
#include "node/formats/text/uuid.h"
#include "node/store/keys.h"
#include "node/engine/base/policy/suspended.h"

#include <stdio.h>
#include <string.h>

/* Requests for information, sent and received, and their progress. The asked node acknowledges a request automatically; people do
   everything else. A request carries marks as an object does, and the policy checks it. */

#define ROW_FIELDS_BEFORE_MARKS 8

SCHEMA_SHORT(inquiry_row, ROW_FIELDS_BEFORE_MARKS, NULL, BOOL(head.of_us), FIXED(head.other),
             UINT(head.state, 0, INQUIRY_STATES - 1), UINT(head.at_ms), STR(reason), UINT(objects.count), BIN(objects.values),
             PACKED(inquiry, inquiry), BIN(marks, 0, MARKS_BYTES_MAX), UINT(tlp, 0, TLP_RED), UINT(received_ms), UINT(seen_ms),
             UINT(term_ms), UINT(until_ms), STR(delay), UINT(wished_ms));

/* --- the dialogue --- */

/* Copies the label and handling marks from the request's item into its row, unless the row already has some. */
static bool asked_take(struct dialogue_heard *heard, void *out) {
    struct inquiry_row *row = out;
    if (row->tlp == TLP_NONE && row->marks.size == 0) {
        row->marks = heard->item->marks;
        row->tlp = inquiry_tlp_kept(heard->item->tlp);
    }
    return true;
}

static bool news_take(struct dialogue_heard *heard, void *out) {
    const struct inquiry_news *news = heard->message;
    struct inquiry_row *row = out;
    memcpy(row->inquiry.id, news->id, INQUIRY_ID_BYTES);
    row->head.state = news->state;
    row->head.at_ms = news->at_ms;
    if (news->state != INQUIRY_CANCELLED) row->reason = news->reason;
    if (news->state <= INQUIRY_REFUSED) row->objects = news->objects;
    /* If a request's deadline follows from its urgency, the deadline runs from the time at which the request was received. Store
       that time only in this case, so that the rows of other requests keep the first release's format. */
    bool runs = inquiry_due_ms(&row->inquiry, 1) != row->inquiry.deadline_ms;
    if (runs && news->state == INQUIRY_ACKNOWLEDGED) row->received_ms = news->at_ms;
    return true;
}

static bool term_take(struct dialogue_heard *heard, void *out) {
    const struct inquiry_news *term = heard->message;
    struct inquiry_row *row = out;
    memcpy(row->inquiry.id, term->id, INQUIRY_ID_BYTES);
    if (row->seen_ms == 0) row->seen_ms = term->seen_ms;
    if (term->until_ms != 0 && term->at_ms > row->term_ms) {
        row->term_ms = term->at_ms;
        row->until_ms = term->until_ms;
        row->delay = term->reason;
    }
    return true;
}

static bool longer_take(struct dialogue_heard *heard, void *out) {
    const struct inquiry_news *wish = heard->message;
    struct inquiry_row *row = out;
    memcpy(row->inquiry.id, wish->id, INQUIRY_ID_BYTES);
    if (row->inquiry.kind == INQUIRY_KIND_PRESERVATION && wish->until_ms > row->wished_ms) row->wished_ms = wish->until_ms;
    return true;
}

/* The asker has issued its request again, with a later end of retention. */
static void repeated(struct engine *engine, struct store_batch *batch, size_t index, const struct dialogue_heard *heard) {
    struct inquiry_row row;
    if (heard->kind->take != asked_take || !dialogue_at(engine, &dialogue_inquiries, index, &row) || !row.inquiry.movable) return;
    const uint64_t kept_ms = inquiry_retention_ms(row.marks);
    if (kept_ms == 0 || inquiry_retention_ms(heard->item->marks) <= kept_ms) return;
    row.marks = heard->item->marks;
    exchange_kept(engine, heard->agency_id, dialogue_keep(engine, batch, &dialogue_inquiries, index, heard->agency_id, &row));
}

static bool running(const void *row) { return inquiry_row_preserved(row); }

enum tlp inquiry_row_tlp(const struct inquiry_row *row) { return row->tlp == TLP_NONE ? TLP_AMBER : row->tlp; }

/* Acknowledges another agency's request or cancellation automatically. */
static void kept(struct engine *engine, struct store_batch *batch, size_t index, const struct dialogue_heard *heard) {
    struct inquiry_row row;
    if (!dialogue_at(engine, &dialogue_inquiries, index, &row)) return;
    const char *other = engine_agency_name(engine, row.head.other);
    if (heard->kind->take == term_take && !row.head.of_us && ((const struct inquiry_news *)heard->message)->until_ms) {
        inquiry_keeping_of(engine)->checked = false;
        if (row.inquiry.kind != INQUIRY_KIND_PRESERVATION)
            engine_notice(engine, "%s needs more time for a request; see `comity request list`", other);
    }
    bool cancelled = row.head.state == INQUIRY_CANCEL_SENT;
    if (!row.head.of_us || (!heard->first && !cancelled)) return;
    /* An answer that crosses the cancellation counts, also while it waits. */
    if (cancelled && unsent_apply(engine, &row) == OK && row.head.state != INQUIRY_CANCEL_SENT) return;
    struct inquiry_news news = {.state = cancelled ? INQUIRY_CANCELLED : INQUIRY_ACKNOWLEDGED};
    enum err err = inquiry_say(engine, batch, index, cancelled ? INQUIRY_CANCEL_TYPE : INQUIRY_STATE_TYPE, &news);
    if (err != OK) engine_notice(engine, "a request of %s cannot be acknowledged: %s", other, err_text(err));
    engine_notice(engine, "%s %s; see `comity request list`", other,
                  cancelled ? "has cancelled a request" : "asks for information");
}

/* Sends a request's cancellation again if the asked agency acknowledges the request afterwards: the cancellation then arrived
   before the request, and had no effect. */
static void late(struct engine *engine, struct store_batch *batch, size_t index, unsigned state) {
    struct inquiry_row row;
    if (state != INQUIRY_ACKNOWLEDGED || !dialogue_at(engine, &dialogue_inquiries, index, &row) ||
        row.head.state != INQUIRY_CANCEL_SENT)
        return;
    struct inquiry_news cancel = {.state = INQUIRY_CANCEL_SENT, .reason = row.reason};
    (void)inquiry_say(engine, batch, index, INQUIRY_CANCEL_TYPE, &cancel);
}

/* Rows are keyed by the request's id alone: a second request with the same id is ignored as a duplicate or forgery. */
static const struct dialogue_key keys[] = {DIALOGUE_KEY(inquiry_row, inquiry.id), {0}};

static uint64_t deadline_ms(const void *row) { return inquiry_row_due_ms(row); }

/* The bit set of all states that come before `state` in enum inquiry_state, which lists them in the order in which a request passes
   through them. An answer or a refusal is final, even if the asker sent a cancellation at the same time. */
#define BEFORE(state) (DIALOGUE_AFTER(state) - 1)
#define ENDS          (BEFORE(INQUIRY_ANSWERED) | DIALOGUE_AFTER(INQUIRY_CANCEL_SENT))
static const struct dialogue_state states[INQUIRY_STATES + 1] = {
    [INQUIRY_DRAFT] = {"draft", 0, DIALOGUE_ASKER, .over = false},
    [INQUIRY_SENT] = {"sent", DIALOGUE_NEW | BEFORE(INQUIRY_SENT), DIALOGUE_ASKER, .over = false},
    [INQUIRY_ACKNOWLEDGED] = {"acknowledged", BEFORE(INQUIRY_ACKNOWLEDGED), DIALOGUE_ASKED, .over = false},
    [INQUIRY_IN_WORK] = {"in-work", BEFORE(INQUIRY_IN_WORK), DIALOGUE_ASKED, .over = false},
    [INQUIRY_PARTLY_ANSWERED] = {"partly-answered", BEFORE(INQUIRY_PARTLY_ANSWERED), DIALOGUE_ASKED, .over = false},
    [INQUIRY_ANSWERED] = {"answered", ENDS, DIALOGUE_ASKED, .over = true},
    [INQUIRY_REFUSED] = {"refused", ENDS, DIALOGUE_ASKED, .over = true},
    [INQUIRY_EXPIRED] = {"expired", 0, DIALOGUE_ASKER, .over = true},
    [INQUIRY_CANCEL_SENT] = {"cancel-sent", BEFORE(INQUIRY_ANSWERED), DIALOGUE_ASKER, .over = true},
    [INQUIRY_CANCELLED] = {"cancelled", DIALOGUE_AFTER(INQUIRY_CANCEL_SENT), DIALOGUE_ASKED, .over = true},
};

static const struct dialogue_message messages[] = {
    {INQUIRY_TYPE, inquiry_schema, INQUIRY_SENT, .into = offsetof(struct inquiry_row, inquiry),
     .to = offsetof(struct inquiry, asked), .take = asked_take},
    {INQUIRY_STATE_TYPE, inquiry_news_schema, .take = news_take},
    {INQUIRY_CANCEL_TYPE, inquiry_cancel_schema, .take = news_take},
    {INQUIRY_TERM_TYPE, inquiry_term_schema, .says = DIALOGUE_ASKED, .take = term_take},
    {INQUIRY_LONGER_TYPE, inquiry_term_schema, .says = DIALOGUE_ASKER, .take = longer_take},
    {0}};

static void foreseen(const struct engine *engine, void *row) { (void)unsent_apply(engine, row); }

/* A draft stays at its node, for only that one knows whether it still waits. The others get the request from the log. */
static bool plain(void *row) { return ((const struct inquiry_row *)row)->head.state != INQUIRY_DRAFT; }

static bool copied(struct engine *engine, struct store_batch *batch, const void *held, void *row) {
    (void)engine;
    (void)batch;
    (void)held;
    return plain(row);
}

static void put(struct engine *engine, struct buf *out, const void *from) {
    struct inquiry_row shown = *(const struct inquiry_row *)from, *row = &shown;
    const enum err unsent = unsent_apply(engine, row);
    const struct inquiry *inquiry = &row->inquiry;
    const struct dialogue_state *state = &states[row->head.state];
    uint64_t now_ms = engine_wall_ms(engine), due_ms = inquiry_row_due_ms(row);
    const bool preserved = inquiry_row_preserved(row);
    const char *standing = partner_shunned(engine, row->head.other);
    bool overdue = !state->over && !preserved && now_ms > due_ms;
    bool answered = row->head.state == INQUIRY_ANSWERED || row->head.state == INQUIRY_PARTLY_ANSWERED;
    bool late = answered && row->head.at_ms > due_ms;
    SCOPED struct buf conditions = {0};
    struct marks marks;
    const bool marked = row->marks.size > 0 && marks_decode(&marks, row->marks) == OK;
    if (marked) conditions_line(&conditions, &marks);
    const size_t map = document_open(out);
    document_keys(out, KEY("about", inquiry->about_text), KEY("agency", AGENCY(engine, row->head.other)),
                  KEY("asked_ms", inquiry->asked_ms), KEY_IF(inquiry->attached.count > 0, KEY("attached", inquiry->attached)),
                  KEY("changed_ms", row->head.at_ms), KEY_IF(marked, KEY("conditions", bytes_of_buf(&conditions))),
                  KEY("deadline_ms", due_ms), KEY_IF(row->delay.size > 0, KEY("delay", row->delay)),
                  KEY("direction", row->head.of_us ? "asked of us" : "asked by us"), KEY("incoming", row->head.of_us),
                  KEY_IF(row->head.state == INQUIRY_DRAFT && unsent == ERR_NOT_FOUND, KEY("dropped", (bool)true)),
                  KEY_IF(inquiry->follows.size > 0, KEY_HEX("follows", inquiry->follows.data, inquiry->follows.size)),
                  KEY_HEX("id", inquiry->id, INQUIRY_ID_BYTES), KEY("kind", inquiry_kind_name(inquiry->kind)), KEY("late", late),
                  KEY("legal_basis", inquiry->legal_basis), KEY_IF(inquiry_row_no_record(row), KEY("no_record", (bool)true)),
                  KEY("objects", row->objects), KEY("overdue", overdue),
                  KEY_IF(inquiry->period_ms > 0, KEY("period_days", (inquiry->period_ms + DAY_MS - 1) / DAY_MS)),
                  KEY_IF(preserved, KEY("preserved_until_ms", due_ms)), KEY("purpose", inquiry->purpose),
                  KEY("reason", row->reason), KEY_IF(row->received_ms != 0, KEY("received_ms", row->received_ms)),
                  KEY_IF(row->seen_ms != 0, KEY("seen_ms", row->seen_ms)),
                  KEY_IF(standing, KEY("standing", standing ? standing : "")),
                  KEY("state", overdue && !dialogue_open(&dialogue_inquiries, row, now_ms) ? "expired" : state->name),
                  KEY("text", inquiry->text), KEY_IF(row->tlp != TLP_NONE, KEY("tlp", tlp_name(row->tlp))),
                  KEY("urgency", inquiry_urgency_name(inquiry->urgency)), KEY_IF(unsent == OK, KEY("waiting", (bool)true)),
                  KEY_IF(unsent != OK && unsent != ERR_NOT_FOUND, KEY("waiting_unknown", (bool)true)),
                  KEY_IF(row->wished_ms > due_ms, KEY("wished_until_ms", row->wished_ms)));
    if (marked) conditions_terms_put(out, &marks);
    document_close(out, map);
}

static struct secrecy secrecy_of(struct engine *engine, const void *from) {
    const struct inquiry_row *row = from;
    const struct item message = {.type = bytes_of_text(INQUIRY_TYPE), .tlp = inquiry_row_tlp(row), .marks = row->marks};
    return secrecy_of_item(engine, &message, row->head.of_us ? row->head.other : engine->agency_id, NULL);
}

static void source_of(const struct engine *engine, const void *from, struct dialogue_source *out) {
    const struct inquiry_row *row = from;
    char uuid[UUID_CHARS + 1];
    *out = (struct dialogue_source){.at_ms = row->head.at_ms, .words = row->reason.size > 0};
    memcpy(out->author, row->head.of_us ? row->head.other : engine->agency_id, AGENCY_ID_BYTES);
    uuid_text(uuid, row->inquiry.id);
    (void)snprintf(out->id, sizeof out->id, INQUIRY_TYPE "--%s", uuid);
}

static void ended(struct engine *engine, const void *row) {
    inquiry_words_recall(engine, ((const struct inquiry_row *)row)->inquiry.id);
}

const struct dialogue dialogue_inquiries = {
    .kind = ROW_INQUIRY,
    .records = inquiry_rows_of,
    .row = inquiry_row_schema,
    .keys = keys,
    .states = states,
    .deadline_ms = deadline_ms,
    .messages = messages,
    .kept = kept,
    .late = late,
    .repeated = repeated,
    .running = running,
    .plain = plain,
    .copied = copied,
    .source = source_of,
    .words = offsetof(struct inquiry_row, reason),
    .ended = ended,
    .asked = {FRAME_ASK_REQUEST, VERB_REQUEST_LIST},
    .list = "requests",
    .foreseen = foreseen,
    .put = put,
    .secrecy = secrecy_of,
};

/* --- local clients --- */

enum err inquiry_answer(const struct engine *engine, const struct dialogue_person *person, const struct frame *frame,
                        size_t index) {
    struct inquiry_row row;
    if (!dialogue_at(engine, &dialogue_inquiries, index, &row)) return ERR_CORRUPT;
    (void)unsent_apply(engine, &row);
    const uint64_t kept_ms = inquiry_retention_ms(row.marks);
    const bool cut = row.until_ms != 0 && kept_ms != 0 && kept_ms < row.until_ms && !row.inquiry.movable;
    const bool attaches = !row.head.of_us && row.head.state == INQUIRY_DRAFT && row.inquiry.attached.count > 0;
    const char *warning = "";
    if (cut) warning = "the request will be erased before this deadline, for its retention does not move: ask for a new one";
    if (person->withheld) warning = "it went without its reason, which names a value that the other agency may not have";
    if (row.head.of_us && agency_is_basic(engine, row.head.other))
        warning = "the other agency runs a small node or a release before 0.7.0, and gets only an answer's objects. The new state "
                  "and your words stay here: tell it by other means";
    return reply(person->client, frame, KEY(row.head.of_us ? "asker" : "asked", AGENCY(engine, row.head.other)),
                 KEY_HEX("id", row.inquiry.id, INQUIRY_ID_BYTES),
                 KEY_IF(attaches, KEY_HEX("marks", row.marks.data, row.marks.size)), KEY("state", states[row.head.state].name),
                 KEY_IF(attaches, KEY("tlp", tlp_name(inquiry_row_tlp(&row)))), KEY_IF(warning[0], KEY("warning", warning)));
}

/* Finds the request for information whose id begins with the typed digits, as lists print them. Returns its index; SIZE_MAX if no
   request or several match. */
static size_t begun_find(struct engine *engine, const struct client *client, struct id_choice *choice, struct inquiry_row *row) {
    size_t found = SIZE_MAX;
    for (size_t at = 0; (at = dialogue_next(engine, &dialogue_inquiries, at, NULL, 0, row)) != SIZE_MAX; at++)
        if (dialogue_shown(engine, client, &dialogue_inquiries, row) &&
            id_choice_offer(choice, bytes_of(row->inquiry.id, INQUIRY_ID_BYTES)))
            found = at;
    return choice->count == 1 && dialogue_at(engine, &dialogue_inquiries, found, row) ? found : SIZE_MAX;
}

enum err inquiry_named(struct engine *engine, struct client *client, struct bytes id, size_t *at, struct inquiry_row *row) {
    struct inquiry_row wanted = {0};
    struct id_choice choice = {.typed = id};
    bool good = id.size == 2 * INQUIRY_ID_BYTES && hex_decode(wanted.inquiry.id, INQUIRY_ID_BYTES, id);
    *at = good ? dialogue_find(engine, &dialogue_inquiries, &wanted, row) : begun_find(engine, client, &choice, row);
    if (*at != SIZE_MAX && dialogue_shown(engine, client, &dialogue_inquiries, row)) {
        const enum err err = unsent_apply(engine, row);
        if (err == OK || err == ERR_NOT_FOUND) return OK;
        return server_refuse_as(client, err, "message.waiting-unreadable", WITH(why, err_text(err)));
    }
    if (choice.count > 1) return id_choice_refuse(&choice, client, "requests");
    return server_refuse_as(client, ERR_NOT_FOUND, "request.unknown");
}

/* Finds the open request with this id: one made to this agency if `of_us`, otherwise one made by it. */
static enum err asked_find(struct engine *engine, struct client *client, struct bytes id, bool of_us, size_t *at,
                           struct inquiry_row *row) {
    enum err err = inquiry_named(engine, client, id, at, row);
    if (err != OK) return err;
    if (row->head.of_us != of_us) return server_refuse_as(client, ERR_DENIED, of_us ? "request.own" : "request.foreign");
    return states[row->head.state].over ? server_refuse_as(client, ERR_DENIED, "request.over") : OK;
}

enum err inquiry_asker(struct engine *engine, struct client *client, const struct frame *frame) {
    struct inquiry_row row;
    size_t at;
    enum err err = asked_find(engine, client, ((const struct ask_numbered *)frame->record)->id, true, &at, &row);
    if (err != OK) return err;
    char copy[REQUEST_OBJECT_ID_BYTES];
    return reply(client, frame, KEY("asker", AGENCY(engine, row.head.other)),
                 KEY("copy", request_object_id_of(copy, row.inquiry.id)), KEY_HEX("id", row.inquiry.id, INQUIRY_ID_BYTES),
                 KEY_HEX("marks", row.marks.data, row.marks.size), KEY("state", states[row.head.state].name),
                 KEY("tlp", tlp_name(inquiry_row_tlp(&row))));
}

enum err inquiry_tell(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_request_tell *ask = frame->record;
    const bool cancel = ask->state == INQUIRY_CANCEL_SENT;
    struct inquiry_news news = {.state = ask->state, .reason = ask->reason, .objects = ask->objects};
    if (ask->no_record) news.reason = bytes_of_text(INQUIRY_NO_RECORD);
    struct inquiry_row row;
    size_t at;
    enum err err = asked_find(engine, client, ask->id, !cancel, &at, &row);
    if (err != OK) return err;
    if (row.inquiry.kind == INQUIRY_KIND_PRESERVATION && (ask->state == INQUIRY_IN_WORK || ask->state == INQUIRY_PARTLY_ANSWERED))
        return server_refuse_as(client, ERR_DENIED, "request.preservation-answer");
    if (!dialogue_follows(&dialogue_inquiries, &row.head, ask->state))
        return server_refuse_as(client, ERR_DENIED, "request.later-state");
    struct dialogue_person person = {client, ask->own_source, false};
    return inquiry_say_for(engine, &person, frame, at, cancel ? INQUIRY_CANCEL_TYPE : INQUIRY_STATE_TYPE, &news);
}

size_t inquiry_overdue(const struct engine *engine, uint64_t now_ms) {
    struct inquiry_row row;
    size_t count = 0;
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_inquiries, i, NULL, 0, &row)) != SIZE_MAX; i++) {
        (void)unsent_apply(engine, &row);
        count +=
            dialogue_overdue(&dialogue_inquiries, &row, now_ms) && !(row.head.of_us && partner_shunned(engine, row.head.other));
    }
    return count;
}
