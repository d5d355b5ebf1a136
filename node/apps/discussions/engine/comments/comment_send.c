/* "comment plan" and "comment add". A comment goes to its object's author, for only that knows the other readers (hearers.h). */
#include "node/assess/verdict.h"
#include "node/apps/discussions/requests.h"
#include "node/engine/holdings/blocking/own_word.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/engine/sharing/exchange/draft.h"
#include "node/apps/discussions/engine/comments/hearers.h"
#include "node/apps/discussions/engine/comments/onward.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/apps/discussions/engine/comments/news_read.h"
#include "node/engine/base/memory/siblings.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/sharing/passing/corrections.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/sharing/publish/items.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/answer.h"
#include "node/formats/text/identifier.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/search_key.h"

#include <stdio.h>
#include <stdlib.h>

struct sending {
    struct said *said; /* the subject, and the comment that is replied to */
    struct comment comment;
    char id[sizeof "opinion--" + UUID_CHARS];
    struct draft_terms terms;
    struct publication publication;
    struct buf encoded, proposed, harmless;
    struct item item, indicator;
    bool for_readers; /* that was asked for */
    struct hearers hearers;
};

static void sending_free(struct engine *engine, struct sending *sending) {
    if (!sending) return;
    publisher_drop(engine, &sending->publication);
    buf_free(&sending->encoded);
    buf_free(&sending->proposed);
    buf_free(&sending->harmless);
    hearers_free(&sending->hearers);
    said_free(sending->said);
    free(sending);
}

/* --- to whom --- */

static void recipient_choose(const struct engine *engine, struct sending *sending, bool replies, bool inside) {
    const uint8_t *to = said_addressee(sending->said, engine, replies);
    sending->comment.addressed = !inside && !agency_is_own(engine, to) && !list_is_author(to);
    if (sending->comment.addressed) memcpy(sending->comment.to, to, AGENCY_ID_BYTES);
}

/* Has the comment gone to the object's readers? Otherwise they must not learn from a reply that it exists. */
static bool readers_have(const struct engine *engine, const struct said *said) {
    struct remark row;
    if (said->comment.readers.size == 0) return false;
    if (said->passed || memcmp(said->agency_id, said->subject.author, AGENCY_ID_BYTES) == 0) return true;
    return remarks_find(engine, said->item.id, said->agency_id, &row) != SIZE_MAX && row.fate == COMMENT_PASSED;
}

static enum err subject_take(struct engine *engine, struct client *client, const struct ask_comment *ask, struct sending *sending) {
    struct said *said = sending->said;
    bool replies;
    struct object_view copy;
    enum err err = said_named(said, engine, client, ask->id, ask->author, &replies);
    /* The readers of a kept object have its copy. */
    if (err == OK && ask->readers && !replies && list_is_author(said->subject.author) && originals_copy(engine, ask->id, &copy))
        err = said_named(said, engine, client, ask->id, bytes_of_text(engine->own_name), &replies);
    if (err == OK) err = draft_terms_of(&sending->terms, client, &said->subject.item);
    if (err != OK) return err;
    sending->comment = (struct comment){.about = said->subject.item.id, .text = ask->text, .disputes = ask->disputes};
    memcpy(sending->comment.author, said->subject.author, AGENCY_ID_BYTES);
    if (said->subject.event[0] && ask->disputes) return server_refuse_as(client, ERR_DENIED, "objection.to-event");
    if (ask->value.size == 0) memcpy(sending->comment.event, said->subject.event, COMMENT_EVENT_BYTES);
    if (replies && (!ask->readers || readers_have(engine, said))) sending->comment.replies_to = said->item.id;
    if (replies) sending->terms.tlp = tlp_stricter(sending->terms.tlp, said->item.tlp);
    recipient_choose(engine, sending, replies && !ask->readers, ask->inside);
    sending->for_readers = ask->readers;
    if (!ask->inside && comment_opens_topic(&said->subject.item)) return server_refuse_as(client, ERR_DENIED, "topic.no-comment");
    return ask->readers && ask->inside ? server_refuse_as(client, ERR_RANGE, "comment.inside-for-readers") : OK;
}

