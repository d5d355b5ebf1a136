#include "node/control/requests_sharing.h"
#include "node/control/requests_wholes.h"
#include "node/engine/sharing/exchange/whole.h"
#include "node/engine/base/memory/sent.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/base/policy/permission_row.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/sharing/passing/permission_use.h"
#include "node/engine/sharing/passing/reshare.h"
#include "node/engine/base/policy/groups.h"

#include <string.h>

/* Requests of local clients about permissions to pass an object on: ask the author, or grant or deny another agency's request. */

#define READERS_MAX     64
#define MEMBERS_UNKNOWN "the object is a hidden group's, whose members are not known here: it can be passed on only to a member"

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
    const char *useless;       /* why a permission would be of no use */
    bool members_unknown;      /* the object is for a hidden group that this agency does not lead */
    unsigned codes_lacking;    /* handling codes of the object that a grant does not lift */
    struct document_rows rows; /* the rows of the reply to the client's request about permissions */
};

static enum err begin(struct asking *asking, struct engine *engine, struct client *client, const struct frame *frame) {
    *asking = (struct asking){.engine = engine, .client = client, .frame = frame, .ask = frame->record};
    return exchange_agencies(engine, client, &asking->ask->readers, ERR_DENIED, asking->readers, READERS_MAX,
                             &asking->reader_count);
}

static void row_note(struct asking *asking, const uint8_t *reader, enum permission_state state) {
    document_row(&asking->rows, KEY("agency", AGENCY(asking->engine, asking->other)), KEY("reader", AGENCY(asking->engine, reader)),
                 KEY("state", dialogue_permissions.states[state].name));
}

/* Sends the message that changes a permission's state to `state` at both agencies. `index` is the permission's row; with SIZE_MAX,
   the row is created later, when the message is read back from the log. */
static enum err say(struct asking *asking, size_t index, enum permission_state state, const struct permit *permit, enum tlp tlp) {
    const struct dialogue_message *message = dialogue_permissions.messages;
    while (message->state != state) message++;
    struct dialogue_said said = {.type = message->type, .message = permit, .to = asking->other, .tlp = tlp};
    if (!asking->batch) asking->batch = store_batch_new(asking->engine->store);
    row_note(asking, permit->reader, state);
    return index == SIZE_MAX ? dialogue_say(asking->engine, asking->batch, &said)
                             : dialogue_answer(asking->engine, asking->batch, &dialogue_permissions, index, &said);
}

/* Commits the batch and answers the client. On an error no message goes to the other agency, and the client gets the text `why` or,
   if that is null, the error's default text. */
static enum err finish(struct asking *asking, enum err err, const char *why) {
    err = dialogue_commit(asking->engine, asking->batch, err);
    if (err == OK)
        (void)reply(asking->client, asking->frame,
                    KEY_IF(asking->codes_lacking, KEY("codes_in_force", permission_codes_text(asking->codes_lacking))),
                    KEY("object", asking->ask->object), KEY("permissions", &asking->rows),
                    KEY_IF(asking->members_unknown, KEY("warning", MEMBERS_UNKNOWN)));
    buf_free(&asking->rows.values);
    if (err != OK && why) return server_refuse_as(asking->client, err, "permission.refused", WITH(why, why));
    return err == OK ? OK : server_refuse_as(asking->client, err, "permission.unsent", WITH(why, err_text(err)));
}

/* Does something stand in the way that no permission removes? Pins and keys may still come before the answer does. */
static bool is_in_vain(struct engine *engine, struct sharing *sharing, const uint8_t *reader) {
    if (!engine_agency(engine, reader)) return false;
    const enum err err = sharing_to(sharing, engine, NULL, reader);
    return (err == ERR_DENIED || err == ERR_TOO_BIG) && !sharing->askable && !leaving_may_pass(&sharing->verdict);
}

enum err permission_ask_say(struct engine *engine, struct store_batch *batch, const struct sharing *sharing,
                            const uint8_t reader[static AGENCY_ID_BYTES], struct bytes reason) {
    struct permit permit = {
        .object_id = sharing->item.id, .reason = reason, .seq = sharing->facts.entry.seq, .index = sharing->index};
    memcpy(permit.node_id, sharing->facts.entry.node_id, NODE_ID_BYTES);
    memcpy(permit.leaf, sharing->facts.leaf, HASH_BYTES);
    memcpy(permit.reader, reader, AGENCY_ID_BYTES);
    return dialogue_say(
        engine, batch,
        &(struct dialogue_said){.type = PERMIT_ASK_TYPE, .message = &permit, .to = sharing->author, .tlp = sharing->item.tlp});
}

