#include "node/control/bodies.h"
#include "node/control/readers/evidence_file.h"
#include "node/control/requests_records.h"
#include "node/engine/holdings/own_records/case_holds.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/law/evidence/evidence.h"

#include "node/engine/holdings/blocking/sight.h"
#include "gossip/statements/inquiry.h"
#include "node/engine/holdings/objects/object_shown.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/formats/json/document_open.h"
#include "node/formats/text/uuid.h"
#include "node/engine/sharing/exchange/whole.h"
#include "node/engine/base/policy/permission_row.h"
#include "node/engine/holdings/recall/holds/holds.h"
#include "node/engine/holdings/recall/withdrawals/notices.h"
#include "node/engine/holdings/recall/holds/standing_holds.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_put.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/base/ledger/ledger.h"

#include <stdlib.h>
#include <string.h>

/* most bytes of permissions exported with an object, so that even the largest object and its permissions fit into one reply */
#define CONSENTS_BYTES_MAX (64 * 1024)

static void bin_put(struct buf *out, const char *key, struct bytes value) {
    pack_write_str(out, bytes_of_text(key));
    pack_write_bin(out, value);
}

/* --- permissions --- */

static void consent_put(struct engine *engine, struct buf *out, const uint8_t *reader, struct bytes proof) {
    const size_t map = document_open(out);
    bin_put(out, "proof", proof);
    document_keys(out, agency_key(engine, "to", reader));
    document_close(out, map);
}

/* For another agency's object, writes the permissions that its author gave to this agency, and the permission under which the
   object was passed on to this agency. */
static uint32_t consents_put(struct engine *engine, struct buf *out, const struct evidence_copy *copy, const uint8_t *leaf) {
    struct permission_row row;
    uint32_t count = copy->permission.size > 0;
    if (count > 0) consent_put(engine, out, engine->agency_id, copy->permission);
    for (size_t i = 0; out->size < CONSENTS_BYTES_MAX && permission_row_having(engine, bytes_of(leaf, HASH_BYTES), &i, &row); i++) {
        struct buf proof = {0};
        uint8_t reader[AGENCY_ID_BYTES];
        bool about = !row.head.of_us && memcmp(row.permit.leaf, leaf, HASH_BYTES) == 0 &&
                     memcmp(row.head.other, copy->agency_id, AGENCY_ID_BYTES) == 0;
        if (!about) continue;
        memcpy(reader, row.permit.reader, sizeof reader);
        if (permission_proof(engine, &proof, leaf, copy->agency_id, reader) == OK) {
            consent_put(engine, out, reader, bytes_of_buf(&proof));
            count++;
        }
        buf_free(&proof);
    }
    return count;
}

/* --- one version --- */

struct exporting {
    struct engine *engine;
    struct client *client;
    uint64_t tag, count;
    /* id of the agency whose chain was last sent to the client, so that it is not sent again for the next version */
    uint8_t told[AGENCY_ID_BYTES];
    /* cursors of the object's versions that are still in the store's pages (not only kept under a hold), 8 bytes each */
    struct buf live;
    struct evidence_file *file; /* takes the documents in the client's place; may be null */
    enum err err;
};

static void document_give(struct exporting *exporting, const struct buf *document) {
    const struct frame frame = {.type = FRAME_ANSWER_DOCUMENT, .body = bytes_of_buf(document), .fd = -1};
    if (exporting->err == OK) exporting->err = buf_result(document);
    if (exporting->err == OK && exporting->file) exporting->err = evidence_file_take(exporting->file, &frame);
    if (exporting->err == OK && !exporting->file) server_answer(exporting->client, frame.type, exporting->tag, frame.body);
}

static void chain_answer(struct exporting *exporting, const uint8_t *agency_id) {
    const struct gossip *gossip = exporting->engine->gossip;
    SCOPED struct buf document = {0};
    if (memcmp(exporting->told, agency_id, AGENCY_ID_BYTES) == 0) return;
    memcpy(exporting->told, agency_id, AGENCY_ID_BYTES);
    for (size_t i = 0; i < gossip_agency_count(gossip); i++) {
        if (memcmp(gossip_agency(gossip, i)->id, agency_id, AGENCY_ID_BYTES) != 0) continue;
        const size_t map = document_open(&document);
        bin_put(&document, "agency", bytes_of(agency_id, AGENCY_ID_BYTES));
        bin_put(&document, "chain", gossip_agency_chain(gossip, i));
        document_close(&document, map);
        document_give(exporting, &document);
    }
}

