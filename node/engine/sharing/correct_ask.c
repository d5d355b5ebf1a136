/* The author's side of corrections.h. */
#include "gossip/records/features.h"
#include "node/control/requests_publish.h"
#include "node/control/requests_sharing.h"
#include "node/engine/cases/case_correct.h"
#include "node/engine/objects/holders.h"
#include "node/engine/objects/prove.h"
#include "node/engine/ownlog/announced.h"
#include "node/engine/ownlog/exclusion.h"
#include "node/engine/ownlog/recipients.h"
#include "node/engine/policy/facts.h"
#include "node/engine/policy/lifetime.h"
#include "node/engine/policy/permission_row.h"
#include "node/engine/policy/secrecy_of.h"
#include "node/engine/policy/suspended.h"
#include "node/engine/publish/items.h"
#include "node/engine/publish/outbox.h"
#include "node/engine/publish/sender.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/sharing/corrections.h"
#include "node/engine/sharing/exchange.h"
#include "node/engine/sharing/reply.h"
#include "node/engine/sharing/topic.h"
#include "node/formats/intake.h"
#include "node/formats/stix/correction.h"

#include <stdio.h>
#include <sys/param.h>

#define NOTHING "nothing was corrected"

void correcting_left(struct engine *engine, struct client *client) {
    struct correcting *correcting = correcting_of(client);
    publisher_drop(engine, &correcting->publication);
    buf_free(&correcting->item);
    buf_free(&correcting->before);
    buf_free(&correcting->readers.values);
    *correcting = (struct correcting){0};
}

/* --- the corrected object --- */

struct making {
    const struct item *before;
    struct buf *out;
    char refusal[INTAKE_REASON_BYTES];
};

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct making *making = context;
    struct item marked = *item;
    (void)place;
    if (item->tlp > making->before->tlp) snprintf(making->refusal, sizeof making->refusal, "its text asks for a stricter label");
    if (making->out->size > 0 || !bytes_equal(item->id, making->before->id)) return OK;
    marked.tlp = making->before->tlp;
    marked.marks = making->before->marks;
    return item_encode(making->out, &marked);
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    struct making *making = context;
    (void)place;
    (void)id;
    snprintf(making->refusal, sizeof making->refusal, "%s", reason);
}

static enum err item_make(struct engine *engine, struct client *client, const struct ask_correct *ask, const struct item *before) {
    const uint64_t now_ms = engine_wall_ms(engine);
    const struct correction correction = {before->text, ask->text, ask->changes, ask->reason, MAX(now_ms, before->modified_ms + 1)};
    struct making making = {.before = before, .out = &correcting_of(client)->item};
    struct intake_options options = {
        .format = INTAKE_STIX, .now_ms = now_ms, .tlp = before->tlp, .context = &making, .accept = on_accept, .refuse = on_refuse};
    struct buf text = {0};
    memcpy(options.agency_id, engine->agency_id, sizeof options.agency_id);
    const char *why = correction_write(&text, &correction);
    struct intake *intake = why ? NULL : intake_new(&options);
    enum err err = intake ? intake_feed(intake, bytes_of_buf(&text)) : ERR_MEMORY;
    if (err == OK) err = intake_finish(intake);
    intake_free(intake);
    buf_free(&text);
    if (!why && making.refusal[0]) why = making.refusal;
    if (!why && (err != OK || making.out->size == 0)) why = err_text(err == OK ? ERR_FORMAT : err);
    return why ? server_refuse(client, ERR_DENIED, "%s; " NOTHING, why) : OK;
}

/* --- its recipients --- */

/* Has another node published an earlier version? It may run a release that does not narrow it. */
static bool earlier_elsewhere(const struct engine *engine, struct held_versions held, uint64_t modified_ms) {
    for (size_t i = 0; i < held.count && held.list[i].version.modified_ms < modified_ms; i++)
        if (holders_own(engine, &held.list[i]) && memcmp(held.list[i].node_id, engine->node_id, NODE_ID_BYTES) != 0) return true;
    return false;
}

