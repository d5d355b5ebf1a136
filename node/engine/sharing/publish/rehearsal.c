#include "node/engine/sharing/publish/rehearsal.h"

#include "node/base/ids.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/object_shown.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/sharing/publish/items.h"
#include "node/engine/sharing/publish/omitted.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/holdings/recall/ends/narrow.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/title.h"
#include "node/formats/values/observable.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <string.h>

#define NAME_BYTES_MAX 300 /* a longer value is named by its object's id */

static void fates_free(struct fates *fates) {
    for (size_t i = 0; i < FATE_COUNT; i++) buf_free(&fates->names[i]);
}

void rehearsal_free(struct rehearsal *rehearsal) {
    fates_free(&rehearsal->common);
    for (struct fates *each = NULL; (each = hashtable_each(&rehearsal->agencies, each));) fates_free(each);
    hashtable_free(&rehearsal->agencies);
    *rehearsal = (struct rehearsal){0};
}

/* --- counting --- */

/* `agency_id` null: every recipient. */
static void fate_add(struct rehearsal *rehearsal, const uint8_t *agency_id, enum fate fate, const struct item *item) {
    struct fates *fates = agency_id ? hashtable_put(&rehearsal->agencies, sizeof *fates, get_be64(agency_id)) : &rehearsal->common;
    SCOPED struct buf value = {0};
    if (agency_id && !fates) {
        rehearsal->failed = true;
        return;
    }
    if (fates->counts[fate]++ >= REHEARSAL_NAMED_MAX) return;
    /* People know a person by the name, and not by the first number. */
    if (bytes_equal_text(item->type, "identity") && jsonpick_has(item->text, "identity_class", "individual"))
        buf_put_text(&value, TITLE_OF(item));
    else if (item->observable_count > 0)
        observable_text(&value, item->observables[0]);
    const bool named = value.size > 0 && value.size <= NAME_BYTES_MAX && pack_utf8_valid(bytes_of_buf(&value));
    pack_write_str(&fates->names[fate], named ? bytes_of_buf(&value) : item->id);
    rehearsal->failed |= fates->names[fate].failed;
}

/* Tells the holders of the agency's object apart: `staying` are the recipients of its next version, and the others lose it if it
   `ends` for them. Of what the client may not see it learns nothing. */
static void holders_note(struct engine *engine, struct client *client, struct bytes id, struct bytes staying, bool ends) {
    struct rehearsal *rehearsal = &publishing_of(client)->rehearsal;
    struct holders holders = {0};
    struct object_view view;
    SCOPED struct buf encoded = {0};
    struct item item;
    if (object_view_newest(engine, &view, id, engine->agency_id) != OK || !object_shown(engine, &client->principal, &view)) return;
    buf_put(&encoded, view.encoded);
    if (item_decode(&item, bytes_of_buf(&encoded)) == OK)
        holders_of(engine, stored_versions(engine, id), item.modified_ms, NULL, &holders);
    for (size_t at = 0; at < holders.agencies.size; at += 8) {
        const uint8_t *holder = holders.agencies.data + at;
        bool stays = false;
        for (size_t k = 0; k < staying.size && !stays; k += AGENCY_ID_BYTES) stays = memcmp(staying.data + k, holder, 8) == 0;
        if (stays || ends) fate_add(rehearsal, holder, stays ? FATE_REPLACED : FATE_RECALLED, &item);
    }
    holders_free(&holders);
}

void rehearsal_ends(struct engine *engine, struct client *client, struct bytes id) {
    if (!list_kept(publishing_of(client)->publication.list)) holders_note(engine, client, id, bytes_of(NULL, 0), true);
}

/* Is the item that was just accepted a new version of a stored object? */
static bool is_successor(struct engine *engine, const struct item_verdict *verdict) {
    return verdict->err == OK && publisher_of(engine)->hit_count > 0 && publisher_of(engine)->same.size == 0 && !verdict->older;
}

/* Does that version end the stored one for those whom it leaves out? One of the same date does not (recall/ends/narrow.h). */
static bool narrows(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags) {
    const enum address_effect effect = narrow_effect(engine, publication, item, flags);
    if (effect != EFFECT_NARROWS) return effect != EFFECT_NONE;
    const struct stored_version *current = stored_current(stored_versions(engine, item->id), engine->agency_id);
    return !current || current->version.modified_ms != item->modified_ms;
}

void rehearsal_raised(struct engine *engine, struct client *client, const struct item *item, unsigned flags,
                      const struct item_verdict *verdict) {
    struct publishing *publishing = publishing_of(client);
    /* Then rehearsal_note counts those who are left out. */
    if (is_successor(engine, verdict) && narrows(engine, &publishing->publication, item, flags)) return;
    for (size_t i = 1; i < recipient_count(engine); i++) {
        const uint8_t *id = recipient_at(engine, i);
        struct object_view view;
        if (ids_have_agency(bytes_of_buf(&publishing->publication.agencies), id)) continue;
        const struct stored_version *held = holders_version_at(engine, stored_versions(engine, item->id), id);
        if (!held || held->version.tlp >= item->tlp || held->version.modified_ms > item->modified_ms) continue;
        if (object_view_at(engine, &view, held->cursor) == OK && object_shown(engine, &client->principal, &view))
            fate_add(&publishing->rehearsal, id, FATE_RECALLED, item);
    }
}

