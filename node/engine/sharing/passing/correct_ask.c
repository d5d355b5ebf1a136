/* The author's side of corrections.h. */
#include "node/base/ids.h"
#include "node/control/requests_publish.h"
#include "node/control/requests_sharing.h"
#include "node/engine/holdings/own_records/case_correct.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/base/ownlog/exclusion.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/sharing/passing/correct_text.h"
#include "node/engine/sharing/passing/corrected.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/base/policy/permission_row.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/sharing/publish/items.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/sharing/publish/stricter.h"
#include "node/engine/holdings/recall/ends/narrow.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/passing/corrections.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/mending.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/engine/sharing/passing/correct_kept.h"
#include "node/engine/base/policy/kept.h"
#include "node/formats/misp/misp_amend.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

static void form_drop(struct engine *engine, struct correction_form *form) {
    publisher_drop(engine, &form->publication);
    buf_free(&form->item);
}

void correcting_left(struct engine *engine, struct client *client) {
    struct correcting *correcting = correcting_of(client);
    for (size_t i = 0; i < correcting->form_count; i++) form_drop(engine, &correcting->forms[i]);
    free(correcting->forms);
    buf_free(&correcting->item);
    buf_free(&correcting->before);
    buf_free(&correcting->kept);
    buf_free(&correcting->leaves);
    buf_free(&correcting->behind);
    buf_free(&correcting->spared);
    buf_free(&correcting->readers.values);
    *correcting = (struct correcting){0};
}

/* --- the corrected object --- */

static enum err item_make(struct engine *engine, struct client *client, const struct ask_correct *ask, const struct item *before,
                          uint64_t modified_ms) {
    struct correcting *correcting = correcting_of(client);
    const enum tlp tlp = correct_text_label(engine, ask->text, tlp_stricter(ask->tlp, before->tlp));
    char unmade[INTAKE_REASON_BYTES];
    const char *why = NULL;
    if (tlp > before->tlp) correcting->raised = tlp;
    if (ask->tlp != TLP_NONE && ask->tlp < before->tlp) why = "a correction lowers no label";
    if (!why && tlp > before->tlp) why = principal_sends(engine, client, false, NULL, 0, tlp);
    const enum err err =
        why ? ERR_DENIED : correct_kept_version(engine, correcting, ask, before, modified_ms, &correcting->item, unmade);
    return err == ERR_DENIED ? server_refuse_as(client, err, "correction.invalid", WITH(why, why ? why : unmade)) : err;
}

/* --- its recipients --- */

/* Has another node published an earlier version? It may run a release that does not narrow it. */
static bool earlier_elsewhere(const struct engine *engine, struct stored_versions stored, uint64_t modified_ms) {
    for (size_t i = 0; i < stored.count && stored.list[i].version.modified_ms < modified_ms; i++)
        if (holders_own(engine, &stored.list[i]) && memcmp(stored.list[i].node_id, engine->node_id, NODE_ID_BYTES) != 0)
            return true;
    return false;
}

/* Returns null if the agency may have the correction, or else why not. */
static const char *refusal_for(struct engine *engine, const struct publication *publication, const uint8_t *agency_id,
                               const struct item *item, size_t readers) {
    static struct verdict verdict;
    struct policy_facts facts;
    struct policy_object object;
    struct marks marks;
    if (partner_suspended(engine, agency_id)) return "it is suspended";
    if (!policy_object_of(&object, &marks, item)) return "the object's marks cannot be read";
    policy_context_fill(&facts, engine, POLICY_PUBLISH, agency_id);
    facts.reader.named = publication->named;
    facts.reader.recipients = readers;
    policy_decide(&verdict, &object, &facts.reader, &facts.context);
    return verdict.allow ? NULL : verdict.reason;
}

