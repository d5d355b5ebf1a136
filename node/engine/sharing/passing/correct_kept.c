#include "node/engine/sharing/passing/correct_kept.h"

#include "node/formats/stix/properties.h"
#include "node/formats/misp/misp_put.h"
#include "node/engine/holdings/objects/object_shown.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/sharing/publish/kept_follow.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/own_list.h"
#include "node/control/requests_sharing.h"
#include "node/engine/sharing/passing/correct_text.h"
#include "node/engine/base/runtime/answer.h"
#include "node/formats/misp/misp_amend.h"
#include "node/formats/misp/misp_archive.h"
#include "node/access/guests.h"

#include <stdio.h>
#include <sys/param.h>

bool correct_kept_find(struct engine *engine, const struct client *client, struct bytes id, struct buf *out) {
    uint8_t author[AGENCY_ID_BYTES];
    struct object_view view;
    list_author(author, own_list(engine->agency_id));
    const struct stored_versions stored = stored_versions(engine, id);
    const struct stored_version *kept = stored_current(stored, author);
    for (size_t i = 0; !kept && client->principal.role == BY_LOGIN && i < stored.count; i++)
        if (stored.list[i].current && list_is_author(stored.list[i].author) && !guest_is(stored.list[i].author))
            kept = &stored.list[i];
    if (!kept || object_view_at(engine, &view, kept->cursor) != OK || !object_shown(engine, &client->principal, &view) ||
        !list_set(kept_list(&view.item)) || lifetime_over(&view.item, engine_wall_ms(engine)))
        return false;
    buf_put(out, view.encoded);
    return true;
}

static bool is_archived(struct bytes encoded) {
    struct item kept;
    return encoded.size > 0 && item_decode(&kept, encoded) == OK && misp_archive_has(&kept);
}

bool correct_kept_archived(const struct correcting *correcting) { return is_archived(bytes_of_buf(&correcting->kept)); }

bool correct_kept_id_archived(struct engine *engine, const struct client *client, struct bytes id) {
    SCOPED struct buf kept = {};
    return correct_kept_find(engine, client, id, &kept) && is_archived(bytes_of_buf(&kept));
}

enum err correct_kept_version(struct engine *engine, const struct correcting *correcting, const struct ask_correct *ask,
                              const struct item *before, uint64_t modified_ms, struct buf *out,
                              char why[static INTAKE_REASON_BYTES]) {
    struct correction correction = {.text = ask->text, .changes = ask->changes, .reason = ask->reason, .modified_ms = modified_ms};
    const enum tlp tlp = correct_text_label(engine, ask->text, tlp_stricter(ask->tlp, before->tlp));
    const char *fault = NULL;
    SCOPED struct buf amended = {0};
    if (correct_kept_archived(correcting)) {
        fault = ask->text.size > 0
                    ? "a part of the own MISP archive is corrected with --set, or in MISP"
                    : misp_amend(&amended, before->text, &(struct misp_amendment){ask->changes, ask->tlp, modified_ms});
        correction.text = bytes_of_buf(&amended);
        correction.changes = (struct schema_list){0};
    }
    if (fault) snprintf(why, INTAKE_REASON_BYTES, "%s", fault);
    return fault ? ERR_DENIED : correct_text_make(engine, out, before, correction, tlp, why);
}

enum err correct_kept_add(struct engine *engine, struct correcting *correcting, const struct sender *user, struct bytes corrected) {
    struct correction_form *form = &correcting->forms[correcting->form_count++];
    struct publication *publication = &form->publication;
    struct item item;
    buf_put(&form->item, corrected);
    enum err err = form->item.failed ? ERR_MEMORY : item_decode(&item, corrected);
    if (err != OK) return err;
    form->modified_ms = item.modified_ms;
    publication->user = *user;
    return kept_follow_open(engine, publication, kept_list(&item));
}

enum err correct_kept_original(struct engine *engine, struct client *client, const struct ask_correct *ask,
                               const struct sender *user, const struct item *kept) {
    struct correcting *correcting = correcting_of(client);
    char why[INTAKE_REASON_BYTES];
    SCOPED struct buf made = {0};
    const uint64_t modified_ms = MAX(correcting->forms[correcting->form_count - 1].modified_ms, kept->modified_ms + 1);
    enum err err = correct_kept_version(engine, correcting, ask, kept, modified_ms, &made, why);
    if (err == OK)
        err = correct_kept_add(engine, correcting, user, bytes_of_buf(&made));
    else if (err == ERR_DENIED)
        err = correct_kept_archived(correcting) ? server_refuse_as(client, err, "correction.invalid", WITH(why, why)) : OK;
    return err;
}

/* Versions under a weaker label end. A person's correction also speaks for what was published before the list had it. */
static void stored_note(struct engine *engine, const struct client *client, const struct item *before, const struct item *after) {
    struct kept_change change = {.id = before->id, .here = true, .earlier_too = client->principal.role != BY_API};
    struct store_batch *batch = store_batch_new(engine->store);
    char head[MISP_ID_BYTES];
    kept_author(change.author, engine, before);
    const struct object_name name = {change.author, before->id};
    const struct end end = ending_upto(engine, name, END_RECALLED, before->modified_ms);
    ending_put(engine, batch, name, &end, ending_because("it has a stricter label now"));
    misp_id(head, MISP_HEAD, property_event(after->text, (uint8_t[UUID_CHARS]){0}));
    if (misp_archive_has(after)) change.id = bytes_of_text(head);
    kept_follow_note(engine, batch, &change);
    store_commit(engine->store, batch, 0);
}

bool correct_kept_followed(struct engine *engine, struct client *client) {
    struct correcting *correcting = correcting_of(client);
    const struct correction_form *form = &correcting->forms[correcting->form_count - 1];
    struct item before, after;
    if (!list_kept(form->publication.list)) return true;
    if (!correcting->copies.begun && item_decode(&before, bytes_of_buf(&correcting->kept)) == OK &&
        item_decode(&after, bytes_of_buf(&form->item)) == OK && after.tlp != before.tlp) {
        engine_settle(engine);
        stored_note(engine, client, &before, &after);
    }
    return kept_follow_wait(engine, &correcting->copies);
}