static bool leaf_of(struct bytes encoded, uint8_t leaf[static HASH_BYTES]) {
    struct proof proof;
    struct proof_facts facts;
    if (proof_decode(&proof, encoded) != OK || proof_read(&facts, &proof) != OK) return false;
    memcpy(leaf, facts.leaf, HASH_BYTES);
    return true;
}

static void version_answer(struct exporting *exporting, const struct evidence_copy *copy, uint64_t gone_ms,
                           enum tombstone_cause cause) {
    static const uint8_t nobody[AGENCY_ID_BYTES];
    struct engine *engine = exporting->engine;
    SCOPED struct buf document = {0}, consents = {0};
    uint8_t leaf[HASH_BYTES];
    const bool passed_on = memcmp(copy->via, nobody, sizeof nobody) != 0;
    uint32_t count = leaf_of(copy->proof, leaf) ? consents_put(engine, &consents, copy, leaf) : 0;
    chain_answer(exporting, copy->agency_id);
    const size_t map = document_open(&document);
    bin_put(&document, "agency", bytes_of(copy->agency_id, AGENCY_ID_BYTES));
    document_put_text(&document, "author", engine_agency_name(engine, copy->agency_id));
    document_put_list(&document, "consents", count, bytes_of_buf(&consents));
    bin_put(&document, "item", copy->item);
    document_put_string(&document, "problem", copy->problem);
    bin_put(&document, "proof", copy->proof);
    document_keys(&document, KEY("received_ms", copy->received_ms),
                  KEY("via", passed_on ? engine_agency_name(engine, copy->via) : ""),
                  KEY("withdrawn_because", gone_ms ? tombstone_cause_name(cause) : ""), KEY("withdrawn_ms", gone_ms));
    document_close(&document, map);
    document.failed |= consents.failed;
    document_give(exporting, &document);
    exporting->count++;
}

/* --- export --- */

bool evidence_of_request(struct bytes id) {
    /* A request's id has no version bits, so it is no STIX id. */
    const struct bytes prefix = bytes_of(id.data, id.size > UUID_CHARS ? id.size - UUID_CHARS : 0);
    return bytes_equal_text(prefix, INQUIRY_TYPE "--") || bytes_equal_text(prefix, INQUIRY_STATE_TYPE "--");
}

static enum err stored_answer(struct exporting *exporting, uint64_t cursor) {
    struct evidence_copy copy;
    SCOPED struct buf value = {0};
    const enum err err = evidence_copy_make(exporting->engine, cursor, &value);
    if (err == OK && evidence_copy_read(&copy, bytes_of_buf(&value))) version_answer(exporting, &copy, 0, TOMBSTONE_RECALL);
    buf_put_u64(&exporting->live, cursor);
    return err;
}

enum err evidence_version_add(struct engine *engine, uint64_t cursor, struct evidence_file *file) {
    struct exporting exporting = {.engine = engine, .file = file};
    const enum err err = stored_answer(&exporting, cursor);
    buf_free(&exporting.live);
    return err == OK ? exporting.err : err;
}

/* A request and the words of its answer are statements, which a walk over objects passes over. */
static enum err statement_answer(struct exporting *exporting, struct bytes id) {
    struct engine *engine = exporting->engine;
    struct object_view view;
    uint64_t *cursors = NULL;
    size_t count = 0;
    enum err err = store_find_id_all(engine->store, id, &cursors, &count);
    for (size_t i = 0; err == OK && i < count; i++) {
        if (object_view_at(engine, &view, cursors[i]) != OK || !bytes_equal(view.item.id, id)) continue;
        if (lifetime_over_here(engine, &view.head, &view.item, engine_wall_ms(engine))) continue;
        if (object_shown(engine, &exporting->client->principal, &view)) err = stored_answer(exporting, cursors[i]);
    }
    free(cursors);
    return err;
}

static enum err live_answer(struct exporting *exporting, struct bytes id) {
    struct object_view view;
    struct engine *engine = exporting->engine;
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS, .past_damage = true};
    struct sight sight;
    enum err err = OK;
    sight_of_person(&sight, engine, &exporting->client->principal);
    walk_find(&walk, found_id(id));
    while (err == OK && walk_next(&walk, &view))
        if (bytes_equal(view.item.id, id) && sight_shows_version(&sight, &view)) err = stored_answer(exporting, view.cursor);
    walk_leave(&walk);
    return err;
}

/* Callback for each version that an evidence hold has preserved: sends it to the client, unless it is still in the store's pages
   and so was sent already. */