/* Is the version owed to the agency as a group's history? Another node may still be about to send it. */
static bool is_newcomer(const struct engine *engine, const struct holders *holders, const uint8_t *agency_id) {
    const struct stored_version *version = holders->shown;
    const struct group_known *known = version->grouped ? groups_find(engine, version->group_id) : NULL;
    if (!known || !known->group || known->group->roster.history != ROSTER_HISTORY_ALL || !holders->addressed) return false;
    const struct roster_member *member = roster_member(&known->group->roster, agency_id);
    return member && member->since_ms >= version->version.written_ms && exclusion_lets(bytes_of_buf(&holders->withheld), agency_id);
}

/* Makes the holders of the corrected version the recipients, as far as they may have the correction. */
static enum err readers_add(struct engine *engine, struct publication *publication, const struct holders *holders,
                            const struct item *item) {
    enum err err = recipients_add(engine, publication, 0, NULL);
    if (memcmp(holders->shown->node_id, engine->node_id, NODE_ID_BYTES) == 0)
        exclusion_of(engine->store, holders->shown->seq, &publication->withheld);
    else
        buf_put(&publication->withheld, bytes_of_buf(&holders->withheld));
    publication->everybody = holders->everybody;
    publication->named = !publication->everybody;
    for (size_t i = 1; i < recipient_count(engine) && err == OK; i++) {
        const uint8_t *id = recipient_at(engine, i);
        if ((holders_agency(holders, id) || is_newcomer(engine, holders, id)) &&
            !refusal_for(engine, publication, id, item, holders->agencies.size / 8))
            err = guest_is(id) ? recipients_add_guest(engine, publication, id, NULL) : recipients_add(engine, publication, i, NULL);
    }
    recipients_close(engine, publication);
    publication->open = true;
    publication->recipients_changes = engine->recipients_changes;
    return err == OK ? buf_result(&publication->withheld) : err;
}

static bool readers_known(const struct engine *engine, const struct holders *holders) {
    if (!holders->shown) return false;
    return memcmp(holders->shown->node_id, engine->node_id, NODE_ID_BYTES) == 0 || (holders->addressed && !holders->unknown);
}

enum err correction_readers(struct engine *engine, struct publication *publication, const struct item *before) {
    struct holders holders = {0};
    holders_of(engine, stored_versions(engine, before->id), before->modified_ms, before, &holders);
    const enum err err = readers_known(engine, &holders) ? readers_add(engine, publication, &holders, before) : ERR_NOT_FOUND;
    holders_free(&holders);
    return err;
}

/* The list that the correction joins, and later leaves: that of the corrected version, unless another publication has it too. */
static struct list_id list_of_version(const struct engine *engine, struct stored_versions stored,
                                      const struct stored_version *version) {
    const struct list_id list = list_of_block(engine, version->node_id, version->seq);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (each->shown && holders_own(engine, each) && !list_same(list_of_block(engine, each->node_id, each->seq), list))
            return (struct list_id){0};
    return list;
}

/* Keeps the holders at which a version of this date counts. */
static void holders_narrow(struct engine *engine, struct stored_versions stored, uint64_t modified_ms, struct holders *holders) {
    size_t kept = 0;
    for (size_t at = 0; at < holders->agencies.size; at += 8) {
        const struct stored_version *counts = holders_version_at(engine, stored, holders->agencies.data + at);
        if (!counts || counts->version.modified_ms != modified_ms) continue;
        memmove(holders->agencies.data + kept, holders->agencies.data + at, 8);
        kept += 8;
    }
    holders->agencies.size = kept;
}