static enum err publication_open(struct engine *engine, struct client *client, struct sending *sending) {
    struct publication *publication = &sending->publication;
    const struct comment *comment = &sending->comment;
    const struct bytes group = sending->terms.marks.group;
    const struct group_known *known = group.size == HASH_BYTES ? groups_find(engine, group.data) : NULL;
    if (comment->addressed && known && group_hidden(known)) return server_refuse_as(client, ERR_DENIED, "comment.hidden-group");
    /* What is kept has no partner who could get the comment instead. */
    if (!comment->addressed && client->principal.role == BY_API && !list_is_author(comment->author))
        return server_refuse_as(client, ERR_DENIED, "api.comment-internal");
    const bool by_author = comment->readers.size > 0 && agency_is_own(engine, comment->author);
    const struct bytes to =
        by_author ? bytes_of_buf(&sending->hearers.agencies) : bytes_of(comment->to, comment->addressed ? AGENCY_ID_BYTES : 0);
    const enum err err = draft_audience(engine, publication, &sending->terms, to);
    if (err != OK) return err;
    if (comment->addressed && publication->recipients == 0)
        return server_refuse_as(client, ERR_DENIED,
                                partner_suspended(engine, comment->to) ? "comment.suspended" : "comment.unpinned",
                                WITH(agency, AGENCY(engine, comment->to)));
    publication->exception = acting_of(engine)->exception;
    return OK;
}

/* --- what --- */

static enum err value_take(struct engine *engine, struct client *client, struct bytes value, struct sending *sending) {
    struct said *said = sending->said;
    const char *why = said_value_read(said, value);
    if (why && identifier_mistyped(value)) return server_refuse_as(client, ERR_FORMAT, "proposal.mistyped", WITH(why, why));
    if (why) return server_refuse_as(client, ERR_FORMAT, "proposal.invalid");
    if (said->subject.request[0]) return server_refuse_as(client, ERR_DENIED, "proposal.on-request");
    if (sending->comment.disputes && !comment_subject_has_one_value(&said->subject))
        return server_refuse_as(client, ERR_DENIED, "proposal.no-single-value");
    sending->comment.value = bytes_of_buf(&said->value_text);
    const enum err err =
        draft_make(engine, client, INTAKE_LIST, sending->comment.value, &sending->terms, &sending->proposed, &sending->indicator);
    if (err != OK) return err;
    said->comment.disputes = sending->comment.disputes;
    if (said_accepted(said, engine)) return server_refuse_as(client, ERR_DENIED, "proposal.known");
    return OK;
}

/* Appends the indicator's value that the text means. False: it has none such. */
static bool value_meant(struct buf *out, const struct item *item, struct bytes typed) {
    struct observable meanings[OBSERVABLE_CANDIDATES_MAX];
    struct arena arena = {0};
    const size_t count = observable_guess_named(meanings, typed, &arena);
    for (size_t i = 0; i < item->observable_count && out->size == 0; i++)
        for (size_t k = 0; k < count && out->size == 0; k++)
            if (search_key_equal(item->observables[i], meanings[k]) || verdict_covers(item->observables[i], meanings[k]))
                observable_text(out, item->observables[i]);
    arena_free(&arena);
    return out->size > 0;
}

/* What a dispute of an indicator calls harmless. A value that another is to replace is harmless too. */
static enum err harmless_take(struct client *client, const struct ask_comment *ask, struct sending *sending) {
    const struct comment_subject *subject = &sending->said->subject;
    const size_t values = indicator_values(&subject->item);
    if (!ask->disputes || values == 0) return OK;
    const bool named = ask->harmless.size > 0 && value_meant(&sending->harmless, &subject->item, ask->harmless);
    if (!named && ask->harmless.size > 0 && !(ask->unblock && values == 1))
        return server_refuse_as(client, ERR_RANGE, "objection.other-value", WITH(value, ask->harmless));
    const bool all = ask->unblock || ask->value.size > 0;
    sending->comment.harmless = named && !ask->keeps
                                    ? bytes_of_buf(&sending->harmless)
                                    : bytes_of_text(all && !ask->keeps ? COMMENT_HARMLESS_ALL : COMMENT_HARMLESS_NONE);
    return buf_result(&sending->harmless);
}