static void kept_answer(void *context, uint64_t cursor, const struct evidence_copy *copy, uint64_t gone_ms,
                        enum tombstone_cause cause) {
    struct exporting *exporting = context;
    const struct principal *principal = &exporting->client->principal;
    struct item item;
    for (size_t at = 0; at < exporting->live.size; at += 8)
        if (get_be64(exporting->live.data + at) == cursor) return;
    if (principal->role == BY_LOGIN || (!(cursor & CASE_CURSOR) && whole_copy_shown(exporting->engine, principal, copy, &item)))
        version_answer(exporting, copy, gone_ms, cause);
}

enum err evidence_versions_answer(struct engine *engine, struct client *client, uint64_t tag, struct bytes id, uint64_t *count) {
    struct exporting exporting = {.engine = engine, .client = client, .tag = tag};
    struct hold hold;
    uint64_t number;
    ledger_access(engine, client, "evidence");
    ledger_access_asked(engine, client, 0, id);
    enum err err = (evidence_of_request(id) ? statement_answer : live_answer)(&exporting, id);
    if (err == OK && exporting.count == 0) (void)case_holds_copies(engine, id, kept_answer, &exporting);
    for (uint32_t at = 0; err == OK && hold_next(engine, id, &at, &hold, &number);)
        err = hold_copies(engine, number, kept_answer, &exporting);
    if (err == OK) err = exporting.err;
    buf_free(&exporting.live);
    ledger_client_of(client)->look.shown += exporting.count;
    *count = exporting.count;
    return err == OK ? OK : server_refuse_as(client, err, "evidence.unreadable", WITH(why, err_text(err)));
}

enum err evidence_export_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    uint64_t count;
    const enum err err =
        evidence_versions_answer(engine, client, frame->tag, ((const struct ask_named *)frame->record)->name, &count);
    return err == OK ? server_counts(client, frame->tag, &count, 1) : err;
}

/* --- holds --- */

enum err evidence_hold_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_noted *ask = frame->record;
    const struct bytes id = ask->name;
    char by[PRINCIPAL_TEXT_BYTES];
    struct hold hold = {.id = id, .order = ask->note, .since_ms = engine_wall_ms(engine)};
    principal_text(by, &client->principal);
    hold.by = bytes_of_text(by);
    if (hold.order.size == 0 || hold.order.size > HOLD_ORDER_BYTES_MAX || id.size == 0 || id.size > ITEM_ID_BYTES_MAX)
        return server_refuse_as(client, ERR_RANGE, "hold.incomplete", WITH(most, HOLD_ORDER_BYTES_MAX));
    engine_settle(engine);
    struct found found = {0};
    enum err err = found_add(&found, engine, found_id(id));
    bool shown = client->principal.role == BY_LOGIN && found.count > 0;
    struct object_view view;
    struct sight sight;
    sight_of_person(&sight, engine, &client->principal);
    for (size_t i = 0; !shown && i < found.count; i++)
        shown =
            object_view_at(engine, &view, found.cursors[i]) == OK && bytes_equal(view.item.id, id) && sight_allows(&sight, &view);
    const struct record_cases cases = case_holds_cases(engine, client, id);
    char name[ITEM_ID_BYTES_MAX + 1];
    struct case_file file;
    /* Whoever sees the id only as one case's record means that record. */
    if (!shown && cases.shown == 1 && case_of_id(engine, cases.first, &file))
        hold.id = hold_name(name, hold_object(id, NULL), file.name);
    if (err == OK && !shown && cases.shown == 0) err = ERR_NOT_FOUND;
    found_free(&found);
    if (err == OK) err = hold_set_here(engine, &hold);
    if (err != OK)
        return server_refuse_as(client, err,
                                err == ERR_EXISTS      ? "hold.exists"
                                : err == ERR_NOT_FOUND ? "hold.object-unknown"
                                                       : "hold.failed",
                                WITH(id, id), WITH(why, err_text(err)));
    hold_told(engine, &hold);
    return server_counts(client, frame->tag, (uint64_t[]){1}, 1);
}

static bool is_under_standing(const struct engine *engine, struct bytes name) {
    struct hold hold;
    uint64_t number;
    for (uint32_t at = 0; hold_next(engine, hold_object(name, NULL), &at, &hold, &number);)
        if (hold.derived) return true;
    return false;
}