/* Adds a form of `corrected` with the label and marks of `before`. ERR_NOT_FOUND: this node does not know its readers. */
static enum err form_add(struct engine *engine, struct correcting *correcting, const struct sender *user, const struct item *before,
                         const struct buf *corrected) {
    struct correction_form *form = &correcting->forms[correcting->form_count++];
    struct holders holders = {0};
    struct item item = {0};
    const struct stored_versions stored = stored_versions(engine, before->id);
    holders_of(engine, stored, before->modified_ms, before, &holders);
    if (corrected != &correcting->item) holders_narrow(engine, stored, before->modified_ms, &holders);
    const bool known = readers_known(engine, &holders);
    enum err err = known ? item_decode(&item, bytes_of_buf(corrected)) : ERR_NOT_FOUND;
    item.tlp = tlp_stricter(before->tlp, correcting->raised);
    item.marks = before->marks;
    form->modified_ms = item.modified_ms;
    form->publication.user = *user;
    if (known) form->publication.list = list_of_version(engine, stored, holders.shown);
    if (err == OK) err = item_encode(&form->item, &item);
    if (err == OK) err = readers_add(engine, &form->publication, &holders, &item);
    /* The label is raised even if nobody may have it so. */
    form->publication.inside = correcting->raised != TLP_NONE && form->publication.recipients == 0;
    holders_free(&holders);
    return err;
}

/* A further form that cannot be corrected is left out, so its readers get a recall. */
static void form_try(struct engine *engine, struct correcting *correcting, const struct sender *user, const struct item *before,
                     const struct buf *corrected) {
    struct correction_form *form = &correcting->forms[correcting->form_count];
    struct item_verdict verdict = {.err = ERR_DENIED};
    if (form_add(engine, correcting, user, before, corrected) == OK)
        items_lint(engine, &form->publication, bytes_of_buf(&form->item), 0, &verdict);
    if (verdict.err == OK && !verdict.ends) return;
    form_drop(engine, form);
    correcting->form_count--;
}

static bool same_form(const struct item *one, const struct item *other) {
    return one->tlp == other->tlp && bytes_equal(one->marks, other->marks);
}

/* Is the stored item a further form of `current`, which the client may see and `current` has not made stricter? Copies it to
   `out`. */
static bool is_further_form(struct engine *engine, struct client *client, uint64_t cursor, const struct item *current,
                            struct buf *out) {
    const struct correcting *correcting = correcting_of(client);
    struct object_view view;
    struct item item;
    if (object_view_at(engine, &view, cursor) != OK || same_form(&view.item, current)) return false;
    if (!corrected_in_form(current, &view.item)) return false;
    struct item raised = view.item;
    raised.tlp = tlp_stricter(raised.tlp, correcting->raised);
    for (size_t i = correcting->older_count; i < correcting->form_count; i++)
        if (item_decode(&item, bytes_of_buf(&correcting->forms[i].item)) == OK && same_form(&item, &raised)) return false;
    buf_clear(out);
    buf_put(out, view.encoded);
    const struct secrecy secrecy = object_secrecy(engine, &view);
    return secrecy_shown(engine, &client->principal, &secrecy);
}

static void further_forms_add(struct engine *engine, struct client *client, const struct sender *user, const struct item *current) {
    struct correcting *correcting = correcting_of(client);
    const struct stored_versions stored = stored_versions(engine, current->id);
    SCOPED struct buf cursors = {0}, encoded = {0};
    struct item before;
    for (size_t i = 0; i < stored.count; i++)
        if (stored.list[i].version.modified_ms == current->modified_ms && holders_own(engine, &stored.list[i]))
            buf_put_u64(&cursors, stored.list[i].cursor);
    for (size_t at = 0; at < cursors.size && correcting->form_count + 1 < CORRECTION_FORMS_MAX; at += 8) {
        if (!is_further_form(engine, client, get_be64(cursors.data + at), current, &encoded)) continue;
        if (item_decode(&before, bytes_of_buf(&encoded)) == OK) form_try(engine, correcting, user, &before, &correcting->item);
    }
}

/* --- partners with an older version --- */

/* A value that went to further partners with another list has a later version, which its first readers never get. Appends, for each
   such partner, its id and the cursor of the version that counts there. */
