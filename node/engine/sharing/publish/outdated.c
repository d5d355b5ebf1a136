#define _GNU_SOURCE /* memmem */
#include "node/engine/sharing/publish/outdated.h"

#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/sharing/publish/overruled.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/stix/correction.h"
#include "node/engine/base/memory/address.h"
#include "node/engine/base/ownlog/novelty.h"
#include "node/engine/holdings/objects/later.h"
#include "node/engine/holdings/recall/ends/relatives.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/formats/text/uuid.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

static bool item_at(struct engine *engine, uint64_t cursor, struct item *out) {
    struct page_head head;
    struct bytes encoded;
    return store_item(engine->store, cursor, &head, out, &encoded) == OK;
}

/* --- the row that was corrected --- */

static void identity_changed(void *changed, struct bytes field, struct bytes before, struct bytes after) {
    (void)before;
    (void)after;
    *(bool *)changed |= bytes_equal_text(field, "name") || bytes_equal_text(field, "date_of_birth");
}

/* The id of a table's person follows from the name and the date of birth. Once these are corrected, the record is another person's.
   A namesake's row would take its place, and with it the alerts that name the id. */
static bool is_namesake(const struct item *row, const struct item *correction) {
    bool changed = false;
    return bytes_equal_text(row->type, "identity") && correction_fields(correction->text, row->text, identity_changed, &changed) &&
           changed;
}

/* Finds the last version before `current` that has no correction. */
static bool uncorrected_find(struct engine *engine, struct stored_versions stored, const struct stored_version *current,
                             struct item *out) {
    for (size_t i = (size_t)(current - stored.list); i-- > 0;)
        if (holders_own(engine, &stored.list[i]) && item_at(engine, stored.list[i].cursor, out) &&
            correction_made_ms(out->text) == 0)
            return true;
    return false;
}

/* The row's id follows from its value, so the row has the wrong one whatever else it says. */
static bool value_corrected(const struct item *row, const struct item *correction) {
    return bytes_equal_text(row->type, "indicator") && row->observable_count > 0 && correction->observable_count > 0 &&
           (row->observables->kind != correction->observables->kind ||
            !bytes_equal(row->observables->value, correction->observables->value));
}

/* A row that has changed is a new version, unless its value was corrected. If the wrong version was recalled, its end bars the
   row. */
static void row_judge(struct engine *engine, const struct publication *publication, const struct item *row,
                      struct stored_versions held, const struct stored_version *current, bool on_purpose,
                      struct item_verdict *verdict) {
    struct item stored;
    if (!item_at(engine, current->cursor, &stored) || correction_made_ms(stored.text) == 0 || correction_made_ms(row->text) != 0)
        return;
    if (is_namesake(row, &stored)) {
        *verdict = (struct item_verdict){
            .err = ERR_DENIED,
            .rule = "person.corrected",
            .reason = "the record with this name and date of birth was corrected to others, and this row would replace it. Correct "
                      "the row; publish a namesake as STIX, with an id of its own"};
        return;
    }
    if (on_purpose) return;
    if (value_corrected(row, &stored)) {
        *verdict = ITEMS_REPLACED;
        return;
    }
    const bool unchanged = uncorrected_find(engine, held, current, &stored)
                               ? novelty_of(&stored, row, CONTROL_ITEM_GENERATED, publication->valid_for_ms != 0) != NOVELTY_CONTENT
                               : overruled(engine, row, CONTROL_ITEM_GENERATED, true);
    if (unchanged) *verdict = ITEMS_REPLACED;
}

/* --- the file from before a stricter label --- */

/* The weaker form leaves the store when another object of its block is recalled. The register still has it. */
static bool label_was_raised(struct engine *engine, const struct item *item, struct stored_versions stored,
                             const struct stored_version *current) {
    if (current->version.modified_ms != item->modified_ms || current->version.tlp <= item->tlp) return false;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (each->version.modified_ms == item->modified_ms && each->version.tlp == item->tlp && holders_own(engine, each))
            return true;
    return register_open(engine) != OK || register_has_version(engine, item, current->version.written_ms);
}