/* A bare id stands for its only hold in a case, unless it has a hold of its own. False: several cases have one. */
static bool ordered_name(const struct engine *engine, struct bytes *id, char room[static ITEM_ID_BYTES_MAX + 1]) {
    const struct bytes bare = *id;
    struct bytes found = bare, case_name;
    struct hold hold;
    uint64_t number;
    size_t ordered = 0;
    if (hold_ordered(engine, bare)) return true;
    for (uint32_t at = 0; hold_next(engine, bare, &at, &hold, &number);) {
        (void)hold_object(hold.id, &case_name);
        if (!hold.derived || ordered == 0) found = hold_name(room, bare, case_name);
        ordered += !hold.derived;
    }
    if (ordered <= 1) *id = found;
    return ordered <= 1;
}

enum err evidence_lift_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct bytes id = ((const struct ask_noted *)frame->record)->name;
    char name[ITEM_ID_BYTES_MAX + 1];
    struct hold hold;
    uint64_t number;
    if (!ordered_name(engine, &id, name)) return server_refuse_as(client, ERR_DENIED, "hold.several-cases", WITH(id, id));
    /* The other nodes hear of the end of a hold only if they were told of it. */
    if (hold_find(engine, id, &hold, &number) && hold.derived) hold_told(engine, &hold);
    if (hold_find(engine, id, &hold, &number)) hold_lift_told(engine, id);
    enum err err = holds_lift_here(engine, &id, 1);
    if (err == OK) return server_counts(client, frame->tag, (uint64_t[]){!is_under_standing(engine, id)}, 1);
    return server_refuse_as(client, err, err == ERR_NOT_FOUND ? "hold.absent" : "hold.release-later", WITH(id, id));
}

static void copy_count(void *context, uint64_t cursor, const struct evidence_copy *copy, uint64_t gone_ms,
                       enum tombstone_cause cause) {
    uint64_t *counts = context;
    (void)cursor;
    (void)copy;
    (void)cause;
    counts[0]++;
    counts[1] += gone_ms != 0;
}

enum err evidence_list_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct records *records = &recalls_of(engine)->holds;
    SCOPED struct buf rows = {0};
    struct document_rows standing_rows = {0};
    uint32_t count = 0;
    standing_list(engine, &standing_rows);
    for (size_t i = 0; i < records->count && rows.size + standing_rows.values.size < FRAME_BODY_BYTES_MAX - 128 * 1024; i++) {
        struct hold hold;
        uint64_t copies[2] = {0};
        if (!hold_read(&hold, records_at(records, i))) continue;
        if (hold_copies(engine, records->rows[i].number, copy_count, copies) != OK) continue;
        char name[STANDING_NAME_BYTES];
        const struct standing_row *standing =
            hold.under.size >= STANDING_ID_BYTES ? standing_hold_find(engine, hold.under.data) : NULL;
        if (standing && hold.derived) {
            hold.by = standing->hold.by;
            hold.order = standing->hold.order;
        }
        if (copies[0] == 0) copies[0] = case_holds_copies(engine, hold.id, NULL, NULL);
        struct bytes case_name;
        const struct bytes object = hold_object(hold.id, &case_name);
        document_map(&rows, KEY("by", hold.by), KEY("case", case_name),
                     KEY_IF(standing != NULL, KEY("hold", standing_hold_name(name, hold.under.data))), KEY("object", object),
                     KEY("order", hold.order), KEY("since_ms", hold.since_ms), KEY("versions", copies[0]),
                     KEY("withdrawn", copies[1]));
        count++;
    }
    (void)reply(client, frame, KEY("count", records->count), KEY("holds", ((struct schema_list){count, bytes_of_buf(&rows)})),
                KEY("standing", &standing_rows));
    buf_free(&standing_rows.values);
    return OK;
}

/* Handles the request by which a user states a reason for viewing data. Nothing is left to do here: the engine has already written
   the reason to the ledger, where it precedes the later requests of the same process and user. */
enum err evidence_reason_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    (void)engine;
    return server_counts(client, frame->tag, (uint64_t[]){1}, 1);
}

enum err evidence_notice_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct object_notice notice;
    if (!notices_find(engine, ask->name, &notice)) return server_refuse_as(client, ERR_NOT_FOUND, "evidence.no-recall");
    return reply(client, frame, KEY("by", engine_agency_name(engine, notice.agency_id)),
                 KEY("cause", notice.cause == RECALL_BY_ERASURE ? "erasure" : "recall"), KEY("reason", notice.reason),
                 KEY("withdrawn_ms", notice.time_ms));
}
