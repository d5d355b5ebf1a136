#include "node/control/requests_sharing.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/base/policy/permission_row.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/recall/receipts/recalled.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/store/keys.h"
#include "node/engine/sharing/passing/permission_use.h"

#include <stdio.h>
#include <string.h>

/* This file handles permissions to pass an object on: an agency asks the object's author, who grants or denies them. Both agencies
   store a row for each reader that was asked for, but the signed statements, not the rows, decide what is permitted. */

static bool ask_take(struct dialogue_heard *heard, void *row) {
    static struct gossip_log_view log;
    (void)row;
    heard->to = log.agency_id;
    return gossip_log_find(heard->engine->gossip, ((const struct permit *)heard->message)->node_id, &log);
}

static const struct permit *before(const struct dialogue_heard *heard) {
    return &((const struct permission_row *)heard->before)->permit;
}

/* Handles a message that grants a permission: stores the message's id in the row. Rejects the message if the row already has that
   id, so that a replay cannot restore a withdrawn permission. */
static bool grant_take(struct dialogue_heard *heard, void *row) {
    ((struct permission_row *)row)->permit.grant_id = heard->item->id;
    return !bytes_equal(before(heard)->grant_id, heard->item->id);
}

static bool withdrawal_take(struct dialogue_heard *heard, void *out) {
    const struct permit *withdrawal = heard->message;
    struct permission_row *row = out;
    if (withdrawal->heard) {
        row->head.state = PERMISSION_WITHDRAWN;
        row->permit.reason = before(heard)->reason;
        heard->to = NULL;
    }
    /* Accept the author's withdrawal of a permission only if it has the id of the stored permission, so that it does not cancel a
       permission that was granted later. */
    return before(heard)->grant_id.size == 0 || bytes_equal(before(heard)->grant_id, withdrawal->grant_id);
}

/* When the author withdraws a permission, sends the acknowledgement automatically. */
static void kept(struct engine *engine, struct store_batch *batch, size_t index, const struct dialogue_heard *heard) {
    struct permission_row row;
    (void)heard;
    if (!dialogue_at(engine, &dialogue_permissions, index, &row) || row.head.state != PERMISSION_WITHDRAWAL_SENT || row.head.of_us)
        return;
    row.permit.heard = true;
    row.permit.reason = bytes_of(NULL, 0);
    memcpy(row.permit.grantee, engine->agency_id, AGENCY_ID_BYTES);
    engine->facts_changes++;
    struct dialogue_said said = {.type = PERMIT_WITHDRAW_TYPE, .message = &row.permit, .tlp = TLP_RED};
    enum err err = dialogue_answer(engine, batch, &dialogue_permissions, index, &said);
    const char *author = engine_agency_name(engine, row.head.other);
    if (err != OK) engine_notice(engine, "the withdrawal of a permission by %s cannot be acknowledged: %s", author, err_text(err));
    engine_notice(engine, "%s has withdrawn a permission to pass an object on; see `comity permission list`", author);
}

#define AT(member) DIALOGUE_KEY(permission_row, member)
static const struct dialogue_key keys[] = {AT(permit.leaf), AT(head.other), AT(permit.reader), AT(head.of_us), {0}};

const char *permission_lapse(struct engine *engine, const struct permission_row *row) {
    struct object_view view;
    if (row->head.state != PERMISSION_ASKED) return NULL;
    if (row->head.of_us) return permission_request_useless(engine, row);
    const uint64_t cursor = permission_asked_cursor(engine, &row->permit);
    const enum err err = object_view_newest(engine, &view, row->permit.object_id, row->head.other);
    if (err != OK) return err == ERR_NOT_FOUND ? "the object has ended" : NULL;
    return view.via || view.cursor == cursor ? NULL : "the object has a later version: ask again";
}