/* Was the version sealed to a partner among `agencies`? Two labels are at odds only for a reader that gets both. */
static bool went_to_any(struct engine *engine, const struct stored_version *version, const struct buf *agencies) {
    const struct sent_readers *readers = &address_of(engine, version->node_id, version->seq)->readers;
    for (size_t at = 0; at < agencies->size; at += AGENCY_ID_BYTES)
        if (memcmp(agencies->data + at, engine->agency_id, AGENCY_ID_BYTES) != 0 &&
            sent_to_agency(engine, readers, agencies->data + at))
            return true;
    return false;
}

bool outdated_relabelled(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags) {
    uint8_t author[AGENCY_ID_BYTES];
    const bool generated = flags & CONTROL_ITEM_GENERATED; /* each list's version is meant for its own recipients */
    if (publisher_of(engine)->hit_count < 2) return false;
    kept_author(author, engine, item);
    const struct stored_version *current = stored_current(stored_versions(engine, item->id), author);
    if (!current || current->version.tlp == item->tlp) return false;
    if (!generated) return current->version.modified_ms == item->modified_ms;
    if (flags & CONTROL_ITEM_AGAIN) return true;
    return current->version.tlp < item->tlp && !list_set(publication->list) && went_to_any(engine, current, &publication->agencies);
}

/* Null: this node has no version of the item's object that counts. */
static const struct stored_version *current_find(struct engine *engine, const struct item *item, struct stored_versions *stored) {
    uint8_t author[AGENCY_ID_BYTES];
    if (publisher_of(engine)->hit_count == 0) return NULL;
    kept_author(author, engine, item);
    *stored = stored_versions(engine, item->id);
    return stored_current(*stored, author);
}

bool outdated_value(struct engine *engine, const struct sender *sender, const struct item *item, unsigned flags,
                    struct buf *right) {
    uint8_t author[AGENCY_ID_BYTES];
    struct item stored;
    if (!(flags & CONTROL_ITEM_GENERATED) || versions_none(engine, item->id) || correction_made_ms(item->text) != 0) return false;
    kept_author(author, engine, item);
    const struct stored_version *current = stored_current(stored_versions(engine, item->id), author);
    if (!current || !item_at(engine, current->cursor, &stored) || !value_corrected(item, &stored)) return false;
    if (sender_replaces(sender, &stored)) observable_text(right, stored.observables[0]);
    return right->size > 0 && !right->failed;
}

bool outdated_anew(struct engine *engine, const struct publication *publication, const struct item *row, unsigned flags,
                   struct buf *out) {
    uint8_t space[UUID_BYTES], uuid[UUID_BYTES];
    char id[ITEM_ID_BYTES_MAX + 1], uuid_chars[UUID_CHARS + 1];
    const uint8_t *at = memmem(row->text.data, row->text.size, row->id.data, row->id.size);
    /* An edition ends every id that its input lacks. */
    if (list_set(publication->list) || !at || !uuid_parse(space, stixid_uuid(row->id))) return false;
    uuid_v5(uuid, space, bytes_of_text("anew"));
    uuid_text(uuid_chars, uuid);
    snprintf(id, sizeof id, "%.*s%s", (int)(row->id.size - UUID_CHARS), (const char *)row->id.data, uuid_chars);
    struct item anew = *row;
    anew.id = bytes_of_text(id);
    if (!(flags & CONTROL_ITEM_AGAIN) && !stored_current(stored_versions(engine, anew.id), engine->agency_id)) return false;
    SCOPED struct buf text = {0};
    buf_put(&text, row->text);
    if (!text.failed) memcpy(text.data + (at - row->text.data), id, anew.id.size);
    anew.text = bytes_of_buf(&text);
    const bool made = !text.failed && item_encode(out, &anew) == OK;
    if (text.failed || out->failed) engine_fail(engine, "out of memory for a publication");
    return made;
}

void outdated_note(struct engine *engine, const struct item *item, unsigned flags) {
    const bool row = flags & CONTROL_ITEM_GENERATED;
    struct stored_versions stored;
    struct item before;
    const struct stored_version *current = current_find(engine, item, &stored);
    if (current || (flags & CONTROL_ITEM_AGAIN)) overruled_lift(engine, item, flags);
    if (current && item_at(engine, current->cursor, &before)) overruled_note(engine, &before, item, row);
}

