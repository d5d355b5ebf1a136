#include "node/control/requests_sharing.h"
#include "node/engine/memory/sent.h"
#include "node/engine/objects/object.h"
#include "node/engine/objects/prove.h"
#include "node/engine/policy/permission_row.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/passing/passing.h"
#include "node/engine/exchange/topic.h"
#include "node/engine/exchange/reply.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/exchange/exchange.h"

#include <string.h>

/* Requests of local clients about permissions to pass an object on: ask the author, or grant or deny another agency's request. */

#define READERS_MAX 64

struct asking {
    struct engine *engine;
    struct client *client;
    const struct frame *frame;
    const struct ask_permission *ask;
    /* the agencies that the object would be passed on to: those that the client names, or else all that the request for permission
       listed */
    uint8_t readers[READERS_MAX][AGENCY_ID_BYTES];
    size_t reader_count;
    /* the agency to send to: the object's author when asking for a permission, or the agency that asked when answering */
    uint8_t other[AGENCY_ID_BYTES];
    struct store_batch *batch;
    unsigned codes_lacking;    /* handling codes of the object that a grant does not lift */
    struct document_rows rows; /* the rows of the reply to the client's request about permissions */
};

static enum err begin(struct asking *asking, struct engine *engine, struct client *client, const struct frame *frame) {
    *asking = (struct asking){.engine = engine, .client = client, .frame = frame, .ask = frame->record};
    return exchange_agencies(engine, client, &asking->ask->readers, ERR_DENIED, asking->readers, READERS_MAX,
                             &asking->reader_count);
}

/* Sends the message that changes a permission's state to `state` at both agencies. `index` is the permission's row; with SIZE_MAX,
   the row is created later, when the message is read back from the log. */
static enum err say(struct asking *asking, size_t index, enum permission_state state, const struct permit *permit, enum tlp tlp) {
    const struct topic_message *message = topic_permissions.messages;
    while (message->state != state) message++;
    struct topic_said said = {.type = message->type, .message = permit, .to = asking->other, .tlp = tlp};
    if (!asking->batch) asking->batch = store_batch_new(asking->engine->store);
    document_row(&asking->rows, KEY("agency", AGENCY(asking->engine, asking->other)),
                 KEY("reader", AGENCY(asking->engine, permit->reader)), KEY("state", topic_permissions.states[state].name));
    return index == SIZE_MAX ? topic_say(asking->engine, asking->batch, &said)
                             : topic_answer(asking->engine, asking->batch, &topic_permissions, index, &said);
}

/* Commits the batch and answers the client. On an error no message goes to the other agency, and the client gets the text `why` or,
   if that is null, the error's default text. */
static enum err finish(struct asking *asking, enum err err, const char *why) {
    err = topic_commit(asking->engine, asking->batch, err);
    if (err == OK)
        reply(asking->client, asking->frame,
              KEY_IF(asking->codes_lacking, KEY("codes_in_force", permission_codes_text(asking->codes_lacking))),
              KEY("object", asking->ask->object), KEY("permissions", &asking->rows));
    buf_free(&asking->rows.values);
    if (err != OK && why) return server_refuse(asking->client, err, "%s", why);
    return err == OK ? OK : server_refuse(asking->client, err, "nothing was sent to anybody: %s", err_text(err));
}