static void older_find(struct engine *engine, struct correcting *correcting, const struct item *current, struct buf *out) {
    const uint64_t kept_ms = narrow_oldest_kept(engine, current->id);
    const struct stored_versions stored = stored_rivals(engine, current->id);
    struct holders holders = {0};
    for (size_t i = 1; stored.count > 0 && i < recipient_count(engine); i++) {
        const uint8_t *id = recipient_at(engine, i);
        const struct stored_version *held = holders_version_at(engine, stored, id);
        if (!held || held->version.modified_ms < kept_ms || held->version.modified_ms >= current->modified_ms) continue;
        buf_put_raw(out, id, AGENCY_ID_BYTES);
        buf_put_u64(out, held->cursor);
    }
    /* Then no version ends by leaving readers out, so those that are not pinned need the recall of all. */
    for (size_t i = 0; out->size > 0 && i < stored.count && !correcting->recalls; i++) {
        size_t pinned = 0;
        if (!stored.list[i].shown || !holders_own(engine, &stored.list[i])) continue;
        holders_of(engine, stored, stored.list[i].version.modified_ms, NULL, &holders);
        for (size_t k = 1; k < recipient_count(engine); k++) pinned += holders_agency(&holders, recipient_at(engine, k));
        correcting->recalls = holders.unknown || holders.stranger || pinned < holders.agencies.size / 8;
    }
    holders_free(&holders);
}

/* Adds a form for the readers of the older version at `cursor`. False: the correction leaves that version alone. */
static bool older_form_add(struct engine *engine, struct client *client, const struct sender *user, const struct item *current,
                           uint64_t cursor, const struct ask_correct *ask) {
    struct correcting *correcting = correcting_of(client);
    SCOPED struct buf encoded = {0}, text = {0}, made = {0};
    struct object_view view;
    struct item older, corrected;
    char why[INTAKE_REASON_BYTES];
    if (object_view_at(engine, &view, cursor) != OK) return true;
    buf_put(&encoded, view.encoded);
    const struct secrecy secrecy = object_secrecy(engine, &view);
    enum err err =
        secrecy_shown(engine, &client->principal, &secrecy) ? item_decode(&older, bytes_of_buf(&encoded)) : ERR_NOT_FOUND;
    if (err == OK) err = item_decode(&corrected, bytes_of_buf(&correcting->item));
    const bool raised = err == OK && correcting->raised > older.tlp;
    /* The versions of a MISP part differ in their timestamps, so it is changed by its fields instead. */
    const bool archived = correct_kept_archived(correcting);
    if (err == OK && !archived) err = correction_transfer(&text, older.text, current->text, corrected.text);
    if ((err == OK || (err == ERR_NOT_FOUND && raised)) && correcting->form_count + 1 < CORRECTION_FORMS_MAX) {
        const uint64_t modified_ms = corrected.modified_ms - CORRECTION_FORMS_MAX + correcting->form_count;
        const struct correction correction = {.text = bytes_of_buf(&text), .reason = ask->reason, .modified_ms = modified_ms};
        if ((archived ? correct_kept_version(engine, correcting, ask, &older, modified_ms, &made, why)
                      : correct_text_make(engine, &made, &older, correction, correcting->raised, why)) == OK)
            form_try(engine, correcting, user, &older, &made);
    }
    return err != ERR_NOT_FOUND || raised;
}

static void older_forms_add(struct engine *engine, struct client *client, const struct sender *user, const struct item *current,
                            struct bytes older, const struct ask_correct *ask) {
    struct correcting *correcting = correcting_of(client);
    const size_t row = AGENCY_ID_BYTES + 8;
    for (size_t at = 0; at < older.size; at += row) {
        const uint8_t *cursor = older.data + at + AGENCY_ID_BYTES;
        struct buf ids = {0};
        bool first = true, addressed = true;
        for (size_t other = 0; other < older.size; other += row) {
            if (memcmp(older.data + other + AGENCY_ID_BYTES, cursor, 8) != 0) continue;
            const struct bytes name = bytes_of_text(engine_agency_name(engine, older.data + other));
            first &= other >= at;
            addressed &= client->principal.role != BY_API || principal_addresses(engine, &client->principal, name);
            buf_put_raw(&ids, older.data + other, AGENCY_ID_BYTES);
        }
        const bool wrong = first && addressed && older_form_add(engine, client, user, current, get_be64(cursor), ask);
        if (first) buf_put(wrong ? &correcting->behind : &correcting->spared, bytes_of_buf(&ids));
        correcting->behind.failed |= ids.failed;
        buf_free(&ids);
    }
    correcting->older_count = correcting->form_count;
}