/* A recipient that the publication goes on without is decided for alone (omitted.h). */
static bool is_left_out(struct engine *engine, const struct publication *publication, const uint8_t *agency_id,
                        const struct item *item) {
    struct policy_facts facts;
    struct policy_object object;
    struct marks marks;
    struct verdict verdict;
    bool omitted = false;
    if (level_leave_out(engine, agency_id, item, &verdict)) return true;
    for (size_t at = 0; at < publication->omitted.size && !omitted; at += sizeof(struct omitted_note))
        omitted = memcmp(publication->omitted.data + at, agency_id, AGENCY_ID_BYTES) == 0;
    if (!omitted || !policy_object_of(&object, &marks, item)) return omitted;
    policy_context_fill(&facts, engine, POLICY_PUBLISH, agency_id);
    facts.reader.recipients = publication->recipients;
    facts.reader.named = publication->named;
    policy_decide(&verdict, &object, &facts.reader, &facts.context);
    return !verdict.allow;
}

static void accepted_note(struct engine *engine, struct publishing *publishing, const struct item *item) {
    const struct publication *publication = &publishing->publication;
    const struct bytes lacks = bytes_of_buf(&publication->lacks);
    if (lacks.size == 0 && publication->omitted.size == 0) {
        fate_add(&publishing->rehearsal, NULL, FATE_GOES, item);
        return;
    }
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES) {
        const uint8_t *id = publication->agencies.data + at;
        const enum fate fate = lacks.size > 0 && !ids_have_agency(lacks, id) ? FATE_KNOWN
                               : is_left_out(engine, publication, id, item)  ? FATE_REFUSED
                                                                             : FATE_GOES;
        fate_add(&publishing->rehearsal, id, fate, item);
    }
}

void rehearsal_note(struct engine *engine, struct client *client, struct bytes encoded, unsigned flags,
                    const struct item_verdict *verdict) {
    struct publishing *publishing = publishing_of(client);
    const struct publication *publication = &publishing->publication;
    struct item item;
    if (list_kept(publication->list) || item_decode(&item, encoded) != OK) return;
    if (verdict->err != OK) {
        const bool known = verdict->err == ERR_EXISTS && strcmp(verdict->rule, ITEMS_KNOWN.rule) == 0;
        const enum fate fate = known ? FATE_KNOWN : verdict->err == ERR_EXISTS ? FATE_PASSED_OVER : FATE_REFUSED;
        fate_add(&publishing->rehearsal, NULL, fate, &item);
    } else if (verdict->ends) {
        rehearsal_ends(engine, client, item.id);
    } else {
        accepted_note(engine, publishing, &item);
        if (!is_successor(engine, verdict)) return;
        const bool ends = narrows(engine, publication, &item, flags);
        holders_note(engine, client, item.id, bytes_of_buf(&publication->agencies), ends);
    }
}

/* --- the request --- */

static void fates_join(struct fates *into, enum fate to, const struct fates *from, enum fate fate) {
    struct pack_reader names = pack_reader_of(bytes_of_buf(&from->names[fate]));
    for (uint64_t named = into->counts[to]; named < REHEARSAL_NAMED_MAX && names.cursor.left > 0; named++)
        pack_write_str(&into->names[to], pack_read_str(&names));
    into->counts[to] += from->counts[fate];
}

static void fates_add(struct fates *into, const struct fates *from, bool torn) {
    for (enum fate fate = 0; from && fate < (torn ? FATE_REPLACED : FATE_COUNT); fate++)
        fates_join(into, torn && fate == FATE_GOES ? FATE_REFUSED : fate, from, fate);
}

static struct schema_list names_of(const struct fates *fates, enum fate fate) {
    const uint64_t count = fates->counts[fate];
    return (struct schema_list){count < REHEARSAL_NAMED_MAX ? (uint32_t)count : REHEARSAL_NAMED_MAX,
                                bytes_of_buf(&fates->names[fate])};
}

#define FATE_KEYS(key, fate) KEY(key, fates.counts[fate]), KEY(key "_named", names_of(&fates, fate))

/* `unread`: entries that the client has refused itself. */
static enum err agency_tell(struct engine *engine, struct client *client, uint64_t tag, const uint8_t *id, uint64_t unread) {
    const struct publishing *publishing = publishing_of(client);
    const struct rehearsal *rehearsal = &publishing->rehearsal;
    const bool recipient = ids_have_agency(bytes_of_buf(&publishing->publication.agencies), id);
    struct fates fates = {0};
    SCOPED struct buf document = {0};
    fates_add(&fates, hashtable_find(&rehearsal->agencies, get_be64(id)), rehearsal->torn);
    if (recipient) fates_add(&fates, &rehearsal->common, rehearsal->torn);
    document_map(&document, KEY("agency", addressee_name(engine, id)), FATE_KEYS("goes", FATE_GOES), FATE_KEYS("known", FATE_KNOWN),
                 FATE_KEYS("passed_over", FATE_PASSED_OVER), FATE_KEYS("recalled", FATE_RECALLED),
                 KEY("refused", fates.counts[FATE_REFUSED] + (recipient ? unread : 0)),
                 KEY("refused_named", names_of(&fates, FATE_REFUSED)), FATE_KEYS("replaced", FATE_REPLACED));
    enum err err = buf_result(&document);
    for (size_t i = 0; i < FATE_COUNT; i++)
        if (fates.names[i].failed) err = ERR_MEMORY;
    if (err == OK && (recipient || fates.counts[FATE_RECALLED] > 0))
        server_answer(client, FRAME_ANSWER_DOCUMENT, tag, bytes_of_buf(&document));
    fates_free(&fates);
    return err;
}

enum err rehearsal_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const uint64_t unread = ((const struct ask_verb_number *)frame->record)->number;
    enum err err = publishing_open(client);
    if (err == OK && publishing_of(client)->rehearsal.failed) err = ERR_MEMORY;
    for (size_t i = 1; err == OK && i < recipient_count(engine); i++)
        err = agency_tell(engine, client, frame->tag, recipient_at(engine, i), unread);
    return err == OK ? server_counts(client, frame->tag, NULL, 0) : err;
}
