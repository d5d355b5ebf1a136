/* May a partner's object be passed on? The code that sends a share also answers that, for `why`, for a request for permission and
   for the matters. So none of them can promise what `comity share` then refuses. */
#include "node/engine/sharing/passing/reshare.h"

#include "node/engine/holdings/objects/prove.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/base/policy/permission_row.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/base/policy/completeness.h"
#include "node/engine/holdings/objects/guest_objects.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <stdio.h>
#include <string.h>

static enum err refuse(struct sharing *sharing, enum err err, const char *rule, const char *reason) {
    sharing->verdict = (struct verdict){.rule = rule};
    snprintf(sharing->verdict.reason, sizeof sharing->verdict.reason, "%s", reason);
    return err;
}

/* --- the object --- */

enum err sharing_begin(struct sharing *sharing, const struct engine *engine, const struct object_view *view) {
    memcpy(sharing->author, view->author, AGENCY_ID_BYTES);
    sharing->cursor = view->cursor;
    sharing->place = item_place_of(&view->head, view->cursor);
    buf_put(&sharing->encoded, view->encoded);
    enum err err = buf_result(&sharing->encoded);
    if (err == OK) err = item_decode(&sharing->item, bytes_of_buf(&sharing->encoded));
    if (err == OK && marks_decode(&sharing->marks, sharing->item.marks) != OK) err = ERR_FORMAT;
    sharing->leaving = (struct leaving_question){.item = &sharing->item,
                                                 .exception = acting_of(engine)->exception,
                                                 .author = sharing->author,
                                                 .arrived_ms = view->head.arrived_ms};
    if (err == OK) ledger_basis_add(&sharing->cause, &sharing->item, NULL);
    /* The statement that wraps the re-shared object has no marks of its own, so give it an expiry: the end of the object's
       retention or of its validity, whichever comes first. */
    uint64_t retain_ms = sharing->marks.retain_until_ms, valid_ms = sharing->item.valid_until_ms;
    sharing->until_ms = valid_ms == 0 || (retain_ms != 0 && retain_ms < valid_ms) ? retain_ms : valid_ms;
    return err;
}

void sharing_free(struct sharing *sharing) {
    buf_free(&sharing->encoded);
    buf_free(&sharing->proof);
}

/* The proof that the author signed the object. It is built from the object's block, or came with the object. */
static enum err proof_get(struct sharing *sharing, struct engine *engine, uint64_t cursor, bool passed_on) {
    struct item wrapper;
    struct share share;
    struct proof proof;
    struct page_head head;
    struct bytes encoded;
    enum err err = passed_on ? store_item(engine->store, cursor, &head, &wrapper, &encoded)
                             : prove_item(engine, cursor, &sharing->proof, &sharing->facts);
    if (err == OK && passed_on) err = share_decode(&share, wrapper.text);
    if (err == OK && passed_on) buf_put(&sharing->proof, share.object);
    if (err == OK) err = buf_result(&sharing->proof);
    if (err == OK) err = proof_decode(&proof, bytes_of_buf(&sharing->proof));
    if (err == OK) sharing->index = proof.item_index;
    return err == OK ? proof_read(&sharing->facts, &proof) : err;
}

enum err sharing_open(struct sharing *sharing, struct engine *engine, const struct object_view *view) {
    char reason[POLICY_REASON_BYTES];
    const enum err begun = sharing_begin(sharing, engine, view);
    if (engine->unbriefed) return refuse(sharing, ERR_BUSY, "share.waits", PUBLISHER_UNBRIEFED);
    if (agreements_of(engine)->awaited) return refuse(sharing, ERR_BUSY, "share.waits", AGREEMENTS_AWAITED);
    if (completeness_barred(engine)) return refuse(sharing, ERR_BUSY, "share.waits", completeness_barred(engine));
    if (memcmp(view->author, engine->agency_id, AGENCY_ID_BYTES) == 0)
        return refuse(sharing, ERR_DENIED, "reshare.own", "the object is this agency's own: publish it instead");
    if (sharing->marks.kept.size > 0) return OK; /* it has no author to prove, and the policy says why it stays */
    if (lifetime_over_here(engine, &view->head, &view->item, engine_wall_ms(engine)))
        return refuse(sharing, ERR_NOT_FOUND, "retain.passed",
                      "the object's retention time here has passed: nobody may have it any more");
    const enum err err = begun == OK ? proof_get(sharing, engine, view->cursor, view->via != NULL) : begun;
    if (err == OK) return OK;
    snprintf(reason, sizeof reason, "the object cannot be proved to be its author's: %s", prove_failure(err));
    return refuse(sharing, err, "share.proof", reason);
}

/* --- one reader --- */

enum err sharing_say(const struct sharing *sharing, struct engine *engine, struct store_batch *batch, struct bytes permission,
                     const uint8_t *readers, size_t reader_count, enum carriage carriage) {
    const struct share share = {
        .shared_ms = engine_wall_ms(engine), .object = bytes_of_buf(&sharing->proof), .permission = permission};
    SCOPED struct buf text = {0};
    enum err err = share_encode(&text, &share);
    if (err == OK && text.size > STATEMENT_TEXT_BYTES_MAX) err = ERR_TOO_BIG;
    const struct statement statement = {.type = SHARE_TYPE,
                                        .text = bytes_of_buf(&text),
                                        .agencies = readers,
                                        .agency_count = reader_count,
                                        .tlp = sharing->item.tlp,
                                        .carriage = carriage,
                                        .valid_until_ms = sharing->until_ms,
                                        .cause = &sharing->cause};
    if (err == OK && batch)
        err = reader_count == 1 ? statement_publish(engine, batch, &statement) : recipients_say(engine, batch, &statement);
    return err;
}