/* --- what each gets --- */

static bool gets_correction(const struct correcting *correcting, const uint8_t *agency_id) {
    for (size_t i = 0; i < correcting->form_count; i++) {
        const struct buf *ids = &correcting->forms[i].publication.agencies;
        if (exchange_among((const uint8_t(*)[AGENCY_ID_BYTES])ids->data, ids->size / AGENCY_ID_BYTES, agency_id)) return true;
    }
    return false;
}

/* Says of each holder of the corrected version what it gets, and decides whether that version is recalled. */
static void readers_tell(struct engine *engine, struct correcting *correcting, const struct item *before) {
    const struct correction_form *current = &correcting->forms[correcting->form_count - 1];
    const struct stored_versions stored = stored_versions(engine, before->id);
    struct holders holders = {0};
    struct item item;
    size_t pinned = 0;
    holders_of(engine, stored, before->modified_ms, NULL, &holders);
    correcting->recalls |= correcting->raised || earlier_elsewhere(engine, stored, before->modified_ms) || holders.unknown;
    for (size_t i = 1; i < recipient_count(engine) && item_decode(&item, bytes_of_buf(&current->item)) == OK; i++) {
        const uint8_t *id = recipient_at(engine, i);
        const bool holds = holders_agency(&holders, id), gets = gets_correction(correcting, id);
        if (!holds && !gets && !ids_have_agency(bytes_of_buf(&correcting->behind), id)) continue;
        const bool basic = !guest_is(id) && agency_is_basic(engine, id); /* it would keep what is replaced */
        const char *note = gets ? NULL : refusal_for(engine, &current->publication, id, &item, holders.agencies.size / 8);
        if (!gets && !note) note = "it has the object with another label or other marks";
        if (!note) note = basic ? "it runs a basic node, so the earlier version is recalled as well" : "";
        correcting->recalls |= !gets || basic;
        document_row(&correcting->readers, KEY("agency", addressee_name(engine, id)), KEY("gets", gets ? "correction" : "recall"),
                     KEY("note", note));
        pinned += holds;
    }
    /* A recall also reaches an agency that is no longer pinned. */
    correcting->recalls |= holders.stranger || pinned < holders.agencies.size / 8;
    for (size_t at = 0; correcting->recalls && at < correcting->spared.size; at += AGENCY_ID_BYTES)
        document_row(&correcting->readers, KEY("agency", AGENCY(engine, correcting->spared.data + at)), KEY("gets", "recall"),
                     KEY("note", "it has an older version, which is recalled with the wrong one"));
    holders_free(&holders);
}

/* --- permissions follow the correction --- */

/* Collects the leaves by which a permission may name the corrected version. Afterwards that version may be recalled. */
static enum err leaves_find(struct engine *engine, const struct item *before, struct buf *leaves) {
    SCOPED struct buf proof = {0};
    uint64_t *cursors;
    size_t count;
    const enum err err = store_find_id_all(engine->store, before->id, &cursors, &count);
    for (size_t i = 0; err == OK && i < count; i++) {
        struct page_head head;
        struct item item;
        struct bytes encoded;
        struct proof_facts facts;
        if (store_item(engine->store, cursors[i], &head, &item, &encoded) != OK) continue;
        if (!author_is_ours(engine, head.agency_id) || !corrected_in_form(before, &item)) continue;
        if (prove_item(engine, cursors[i], &proof, &facts) == OK) buf_put_raw(leaves, facts.leaf, HASH_BYTES);
    }
    free(cursors);
    return err == OK ? buf_result(leaves) : err;
}