static enum err readers_ask(struct asking *asking, struct sharing *sharing) {
    enum err err = OK;
    for (size_t i = 0; i < asking->reader_count; i++)
        if (is_in_vain(asking->engine, sharing, asking->readers[i]))
            return server_refuse_as(asking->client, ERR_DENIED, "permission.policy",
                                    WITH(agency, engine_agency_name(asking->engine, asking->readers[i])),
                                    WITH(reason, sharing->verdict.reason), WITH(rule, sharing->verdict.rule));
    if (sharing->proof.size == 0) return server_refuse_as(asking->client, ERR_DENIED, "permission.no-author");
    memcpy(asking->other, sharing->author, AGENCY_ID_BYTES);
    asking->batch = store_batch_new(asking->engine->store);
    for (size_t i = 0; i < asking->reader_count && err == OK; i++) {
        row_note(asking, asking->readers[i], PERMISSION_ASKED);
        err = permission_ask_say(asking->engine, asking->batch, sharing, asking->readers[i], asking->ask->reason);
    }
    return finish(asking, err, NULL);
}

enum err permission_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_permission *ask = frame->record;
    struct object_view view;
    struct asking asking;
    struct sharing sharing = {0};
    enum err err = begin(&asking, engine, client, frame);
    if (err == OK && asking.reader_count == 0) return server_refuse_as(client, ERR_FORMAT, "permission.no-recipient");
    if (err == OK) err = exchange_object(engine, client, ask->object, ask->other, &view);
    if (err != OK) return err;
    if (memcmp(view.author, engine->agency_id, AGENCY_ID_BYTES) == 0) return server_refuse_as(client, ERR_DENIED, "permission.own");
    err = sharing_open(&sharing, engine, &view);
    err = err == OK ? readers_ask(&asking, &sharing)
                    : server_refuse_as(client, err, "permission.unsharable", WITH(why, sharing.verdict.reason));
    sharing_free(&sharing);
    return err;
}

/* --- the author's side --- */

/* Finds the next row, from index *at on, in which `grantee` (null: any agency) asked this agency for permission to pass the object
   on. */
static bool row_next(const struct asking *asking, const uint8_t *grantee, size_t *at, struct permission_row *row) {
    for (; permission_row_having(asking->engine, asking->ask->object, at, row); ++*at)
        if (row->head.of_us && bytes_equal(row->permit.object_id, asking->ask->object) &&
            (!grantee || memcmp(row->head.other, grantee, AGENCY_ID_BYTES) == 0))
            return true;
    return false;
}

static enum err refuse_useless(struct asking *asking) {
    return server_refuse_as(asking->client, ERR_DENIED, "permission.useless", WITH(why, asking->useless));
}

/* Finds the agency whose request for a permission is to be answered: the one that the client names, or else the only one that asked
   about this object. Also finds the readers that the answer covers: those that the client names, or else all that the agency asked
   for and whose permission is in the state `from`. */
static enum err grantee_find(struct asking *asking, enum permission_state from) {
    const struct bytes name = asking->ask->other;
    bool found = name.size > 0, all = asking->reader_count == 0;
    struct permission_row row = {.head.of_us = true, .permit.object_id = asking->ask->object};
    if (!dialogue_shown(asking->engine, asking->client, &dialogue_permissions, &row))
        return server_refuse_as(asking->client, ERR_NOT_FOUND, "permission.object-unknown");
    enum err err = found ? exchange_named(asking->engine, asking->client, name, ERR_DENIED, asking->other) : OK;
    for (size_t i = 0; err == OK && row_next(asking, name.size > 0 ? asking->other : NULL, &i, &row); i++) {
        bool named = exchange_among(asking->readers, asking->reader_count, row.permit.reader);
        if (row.head.state != from || (!all && !named)) continue;
        const char *useless = asking->ask->verb == VERB_PERMISSION_GRANT ? permission_request_useless(asking->engine, &row) : NULL;
        if (useless) {
            asking->useless = useless;
            continue;
        }
        if (found && memcmp(asking->other, row.head.other, AGENCY_ID_BYTES) != 0)
            return server_refuse_as(asking->client, ERR_DENIED, "permission.ambiguous");
        memcpy(asking->other, row.head.other, AGENCY_ID_BYTES);
        found = true;
        if (!named && asking->reader_count < READERS_MAX)
            memcpy(asking->readers[asking->reader_count++], row.permit.reader, AGENCY_ID_BYTES);
    }
    if (err == OK && asking->useless && (!found || asking->reader_count == 0)) return refuse_useless(asking);
    if (found) return err;
    return server_refuse_as(asking->client, ERR_NOT_FOUND, "permission.unasked");
}

