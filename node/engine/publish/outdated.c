#include "node/engine/publish/outdated.h"

#include "node/engine/objects/held.h"
#include "node/engine/objects/holders.h"
#include "node/engine/policy/kept.h"
#include "node/engine/publish/sender.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/stix/correction.h"

#include <string.h>

static bool item_at(struct engine *engine, uint64_t cursor, struct item *out) {
    struct page_head head;
    struct bytes encoded;
    return store_item(engine->store, cursor, &head, out, &encoded) == OK;
}

static bool is_correction(const struct item *item) {
    uint8_t room[CORRECTION_REASON_BYTES_MAX];
    return correction_reason(item->text, room).size > 0;
}

/* --- a row that still has the wrong data --- */

struct undoing {
    struct bytes correction; /* its text */
    struct bytes field;
    bool corrected; /* the row differs in a field that the correction has changed */
    bool identity;  /* it differs in a person's name or date of birth */
};

static void field_corrected(void *context, struct bytes field, struct bytes before, struct bytes after) {
    struct undoing *undoing = context;
    (void)before;
    (void)after;
    undoing->corrected |= bytes_equal(field, undoing->field);
}

static void field_differs(void *context, struct bytes field, struct bytes before, struct bytes after) {
    struct undoing *undoing = context;
    (void)before;
    (void)after;
    undoing->field = field;
    undoing->identity |= bytes_equal_text(field, "name") || bytes_equal_text(field, "date_of_birth");
    (void)correction_fields_said(undoing->correction, field_corrected, undoing);
}

static void row_judge(const struct item *row, const struct item *correction, bool on_purpose, struct item_verdict *verdict) {
    struct undoing undoing = {.correction = correction->text};
    if (!correction_fields(correction->text, row->text, field_differs, &undoing)) return;
    /* The id of a table's person follows from the name and the date of birth. Once these are corrected, the record is another
       person's. A namesake's row would take its place, and with it the alerts that name the id. */
    if (undoing.identity && bytes_equal_text(row->type, "identity"))
        *verdict = (struct item_verdict){
            .err = ERR_DENIED,
            .rule = "person.corrected",
            .reason = "the record with this name and date of birth was corrected to others, and this row would replace it. Correct "
                      "the row; publish a namesake as STIX, with an id of its own"};
    else if (!undoing.corrected || on_purpose)
        return;
    else if (row->tlp > correction->tlp || !bytes_equal(row->marks, correction->marks))
        *verdict = (struct item_verdict){
            .err = ERR_DENIED,
            .rule = "corrected",
            .reason = "it was corrected, and this input has the earlier data under other terms. Correct the input, recall the "
                      "object, or give its id to --again"};
    else
        *verdict = ITEMS_REPLACED;
}

/* --- the file from before a stricter label --- */

static bool label_was_raised(const struct engine *engine, const struct item *item, struct held_versions held,
                             const struct held_version *current) {
    if (current->version.modified_ms != item->modified_ms || current->version.tlp <= item->tlp) return false;
    for (const struct held_version *each = held.list; each < held.list + held.count; each++)
        if (each->version.modified_ms == item->modified_ms && each->version.tlp == item->tlp && holders_own(engine, each))
            return true;
    return false;
}

void outdated_judge(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                    struct item_verdict *verdict) {
    uint8_t author[AGENCY_ID_BYTES];
    struct item stored;
    const bool on_purpose = (flags & CONTROL_ITEM_AGAIN) || publication->lint; /* a lint ignores what was published */
    if (publisher_of(engine)->hit_count == 0) return;
    kept_author(author, engine, item);
    const struct held_versions held = held_versions(engine, item->id);
    const struct held_version *current = held_current(held, author);
    if (!current) return;
    if (flags & CONTROL_ITEM_GENERATED) {
        if (item_at(engine, current->cursor, &stored) && is_correction(&stored)) row_judge(item, &stored, on_purpose, verdict);
        return;
    }
    /* What this node has published in this form is known, and successor_judge decides about further recipients. */
    if (on_purpose || publisher_of(engine)->same.size > 0 || list_set(publication->list)) return;
    if (label_was_raised(engine, item, held, current)) *verdict = ITEMS_REPLACED;
}

/* --- a revocation that a correction has overtaken --- */

bool outdated_revokes(struct engine *engine, const struct sender *sender, const struct item *item, uint64_t *upto_ms) {
    uint8_t author[AGENCY_ID_BYTES];
    struct item stored;
    if (!item->revoked) return false;
    kept_author(author, engine, item);
    const struct held_versions held = held_versions(engine, item->id);
    const struct held_version *current = held_current(held, author);
    if (held.err != OK || !current || current->version.modified_ms <= item->modified_ms) return false;
    for (const struct held_version *each = held.list; each < held.list + held.count; each++) {
        if (each->version.passed_on || memcmp(each->author, author, AGENCY_ID_BYTES) != 0) continue;
        if (!item_at(engine, each->cursor, &stored) || !sender_replaces(sender, &stored)) return false;
        if (stored.modified_ms >= item->modified_ms && !is_correction(&stored)) return false;
    }
    const uint64_t last_ms = current->version.modified_ms;
    if (ends_bar(engine, item, false)) return false; /* the revocation itself may have been replaced */
    *upto_ms = last_ms;
    return true;
}
