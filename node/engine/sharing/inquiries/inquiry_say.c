
#include "crypto/units.h"
#include "node/control/requests_sharing.h"
#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/holdings/own_records/record_show.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/sharing/publish/addressing.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/engine/holdings/recall/ends/belongings.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/inquiries/follow_up.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/engine/sharing/exchange/traces.h"
#include "node/engine/sharing/inquiries/unsent.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/inquiries/inquiry_row.h"
#include "node/formats/json/document.h"
#include "node/formats/text/uuid.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A request for information has its own handling marks, which travel as the marks of its statement's item; nodes of the first
   release ignore them. The request's id is also its item's id, so it can be recalled, erased and expired like an object. */

/* --- a request's handling marks --- */

/* Truncates the text to fit a mark, at a character boundary. */
static struct bytes mark_text(struct bytes text) {
    while (text.size > 0 && text.data[0] == ' ') text = bytes_of(text.data + 1, text.size - 1);
    if (text.size > MARKS_NAME_BYTES_MAX) text.size = MARKS_NAME_BYTES_MAX;
    while (text.size > 0 && (text.data[text.size - 1] == ' ' || !pack_utf8_valid(text))) text.size--;
    return text;
}

static enum err purposes_add(struct marks *marks, struct bytes list) {
    enum err err = OK;
    while (list.size > 0 && err == OK) {
        const uint8_t *comma = memchr(list.data, ',', list.size);
        size_t size = comma ? (size_t)(comma - list.data) : list.size, taken = size + (comma != NULL);
        struct bytes one = mark_text(bytes_of(list.data, size));
        if (one.size > 0) err = marks_names_add(&marks->purposes, one);
        list = bytes_of(list.data + taken, list.size - taken);
    }
    return err;
}

/* Builds a request's handling marks: those that the client gave, plus the request's purpose, legal basis and personal-data
   flags. */
static enum err marks_of(struct marks *marks, const struct inquiry_row *row) {
    const struct inquiry *inquiry = &row->inquiry;
    enum err err = marks_decode(marks, row->marks);
    if (err == OK) err = purposes_add(marks, inquiry->purpose);
    if (marks->legal_basis.size == 0) marks->legal_basis = mark_text(inquiry->legal_basis);
    marks->personal |= inquiry_kind_personal(inquiry->kind);
    marks->police |= inquiry_kind_police(inquiry->kind);
    return err;
}

/* --- sending --- */

/* The marks that a request was given or has inherited are judged as they will be sent: a follow-up's personal data get their end of
   retention only then, and nobody may see them without one. */
static bool sender_sees(struct engine *engine, const struct client *client, struct inquiry_row row, const struct marks *marks) {
    SCOPED struct buf encoded = {0};
    if (row.marks.size > 0 && marks_write(&encoded, marks) == OK) row.marks = bytes_of_buf(&encoded);
    return dialogue_shown(engine, client, &dialogue_inquiries, &row);
}

