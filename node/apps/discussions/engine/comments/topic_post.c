/* "topic start" and "topic reply": a post goes to the whole group, like any object that is published to it (topic_list.c). */
#include "node/apps/discussions/requests.h"
#include "node/engine/sharing/exchange/draft.h"
#include "node/apps/discussions/engine/comments/said.h"
#include "node/apps/discussions/engine/comments/threads.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/sharing/publish/held_posts.h"
#include "node/engine/sharing/publish/omitted.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/answer.h"
#include "node/formats/values/stixid.h"

#include <stdio.h>
#include <stdlib.h>

struct posting {
    struct said *said; /* the topic that is replied to */
    const struct group_known *known;
    struct comment comment;
    char id[sizeof "note--" + UUID_CHARS];
    struct draft_terms terms;
    struct publication publication;
    struct buf text, encoded;
    struct item item;
    bool held; /* it waits for its files */
};

static void id_make(struct engine *engine, const struct frame *frame, struct bytes key, struct posting *posting) {
    char uuid[UUID_CHARS + 1];
    draft_uuid(engine, key, frame->body, uuid);
    snprintf(posting->id, sizeof posting->id, "note--%s", uuid);
}

static enum err words_take(struct client *client, struct bytes text, struct schema_list files, struct posting *posting) {
    struct pack_reader ids = pack_reader_of(files.values);
    struct comment *comment = &posting->comment;
    if (comment_is_blank(text) || text.size > COMMENT_TEXT_BYTES_MAX)
        return server_refuse_as(client, ERR_RANGE, "comment.text", WITH(most, COMMENT_TEXT_BYTES_MAX));
    *comment = (struct comment){.text = text, .addressed = true, .in_topic = true};
    for (; comment->file_count < files.count; comment->file_count++) {
        const struct bytes id = pack_read_str(&ids);
        if (comment->file_count == COMMENT_FILES_MAX || !comment_is_file_id(id))
            return server_refuse_as(client, ERR_RANGE, "topic.files", WITH(most, COMMENT_FILES_MAX));
        comment->files[comment->file_count] = id;
    }
    return OK;
}

static enum err publication_open(struct engine *engine, struct client *client, struct bytes own_source, struct posting *posting) {
    struct publication *publication = &posting->publication;
    char text[sizeof "group:" + 2 * HASH_BYTES] = "group:";
    struct refusal refusal;
    hex_encode(text + strlen(text), bytes_of(posting->known->id, HASH_BYTES));
    const struct bytes group = bytes_of_text(text);
    const char *why = principal_sends(engine, client, false, &group, 1, posting->terms.tlp);
    if (why) return server_refuse_as(client, ERR_DENIED, "topic.not-yours", WITH(why, why));
    enum err err = sender_of_client(&publication->user, client, own_source);
    if (err == OK) err = recipients_add(engine, publication, 0, NULL);
    if (err != OK) return err;
    publication->named = true;
    publication->exception = acting_of(engine)->exception;
    err = recipients_resolve(engine, publication, &group, 1, NULL, &refusal);
    if (err != OK) return server_refuse_with(client, err, &refusal);
    recipients_close(engine, publication);
    publication->open = publication->parts = true; /* so a member that the policy excludes is left out (omitted.h) */
    return OK;
}

static bool left_out_put(struct document_rows *rows, const struct engine *engine, const struct buf *notes,
                         const uint8_t *agency_id) {
    struct omitted_note note;
    for (size_t at = 0; at < notes->size; at += sizeof note) {
        memcpy(&note, notes->data + at, sizeof note);
        if (memcmp(note.agency_id, agency_id, AGENCY_ID_BYTES) != 0) continue;
        document_row(rows, KEY("agency", AGENCY(engine, agency_id)), KEY("reason", note.reason), KEY("rule", note.rule));
        return true;
    }
    return false;
}

static enum err posted_answer(struct engine *engine, struct client *client, uint64_t tag, struct posting *posting) {
    const struct buf *agencies = &posting->publication.agencies;
    struct buf names = {0}, marks = {0}, document = {0};
    struct schema_list to = {0};
    struct document_rows left_out = {0};
    for (size_t at = AGENCY_ID_BYTES; at < agencies->size; at += AGENCY_ID_BYTES) {
        if (left_out_put(&left_out, engine, &posting->publication.omitted, agencies->data + at)) continue;
        pack_write_str(&names, bytes_of_text(AGENCY(engine, agencies->data + at)));
        to.count++;
    }
    to.values = bytes_of_buf(&names);
    posting->terms.marks.group = bytes_of(NULL, 0);
    const bool written = marks_empty(&posting->terms.marks) || marks_write(&marks, &posting->terms.marks) == OK;
    char files_to[sizeof HELD_POST_PREFIX + sizeof posting->id];
    snprintf(files_to, sizeof files_to, HELD_POST_PREFIX "%s", posting->id);
    document_map(&document, KEY_IF(posting->held, KEY("files_to", files_to)), KEY_HEX("group_id", posting->known->id, HASH_BYTES),
                 KEY("id", posting->id), KEY("left_out", &left_out), KEY_HEX("marks", marks.data, marks.size),
                 KEY("tlp", tlp_name(posting->terms.tlp)), KEY("to", to), KEY("topic", posting->comment.about));
    document.failed |= names.failed || !written;
    buf_free(&left_out.values);
    buf_free(&names);
    buf_free(&marks);
    return draft_answer(engine, client, tag, &document);
}