static void put(struct engine *engine, struct buf *out, const void *from) {
    const struct permission_row *row = from;
    const struct permit *permit = &row->permit;
    const char *lapsed = permission_lapse(engine, row);
    document_map(out, KEY("agency", AGENCY(engine, row->head.other)), KEY("at_ms", row->head.at_ms), KEY("codes", permit->codes),
                 KEY("direction", row->head.of_us ? "asked of us" : "asked by us"), KEY("incoming", row->head.of_us),
                 KEY_IF(lapsed, KEY("lapsed", lapsed)), KEY("object", permit->object_id),
                 KEY("reader", AGENCY(engine, permit->reader)), KEY("reason", permit->reason),
                 KEY("state", dialogue_permissions.states[row->head.state].name), KEY("until_ms", permit->until_ms));
}

static struct secrecy secrecy_of(struct engine *engine, const void *from) {
    const struct permission_row *row = from;
    const struct bytes id = row->permit.object_id;
    return row->head.of_us ? recall_secrecy_of_id(engine, id) : object_secrecy_of_id(engine, id, row->head.other);
}

static void source_of(const struct engine *engine, const void *from, struct dialogue_source *out) {
    const struct permission_row *row = from;
    const struct bytes id = row->permit.object_id;
    *out = (struct dialogue_source){.at_ms = row->head.at_ms, .words = row->permit.reason.size > 0};
    memcpy(out->author, row->head.of_us ? engine->agency_id : row->head.other, AGENCY_ID_BYTES);
    (void)snprintf(out->id, sizeof out->id, "%.*s", (int)id.size, (const char *)id.data);
}

/* A denied or withdrawn permission may be requested and granted again. */
#define OVER (DIALOGUE_AFTER(PERMISSION_DENIED) | DIALOGUE_AFTER(PERMISSION_WITHDRAWAL_SENT) | DIALOGUE_AFTER(PERMISSION_WITHDRAWN))
static const struct dialogue_state states[] = {
    [PERMISSION_ASKED] = {"asked", DIALOGUE_NEW | OVER, DIALOGUE_ASKER, .over = false},
    [PERMISSION_GRANTED] = {"granted", DIALOGUE_NEW | OVER | DIALOGUE_AFTER(PERMISSION_ASKED) | DIALOGUE_AFTER(PERMISSION_GRANTED),
                            DIALOGUE_ASKED, .over = true},
    [PERMISSION_DENIED] = {"denied", DIALOGUE_AFTER(PERMISSION_ASKED) | DIALOGUE_AFTER(PERMISSION_DENIED), DIALOGUE_ASKED,
                           .over = true},
    [PERMISSION_WITHDRAWAL_SENT] = {"withdrawal-sent",
                                    DIALOGUE_NEW | DIALOGUE_AFTER(PERMISSION_ASKED) | DIALOGUE_AFTER(PERMISSION_GRANTED),
                                    DIALOGUE_ASKED, .over = true},
    [PERMISSION_WITHDRAWN] = {"withdrawn", DIALOGUE_AFTER(PERMISSION_WITHDRAWAL_SENT), DIALOGUE_ASKER, .over = true},
    [PERMISSION_WITHDRAWN + 1] = {0},
};

#define INTO    .into = offsetof(struct permission_row, permit)
#define GRANTEE .to = offsetof(struct permit, grantee)
static const struct dialogue_message messages[] = {
    {PERMIT_ASK_TYPE, permit_ask_schema, PERMISSION_ASKED, INTO, .take = ask_take},
    {PERMIT_GRANT_TYPE, permit_grant_schema, PERMISSION_GRANTED, INTO, GRANTEE, .take = grant_take},
    /* The message that denies a permission has no field for its recipient, the agency that asked, so this row names no such field.
       The denying agency takes the recipient from its stored record of the request. */
    {PERMIT_DENY_TYPE, permit_denial_schema, PERMISSION_DENIED, INTO},
    {PERMIT_WITHDRAW_TYPE, permit_withdrawal_schema, PERMISSION_WITHDRAWAL_SENT, INTO, GRANTEE, .take = withdrawal_take},
    {0},
};