static enum err send(struct engine *engine, struct client *client, const struct frame *frame, struct inquiry_row *row) {
    struct marks marks;
    const struct inquiry *inquiry = &row->inquiry;
    const struct ask_request_send *ask = frame->record;
    struct dialogue_person person = {client, ask->own_source, false};
    /* Build the message that carries the request for information. Its default retention limit, `kept_until_ms`, is the time after
       which nobody waits for an answer any more, so that the request is no longer needed. */
    struct dialogue_said said = {.type = INQUIRY_TYPE,
                                 .message = inquiry,
                                 .to = inquiry->asked,
                                 .tlp = row->tlp,
                                 .uuid = inquiry->id,
                                 .marks = &marks,
                                 .person = &person,
                                 .kept_until_ms = inquiry->deadline_ms + inquiry->period_ms + DIALOGUE_EXPIRED_MS};
    if (marks_of(&marks, row) != OK) return server_refuse_as(client, ERR_FORMAT, "request.purposes");
    if (ask->retain_until_ms != 0 && ask->retain_until_ms <= inquiry->deadline_ms)
        return server_refuse_as(client, ERR_RANGE, "request.retention-early");
    if (ask->retain_until_ms != 0 && (marks.retain_until_ms == 0 || ask->retain_until_ms < marks.retain_until_ms))
        marks.retain_until_ms = ask->retain_until_ms;
    row->inquiry.movable = marks.retain_until_ms == 0;
    if (marks.retain_until_ms == 0 && (marks.personal || marks.police)) marks.retain_until_ms = said.kept_until_ms;
    if (!sender_sees(engine, client, *row, &marks)) return server_refuse_as(client, ERR_DENIED, "request.beyond");
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = dialogue_say(engine, batch, &said);
    row->marks = bytes_of_buf(&said.encoded);
    row->tlp = inquiry_tlp_kept(row->tlp);
    if (err == OK) err = belongings_remember(engine, batch, inquiry);
    if (err == OK) err = dialogue_keep(engine, batch, &dialogue_inquiries, SIZE_MAX, engine->agency_id, row);
    err = dialogue_done(engine, client, batch, err, "the request was not sent");
    buf_free(&said.encoded);
    return err == OK ? inquiry_answer(engine, &person, frame, inquiry_rows_of(engine)->count - 1) : err;
}

/* The periods that the client has left open. */
static void periods_set(const struct engine *engine, struct inquiry *inquiry) {
    const struct policy_preservation *periods = policy_preservation_of(&engine->policy);
    const bool production = inquiry->kind == INQUIRY_KIND_PRODUCTION && inquiry->urgency == INQUIRY_NORMAL;
    if (inquiry->deadline_ms == 0)
        inquiry->deadline_ms =
            inquiry->asked_ms + (production ? periods->production_days * 24 * HOUR_MS : INQUIRY_SPAN_MS(inquiry->urgency));
    if (inquiry->kind != INQUIRY_KIND_PRESERVATION)
        inquiry->period_ms = 0;
    else if (inquiry->period_ms == 0)
        inquiry->period_ms = periods->period_days * 24 * HOUR_MS;
}

/* Its sender is seldom police, and has to see it. So it has no mark as police data, by which the policy would check the reader. */
static enum err referral_check(const struct engine *engine, struct client *client, const struct inquiry *inquiry) {
    const char *name = engine_agency_name(engine, inquiry->asked);
    const struct policy_agency *declared = policy_settings_agency(&engine->policy, name);
    if (!declared || !declared->police) return server_refuse_as(client, ERR_DENIED, "request.not-police", WITH(agency, name));
    if (agency_has_level(engine, inquiry->asked)) return OK;
    return server_refuse_as(client, ERR_DENIED, "request.referral-level", WITH(agency, name));
}

enum err inquiry_send(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_request_send *ask = frame->record;
    struct inquiry_row row = {.head = {.state = INQUIRY_DRAFT, .at_ms = engine_wall_ms(engine)},
                              .inquiry = ask->inquiry,
                              .marks = ask->marks,
                              .tlp = ask->tlp ? ask->tlp : TLP_AMBER};
    struct inquiry *inquiry = &row.inquiry;
    inquiry->asked_ms = row.head.at_ms;
    periods_set(engine, inquiry);
    random_bytes(&engine->random, inquiry->id, INQUIRY_ID_BYTES);
    if (!engine_agency_of_name(engine, ask->asked, inquiry->asked) ||
        memcmp(inquiry->asked, engine->agency_id, AGENCY_ID_BYTES) == 0)
        return server_refuse_as(client, ERR_DENIED, "request.recipient");
    if (inquiry->deadline_ms <= inquiry->asked_ms) return server_refuse_as(client, ERR_DENIED, "request.deadline-past");
    struct follow_up_room room;
    enum err err = inquiry->follows.size > 0 ? follow_up_take(engine, client, &row, &room) : OK;
    if (err == OK && inquiry->kind == INQUIRY_KIND_REFERRAL) err = referral_check(engine, client, inquiry);
    if (err != OK) return err;
    if (inquiry->kind >= INQUIRY_KIND_PRESERVATION && (inquiry->about_text.size == 0 || inquiry->text.size == 0))
        return server_refuse_as(client, ERR_DENIED, "request.incomplete");
    if (inquiry->attached.count > INQUIRY_ATTACHED_MAX)
        return server_refuse_as(client, ERR_RANGE, "request.attachments", WITH(most, INQUIRY_ATTACHED_MAX));
    memcpy(row.head.other, inquiry->asked, AGENCY_ID_BYTES);
    return send(engine, client, frame, &row);
}

