/* "objection decline": one comment for each objector and object, with the reason and the ids that it declines. Where no comment can
   go to the objector, it stays within the agency: an author must be able to close the matter of a partner that it has suspended. */
#include "node/apps/discussions/requests.h"
#include "node/engine/sharing/exchange/draft.h"
#include "node/apps/discussions/engine/comments/news_read.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/apps/discussions/engine/objections/objection.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>
#include <stdlib.h>

#define NAMED_MAX              64 /* ids in one comment */
#define OBJECTION_DECLINES_MAX 200

struct declining {
    struct engine *engine;
    struct client *client;
    const struct ask_objection_answer *ask;
    struct choice choice;
    struct said *said; /* for its subject */
    struct publication publication;
    struct document_rows declined;
};

/* Null: a comment can go to the objector, if the policy allows it. */
static const char *untold_why(const struct engine *engine, const struct draft_terms *terms, const struct chosen *chosen) {
    const struct group_known *group = terms->marks.group.size == HASH_BYTES ? groups_find(engine, terms->marks.group.data) : NULL;
    if (chosen->concealed || (group && group_hidden(group))) return "hidden-group";
    if (!engine_agency(engine, chosen->agency_id)) return "unpinned";
    return partner_suspended(engine, chosen->agency_id) ? "suspended" : NULL;
}

/* ERR_NOT_FOUND: the objector cannot be a recipient. */
static enum err comment_put(struct declining *declining, const struct comment *comment, const struct draft_terms *terms) {
    struct engine *engine = declining->engine;
    struct client *client = declining->client;
    struct publication *publication = &declining->publication;
    char uuid[UUID_CHARS + 1], id[sizeof "note--" + UUID_CHARS];
    uint8_t random[UUID_BYTES];
    SCOPED struct buf text = {0}, encoded = {0};
    struct item item;
    random_bytes(&engine->random, random, sizeof random);
    request_object_uuid(uuid, random);
    snprintf(id, sizeof id, "note--%s", uuid);
    comment_write(&text, comment, id, engine_wall_ms(engine));
    *publication = (struct publication){.exception = acting_of(engine)->exception};
    enum err err = text.failed ? ERR_MEMORY : sender_of_client(&publication->user, client, declining->ask->own_source);
    if (err == OK)
        err = draft_audience(engine, publication, terms, bytes_of(comment->to, comment->addressed ? AGENCY_ID_BYTES : 0));
    if (err == OK && comment->addressed && publication->recipients == 0) err = ERR_NOT_FOUND;
    if (err == OK) err = draft_make(engine, client, INTAKE_STIX, bytes_of_buf(&text), terms, &encoded, &item);
    if (err == OK) err = draft_add(engine, client, publication, bytes_of_buf(&encoded), 0);
    if (err == OK) err = draft_commit(engine, client, publication);
    if (err == OK && !comment->addressed) /* it is news to colleagues only */
        (void)news_read_put(engine, &client->principal, news_key("comment", engine->agency_id, item.id, 0), engine_wall_ms(engine));
    publisher_drop(engine, publication);
    return err;
}

/* Declines those of one agency to the subject. */
static enum err agency_decline(struct declining *declining, const struct chosen *list, size_t count) {
    struct engine *engine = declining->engine;
    const struct comment_subject *subject = &declining->said->subject;
    struct comment comment = {.about = subject->item.id, .text = declining->ask->reason};
    struct draft_terms terms;
    SCOPED struct buf ids = {0};
    enum err err = draft_terms_of(&terms, declining->client, &subject->item);
    if (err != OK) return err;
    for (size_t i = 0; i < count; i++) {
        buf_put_format(&ids, "%s%s", i > 0 ? " " : "", list[i].id);
        terms.tlp = tlp_stricter(terms.tlp, list[i].tlp);
        if (comment.replies_to.size == 0) comment.replies_to = list[i].comment;
    }
    const char *untold = untold_why(engine, &terms, list);
    comment.declines = bytes_of_buf(&ids);
    comment.addressed = !untold;
    memcpy(comment.author, subject->author, AGENCY_ID_BYTES);
    memcpy(comment.to, list->agency_id, AGENCY_ID_BYTES);
    err = ids.failed ? ERR_MEMORY : comment_put(declining, &comment, &terms);
    if (comment.addressed && (err == ERR_DENIED || err == ERR_NOT_FOUND)) {
        untold = "policy";
        comment.addressed = false;
        declining->client->words[0] = 0;
        err = comment_put(declining, &comment, &terms);
    }
    for (size_t i = 0; err == OK && i < count; i++)
        document_row(&declining->declined, KEY("agency", list->concealed ? GROUP_MEMBER_NAMELESS : AGENCY(engine, list->agency_id)),
                     KEY("id", list[i].id), KEY("untold", untold ? untold : ""));
    return err;
}

static int agency_compare(const void *one, const void *other) {
    const struct chosen *a = one, *b = other;
    const int order = memcmp(a->agency_id, b->agency_id, AGENCY_ID_BYTES);
    return order != 0 ? order : strcmp(a->id, b->id);
}

static enum err object_decline(struct declining *declining, struct chosen *list, size_t count) {
    struct engine *engine = declining->engine;
    enum err err = OK;
    qsort(list, count, sizeof *list, agency_compare);
    for (size_t at = 0, end; err == OK && at < count; at = end) {
        for (end = at;
             end < count && end - at < NAMED_MAX && memcmp(list[end].agency_id, list[at].agency_id, AGENCY_ID_BYTES) == 0;)
            end++;
        err = comment_subject_for(&declining->said->subject, engine, list->about, engine->agency_id, list[at].agency_id);
        if (err == OK) err = agency_decline(declining, list + at, end - at);
    }
    return err;
}

static bool has_words(struct bytes text) {
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] > ' ') return true;
    return false;
}

static enum err all_decline(struct declining *declining, const struct frame *frame) {
    struct choice *choice = &declining->choice;
    struct buf document = {0};
    enum err err = choice_make(choice, declining->engine, declining->client, declining->ask);
    size_t at = 0;
    /* Each comment waits for the disk, so one request writes only some. */
    for (size_t end; err == OK && at < choice_count(choice) && declining->declined.count < OBJECTION_DECLINES_MAX; at = end) {
        end = choice_object_end(choice, at);
        err = object_decline(declining, (struct chosen *)(void *)choice->list.data + at, end - at);
    }
    if (err != OK) return err;
    document_map(&document, KEY("declined", &declining->declined), KEY("more", (bool)(choice->more || at < choice_count(choice))));
    return draft_answer(declining->engine, declining->client, frame->tag, &document);
}

enum err objections_ask_decline(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_objection_answer *ask = frame->record;
    if (!has_words(ask->reason))
        return server_refuse_as(client, ERR_RANGE, "objection.reason", WITH(most, OBJECTION_REASON_BYTES_MAX));
    struct declining *declining = calloc(1, sizeof *declining);
    if (!declining) return ERR_MEMORY;
    *declining = (struct declining){.engine = engine, .client = client, .ask = ask, .said = said_new()};
    const enum err err = declining->said ? all_decline(declining, frame) : ERR_MEMORY;
    choice_free(&declining->choice);
    said_free(declining->said);
    buf_free(&declining->declined.values);
    free(declining);
    return err;
}