static enum err item_make(struct engine *engine, struct client *client, struct sending *sending) {
    struct comment *comment = &sending->comment;
    uint8_t random[UUID_BYTES];
    char uuid[UUID_CHARS + 1];
    SCOPED struct buf text = {0};
    random_bytes(&engine->random, random, sizeof random);
    request_object_uuid(uuid, random);
    snprintf(sending->id, sizeof sending->id, "%s--%s", comment_type(comment), uuid);
    if (!comment->addressed) comment->by = bytes_of_text(sending->publication.user.by);
    comment_write(&text, comment, sending->id, engine_wall_ms(engine));
    return text.failed
               ? ERR_MEMORY
               : draft_make(engine, client, INTAKE_STIX, bytes_of_buf(&text), &sending->terms, &sending->encoded, &sending->item);
}

/* Makes the item for the object's readers. If one is refused, the comment is left as it was. */
static enum err readers_take(struct engine *engine, struct client *client, struct sending *sending) {
    struct hearers *hearers = &sending->hearers;
    const struct comment alone = sending->comment;
    const struct group_known *known = hearers_group(engine, &sending->said->subject.item);
    if (!known || sending->said->subject.request[0]) return server_refuse_as(client, ERR_DENIED, "comment.no-group");
    enum err err = hearers_find(hearers, engine, known, &sending->said->subject);
    sending->comment.readers = bytes_of_buf(&hearers->digits);
    sending->comment.addressed = true;
    memcpy(sending->comment.to, alone.author, AGENCY_ID_BYTES);
    if (err == OK) err = item_make(engine, client, sending);
    if (err == OK) err = hearers_judge(hearers, engine, &sending->publication.user, &sending->item);
    if (err == ERR_BUSY) return server_refuse_as(client, err, "node.starting");
    if (hearers->alone.rule) sending->comment = alone;
    buf_clear(&sending->encoded);
    return err;
}

static enum err comment_make(struct engine *engine, struct client *client, const struct ask_comment *ask, struct sending *sending) {
    enum err err = sender_of_client(&sending->publication.user, client, ask->own_source);
    if (err == OK && ask->value.size > 0) err = value_take(engine, client, ask->value, sending);
    if (err == OK) err = harmless_take(client, ask, sending);
    if (err == OK && sending->for_readers) err = readers_take(engine, client, sending);
    if (err == OK) err = publication_open(engine, client, sending);
    return err == OK ? item_make(engine, client, sending) : err;
}

static enum err sending_new(struct sending **out) {
    *out = calloc(1, sizeof **out);
    if (*out) (*out)->said = said_new();
    return *out && (*out)->said ? OK : ERR_MEMORY;
}

/* --- the requests --- */

#define READERS_KEYS(sending, names)                                                                                               \
    KEY_IF((sending)->for_readers, KEY("readers", names)),                                                                         \
        KEY_IF((sending)->for_readers, KEY("unpinned", (sending)->hearers.unpinned)),                                              \
        KEY_IF((sending)->hearers.alone.rule,                                                                                      \
               KEY("alone_rule", (sending)->hearers.alone.rule ? (sending)->hearers.alone.rule : "")),                             \
        KEY_IF((sending)->hearers.alone.rule, KEY("alone_reason", (sending)->hearers.alone.reason)),                               \
        KEY_IF((sending)->hearers.alone.rule, KEY("alone_agency", (sending)->hearers.alone.agency))

static struct schema_list readers_names(const struct engine *engine, const struct sending *sending, struct buf *room) {
    const uint32_t count = hearers_names(&sending->hearers, engine, room);
    return (struct schema_list){room->failed ? 0 : count, bytes_of_buf(room)};
}