/* --- withdrawal of the item that carries a request --- */

/* Finds the stored request for information that this item carries, reads it into `row`, and returns its index. SIZE_MAX: the item
   carries no stored request, or that request was made by an agency other than `author`. */
static size_t row_of(const struct engine *engine, const struct item *item, const uint8_t *author, struct inquiry_row *row) {
    struct inquiry_row wanted = {0};
    if (!bytes_equal_text(item->type, INQUIRY_TYPE) || !inquiry_read(&wanted.inquiry, item->text)) return SIZE_MAX;
    size_t at = dialogue_find(engine, &dialogue_inquiries, &wanted, row);
    const uint8_t *asker = at == SIZE_MAX ? NULL : row->head.of_us ? row->head.other : engine->agency_id;
    return asker && memcmp(asker, author, AGENCY_ID_BYTES) == 0 ? at : SIZE_MAX;
}

/* If the withdrawn item is a party's update or cancellation of a request, its reason ends in the row and its copies. The request's
   state does not change. */
static void reason_forget(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    const struct item *item = object->item;
    struct inquiry_row wanted = {0}, row;
    struct dialogue_source source;
    struct inquiry_news news;
    if (!(bytes_equal_text(item->type, INQUIRY_STATE_TYPE) && inquiry_news_read(&news, item->text)) &&
        !(bytes_equal_text(item->type, INQUIRY_CANCEL_TYPE) && inquiry_cancel_read(&news, item->text)))
        return;
    memcpy(wanted.inquiry.id, news.id, INQUIRY_ID_BYTES);
    const size_t at = news.reason.size > 0 ? dialogue_find(engine, &dialogue_inquiries, &wanted, &row) : SIZE_MAX;
    if (at == SIZE_MAX) return;
    if (memcmp(object->author, row.head.other, AGENCY_ID_BYTES) != 0 &&
        memcmp(object->author, engine->agency_id, AGENCY_ID_BYTES) != 0)
        return;
    dialogue_inquiries.source(engine, &row, &source);
    if (!bytes_equal(row.reason, news.reason)) source.at_ms = news.at_ms;
    traces_words_end(engine, batch, &source);
    if (traces_row_lives(engine, &dialogue_inquiries, &row))
        exchange_kept(engine, row.head.other, dialogue_keep(engine, batch, &dialogue_inquiries, at, row.head.other, &row));
}

void inquiry_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct inquiry_row row;
    sighting_withdrawn(engine, batch, object);
    reason_forget(engine, batch, object);
    size_t at = row_of(engine, object->item, object->author, &row);
    if (at == SIZE_MAX) return;
    const uint64_t kept_ms = inquiry_retention_ms(object->item->marks);
    if (kept_ms != 0 && kept_ms < inquiry_retention_ms(row.marks)) return; /* a later issue is the request now */
    inquiry_words_recall(engine, row.inquiry.id);
    records_drop(inquiry_rows_of(engine), batch, at);
}

/* Sends a follow-up message about a request for information: a new state, a reason, a delay, or that a person has seen the request.
   The policy checks any free text under the request's marks, and that text is recalled with the request. A message without free
   text needs no check, because it reveals nothing new to the other agency. One with text, or with objects in the outbox, goes
   through the log. It may be dropped while it waits for that, so it does not change the row here (unsent.h). */