static bool leaves_have(const struct buf *leaves, const uint8_t leaf[static HASH_BYTES]) {
    for (size_t at = 0; at < leaves->size; at += HASH_BYTES)
        if (memcmp(leaves->data + at, leaf, HASH_BYTES) == 0) return true;
    return false;
}

/* Permits for the correction whatever is permitted for the corrected version. A permission for an earlier one says nothing of what
   was added since. `onward` gets a row for each permission. */
static enum err permissions_renew(struct engine *engine, const struct item *item, const struct buf *leaves,
                                  struct document_rows *onward) {
    struct permission_row row;
    struct object_view view;
    struct proof_facts facts;
    SCOPED struct buf proof = {0}, renewed = {0};
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = object_view_newest(engine, &view, item->id, engine->agency_id);
    if (err == OK) err = prove_item(engine, view.cursor, &proof, &facts);
    for (size_t i = 0; err == OK && (i = dialogue_next(engine, &dialogue_permissions, i, NULL, 0, &row)) != SIZE_MAX; i++) {
        struct permit grant = {.object_id = item->id, .until_ms = row.permit.until_ms, .codes = row.permit.codes};
        bool again = false;
        if (!row.head.of_us || row.head.state != PERMISSION_GRANTED || !bytes_equal(row.permit.object_id, item->id)) continue;
        if (!leaves_have(leaves, row.permit.leaf)) continue;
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
        err = dialogue_say(
            engine, batch,
            &(struct dialogue_said){.type = PERMIT_GRANT_TYPE, .message = &grant, .to = grant.grantee, .tlp = item->tlp});
        document_row(onward, KEY("agency", AGENCY(engine, grant.reader)), KEY("through", AGENCY(engine, grant.grantee)));
    }
    return dialogue_commit(engine, batch, err);
}

/* --- the request --- */

static void mending_put(void *rows, const struct mending *mending) {
    document_row((struct document_rows *)rows, KEY("right", mending->right), KEY("wrong", mending->wrong));
}

static enum err finish(struct engine *engine, struct client *client) {
    struct correcting *correcting = correcting_of(client);
    struct document_rows onward = {0}, records = {0}, replaced = {0};
    struct buf document = {0};
    struct item item, before;
    const bool recalled = correcting->recalls;
    const uint64_t copies = client->principal.role == BY_LOGIN ? correcting->copies.recalled : 0;
    engine_settle(engine);
    enum err err = item_decode(&item, bytes_of_buf(&correcting->item));
    if (err == OK && !list_kept(correcting->forms->publication.list))
        err = permissions_renew(engine, &item, &correcting->leaves, &onward);
    if (err == OK) err = item_decode(&before, bytes_of_buf(&correcting->before));
    if (err == OK) err = own_records_correct(engine, client, before.text, &item, &records);
    if (err == OK && !mendings_of(&before, &item, mending_put, &replaced)) err = ERR_MEMORY;
    if (err == OK) corrections_left_behind(engine, &before, &item);
    if (err == OK)
        document_map(&document, KEY_IF(copies > 0, KEY("copies_recalled", copies)), KEY("modified_ms", item.modified_ms),
                     KEY("object", item.id), KEY("onward", &onward), KEY("own_records", &records), KEY("recalled", recalled),
                     KEY("recipients", &correcting->readers), KEY("replaced", &replaced));
    buf_free(&onward.values);
    buf_free(&records.values);
    buf_free(&replaced.values);
    if (err == OK) return server_document(client, client->tag, &document);
    return server_refuse_as(client, err, "correction.unrenewed", WITH(why, err_text(err)));
}