void outdated_judge(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                    struct item_verdict *verdict) {
    const bool on_purpose = flags & CONTROL_ITEM_AGAIN;
    const bool row = flags & CONTROL_ITEM_GENERATED;
    struct stored_versions stored;
    struct item corrected;
    const struct stored_version *current = current_find(engine, item, &stored);
    if (current && row) {
        row_judge(engine, publication, item, stored, current, on_purpose, verdict);
        return;
    }
    if (on_purpose) return;
    if (current && (flags & CONTROL_ITEM_CONVERTED) && item_at(engine, current->cursor, &corrected) &&
        novelty_predates(item, flags, &corrected) && correction_made_ms(item->text) == 0) {
        *verdict = ITEMS_REPLACED;
        return;
    }
    /* What this node has published in this form is known, and later_judge decides about further recipients. */
    if (!row && (publisher_of(engine)->same.size > 0 || (current && list_set(publication->list)))) return;
    if (current ? label_was_raised(engine, item, stored, current) : overruled(engine, item, flags, false))
        *verdict = ITEMS_REPLACED;
    else if (!current && overruled_entry(engine, item, flags)) /* as when its event was private for a while */
        *verdict = ITEMS_RECALLED;
}

/* --- the entry that was recalled --- */

/* When the original of a copy last changed. The copy has MISP's whole seconds, so it is dated after a correction that says the
   same. */
static bool original_ms(struct engine *engine, const struct item *item, uint64_t *out) {
    struct object_view original;
    if (list_set(kept_list(item)) || !originals_find(engine, item->id, &original)) return false;
    *out = original.item.modified_ms;
    return misp_archive_has(&original.item) && !originals_outdated(&original.item, item);
}

/* An end that names no content was not made for the entry's sake: it belongs to a narrowing, a correction or a group's end. And
   earlier releases have brought recalled entries back, whose later versions must not be held up. */
static bool entry_ended(struct engine *engine, const struct item *item, unsigned flags) {
    uint8_t author[AGENCY_ID_BYTES];
    uint64_t entry_ms;
    bool ended = false;
    if (flags & CONTROL_ITEM_GENERATED) return false;
    kept_author(author, engine, item);
    const struct object_name name = {author, item->id};
    if (ends_of(engine, name).count == 0) return false;
    if (!(flags & CONTROL_ITEM_CONVERTED ? novelty_entry_ms(item, flags, &entry_ms) : original_ms(engine, item, &entry_ms)))
        return false;
    const struct ends ends = ends_of(engine, name);
    for (const struct end *end = ends.list; end < ends.list + ends.count; end++)
        ended |= end->said > END_SAID_NOTHING && end->modified_ms >= MAX(entry_ms, 1) && standing_in_force(ends, end);
    return ended && !stored_current(stored_versions(engine, item->id), author);
}

bool outdated_ended(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags) {
    const bool row = flags & CONTROL_ITEM_GENERATED;
    if (!ends_bar(engine, item, row) && !relatives_barred(engine, publication->list, item, row))
        return entry_ended(engine, item, flags);
    /* The recall of a wrong row bars that row, and not its correction. */
    return !row || correction_made_ms(item->text) == 0 || ends_bar(engine, item, false);
}

/* --- a correction in a new setting --- */

/* The date under which the corrected version follows the input; 0: the input is older, or has nothing new for it. A row has no
   date of its own. An event with the old timestamp has only been given another label, which keeps the date as with STIX. */
static uint64_t carried_ms(const struct item *corrected, const struct item *input, unsigned flags) {
    const uint64_t next_ms = MAX(input->modified_ms, corrected->modified_ms + 1);
    if (flags & CONTROL_ITEM_GENERATED)
        return input->tlp >= corrected->tlp || !bytes_equal(input->marks, corrected->marks) ? next_ms : 0;
    if (!novelty_predates(input, flags, corrected)) return 0;
    const uint64_t event_ms = novelty_event_ms(corrected);
    if (input->modified_ms > event_ms) return next_ms;
    struct item relabelled = *corrected;
    relabelled.tlp = input->tlp;
    relabelled.marks = input->marks;
    const bool same_event = input->modified_ms == event_ms && !correction_is(corrected->text);
    return same_event || later_restricts(corrected, &relabelled) ? corrected->modified_ms : 0;
}

static bool some_lack(struct engine *engine, const struct publication *publication, struct stored_versions stored) {
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES) {
        const uint8_t *id = publication->agencies.data + at;
        if (memcmp(id, engine->agency_id, AGENCY_ID_BYTES) != 0 && !holders_version_at(engine, stored, id)) return true;
    }
    return false;
}