const struct dialogue dialogue_permissions = {
    .kind = ROW_PERMISSION,
    .records = permission_rows_of,
    .row = permission_row_schema,
    .keys = keys,
    .states = states,
    .messages = messages,
    .kept = kept,
    .source = source_of,
    .words = offsetof(struct permission_row, permit.reason),
    .asked = {FRAME_ASK_PERMISSION, VERB_PERMISSION_LIST},
    .list = "permissions",
    .put = put,
    .secrecy = secrecy_of,
};

enum err permission_proof(struct engine *engine, struct buf *out, const uint8_t leaf[static HASH_BYTES],
                          const uint8_t author[static AGENCY_ID_BYTES], const uint8_t reader[static AGENCY_ID_BYTES]) {
    struct item item;
    struct permission_row wanted = {0}, row;
    struct proof_facts facts;
    uint64_t cursors[4];
    memcpy(wanted.permit.leaf, leaf, HASH_BYTES);
    memcpy(wanted.head.other, author, AGENCY_ID_BYTES);
    memcpy(wanted.permit.reader, reader, AGENCY_ID_BYTES);
    if (dialogue_find(engine, &dialogue_permissions, &wanted, &row) == SIZE_MAX || row.head.state != PERMISSION_GRANTED)
        return ERR_NOT_FOUND;
    if (row.permit.until_ms != 0 && row.permit.until_ms < engine_wall_ms(engine)) return ERR_EXPIRED;
    size_t count = store_find_id(engine->store, row.permit.grant_id, cursors, 4);
    for (size_t i = 0; i < count; i++) {
        struct page_head head;
        struct bytes encoded;
        if (store_item(engine->store, cursors[i], &head, &item, &encoded) != OK || !bytes_equal(item.id, row.permit.grant_id))
            continue;
        if (memcmp(head.agency_id, author, AGENCY_ID_BYTES) == 0) return prove_item(engine, cursors[i], out, &facts);
    }
    return ERR_BUSY;
}

bool permission_granted_at(struct engine *engine, const struct permission_row *row, const uint8_t *node_id) {
    uint64_t cursors[4];
    struct page_head head;
    struct item item;
    struct bytes encoded;
    for (size_t count = store_find_id(engine->store, row->permit.grant_id, cursors, 4); count-- > 0;)
        if (store_item(engine->store, cursors[count], &head, &item, &encoded) == OK && bytes_equal(item.id, row->permit.grant_id) &&
            memcmp(head.node_id, node_id, NODE_ID_BYTES) == 0)
            return true;
    return false;
}

enum err permissions_withdraw_of(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct read_mark reads = store_read_mark(engine->store);
    struct store_batch *batch = NULL;
    struct permission_row row;
    size_t count = 0;
    enum err err = OK;
    for (size_t i = 0; err == OK && (i = dialogue_next(engine, &dialogue_permissions, i, NULL, 0, &row)) != SIZE_MAX; i++) {
        if (!row.head.of_us || row.head.state != PERMISSION_GRANTED || !permission_granted_at(engine, &row, node_id)) continue;
        if (!batch) batch = store_batch_new(engine->store);
        memcpy(row.permit.grantee, row.head.other, AGENCY_ID_BYTES);
        row.permit.reason = bytes_of_text("it was granted at a node that was stolen");
        struct dialogue_said said = {.type = PERMIT_WITHDRAW_TYPE, .message = &row.permit, .tlp = TLP_RED};
        err = dialogue_answer(engine, batch, &dialogue_permissions, i, &said);
        count += err == OK;
    }
    if (batch) store_commit(engine->store, batch, 0);
    if (count > 0) engine_notice(engine, "%zu permissions of a stolen node are withdrawn; see `comity permission list`", count);
    if (err == OK) err = store_read_since(engine->store, reads);
    if (err != OK) engine_notice(engine, "permissions of a stolen node may NOT be withdrawn: %s", err_text(err));
    return err;
}