/* Adds one form to a block. ERR_BUSY: call again later. */
static enum err form_publish(struct engine *engine, struct client *client, struct correction_form *form) {
    struct publication *publication = &form->publication;
    struct item_verdict verdict;
    enum err err = items_publish(engine, publication, bytes_of_buf(&form->item), 0, &verdict);
    if (err != OK) return err;
    if (verdict.err != OK)
        return server_refuse_as(client, ERR_DENIED, "correction.policy", WITH(reason, verdict.reason), WITH(rule, verdict.rule));
    form->accepted = true;
    if (list_kept(publication->list)) return OK;
    /* This is stored with the block that carries the correction, so a crash cannot keep one and lose the other. The forms of older
       versions have earlier dates, and must not end. */
    const struct correcting *correcting = correcting_of(client);
    const bool ends_all = correcting->recalls && form->modified_ms == correcting->forms->modified_ms;
    for (size_t i = 0; (ends_all || correcting->behind.size + correcting->spared.size > 0) && i <= CARRIAGE_DIRECT; i++)
        if (publication->builders[i].effects.size > 0)
            publication->builders[i].effects.data[0] = ends_all ? EFFECT_ENDS_ALL : EFFECT_NONE;
    return OK;
}

/* No form is sealed before all are accepted. */
static enum err forms_publish(struct engine *engine, struct client *client) {
    const struct correcting *correcting = correcting_of(client);
    enum err err = OK;
    for (size_t i = 0; err == OK && i < correcting->form_count; i++)
        if (!correcting->forms[i].accepted) err = form_publish(engine, client, &correcting->forms[i]);
    for (size_t i = 0; err == OK && i < correcting->form_count; i++)
        stricter_record(engine, NULL, client, &correcting->forms[i].publication.user);
    const bool fresh = correcting->forms->publication.last_seq == 0;
    for (size_t i = 0; err == OK && i < correcting->form_count; i++)
        err = publisher_flush(engine, &correcting->forms[i].publication);
    /* Stored alone, the first form would end the wrong version for leaving out the readers of the others. */
    if (fresh && correcting->forms->publication.last_seq != 0) publisher_join(engine, correcting->forms->publication.last_seq);
    return err;
}

static enum err go_on(struct engine *engine, struct client *client) {
    struct correcting *correcting = correcting_of(client);
    const struct publication *first = &correcting->forms->publication;
    const struct publication *publication = &correcting->forms[correcting->form_count - 1].publication;
    const bool moved = publication->last_seq == 0 && publication->recipients_changes != engine->recipients_changes;
    enum err err =
        moved ? server_refuse_as(client, ERR_CLOSED, first->last_seq == 0 ? "correction.partners-changed" : "correction.partial")
              : forms_publish(engine, client);
    const char *why = err == ERR_BUSY ? publisher_barred(engine) : NULL;
    if (err == ERR_BUSY && !why) return OK;
    if (why) err = server_refuse_as(client, ERR_DENIED, "correction.barred", WITH(why, why));
    if (err == OK && publication->last_seq > publisher_of(engine)->durable) {
        if (publisher_of(engine)->count > 0) return OK;
        err = server_refuse_as(client, ERR_FORK, "correction.barred", WITH(why, err_text(ERR_FORK)));
    }
    if (err == OK && !correct_kept_followed(engine, client)) return OK;
    if (err == OK) err = finish(engine, client);
    correcting_left(engine, client);
    return err;
}

/* Copies the newest version of the agency's object into `out`, or else the kept one. `node` gets the first digits of the node that
   published it. */
static enum err before_find(struct engine *engine, struct client *client, const struct ask_correct *ask, struct buf *out,
                            struct item *item, char node[static 9]) {
    struct correcting *correcting = correcting_of(client);
    struct object_view view;
    char room[ITEM_ID_BYTES_MAX + 1];
    const struct bytes other = originals_other_form(engine, ask->id, room);
    const bool kept = correct_kept_find(engine, client, ask->id, &correcting->kept) ||
                      (other.size > 0 && correct_kept_find(engine, client, other, &correcting->kept));
    const bool found = (object_view_newest(engine, &view, ask->id, engine->agency_id) == OK ||
                        (other.size > 0 && object_view_newest(engine, &view, other, engine->agency_id) == OK)) &&
                       !statement_is(view.item.type);
    const bool releases = correct_kept_archived(correcting) && ask->tlp == TLP_NONE && misp_amend_only_releases(ask->changes);
    if (correcting->kept.failed) return ERR_MEMORY;
    if (kept && (!found || releases)) {
        buf_put(out, bytes_of_buf(&correcting->kept));
        return out->failed ? ERR_MEMORY : item_decode(item, bytes_of_buf(out));
    }
    const struct secrecy secrecy = found ? object_secrecy(engine, &view) : secrecy_unknown();
    if (!found || !secrecy_shown(engine, &client->principal, &secrecy))
        return server_refuse_as(client, ERR_NOT_FOUND, "correction.foreign");
    if (lifetime_over(&view.item, engine_wall_ms(engine))) return server_refuse_as(client, ERR_NOT_FOUND, "correction.expired");
    hex_encode(node, bytes_of(view.head.node_id, 4));
    buf_put(out, view.encoded);
    return out->failed ? ERR_MEMORY : item_decode(item, bytes_of_buf(out));
}