enum err comment_ask_plan(struct engine *engine, struct client *client, const struct frame *frame) {
    static const uint8_t nobody[AGENCY_ID_BYTES];
    struct sending *sending;
    struct item_verdict verdict = {0};
    enum err err = sending_new(&sending);
    if (err == OK) err = subject_take(engine, client, frame->record, sending);
    if (err == OK) {
        const struct comment *comment = &sending->comment;
        const uint8_t *via = sending->said->subject.via;
        const struct bytes text = comment->text;
        if (comment_is_blank(text) || text.size > COMMENT_TEXT_BYTES_MAX) sending->comment.text = bytes_of_text("-");
        const enum err made = comment_make(engine, client, frame->record, sending);
        if (made == OK) items_lint(engine, &sending->publication, bytes_of_buf(&sending->encoded), 0, &verdict);
        const char *refused = made != OK                  ? (client->words[0] ? client->words : err_text(made))
                              : verdict.err == ERR_DENIED ? verdict.reason
                                                          : "";
        const struct group_known *known = hearers_group(engine, &sending->said->subject.item);
        struct buf room = {0};
        const struct schema_list names = readers_names(engine, sending, &room);
        err = reply(client, frame, READERS_KEYS(sending, names), KEY("group", known ? group_name(known) : ""),
                    KEY("refused", refused), KEY("tlp", tlp_name(sending->terms.tlp)),
                    KEY("to", comment->addressed ? AGENCY(engine, comment->to) : ""),
                    KEY("via", memcmp(via, nobody, sizeof nobody) != 0 ? AGENCY(engine, via) : ""));
        buf_free(&room);
        client->words[0] = 0;
    }
    sending_free(engine, sending);
    return err;
}

static enum err comment_send(struct engine *engine, struct client *client, const struct frame *frame, struct sending *sending) {
    const struct comment *comment = &sending->comment;
    struct buf document = {0}, room = {0};
    enum err err = draft_add(engine, client, &sending->publication, bytes_of_buf(&sending->encoded), 0);
    if (err == OK && comment->readers.size > 0) hearers_record(&sending->hearers, engine, client, sending->item.id);
    if (err == OK) err = draft_commit(engine, client, &sending->publication);
    if (err != OK) return err;
    if (!comment->addressed) /* it is news to colleagues only */
        (void)news_read_put(engine, &client->principal, news_key("comment", engine->agency_id, sending->item.id, 0),
                            engine_wall_ms(engine));
    const size_t values = comment->disputes ? indicator_values(&sending->said->subject.item) : 0;
    const bool unblocks = values > 0 && !bytes_equal_text(comment->harmless, COMMENT_HARMLESS_NONE);
    const size_t freed = !unblocks ? 0 : bytes_equal_text(comment->harmless, COMMENT_HARMLESS_ALL) ? values : 1;
    const struct schema_list names = readers_names(engine, sending, &room);
    document_map(&document, READERS_KEYS(sending, names), KEY_IF(values > 0, KEY("harmless", comment->harmless)),
                 KEY("id", sending->id), KEY_IF(values > 0, KEY("still_reported", values - freed)),
                 KEY("tlp", tlp_name(sending->terms.tlp)), KEY("to", comment->addressed ? AGENCY(engine, comment->to) : ""),
                 KEY_IF(unblocks, KEY("unblocked", sending->id)));
    buf_free(&room);
    return draft_answer(engine, client, frame->tag, &document);
}

enum err comment_ask_add(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_comment *ask = frame->record;
    struct sending *sending;
    if (comment_is_blank(ask->text) || ask->text.size > COMMENT_TEXT_BYTES_MAX)
        return server_refuse_as(client, ERR_RANGE, "comment.text", WITH(most, COMMENT_TEXT_BYTES_MAX));
    enum err err = sending_new(&sending);
    if (err == OK) err = subject_take(engine, client, ask, sending);
    if (err == OK) err = comment_make(engine, client, ask, sending);
    if (err == OK) err = comment_send(engine, client, frame, sending);
    sending_free(engine, sending);
    return err;
}