/* Returns null if the agency may have the correction, or else why not. */
static const char *refusal_for(struct engine *engine, const struct publication *publication, const uint8_t *agency_id,
                               const struct item *item) {
    static struct verdict verdict;
    struct policy_facts facts;
    struct policy_object object;
    struct marks marks;
    if (partner_suspended(engine, agency_id)) return "it is suspended";
    if (!policy_object_of(&object, &marks, item)) return "the object's marks cannot be read";
    if (!readers_support_item(engine, bytes_of(agency_id, AGENCY_ID_BYTES), item, &verdict)) return verdict.reason;
    policy_context_fill(&facts, engine, POLICY_PUBLISH, agency_id);
    facts.reader.named = publication->named;
    policy_decide(&verdict, &object, &facts.reader, &facts.context);
    return verdict.allow ? NULL : verdict.reason;
}

/* Makes the readers of the corrected version the recipients. */
static enum err readers_add(struct engine *engine, struct correcting *correcting, const struct holders *holders,
                            const struct item *item) {
    struct publication *publication = &correcting->publication;
    size_t pinned = 0;
    enum err err = recipients_add(engine, publication, 0, NULL);
    if (memcmp(holders->shown->node_id, engine->node_id, NODE_ID_BYTES) == 0)
        exclusion_of(engine->store, holders->shown->seq, &publication->withheld);
    else
        buf_put(&publication->withheld, bytes_of_buf(&holders->withheld));
    publication->everybody = holders->everybody;
    publication->named = !publication->everybody;
    for (size_t i = 1; i < gossip_agency_count(engine->gossip) && err == OK; i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        if (!holders_agency(holders, agency->id)) continue;
        pinned++;
        const char *why = refusal_for(engine, publication, agency->id, item);
        const bool older = !announced_agency(engine, agency, FEATURE_CORRECTIONS);
        correcting->recalls |= why || older;
        document_row(&correcting->readers, KEY("agency", AGENCY(engine, agency->id)), KEY("gets", why ? "recall" : "correction"),
                     KEY("note", why     ? why
                                 : older ? "it may run an older release, which opens no matter and passes no correction on"
                                         : ""));
        if (!why) err = recipients_add(engine, publication, i, NULL);
    }
    /* A recall also reaches an agency that is no longer pinned. */
    correcting->recalls |= holders->stranger || pinned < holders->agencies.size / 8;
    if (err == OK) err = buf_result(&publication->withheld);
    recipients_close(engine, publication);
    return err;
}

/* --- permissions follow the correction --- */

/* Permits for the new version whatever is permitted for an earlier one. `onward` gets a row for each permission. */
static enum err permissions_renew(struct engine *engine, const struct item *item, struct document_rows *onward) {
    struct permission_row row;
    struct object_view view;
    struct proof_facts facts;
    struct buf proof = {0}, renewed = {0};
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = object_view_newest(engine, &view, item->id, engine->agency_id);
    if (err == OK) err = prove_item(engine, view.cursor, &proof, &facts);
    for (size_t i = 0; err == OK && (i = topic_next(engine, &topic_permissions, i, NULL, 0, &row)) != SIZE_MAX; i++) {
        struct permit grant = {.object_id = item->id, .until_ms = row.permit.until_ms, .codes = row.permit.codes};
        bool again = false;
        if (!row.head.of_us || row.head.state != PERMISSION_GRANTED || !bytes_equal(row.permit.object_id, item->id)) continue;
        if (grant.until_ms != 0 && grant.until_ms < engine_wall_ms(engine)) continue;
        memcpy(grant.leaf, facts.leaf, HASH_BYTES);
        memcpy(grant.grantee, row.head.other, AGENCY_ID_BYTES);
        memcpy(grant.reader, row.permit.reader, AGENCY_ID_BYTES);
        for (size_t at = 0; at < renewed.size; at += 2 * AGENCY_ID_BYTES)
            again |= memcmp(renewed.data + at, grant.grantee, AGENCY_ID_BYTES) == 0 &&
                     memcmp(renewed.data + at + AGENCY_ID_BYTES, grant.reader, AGENCY_ID_BYTES) == 0;
        if (again || !engine_agency(engine, grant.grantee)) continue;
        buf_put_raw(&renewed, grant.grantee, AGENCY_ID_BYTES);
        buf_put_raw(&renewed, grant.reader, AGENCY_ID_BYTES);
        err = topic_say(engine, batch,
                        &(struct topic_said){.type = PERMIT_GRANT_TYPE, .message = &grant, .to = grant.grantee, .tlp = item->tlp});
        document_row(onward, KEY("agency", AGENCY(engine, grant.reader)), KEY("through", AGENCY(engine, grant.grantee)));
    }
    buf_free(&proof);
    buf_free(&renewed);
    return topic_commit(engine, batch, err);
}