static enum err news_say(struct engine *engine, struct store_batch *batch, size_t index, const char *type,
                         struct inquiry_news *news, struct dialogue_person *person) {
    struct marks marks;
    const bool words = news->reason.size > 0;
    struct inquiry_row row;
    struct dialogue_said said = {.type = type,
                                 .message = news,
                                 .to = row.head.other,
                                 .uuid = news->id,
                                 .over_link = !words && !unsent_objects_wait(engine, news->objects),
                                 .marks = words ? &marks : NULL,
                                 .person = person};
    if (!dialogue_at(engine, &dialogue_inquiries, index, &row)) return ERR_CORRUPT;
    memcpy(news->id, row.inquiry.id, INQUIRY_ID_BYTES);
    news->at_ms = engine_wall_ms(engine);
    said.tlp = inquiry_row_tlp(&row);
    /* A basic partner gets no reply. The new state goes through the log all the same, so that it counts at all own nodes. */
    if (person && strcmp(type, INQUIRY_STATE_TYPE) == 0 && agency_is_basic(engine, row.head.other)) {
        if (!addressing_agencies(engine, bytes_of(row.head.other, AGENCY_ID_BYTES))) return ERR_DENIED;
        said.stays_inside = true;
        said.over_link = false;
    }
    enum err err = words ? marks_of(&marks, &row) : OK;
    if (err == OK)
        err =
            said.over_link ? dialogue_answer(engine, batch, &dialogue_inquiries, index, &said) : dialogue_say(engine, batch, &said);
    buf_free(&said.encoded);
    return err;
}

enum err inquiry_say(struct engine *engine, struct store_batch *batch, size_t index, const char *type, struct inquiry_news *news) {
    return news_say(engine, batch, index, type, news, NULL);
}

/* --- local clients --- */

enum err inquiry_say_for(struct engine *engine, struct dialogue_person *person, const struct frame *frame, size_t index,
                         const char *type, struct inquiry_news *news) {
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = news_say(engine, batch, index, type, news, person);
    /* An ending always goes, if need be without its reason. */
    const bool ends = strcmp(type, INQUIRY_CANCEL_TYPE) == 0 || news->state == INQUIRY_REFUSED;
    if (err == ERR_DENIED && ends && acting_of(engine)->refused) {
        acting_of(engine)->refused = false;
        news->reason = bytes_of_text(RECALL_REASON_WITHHELD);
        err = news_say(engine, batch, index, type, news, person);
        person->withheld = true;
    }
    err = dialogue_done(engine, person->client, batch, err, "nothing was sent to the other side");
    return err == OK ? inquiry_answer(engine, person, frame, index) : err;
}

/* Shows the whole request to a person; the asker learns that someone has seen it. */
enum err inquiry_show(struct engine *engine, struct client *client, const struct frame *frame) {
    struct inquiry_news term = {.seen_ms = engine_wall_ms(engine)};
    struct buf document = {0};
    struct inquiry_row row;
    size_t at;
    enum err err = inquiry_named(engine, client, ((const struct ask_numbered *)frame->record)->id, &at, &row);
    if (err != OK) return err;
    const bool person = client->principal.role != BY_API;
    if (person && row.head.of_us && row.seen_ms == 0 && dialogue_open(&dialogue_inquiries, &row, term.seen_ms)) {
        struct store_batch *batch = store_batch_new(engine->store);
        err = inquiry_say(engine, batch, at, INQUIRY_TERM_TYPE, &term);
        if (dialogue_commit(engine, batch, err) != OK)
            engine_notice(engine, "the requester cannot be notified that its request was seen: %s", err_text(err));
    }
    if (!dialogue_at(engine, &dialogue_inquiries, at, &row)) return ERR_CORRUPT;
    dialogue_inquiries.put(engine, &document, &row);
    if (person && row.head.of_us && row.inquiry.about_text.size > 0) {
        struct buf holdings = {0};
        case_holdings_put(engine, client, &holdings, row.inquiry.about_text);
        document.failed |= holdings.failed || document_merge(&document, bytes_of_buf(&holdings)) != OK;
        buf_free(&holdings);
    }
    return server_document(client, frame->tag, &document);
}