/* The newest version that the grantee was sent and could pass on; 0: there is none. */
static uint64_t sent_cursor(struct asking *asking, const struct permit *grant) {
    struct engine *engine = asking->engine;
    for (size_t i = stored_versions(engine, grant->object_id).count; i-- > 0;) {
        const struct stored_versions stored = stored_versions(engine, grant->object_id);
        if (i >= stored.count) continue;
        const struct stored_version version = stored.list[i];
        if (!holders_own(engine, &version) || sent_block(engine, version.node_id, version.seq, grant->grantee) != SENT_YES)
            continue;
        const char *useless = permission_useless(engine, version.cursor, grant);
        if (!useless) return version.cursor;
        if (!asking->useless) asking->useless = useless;
    }
    return 0;
}

/* Does the request ask for what `grant` permits, and wait for its answer? */
static bool is_answered_by(const struct permission_row *row, const struct permit *grant) {
    return row->head.state == PERMISSION_ASKED && memcmp(row->permit.reader, grant->reader, AGENCY_ID_BYTES) == 0;
}

/* Selects the version that a permission will cover: the one that the grantee asks to pass on to this reader, or else the newest
   that it received. A request for an earlier version permits no later one, which may say more. */
static uint64_t version_find(struct asking *asking, const struct permit *grant) {
    struct permission_row row;
    bool asked = false;
    asking->useless = NULL;
    for (size_t i = 0; row_next(asking, grant->grantee, &i, &row); i++) {
        if (!is_answered_by(&row, grant)) continue;
        asking->useless = permission_request_useless(asking->engine, &row);
        if (!asking->useless) return permission_asked_cursor(asking->engine, &row.permit);
        asked = true;
    }
    /* A version that was permitted on request may be permitted again, with other codes. It may have come second-hand. */
    const uint64_t sent = asked ? 0 : sent_cursor(asking, grant);
    for (size_t i = 0; !asked && sent == 0 && row_next(asking, grant->grantee, &i, &row); i++)
        if (memcmp(row.permit.reader, grant->reader, AGENCY_ID_BYTES) == 0 && !permission_request_useless(asking->engine, &row))
            return permission_asked_cursor(asking->engine, &row.permit);
    return sent;
}

