#include "node/engine/sharing/exchange/draft.h"

#include "node/base/ids.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/base/ownlog/exclusion.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/sharing/publish/stricter.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/markings/marking.h"
#include "node/formats/stix/request_object.h"
#include "node/engine/base/policy/completeness.h"

#include <stdio.h>
#include <stdlib.h>

#define WAIT_MS 3000

enum err draft_terms_of(struct draft_terms *out, struct client *client, const struct item *source) {
    struct marks marks;
    *out = (struct draft_terms){.tlp = source->tlp};
    if (marks_decode(&marks, source->marks) == OK && marking_derive(&out->marks, &marks)) return OK;
    return server_refuse_as(client, ERR_DENIED, "comment.conditions-unreadable");
}

void draft_uuid(struct engine *engine, struct bytes key, struct bytes request, char out[static UUID_CHARS + 1]) {
    uint8_t random[HASH_BYTES];
    if (key.size > 0)
        hash_of(random, "comity-form", bytes_of(engine->agency_id, AGENCY_ID_BYTES), request);
    else
        random_bytes(&engine->random, random, UUID_BYTES);
    request_object_uuid(out, random);
}

bool draft_was_sent(struct engine *engine, const char *id) {
    const struct object_name name = {engine->agency_id, bytes_of_text(id)};
    engine_settle(engine);
    return stored_current(stored_versions(engine, name.id), name.author) || outbox_has(engine, name.id) ||
           ends_of(engine, name).count > 0;
}

struct making {
    const struct draft_terms *terms;
    struct buf marks, *out;
    char refusal[INTAKE_REASON_BYTES];
};

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct making *making = context;
    struct item marked = *item;
    (void)place;
    if (item->tlp > making->terms->tlp) snprintf(making->refusal, sizeof making->refusal, "its text asks for a stricter label");
    if (making->out->size > 0) snprintf(making->refusal, sizeof making->refusal, "it is more than one object");
    marked.tlp = making->terms->tlp;
    marked.marks = bytes_of_buf(&making->marks);
    return item_encode(making->out, &marked);
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    struct making *making = context;
    (void)place;
    (void)id;
    snprintf(making->refusal, sizeof making->refusal, "%s", reason);
}

enum err draft_encode(struct engine *engine, enum intake_format format, struct bytes text, const struct draft_terms *terms,
                      struct buf *out, char refusal[static INTAKE_REASON_BYTES]) {
    struct making making = {.terms = terms, .out = out};
    struct marks written = terms->marks;
    written.group = bytes_of(NULL, 0); /* a group stands beside the text, never in it */
    struct intake_options options = {.format = format,
                                     .now_ms = engine_wall_ms(engine),
                                     .tlp = terms->tlp,
                                     .marks = marks_empty(&written) ? NULL : &written,
                                     .context = &making,
                                     .accept = on_accept,
                                     .refuse = on_refuse};
    memcpy(options.agency_id, engine->agency_id, sizeof options.agency_id);
    enum err err = marks_empty(&terms->marks) ? OK : marks_write(&making.marks, &terms->marks);
    if (err == OK) err = intake_read(&options, intake_input_of(&text), NULL);
    buf_free(&making.marks);
    snprintf(refusal, INTAKE_REASON_BYTES, "%s", making.refusal[0] ? making.refusal : "that is no indicator");
    return making.refusal[0] || (err == OK && out->size == 0) ? ERR_DENIED : err;
}

enum err draft_make(struct engine *engine, struct client *client, enum intake_format format, struct bytes text,
                    const struct draft_terms *terms, struct buf *out, struct item *item) {
    char refusal[INTAKE_REASON_BYTES];
    const enum err err = draft_encode(engine, format, text, terms, out, refusal);
    if (err == ERR_DENIED) return server_refuse_as(client, err, "draft.invalid", WITH(why, refusal));
    return err == OK ? item_decode(item, bytes_of_buf(out)) : err;
}