static enum err forms_make(struct engine *engine, struct client *client, const struct ask_correct *ask, const struct sender *user,
                           const struct item *before, const char *node) {
    struct correcting *correcting = correcting_of(client);
    struct buf older = {0};
    struct item kept;
    const bool alone = list_set(kept_list(before));
    if (!alone) older_find(engine, correcting, before, &older);
    const uint64_t first_ms = MAX(engine_wall_ms(engine), before->modified_ms + 1);
    correcting->forms = calloc(CORRECTION_FORMS_MAX + 1, sizeof *correcting->forms);
    enum err err = correcting->forms ? buf_result(&older) : ERR_MEMORY;
    if (err == OK) err = item_make(engine, client, ask, before, first_ms + (older.size > 0 ? CORRECTION_FORMS_MAX : 0));
    if (err == OK) older_forms_add(engine, client, user, before, bytes_of_buf(&older), ask);
    buf_free(&older);
    if (err != OK || correcting->behind.failed || correcting->spared.failed) return err != OK ? err : ERR_MEMORY;
    if (alone) return correct_kept_add(engine, correcting, user, bytes_of_buf(&correcting->item));
    further_forms_add(engine, client, user, before);
    err = form_add(engine, correcting, user, before, &correcting->item);
    if (err == OK) readers_tell(engine, correcting, before);
    if (err == OK && correcting->kept.size > 0 && (err = item_decode(&kept, bytes_of_buf(&correcting->kept))) == OK)
        err = correct_kept_original(engine, client, ask, user, &kept);
    if (err != ERR_NOT_FOUND) return err;
    return server_refuse_as(client, ERR_DENIED, "correction.other-node", WITH(node, node));
}

enum err correction_ask_make(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_correct *ask = frame->record;
    struct correcting *correcting = correcting_of(client);
    struct sender user = {0};
    struct buf encoded = {0};
    char node[9] = "";
    struct item before, kept;
    const char *why = NULL;
    room_look(engine);
    if (!publisher_discloses(engine, &why) || outbox_takes(engine) || (why = room_barred(engine)))
        return server_refuse_as(client, ERR_BUSY, "correction.barred",
                                WITH(why, why ? why : "earlier publications still wait in the outbox"));
    engine_settle(engine);
    enum err err = before_find(engine, client, ask, &encoded, &before, node);
    if (err == OK && ask->version_ms != 0 && ask->version_ms != before.modified_ms &&
        (item_decode(&kept, bytes_of_buf(&correcting->kept)) != OK || ask->version_ms != kept.modified_ms))
        err = server_refuse_as(client, ERR_EXISTS, "correction.changed");
    if (err == OK) err = sender_of_client(&user, client, ask->own_source);
    if (err == OK) buf_put(&correcting->before, bytes_of_buf(&encoded));
    if (err == OK) err = leaves_find(engine, &before, &correcting->leaves);
    if (err == OK) err = forms_make(engine, client, ask, &user, &before, node);
    buf_free(&encoded);
    if (err != OK) {
        correcting_left(engine, client);
        return err;
    }
    server_later(client, frame->tag, go_on);
    return go_on(engine, client);
}