bool sharing_permissible(const struct sharing *sharing, struct engine *engine, const uint8_t *reader, struct verdict *verdict) {
    struct leaving_question supposed = sharing->leaving;
    struct ledger_basis unused = {0};
    supposed.permitted = true;
    return leaving_allowed(engine, &supposed, reader, verdict, &unused);
}

/* Does a permission stand that names this object by another hash? */
static bool was_permitted(const struct sharing *sharing, const struct engine *engine, const uint8_t *reader) {
    struct permission_row row;
    for (size_t i = 0; permission_row_having(engine, sharing->item.id, &i, &row); i++)
        if (!row.head.of_us && row.head.state == PERMISSION_GRANTED && bytes_equal(row.permit.object_id, sharing->item.id) &&
            memcmp(row.head.other, sharing->author, AGENCY_ID_BYTES) == 0 &&
            memcmp(row.permit.reader, reader, AGENCY_ID_BYTES) == 0)
            return true;
    return false;
}

/* Appends the proof of the author's permission, if there is one. A permission names the hash of one version: the id is not enough,
   because another author's object may have the same id. */
static enum err reader_judge(struct sharing *sharing, struct engine *engine, const uint8_t *reader, struct buf *permission) {
    struct verdict supposed;
    if (!engine_agency(engine, reader))
        return refuse(sharing, ERR_DENIED, "share.reader", "that agency is not trusted here, so that nothing can be sealed to it");
    if (!sharing_permissible(sharing, engine, reader, &supposed)) {
        sharing->verdict = supposed;
        return ERR_DENIED;
    }
    const enum err err = permission_proof(engine, permission, sharing->facts.leaf, sharing->author, reader);
    if (err != OK && err != ERR_NOT_FOUND && err != ERR_EXPIRED) return refuse(sharing, err, "reshare.permission", err_text(err));
    if (err != OK) buf_clear(permission);
    const bool outdated = err == ERR_NOT_FOUND && was_permitted(sharing, engine, reader);
    const bool sent = !sharing->again && reshare_sent(engine, sharing, reader);
    if (sent && outdated) { /* it went before its block was replaced */
        sharing->verdict = supposed;
        return ERR_EXISTS;
    }
    sharing->leaving.leaf = sharing->facts.leaf;
    const bool allowed = leaving_allowed(engine, &sharing->leaving, reader, &sharing->verdict, &sharing->cause);
    /* A reader takes nothing above TLP:GREEN without the author's permission, also if it is this agency's client. */
    if (err != OK && share_needs_permission(sharing->item.tlp, &sharing->marks))
        sharing->lacks = err == ERR_EXPIRED ? "its author's permission has ended"
                         : outdated
                             ? "its author's permission is for an earlier version, or has not come anew since a recall in its batch"
                             : "its author has given no permission";
    sharing->askable = !allowed || sharing->lacks;
    if (allowed && sharing->lacks) return refuse(sharing, ERR_DENIED, "reshare.permission", sharing->lacks);
    return !allowed ? ERR_DENIED : sent ? ERR_EXISTS : OK;
}

/* No permission reaches a guest, so none can be asked for. */
static enum err guest_share(struct sharing *sharing, struct engine *engine, const struct store_batch *batch, const uint8_t *guest) {
    if (!leaving_allowed(engine, &sharing->leaving, guest, &sharing->verdict, &sharing->cause)) return ERR_DENIED;
    if (share_needs_permission(sharing->item.tlp, &sharing->marks))
        return refuse(sharing, ERR_DENIED, "reader.guest", "its markings need its author's permission, and a guest gets none");
    if (guest_has(engine, guest, sharing->place)) return ERR_EXISTS;
    if (batch) guest_share_note(engine, guest, sharing->cursor);
    return OK;
}

enum err sharing_to(struct sharing *sharing, struct engine *engine, struct store_batch *batch, const uint8_t *reader) {
    SCOPED struct buf permission = {0};
    sharing->lacks = NULL;
    sharing->askable = false;
    if (guest_is(reader)) return guest_share(sharing, engine, batch, reader);
    enum err err = reader_judge(sharing, engine, reader, &permission);
    if (err == OK) {
        err = sharing_say(sharing, engine, batch, bytes_of_buf(&permission), reader, 1, sharing->verdict.carriage);
        if (err != OK)
            (void)refuse(sharing, err, "share.send",
                         err == ERR_TOO_BIG ? "the object is too large to be passed on with its proofs" : err_text(err));
    }
    return err;
}

enum err sharing_once(struct sharing *sharing, struct engine *engine, struct store_batch *batch, const struct object_view *view,
                      const uint8_t *reader) {
    enum err err = sharing_open(sharing, engine, view);
    if (err == OK) err = sharing_to(sharing, engine, batch, reader);
    sharing_free(sharing);
    return err;
}