enum err inquiry_extend(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_request_extend *ask = frame->record;
    const uint64_t now_ms = engine_wall_ms(engine);
    struct inquiry_row row;
    size_t at;
    enum err err = inquiry_named(engine, client, ask->id, &at, &row);
    if (err != OK) return err;
    struct inquiry_news term = {.seen_ms = now_ms, .until_ms = inquiry_row_due_ms(&row) + ask->by_ms, .reason = ask->reason};
    const bool wish = !row.head.of_us && inquiry_row_preserved(&row);
    const char *why = !row.head.of_us && !wish ? "that request is this agency's own: only the other agency can extend it"
                      : !dialogue_open(&dialogue_inquiries, &row, now_ms) ? "that request is closed"
                      : term.reason.size == 0                             ? "an extension needs a reason"
                      : ask->by_ms == 0 || term.until_ms <= now_ms        ? "the request would still be overdue: give more time"
                                                                          : NULL;
    if (why) return server_refuse_as(client, ERR_DENIED, "request.extension", WITH(why, why));
    struct dialogue_person person = {client, ask->own_source, false};
    return inquiry_say_for(engine, &person, frame, at, wish ? INQUIRY_LONGER_TYPE : INQUIRY_TERM_TYPE, &term);
}

/* Both messages have words, so they go through the log, and reach all nodes of both agencies. */
enum err inquiry_preserved_say(struct engine *engine, struct client *client, size_t index, uint64_t until_ms) {
    const struct bytes words = bytes_of_text("The data are preserved.");
    struct inquiry_news term = {.seen_ms = engine_wall_ms(engine), .until_ms = until_ms, .reason = words};
    struct inquiry_news news = {.state = INQUIRY_IN_WORK, .reason = words};
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = inquiry_say(engine, batch, index, INQUIRY_TERM_TYPE, &term);
    if (err == OK) err = inquiry_say(engine, batch, index, INQUIRY_STATE_TYPE, &news);
    return dialogue_done(engine, client, batch, err, "the hold is set, but the requester was not told");
}

/* --- messages are recalled with their request --- */

void inquiry_words_recall(struct engine *engine, const uint8_t id[static INQUIRY_ID_BYTES]) {
    buf_put_raw(&exchanges_of(engine)->words_of, id, INQUIRY_ID_BYTES);
}

/* Finds all statements about the request for information or the sighting with this `id`, and adds them to the task that recalls
   them. The item id of such a statement has the form TYPE--id. */
static void words_find(struct engine *engine, const uint8_t *id) {
    static const char *const types[] = {INQUIRY_STATE_TYPE,  INQUIRY_CANCEL_TYPE, INQUIRY_TERM_TYPE,
                                        INQUIRY_LONGER_TYPE, SIGHTING_TYPE,       SIGHTING_TOLD_TYPE};
    char text[UUID_CHARS + 1], name[80];
    uint64_t *cursors;
    size_t count;
    uuid_text(text, id);
    for (size_t type = 0; type < countof(types); type++) {
        snprintf(name, sizeof name, "%s--%s", types[type], text);
        if (store_find_id_all(engine->store, bytes_of_text(name), &cursors, &count) != OK) count = 0;
        for (size_t i = 0; i < count; i++)
            if (recall_task_add(engine, &exchanges_of(engine)->words, cursors[i]) == ERR_MEMORY)
                engine_fail(engine, "out of memory for a recall");
        free(cursors);
    }
}

void inquiry_words_pump(struct engine *engine) {
    struct recall_task *task = &exchanges_of(engine)->words;
    struct buf *waiting = &exchanges_of(engine)->words_of;
    const char *why;
    if (!task->active && (waiting->size == 0 || recalls_of(engine)->writing || !publisher_open(engine, &why))) return;
    if (!task->active) {
        for (size_t at = 0; at + INQUIRY_ID_BYTES <= waiting->size; at += INQUIRY_ID_BYTES) words_find(engine, waiting->data + at);
        buf_free(waiting);
        task->cause = RECALL_BY_AUTHOR;
        task->active = true;
        buf_put_text(&task->reason, "it was withdrawn");
    }
    recall_task_go_on(engine, task);
    if (recall_task_done(engine, task)) recall_task_free(task);
}