enum err draft_audience(struct engine *engine, struct publication *publication, const struct draft_terms *terms, struct bytes to) {
    if (terms->marks.group.size == HASH_BYTES) {
        publication->group_set = true;
        memcpy(publication->group_id, terms->marks.group.data, HASH_BYTES);
        buf_put_u8(&publication->withheld, EXCLUSION_BUT_TO);
        buf_put(&publication->withheld, to.size > 0 ? to : bytes_of(engine->agency_id, AGENCY_ID_BYTES));
    }
    enum err err = buf_result(&publication->withheld);
    if (err == OK) err = recipients_add(engine, publication, 0, NULL);
    for (size_t i = 1; err == OK && i < gossip_agency_count(engine->gossip); i++)
        if (ids_have_agency(to, gossip_agency(engine->gossip, i)->id)) err = recipients_add(engine, publication, i, NULL);
    if (err != OK) return err;
    recipients_close(engine, publication);
    publication->open = publication->named = true;
    publication->inside = to.size == 0;
    return OK;
}

enum err draft_add(struct engine *engine, struct client *client, struct publication *publication, struct bytes encoded,
                   unsigned flags) {
    struct item_verdict verdict;
    room_look(engine);
    const char *why = room_barred(engine) ? room_barred(engine) : publisher_barred(engine);
    if (!why) why = completeness_barred(engine);
    if (why) return server_refuse_as(client, ERR_DENIED, "draft.barred", WITH(why, why));
    const enum err err = outbox_item(engine, publication, encoded, flags, &verdict);
    if (err == ERR_BUSY) return server_refuse_as(client, err, "node.starting");
    if (err != OK) return err;
    if (verdict.err == OK || (verdict.err == ERR_EXISTS && strcmp(verdict.rule, ITEMS_KNOWN.rule) == 0)) return OK;
    return server_refuse_as(client, ERR_DENIED, "comment.policy", WITH(reason, verdict.reason), WITH(rule, verdict.rule));
}

enum err draft_publish(struct engine *engine, struct bytes text, const struct draft_terms *terms, struct bytes to) {
    struct publication *publication = calloc(1, sizeof *publication);
    SCOPED struct buf encoded = {0};
    struct item_verdict verdict = {0};
    char refusal[INTAKE_REASON_BYTES];
    if (!publication) return ERR_MEMORY;
    enum err err = draft_encode(engine, INTAKE_STIX, text, terms, &encoded, refusal);
    if (err == OK) err = draft_audience(engine, publication, terms, to);
    if (err == OK) err = outbox_item(engine, publication, bytes_of_buf(&encoded), 0, &verdict);
    if (err == OK) err = verdict.err == ERR_DENIED ? ERR_DENIED : outbox_put(engine, publication);
    outbox_wake_at(engine, engine_monotonic_ms(engine));
    publisher_drop(engine, publication);
    free(publication);
    return err;
}

enum err draft_commit(struct engine *engine, struct client *client, struct publication *publication) {
    const uint64_t count = publication->box_items;
    stricter_record(engine, NULL, client, &publication->user);
    const enum err err = outbox_put(engine, publication);
    if (err != OK) return server_refuse_as(client, err, "draft.outbox", WITH(why, err_text(err)));
    engine->counters.published += count;
    outbox_of(engine)->urgent_end = outbox_of(engine)->next;
    engine_settle(engine);
    return OK;
}

static enum err answer_go_on(struct engine *engine, struct client *client) {
    struct draft_reply *reply = draft_reply_of(client);
    if (!outbox_awaits(engine, reply->outbox_end) || engine_monotonic_ms(engine) >= reply->until_ms)
        return server_document(client, client->tag, &reply->document);
    outbox_wake_at(engine, reply->until_ms);
    return OK;
}

enum err draft_answer(struct engine *engine, struct client *client, uint64_t tag, struct buf *document) {
    draft_left(engine, client);
    *draft_reply_of(client) = (struct draft_reply){*document, outbox_of(engine)->next, engine_monotonic_ms(engine) + WAIT_MS};
    *document = (struct buf){0};
    server_later(client, tag, answer_go_on);
    outbox_wake_at(engine, engine_monotonic_ms(engine));
    return OK;
}

void draft_left(struct engine *engine, struct client *client) {
    (void)engine;
    buf_free(&draft_reply_of(client)->document);
}