static enum err post_send(struct engine *engine, struct client *client, uint64_t tag, struct bytes own_source,
                          struct posting *posting) {
    enum err err = publication_open(engine, client, own_source, posting);
    if (err == OK && draft_was_sent(engine, posting->id)) return posted_answer(engine, client, tag, posting);
    memcpy(posting->comment.to, posting->comment.author, AGENCY_ID_BYTES);
    comment_write(&posting->text, &posting->comment, posting->id, engine_wall_ms(engine));
    if (err == OK) err = buf_result(&posting->text);
    if (err == OK)
        err = draft_make(engine, client, INTAKE_STIX, bytes_of_buf(&posting->text), &posting->terms, &posting->encoded,
                         &posting->item);
    if (err == OK) err = draft_add(engine, client, &posting->publication, bytes_of_buf(&posting->encoded), 0);
    if (err == OK) err = threads_written(engine, client, bytes_of_text(posting->id));
    if (err == OK && client->principal.role != BY_API)
        posting->held = held_post_keep(engine, &posting->publication, &posting->item, &posting->comment);
    if (err == OK) err = draft_commit(engine, client, &posting->publication);
    return err == OK ? posted_answer(engine, client, tag, posting) : err;
}

static void posting_free(struct engine *engine, struct posting *posting) {
    publisher_drop(engine, &posting->publication);
    buf_free(&posting->text);
    buf_free(&posting->encoded);
    said_free(posting->said);
    free(posting);
}

/* --- a new topic --- */

static bool is_title(struct bytes title) {
    for (size_t i = 0; i < title.size; i++)
        if (title.data[i] < ' ') return false;
    return !comment_is_blank(title);
}

/* The characters that do not fit. The limit is in bytes, and a character has up to four. */
static size_t title_excess(struct bytes title) {
    size_t count = 0;
    for (size_t i = TITLE_BYTES_MAX; i < title.size; i++) count += i == TITLE_BYTES_MAX || (title.data[i] & 0xc0) != 0x80;
    return count;
}

/* What the writer has not said is as the members' agreements demand. */
static enum err terms_take(struct engine *engine, struct client *client, const struct ask_topic_start *ask,
                           struct posting *posting) {
    const struct group_terms usual = group_terms(engine, posting->known);
    struct marks *marks = &posting->terms.marks;
    posting->terms.tlp = ask->tlp;
    if (marks_decode(marks, ask->marks) != OK || marks->kept.size > 0 ||
        (marks->purposes.count == 0 && usual.purpose.size > 0 && marks_names_add(&marks->purposes, usual.purpose) != OK))
        return server_refuse_as(client, ERR_FORMAT, "comment.conditions-unreadable");
    if (marks->retain_until_ms == 0) marks->retain_until_ms = usual.retain_until_ms;
    marks->group = bytes_of(posting->known->id, HASH_BYTES);
    if (marks->case_ref.size == 0) marks->case_ref = bytes_of_text(posting->known->case_ref);
    return ask->tlp != TLP_NONE ? OK : server_refuse_as(client, ERR_RANGE, "topic.label");
}

enum err topic_ask_start(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_topic_start *ask = frame->record;
    struct group_known *known;
    enum err err = group_to_act_on(engine, client, ask->group, group_has_us, &known);
    if (err != OK) return err;
    if (group_hidden(known)) return server_refuse_as(client, ERR_DENIED, "topic.hidden-group");
    if (!is_title(ask->title)) return server_refuse_as(client, ERR_RANGE, "topic.title");
    if (title_excess(ask->title) > 0)
        return server_refuse_as(client, ERR_RANGE, "topic.title-long", WITH(count, title_excess(ask->title)));
    struct posting *posting = calloc(1, sizeof *posting);
    if (!posting) return ERR_MEMORY;
    posting->known = known;
    id_make(engine, frame, ask->key, posting);
    err = words_take(client, ask->text, ask->files, posting);
    posting->comment.title = ask->title;
    posting->comment.about = bytes_of_text(posting->id);
    memcpy(posting->comment.author, engine->agency_id, AGENCY_ID_BYTES);
    if (err == OK) err = terms_take(engine, client, ask, posting);
    if (err == OK) err = post_send(engine, client, frame->tag, ask->own_source, posting);
    posting_free(engine, posting);
    return err;
}

/* --- a reply --- */

static enum err topic_take(struct engine *engine, struct client *client, const struct ask_topic_reply *ask,
                           struct posting *posting) {
    const struct comment_subject *topic = &posting->said->subject;
    bool is_comment;
    const enum err err = said_named(posting->said, engine, client, ask->id, ask->author, &is_comment);
    if (err != OK) return err;
    posting->known = comment_opens_topic(&topic->item) ? said_group(engine, &topic->item) : NULL;
    if (!posting->known) return server_refuse_as(client, ERR_NOT_FOUND, "topic.unknown");
    posting->comment.about = topic->item.id;
    memcpy(posting->comment.author, topic->author, AGENCY_ID_BYTES);
    return draft_terms_of(&posting->terms, client, &topic->item);
}

enum err topic_ask_reply(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_topic_reply *ask = frame->record;
    struct posting *posting = calloc(1, sizeof *posting);
    if (!posting) return ERR_MEMORY;
    posting->said = said_new();
    id_make(engine, frame, ask->key, posting);
    enum err err = posting->said ? words_take(client, ask->text, ask->files, posting) : ERR_MEMORY;
    if (err == OK) err = topic_take(engine, client, ask, posting);
    if (err == OK) err = post_send(engine, client, frame->tag, ask->own_source, posting);
    posting_free(engine, posting);
    return err;
}