enum err permission_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct object_view view;
    const struct ask_permission *ask = frame->record;
    struct permit permit = {.object_id = ask->object, .reason = ask->reason};
    struct asking asking;
    struct proof_facts facts;
    struct buf proof = {0};
    enum err err = begin(&asking, engine, client, frame);
    if (err == OK && asking.reader_count == 0) return server_refuse(client, ERR_FORMAT, "name the recipients of the object");
    if (err == OK) err = exchange_object(engine, client, ask->object, ask->other, &view);
    if (err != OK) return err;
    if (memcmp(view.author, engine->agency_id, AGENCY_ID_BYTES) == 0)
        return server_refuse(client, ERR_DENIED, "the object is this agency's own: publish it; no permission is needed");
    err = reshare_object_proof(engine, &view, &proof, &facts, &permit.index);
    buf_free(&proof);
    if (err != OK) return server_refuse(client, err, "the object cannot be proved to be its author's: %s", err_text(err));
    permit.seq = facts.entry.seq;
    memcpy(permit.node_id, facts.entry.node_id, NODE_ID_BYTES);
    memcpy(permit.leaf, facts.leaf, HASH_BYTES);
    memcpy(asking.other, facts.entry.agency_id, AGENCY_ID_BYTES);
    for (size_t i = 0; i < asking.reader_count && err == OK; i++) {
        memcpy(permit.reader, asking.readers[i], AGENCY_ID_BYTES);
        err = say(&asking, SIZE_MAX, PERMISSION_ASKED, &permit, view.item.tlp);
    }
    return finish(&asking, err, NULL);
}

/* --- the author's side --- */

/* Finds the next row, from index *at on, in which `grantee` (null: any agency) asked this agency for permission to pass the object
   on. */
static bool row_next(const struct asking *asking, const uint8_t *grantee, size_t *at, struct permission_row *row) {
    for (; (*at = topic_next(asking->engine, &topic_permissions, *at, NULL, 0, row)) != SIZE_MAX; ++*at)
        if (row->head.of_us && bytes_equal(row->permit.object_id, asking->ask->object) &&
            (!grantee || memcmp(row->head.other, grantee, AGENCY_ID_BYTES) == 0))
            return true;
    return false;
}

/* Finds the agency whose request for a permission is to be answered: the one that the client names, or else the only one that asked
   about this object. Also finds the readers that the answer covers: those that the client names, or else all that the agency asked
   for and whose permission is in the state `from`. */
static enum err grantee_find(struct asking *asking, enum permission_state from) {
    const struct bytes name = asking->ask->other;
    bool found = name.size > 0, all = asking->reader_count == 0;
    struct permission_row row = {.head.of_us = true, .permit.object_id = asking->ask->object};
    if (!topic_shown(asking->engine, asking->client, &topic_permissions, &row))
        return server_refuse(asking->client, ERR_NOT_FOUND, "this agency has no such object");
    enum err err = found ? exchange_named(asking->engine, asking->client, name, ERR_DENIED, asking->other) : OK;
    for (size_t i = 0; err == OK && row_next(asking, name.size > 0 ? asking->other : NULL, &i, &row); i++) {
        bool named = exchange_among(asking->readers, asking->reader_count, row.permit.reader);
        if (row.head.state != from || (!all && !named)) continue;
        if (found && memcmp(asking->other, row.head.other, AGENCY_ID_BYTES) != 0)
            return server_refuse(asking->client, ERR_DENIED,
                                 "several agencies asked about this object: choose one with --for NAME");
        memcpy(asking->other, row.head.other, AGENCY_ID_BYTES);
        found = true;
        if (!named && asking->reader_count < READERS_MAX)
            memcpy(asking->readers[asking->reader_count++], row.permit.reader, AGENCY_ID_BYTES);
    }
    if (found) return err;
    return server_refuse(asking->client, ERR_NOT_FOUND,
                         "nobody asked for that; for an unrequested permission, name its holder: --for NAME --to NAME");
}

/* Selects the version of the object that a permission will cover: the version that the grantee asked to pass on to this reader, or
   else the newest version that the grantee received. */