/* --- the request --- */

static enum err finish(struct engine *engine, struct client *client) {
    struct correcting *correcting = correcting_of(client);
    struct document_rows onward = {0}, records = {0};
    struct buf document = {0};
    struct item item;
    const bool recalled = correcting->recalls;
    engine_settle(engine);
    enum err err = item_decode(&item, bytes_of_buf(&correcting->item));
    if (err == OK) err = permissions_renew(engine, &item, &onward);
    if (err == OK) err = own_records_correct(engine, client, bytes_of_buf(&correcting->before), &item, &records);
    if (err == OK)
        document_map(&document, KEY("modified_ms", item.modified_ms), KEY("object", item.id), KEY("onward", &onward),
                     KEY("own_records", &records), KEY("recalled", recalled), KEY("recipients", &correcting->readers));
    buf_free(&onward.values);
    buf_free(&records.values);
    if (err == OK) return server_document(client, client->tag, &document);
    return server_refuse(client, err, "the correction is published, but its permissions or own records were not renewed: %s",
                         err_text(err));
}

/* Adds the corrected object to a block. ERR_BUSY: call again later. */
static enum err item_publish(struct engine *engine, struct client *client) {
    struct correcting *correcting = correcting_of(client);
    struct publication *publication = &correcting->publication;
    struct item_verdict verdict;
    enum err err = items_publish(engine, publication, bytes_of_buf(&correcting->item), 0, &verdict);
    if (err != OK) return err;
    if (verdict.err != OK) return server_refuse(client, ERR_DENIED, "%s [%s]; " NOTHING, verdict.reason, verdict.rule);
    correcting->accepted = true;
    /* This is stored with the block that carries the correction, so a crash cannot keep one and lose the other. */
    for (size_t i = 0; correcting->recalls && i <= CARRIAGE_DIRECT; i++)
        if (publication->builders[i].effects.size > 0) publication->builders[i].effects.data[0] = EFFECT_ENDS_ALL;
    return OK;
}

static enum err go_on(struct engine *engine, struct client *client) {
    struct correcting *correcting = correcting_of(client);
    struct publication *publication = &correcting->publication;
    const bool moved = publication->last_seq == 0 && publication->recipients_changes != engine->recipients_changes;
    enum err err = moved ? server_refuse(client, ERR_CLOSED, "the partners have just changed; " NOTHING ": try again") : OK;
    if (err == OK && !correcting->accepted) err = item_publish(engine, client);
    if (err == OK) err = publisher_flush(engine, publication);
    const char *why = err == ERR_BUSY ? publisher_barred(engine) : NULL;
    if (err == ERR_BUSY && !why) return OK;
    if (why) err = server_refuse(client, ERR_DENIED, "%s; " NOTHING, why);
    if (err == OK && publication->last_seq > publisher_of(engine)->durable) {
        if (publisher_of(engine)->count > 0) return OK;
        err = server_refuse(client, ERR_FORK, "%s; " NOTHING, err_text(ERR_FORK));
    }
    if (err == OK) err = finish(engine, client);
    correcting_left(engine, client);
    return err;
}

