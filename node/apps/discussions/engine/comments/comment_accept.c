#include "node/apps/discussions/engine/comments/comment_accept.h"

#include "node/base/moment.h"
#include "node/apps/discussions/requests.h"
#include "node/control/requests_sharing.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/exchange/whole.h"
#include "node/engine/sharing/passing/correct_kept.h"
#include "node/engine/sharing/passing/corrections.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/serving/publications/additions.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/answer.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/correction.h"
#include "node/formats/values/observable.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#define USUAL_REASON "A recipient has reported that the value was wrong."

/* --- a value in place of a wrong one --- */

static void change_put(struct buf *changes, const char *property, struct bytes value) {
    SCOPED struct buf change = {0};
    buf_put_format(&change, "%s=", property);
    buf_put(&change, value);
    pack_write_str(changes, bytes_of_buf(&change));
    changes->failed |= change.failed;
}

static bool is_named_by_value(const struct item *item) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    SCOPED struct buf value = {0};
    observable_text(&value, item->observables[0]);
    return bytes_equal(jsonpick_string(item->text, "name", room, sizeof room), bytes_of_buf(&value));
}

enum err proposal_replace(struct engine *engine, struct client *client, const struct frame *frame,
                          const struct comment_subject *subject, struct bytes value, struct proposal_words words) {
    const struct item *wrong = &subject->item;
    uint8_t room[4 * ITEM_VALUE_BYTES_MAX];
    SCOPED struct buf changes = {0}, encoded = {0};
    struct draft_terms terms;
    struct item right;
    if (!comment_subject_has_one_value(subject)) return server_refuse_as(client, ERR_DENIED, "proposal.not-acceptable");
    enum err err = draft_terms_of(&terms, client, wrong);
    if (err == OK) err = draft_make(engine, client, INTAKE_LIST, value, &terms, &encoded, &right);
    if (err == OK) {
        /* A part of the own MISP archive is corrected in MISP's terms. */
        const bool archived = correct_kept_id_archived(engine, client, wrong->id), named = !archived && is_named_by_value(wrong);
        if (archived)
            change_put(&changes, "value", value);
        else
            change_put(&changes, "pattern", jsonpick_string(right.text, "pattern", room, sizeof room));
        if (named) change_put(&changes, "name", value);
        const struct ask_correct correct = {.id = wrong->id,
                                            .reason = words.reason.size > 0 ? words.reason : bytes_of_text(USUAL_REASON),
                                            .changes = {1u + named, bytes_of_buf(&changes)},
                                            .own_source = words.own_source};
        struct frame asked = *frame;
        asked.record = &correct;
        err = changes.failed ? ERR_MEMORY : correction_ask_make(engine, client, &asked);
    }
    return err;
}

/* --- further values --- */

struct adding {
    const struct item *subject;
    struct publication publication;
    struct draft_terms terms;
    struct whole_ids ids; /* of the new indicators */
    struct arena arena;
    struct buf parts; /* struct part */
};

/* Writes the report's list with the new indicators. */
static bool parts_write(struct buf *out, const struct adding *adding) {
    const struct bytes *ids = (const void *)adding->ids.list.data;
    struct json_out json = json_out_of(out);
    struct jsonwalk_fault fault;
    struct jsontree tree;
    uint32_t root;
    if (jsontree_init(&tree) != OK) return false;
    const bool good = jsontree_add(&tree, adding->subject->text, &root, &fault) == OK;
    const uint32_t list = good ? jsontree_member(&tree, root, bytes_of_text("object_refs")) : 0;
    json_out_array(&json);
    for (uint32_t at = list ? jsontree_at(&tree, list)->child : 0; at != 0; at = jsontree_at(&tree, at)->next)
        if (!whole_ids_has(&adding->ids, jsontree_at(&tree, at)->text)) json_out_string(&json, jsontree_at(&tree, at)->text);
    for (size_t i = 0; i < adding->ids.list.size / sizeof *ids; i++)
        if (i == 0 || !bytes_equal(ids[i], ids[i - 1])) json_out_string(&json, ids[i]);
    json_out_array_end(&json);
    jsontree_free(&tree);
    return good && !out->failed;
}

static enum err part_add(struct engine *engine, struct client *client, struct adding *adding, const struct item *item,
                         unsigned flags) {
    SCOPED struct buf encoded = {0};
    enum err err = addition_make(engine, item, adding->subject, &encoded, &adding->parts);
    if (err == OK) err = draft_add(engine, client, &adding->publication, bytes_of_buf(&encoded), flags);
    return err;
}

static enum err indicator_add(struct engine *engine, struct client *client, struct adding *adding, struct bytes value,
                              struct proposals_added *out) {
    SCOPED struct buf encoded = {0};
    struct item item;
    enum err err = draft_make(engine, client, INTAKE_LIST, value, &adding->terms, &encoded, &item);
    if (err == OK) err = part_add(engine, client, adding, &item, CONTROL_ITEM_GENERATED);
    if (err == OK) {
        const struct bytes id = arena_copy(&adding->arena, item.id);
        whole_ids_add(&adding->ids, id);
        snprintf(out->object, sizeof out->object, "%.*s", (int)item.id.size, (const char *)item.id.data);
        if (id.size == 0) err = ERR_MEMORY;
    }
    return err;
}