static enum err version_find(const struct asking *asking, struct permit *grant, enum tlp *tlp) {
    struct item item;
    struct engine *engine = asking->engine;
    uint64_t cursors[256];
    struct buf proof = {0};
    struct permission_row row;
    enum err result = ERR_NOT_FOUND;
    bool asked = false;
    for (size_t i = 0; row_next(asking, grant->grantee, &i, &row); i++)
        if (row.permit.seq != 0 && memcmp(row.permit.reader, grant->reader, AGENCY_ID_BYTES) == 0) {
            memcpy(grant->leaf, row.permit.leaf, HASH_BYTES);
            asked = true;
        }
    for (size_t i = store_find_id(engine->store, grant->object_id, cursors, 256); i-- > 0 && result != OK;) {
        struct page_head head;
        struct bytes encoded;
        struct proof_facts facts;
        if (store_item(engine->store, cursors[i], &head, &item, &encoded) != OK || !bytes_equal(item.id, grant->object_id) ||
            memcmp(head.agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0)
            continue;
        if (!asked && sent_block(engine, head.node_id, head.seq, grant->grantee) != SENT_YES) continue;
        *tlp = item.tlp;
        result = prove_item(engine, cursors[i], &proof, &facts);
        if (result == OK && asked && memcmp(facts.leaf, grant->leaf, HASH_BYTES) != 0) result = ERR_NOT_FOUND;
        if (result == OK) memcpy(grant->leaf, facts.leaf, HASH_BYTES);
    }
    buf_free(&proof);
    return result;
}

unsigned permission_codes_needed(struct engine *engine, struct bytes object_id) {
    struct object_view view;
    struct marks marks;
    if (object_view_newest(engine, &view, object_id, engine->agency_id) != OK) return 0;
    return marks_decode(&marks, view.item.marks) == OK ? marks.handling & (MARKS_H1 | MARKS_H2) : 0;
}

const char *permission_codes_text(unsigned codes) {
    return codes & MARKS_H1 ? (codes & MARKS_H2 ? "H1,H2" : "H1") : codes & MARKS_H2 ? "H2" : "";
}

enum err permission_grant(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_permission *ask = frame->record;
    struct permit grant = {.object_id = ask->object, .until_ms = ask->until_ms, .codes = ask->codes};
    struct asking asking;
    enum err err = begin(&asking, engine, client, frame);
    if (err == OK) err = grantee_find(&asking, PERMISSION_ASKED);
    if (err != OK) return err;
    if (asking.reader_count == 0) err = ERR_NOT_FOUND;
    asking.codes_lacking = permission_codes_needed(engine, ask->object) & ~(unsigned)ask->codes;
    memcpy(grant.grantee, asking.other, AGENCY_ID_BYTES);
    for (size_t i = 0; i < asking.reader_count && err == OK; i++) {
        enum tlp tlp;
        memcpy(grant.reader, asking.readers[i], AGENCY_ID_BYTES);
        err = version_find(&asking, &grant, &tlp);
        if (err == OK) err = say(&asking, SIZE_MAX, PERMISSION_GRANTED, &grant, tlp);
    }
    return finish(&asking, err,
                  err != ERR_NOT_FOUND ? NULL
                  : asking.reader_count == 0
                      ? "that agency asked for nothing about this object: name the readers with --to NAME"
                      : "this agency holds no version of the object that it published to that agency: nothing was permitted");
}

/* Denies a request, or withdraws a grant. */
enum err permission_refuse(struct engine *engine, struct client *client, const struct frame *frame) {
    const bool denies = ((const struct ask_permission *)frame->record)->verb == VERB_PERMISSION_DENY;
    const enum permission_state from = denies ? PERMISSION_ASKED : PERMISSION_GRANTED;
    struct asking asking;
    struct permission_row row;
    enum err err = begin(&asking, engine, client, frame);
    if (err == OK) err = grantee_find(&asking, from);
    if (err != OK) return err;
    for (size_t i = 0; err == OK && row_next(&asking, asking.other, &i, &row); i++) {
        if (row.head.state != from || !exchange_among(asking.readers, asking.reader_count, row.permit.reader)) continue;
        memcpy(row.permit.grantee, asking.other, AGENCY_ID_BYTES);
        row.permit.reason = asking.ask->reason;
        err = say(&asking, i, denies ? PERMISSION_DENIED : PERMISSION_WITHDRAWAL_SENT, &row.permit, TLP_RED);
    }
    bool none = err == OK && asking.rows.count == 0;
    return finish(&asking, none ? ERR_NOT_FOUND : err, none ? "there is no such open request or granted permission" : NULL);
}