/* Copies the newest version of the agency's object into `out`, and finds its readers. */
static enum err before_find(struct engine *engine, struct client *client, struct bytes id, struct buf *out, struct item *item,
                            struct holders *holders) {
    struct object_view view;
    char hex[9];
    bool found = object_view_newest(engine, &view, id, engine->agency_id) == OK && !statement_is(view.item.type);
    const struct secrecy secrecy = found ? object_secrecy(engine, &view) : secrecy_unknown();
    if (!found || !secrecy_shown(engine, &client->principal, &secrecy))
        return server_refuse(client, ERR_NOT_FOUND,
                             "this agency has published no such object, and only the author can correct one: `comity request send "
                             "--about ID` asks a partner to");
    if (lifetime_over(&view.item, engine_wall_ms(engine)))
        return server_refuse(client, ERR_NOT_FOUND, "the object has expired, and every recipient removes it; " NOTHING);
    hex_encode(hex, bytes_of(view.head.node_id, 4));
    buf_put(out, view.encoded);
    enum err err = out->failed ? ERR_MEMORY : item_decode(item, bytes_of_buf(out));
    if (err != OK) return err;
    const struct held_versions held = held_versions(engine, id);
    holders_of(engine, held, item->modified_ms, item, holders);
    correcting_of(client)->recalls = earlier_elsewhere(engine, held, item->modified_ms);
    const bool own = holders->shown && memcmp(holders->shown->node_id, engine->node_id, NODE_ID_BYTES) == 0;
    if (own || (holders->addressed && !holders->unknown)) return OK;
    return server_refuse(client, ERR_DENIED,
                         "this agency's node %s published the object, and has not told this node the recipients: correct it there. "
                         "If that node is lost, recall the object and publish the right one",
                         hex);
}

/* Sets the client as the sender of the correction, with its own labels and groups: whoever may see the object may replace it. */
static enum err sender_set(struct client *client, struct sender *sender, struct bytes own_source) {
    const struct principal *principal = &client->principal;
    struct ask_publish as = {.own_source = own_source};
    if (principal->role != BY_LOGIN) {
        as.exit = POLICY_CONSOLE;
        as.labels = principal->labels;
        as.scope = principal->scope;
    }
    if (!sender_take(sender, &as))
        return server_refuse(client, ERR_FORMAT, "the own source has at most %d bytes", SENDER_SOURCE_BYTES);
    principal_text(sender->by, principal);
    sender->uid = client->uid;
    return OK;
}

enum err correction_ask_make(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_correct *ask = frame->record;
    struct correcting *correcting = correcting_of(client);
    struct publication *publication = &correcting->publication;
    struct buf encoded = {0};
    struct holders holders = {0};
    struct item before;
    const char *why = NULL;
    room_look(engine);
    if (!publisher_open(engine, &why) || outbox_takes(engine) || (why = room_barred(engine)))
        return server_refuse(client, ERR_BUSY, "%s; " NOTHING, why ? why : "earlier publications still wait in the outbox");
    engine_settle(engine);
    enum err err = before_find(engine, client, ask->id, &encoded, &before, &holders);
    if (err == OK) err = sender_set(client, &publication->user, ask->own_source);
    if (err == OK) err = item_make(engine, client, ask, &before);
    if (err == OK) buf_put(&correcting->before, before.text);
    if (err == OK) err = item_decode(&before, bytes_of_buf(&correcting->item));
    if (err == OK) err = readers_add(engine, correcting, &holders, &before);
    holders_free(&holders);
    buf_free(&encoded);
    if (err != OK) {
        correcting_left(engine, client);
        return err;
    }
    publication->open = true;
    publication->recipients_changes = engine->recipients_changes;
    server_later(client, frame->tag, go_on);
    return go_on(engine, client);
}