/* Adds the report's next version, which lists the indicators. It keeps all marks, also those that only describe it. */
static enum err report_add(struct engine *engine, struct client *client, struct adding *adding) {
    const struct item *before = adding->subject;
    struct draft_terms terms = {.tlp = before->tlp};
    SCOPED struct buf parts = {0}, time = {0}, listed = {0}, text = {0}, encoded = {0};
    struct json_out json = json_out_of(&time);
    struct item report;
    json_out_time(&json, MAX(engine_wall_ms(engine), before->modified_ms + 1));
    const bool good = marks_decode(&terms.marks, before->marks) == OK && whole_ids_sort(&adding->ids) == OK &&
                      parts_write(&parts, adding) &&
                      correction_member_set(&listed, before->text, "object_refs", bytes_of_buf(&parts)) &&
                      correction_member_set(&text, bytes_of_buf(&listed), "modified", bytes_of_buf(&time));
    enum err err = good ? draft_make(engine, client, INTAKE_STIX, bytes_of_buf(&text), &terms, &encoded, &report) : ERR_MEMORY;
    if (err == OK) err = part_add(engine, client, adding, &report, 0);
    return err;
}

static enum err values_add(struct engine *engine, struct client *client, struct adding *adding, struct schema_list values,
                           struct proposals_added *out) {
    struct publication *publication = &adding->publication;
    struct pack_reader each = pack_reader_of(values.values);
    enum err err = draft_terms_of(&adding->terms, client, adding->subject);
    if (err == OK) err = register_open(engine);
    if (err == OK) err = correction_readers(engine, publication, adding->subject);
    if (err == ERR_NOT_FOUND) return server_refuse_as(client, ERR_DENIED, "proposal.other-node");
    publication->parts = true;
    for (uint32_t i = 0; err == OK && i < values.count; i++) err = indicator_add(engine, client, adding, pack_read_str(&each), out);
    if (err == OK && bytes_equal_text(adding->subject->type, "report")) err = report_add(engine, client, adding);
    if (err == OK) err = buf_result(&adding->parts);
    if (err != OK) return err;
    additions_register(engine, adding->subject->id, (const void *)adding->parts.data, adding->parts.size / sizeof(struct part));
    for (size_t at = AGENCY_ID_BYTES; at < publication->agencies.size; at += AGENCY_ID_BYTES, out->to.count++)
        pack_write_str(&out->to.values, bytes_of_text(AGENCY(engine, publication->agencies.data + at)));
    return draft_commit(engine, client, publication);
}

enum err proposals_add(struct engine *engine, struct client *client, const struct comment_subject *subject,
                       struct schema_list values, struct bytes own_source, struct proposals_added *out) {
    struct adding *adding = calloc(1, sizeof *adding);
    if (!adding) return ERR_MEMORY;
    adding->subject = &subject->item;
    enum err err = sender_of_client(&adding->publication.user, client, own_source);
    if (err == OK) err = values_add(engine, client, adding, values, out);
    publisher_drop(engine, &adding->publication);
    buf_free(&adding->ids.list);
    buf_free(&adding->parts);
    arena_free(&adding->arena);
    free(adding);
    return err;
}

enum err proposals_ready(struct engine *engine, struct client *client) {
    return outbox_takes(engine) ? server_refuse_as(client, ERR_BUSY, "outbox.waiting") : OK;
}

/* --- the request --- */

static enum err value_add(struct engine *engine, struct client *client, const struct frame *frame, const struct said *said) {
    const struct ask_comment_accept *ask = frame->record;
    struct proposals_added added = {0};
    struct buf value = {0}, document = {0};
    pack_write_str(&value, bytes_of_buf(&said->value_text));
    enum err err = value.failed ? ERR_MEMORY : proposals_ready(engine, client);
    if (err == OK)
        err = proposals_add(engine, client, &said->subject, (struct schema_list){1, bytes_of_buf(&value)}, ask->own_source, &added);
    if (err == OK) {
        document_map(&document, KEY("added", bytes_of_buf(&said->value_text)), KEY("object", added.object), KEY("to", &added.to));
        err = draft_answer(engine, client, frame->tag, &document);
    }
    buf_free(&added.to.values);
    buf_free(&value);
    return err;
}

static enum err proposal_accept(struct engine *engine, struct client *client, const struct frame *frame, struct said *said) {
    const struct ask_comment_accept *ask = frame->record;
    bool is_comment;
    engine_settle(engine);
    const enum err err = said_named(said, engine, client, ask->id, ask->author, &is_comment);
    if (err != OK) return err;
    const char *why = is_comment && said->comment.disputes && said->value.kind == 0 && !said->subject.request[0]
                          ? "that is no comment that proposes a value; `comity objection accept` recalls the object"
                      : !is_comment || said->value.kind == 0 || said->subject.request[0]
                          ? "that is no comment that proposes a value"
                      : !agency_is_own(engine, said->subject.author) ? "only the author of the object accepts a proposal"
                      : said->item.tlp > said->subject.item.tlp      ? "the proposal has a stricter label than the object"
                      : said_accepted(said, engine)                  ? "the proposal is accepted already"
                                                                     : NULL;
    if (why) return server_refuse_as(client, ERR_DENIED, "proposal.refused", WITH(why, why));
    if (!said->comment.disputes) return value_add(engine, client, frame, said);
    return proposal_replace(engine, client, frame, &said->subject, bytes_of_buf(&said->value_text),
                            (struct proposal_words){ask->reason, ask->own_source});
}

enum err comment_ask_accept(struct engine *engine, struct client *client, const struct frame *frame) {
    struct said *said = said_new();
    const enum err err = said ? proposal_accept(engine, client, frame, said) : ERR_MEMORY;
    said_free(said);
    return err;
}