/* Permits one reader. A request from before the block was replaced names another hash, so it needs an answer of its own. */
static enum err reader_grant(struct asking *asking, struct permit *grant) {
    struct engine *engine = asking->engine;
    struct permission_row row;
    struct page_head head;
    struct item item;
    struct bytes encoded;
    struct marks marks;
    struct proof_facts facts;
    struct buf proof = {0};
    const uint64_t cursor = version_find(asking, grant);
    enum err err = cursor == 0 ? ERR_NOT_FOUND : prove_item(engine, cursor, &proof, &facts);
    buf_free(&proof);
    if (err == OK) err = store_item(engine->store, cursor, &head, &item, &encoded);
    if (err != OK) return err;
    const bool grouped = marks_decode(&marks, item.marks) == OK && marks.group.size == HASH_BYTES;
    const struct group_known *group = grouped ? groups_find(engine, marks.group.data) : NULL;
    asking->members_unknown |= group && group_conceals(engine, group, grant->reader);
    asking->useless = NULL;
    memcpy(grant->leaf, facts.leaf, HASH_BYTES);
    err = say(asking, SIZE_MAX, PERMISSION_GRANTED, grant, item.tlp);
    for (size_t i = 0; err == OK && row_next(asking, grant->grantee, &i, &row); i++) {
        if (!is_answered_by(&row, grant) || memcmp(row.permit.leaf, grant->leaf, HASH_BYTES) == 0) continue;
        memcpy(row.permit.grantee, grant->grantee, AGENCY_ID_BYTES);
        row.permit.reason = bytes_of_text("the object is permitted as it is now, in another row");
        err = dialogue_answer(
            engine, asking->batch, &dialogue_permissions, i,
            &(struct dialogue_said){.type = PERMIT_DENY_TYPE, .message = &row.permit, .to = asking->other, .tlp = TLP_RED});
    }
    return err;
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
        memcpy(grant.reader, asking.readers[i], AGENCY_ID_BYTES);
        err = reader_grant(&asking, &grant);
    }
    if (err == ERR_NOT_FOUND && asking.useless) {
        buf_free(&asking.rows.values);
        (void)dialogue_commit(engine, asking.batch, err);
        return refuse_useless(&asking);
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

/* --- one answer for a report with its parts --- */

struct whole_answer {
    struct asking asking;
    struct ask_permission one; /* what `asking` takes for the client's request: that for the part in hand */
    const struct ask_whole *ask;
    enum permission_state to;
    struct whole whole;
    struct whole_ids ids, content;
    struct whole_account account;
};

/* The objects are those of the rows that the client has seen, or else those of the whole. */
static enum err objects_find(struct whole_answer *answer) {
    struct engine *engine = answer->asking.engine;
    const struct whole *whole = &answer->whole;
    enum err err = OK;
    if (answer->ask->objects.count > 0) {
        whole_ids_read(&answer->ids, answer->ask->objects);
        err = whole_find(&answer->whole, engine, &answer->asking.client->principal, answer->ask->id, engine->agency_id);
        if (err == ERR_NOT_FOUND || err == ERR_LIMIT) err = OK;
    } else {
        err = whole_asked(&answer->whole, engine, answer->asking.client, answer->ask, bytes_of_text(engine->own_name));
    }
    for (const struct whole_part *part = whole->parts; part < whole->parts + whole->count; part++) {
        if (answer->ask->objects.count == 0) whole_ids_add(&answer->ids, bytes_of_text(part->id));
        if (part->content) whole_ids_add(&answer->content, bytes_of_text(part->id));
    }
    if (err == OK) err = whole_ids_sort(&answer->ids);
    return err == OK ? whole_ids_sort(&answer->content) : err;
}

static enum err part_grant(struct whole_answer *answer, struct bytes id, const uint8_t *reader) {
    struct asking *asking = &answer->asking;
    struct whole_part part = {0};
    memcpy(part.id, id.data, id.size);
    answer->one.object = bytes_of_text(part.id);
    struct permit grant = {.object_id = answer->one.object, .until_ms = answer->ask->until_ms, .codes = answer->ask->codes};
    memcpy(grant.grantee, asking->other, AGENCY_ID_BYTES);
    memcpy(grant.reader, reader, AGENCY_ID_BYTES);
    enum err err = reader_grant(asking, &grant);
    if (err == OK) asking->codes_lacking |= permission_codes_needed(asking->engine, grant.object_id) & ~(unsigned)grant.codes;
    answer->account.count += err == OK && !whole_ids_has(&answer->content, grant.object_id);
    answer->one.object = answer->ask->id;
    if (err != ERR_NOT_FOUND) return err;
    for (size_t i = 0; i < answer->whole.count; i++)
        if (strcmp(answer->whole.parts[i].id, part.id) == 0) part = answer->whole.parts[i];
    if (!asking->useless) asking->useless = "this agency holds no version of the object that it published to that agency";
    whole_leave(&answer->account, asking->engine, &part, grant.reader, asking->useless);
    return OK;
}

/* Finds the next row from *at on that the answer is for, of `grantee` (null: any agency). */
static bool answered_next(const struct whole_answer *answer, const uint8_t *grantee, size_t *at, struct permission_row *row) {
    const struct asking *asking = &answer->asking;
    const enum permission_state from = answer->to == PERMISSION_WITHDRAWAL_SENT ? PERMISSION_GRANTED : PERMISSION_ASKED;
    for (; (*at = dialogue_next(asking->engine, &dialogue_permissions, *at, NULL, 0, row)) != SIZE_MAX; ++*at) {
        if (!row->head.of_us || row->head.state != from || !whole_ids_has(&answer->ids, row->permit.object_id)) continue;
        if (grantee && memcmp(row->head.other, grantee, AGENCY_ID_BYTES) != 0) continue;
        if (asking->reader_count > 0 && !exchange_among(asking->readers, asking->reader_count, row->permit.reader)) continue;
        if (dialogue_shown(asking->engine, asking->client, &dialogue_permissions, row)) return true;
    }
    return false;
}

static enum err asker_find(struct whole_answer *answer) {
    struct permission_row row;
    bool found = false;
    for (size_t i = 0; answered_next(answer, NULL, &i, &row); i++, found = true) {
        if (found && memcmp(row.head.other, answer->asking.other, AGENCY_ID_BYTES) != 0)
            return server_refuse_as(answer->asking.client, ERR_DENIED, "permission.whole-ambiguous");
        memcpy(answer->asking.other, row.head.other, AGENCY_ID_BYTES);
    }
    return OK;
}

/* Sets *found if there is a row to answer. */
static enum err rows_answer(struct whole_answer *answer, bool *found) {
    struct asking *asking = &answer->asking;
    struct permission_row row;
    enum err err = OK;
    for (size_t i = 0; err == OK && answered_next(answer, asking->other, &i, &row); i++) {
        *found = true;
        if (answer->to == PERMISSION_GRANTED) {
            err = part_grant(answer, row.permit.object_id, row.permit.reader);
            continue;
        }
        answer->account.count += !whole_ids_has(&answer->content, row.permit.object_id);
        memcpy(row.permit.grantee, asking->other, AGENCY_ID_BYTES);
        row.permit.reason = answer->ask->note;
        err = say(asking, i, answer->to, &row.permit, TLP_RED);
    }
    return err;
}

static enum err unrequested_grant(struct whole_answer *answer) {
    struct asking *asking = &answer->asking;
    const struct whole *whole = &answer->whole;
    enum err err = OK;
    if (answer->to != PERMISSION_GRANTED || answer->ask->objects.count > 0)
        return server_refuse_as(asking->client, ERR_NOT_FOUND, "permission.unknown");
    if (answer->ask->other.size == 0 || asking->reader_count == 0)
        return server_refuse_as(asking->client, ERR_NOT_FOUND, "permission.unasked");
    if (whole->count * asking->reader_count > PERMISSIONS_AT_ONCE_MAX)
        return server_refuse_as(asking->client, ERR_DENIED, "permission.too-many", WITH(most, PERMISSIONS_AT_ONCE_MAX));
    for (size_t i = 0; err == OK && i < whole->count * asking->reader_count; i++)
        err = part_grant(answer, bytes_of_text(whole->parts[i % whole->count].id), asking->readers[i / whole->count]);
    return err;
}

enum err permission_whole_answer(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_whole *ask = frame->record;
    struct whole_answer answer = {
        .asking = {engine, client, frame, .ask = &answer.one}, .ask = ask, .to = PERMISSION_WITHDRAWAL_SENT};
    struct asking *asking = &answer.asking;
    bool found = false;
    if (bytes_equal_text(ask->verb, "grant")) answer.to = PERMISSION_GRANTED;
    if (bytes_equal_text(ask->verb, "deny")) answer.to = PERMISSION_DENIED;
    if (ask->note.size > PERMIT_REASON_BYTES_MAX)
        return server_refuse_as(client, ERR_RANGE, "permission.reason-long", WITH(most, PERMIT_REASON_BYTES_MAX));
    enum err err =
        exchange_agencies(engine, client, &ask->readers, ERR_DENIED, asking->readers, READERS_MAX, &asking->reader_count);
    if (err == OK && ask->other.size > 0) err = exchange_named(engine, client, ask->other, ERR_DENIED, asking->other);
    if (err == OK) err = objects_find(&answer);
    if (err == OK && ask->other.size == 0) err = asker_find(&answer);
    prove_many_begin(engine);
    if (err == OK) err = rows_answer(&answer, &found);
    if (err == OK && !found) err = unrequested_grant(&answer);
    prove_many_end(engine);
    if (err == OK && asking->rows.count == 0) err = refuse_useless(asking);
    err = dialogue_commit(engine, asking->batch, err);
    if (err == OK)
        (void)reply(client, frame,
                    KEY_IF(asking->codes_lacking, KEY("codes_in_force", permission_codes_text(asking->codes_lacking))),
                    WHOLE_ACCOUNT_KEYS(&answer.account, &answer.whole, ask->id),
                    KEY_IF(asking->members_unknown, KEY("warning", MEMBERS_UNKNOWN)));
    buf_free(&asking->rows.values);
    buf_free(&answer.account.left.values);
    buf_free(&answer.ids.list);
    buf_free(&answer.content.list);
    whole_free(&answer.whole);
    return err;
}