static void description_note(void *differs, struct bytes property, struct bytes before, struct bytes after) {
    (void)before;
    (void)after;
    *(bool *)differs |= bytes_equal_text(property, "description");
}

static void description_take(void *text, struct bytes property, struct bytes before, struct bytes after) {
    struct buf *carried = text, changed = {0};
    (void)before;
    if (!bytes_equal_text(property, "description")) return;
    changed.failed |= !correction_member_set(&changed, bytes_of_buf(carried), "description", after);
    buf_free(carried);
    *carried = changed;
}

/* The corrected version may have the description of another list, which was for that list's readers. So a row keeps its own,
   unless that is the one that was corrected. Views end. */
static void description_carry(struct engine *engine, struct stored_versions stored, const struct stored_version *current,
                              const struct item *row, struct buf *text) {
    struct item wrong;
    SCOPED struct buf before = {0};
    bool differs = true;
    if (uncorrected_find(engine, stored, current, &wrong)) {
        differs = false;
        differs |= !correction_changes(wrong.text, row->text, description_note, &differs);
    }
    if (!differs || (correction_changed(bytes_of_buf(text), "description") && jsonpick_exists(row->text, "description"))) return;
    buf_put(&before, bytes_of_buf(text));
    if (before.failed || !correction_changes(bytes_of_buf(&before), row->text, description_take, text)) text->failed = true;
}

bool outdated_carry(struct engine *engine, const struct publication *publication, const struct item *input, unsigned flags,
                    struct buf *out) {
    const bool row = flags & CONTROL_ITEM_GENERATED;
    uint8_t author[AGENCY_ID_BYTES];
    struct item corrected;
    SCOPED struct buf text = {0};
    if (!row && !(flags & CONTROL_ITEM_CONVERTED)) return false;
    kept_author(author, engine, input);
    const struct stored_versions stored = stored_versions(engine, input->id);
    const struct stored_version *current = stored_current(stored, author);
    if (!current || !item_at(engine, current->cursor, &corrected) || correction_made_ms(corrected.text) == 0) return false;
    const uint64_t modified_ms = carried_ms(&corrected, input, flags);
    if (modified_ms == 0) return false;
    bool written = correction_carry(&text, corrected.text, input->text, modified_ms);
    if (written && row) description_carry(engine, stored, current, input, &text);
    const bool lacked = row && some_lack(engine, publication, stored);
    written = written && !text.failed && item_at(engine, current->cursor, &corrected);
    struct item carried = corrected;
    carried.modified_ms = modified_ms;
    carried.text = bytes_of_buf(&text);
    carried.tlp = row ? tlp_stricter(input->tlp, corrected.tlp) : input->tlp;
    carried.marks = input->marks;
    /* A source that still has the label from before the correction must not lower it again. */
    if (written && input->tlp < corrected.tlp && correction_changed(corrected.text, "object_marking_refs"))
        carried.tlp = corrected.tlp;
    /* A correction itself, with its reason, goes only to those who had the wrong version. */
    const bool news =
        written && (lacked || novelty_of(&corrected, &carried, flags, false) != NOVELTY_NONE || !correction_is(corrected.text));
    const bool made = news && item_encode(out, &carried) == OK;
    if (text.failed || out->failed) engine_fail(engine, "out of memory for a publication");
    return made;
}

/* --- a revocation that a correction has overtaken --- */

bool outdated_revokes(struct engine *engine, const struct sender *sender, const struct item *item, uint64_t *upto_ms) {
    uint8_t author[AGENCY_ID_BYTES];
    struct item stored;
    if (!item->revoked) return false;
    kept_author(author, engine, item);
    const struct stored_versions held = stored_versions(engine, item->id);
    const struct stored_version *current = stored_current(held, author);
    if (held.err != OK || !current || current->version.modified_ms <= item->modified_ms) return false;
    for (const struct stored_version *each = held.list; each < held.list + held.count; each++) {
        if (each->version.passed_on || memcmp(each->author, author, AGENCY_ID_BYTES) != 0) continue;
        if (!item_at(engine, each->cursor, &stored) || !sender_replaces(sender, &stored)) return false;
        if (stored.modified_ms >= item->modified_ms && !correction_is(stored.text)) return false;
    }
    const uint64_t last_ms = current->version.modified_ms;
    if (ends_bar(engine, item, false)) return false; /* the revocation itself may have been replaced */
    *upto_ms = last_ms;
    return true;
}
