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

/* The fields in which a row differs from a stored version. */
struct differing {
    struct buf names; /* packed texts */
    bool some, all;   /* of the fields that were then visited with field_look */
};

static void field_note(void *context, struct bytes field, struct bytes before, struct bytes after) {
    (void)before;
    (void)after;
    pack_write_str(&((struct differing *)context)->names, field);
}

static bool differs_in(const struct differing *differing, struct bytes field) {
    struct pack_reader names = pack_reader_of(bytes_of_buf(&differing->names));
    while (!differing->names.failed && names.cursor.left > 0)
        if (bytes_equal(pack_read_str(&names), field)) return true;
    return false;
}

static void field_look(void *context, struct bytes field, struct bytes before, struct bytes after) {
    struct differing *differing = context;
    const bool differs = differs_in(differing, field);
    (void)before;
    (void)after;
    differing->some |= differs;
    differing->all &= differs;
}

/* The id of a table's person follows from the name and the date of birth. Once these are corrected, the record is another person's.
   A namesake's row would take its place, and with it the alerts that name the id. */
static bool is_namesake(const struct item *row, const struct item *correction) {
    struct differing differing = {0};
    if (!bytes_equal_text(row->type, "identity")) return false;
    (void)correction_fields(correction->text, row->text, field_note, &differing);
    const bool other = differs_in(&differing, bytes_of_text("name")) || differs_in(&differing, bytes_of_text("date_of_birth"));
    buf_free(&differing.names);
    return other;
}

/* Has the row a value that was corrected? `wrong` is the text from before the corrections. If that is empty, any value that the last
   correction does not have may be the wrong one. */
static bool has_wrong_data(const struct item *row, const struct item *correction, struct bytes wrong) {
    struct differing differing = {.all = true};
    (void)correction_fields(wrong.size > 0 ? wrong : correction->text, row->text, field_note, &differing);
    if (wrong.size > 0)
        (void)correction_fields(wrong, correction->text, field_look, &differing);
    else
        (void)correction_fields_said(correction->text, field_look, &differing);
    buf_free(&differing.names);
    return wrong.size > 0 ? !differing.all : differing.some;
}

/* Appends the text of the last version before `current` that is no correction, if one is stored. */
static void uncorrected_put(struct engine *engine, struct held_versions held, const struct held_version *current, struct buf *out) {
    struct item stored;
    for (size_t i = (size_t)(current - held.list); i-- > 0 && out->size == 0;)
        if (holders_own(engine, &held.list[i]) && item_at(engine, held.list[i].cursor, &stored) && !is_correction(&stored))
            buf_put(out, stored.text);
}

static void row_judge(const struct item *row, const struct item *correction, struct bytes wrong, bool on_purpose,
                      struct item_verdict *verdict) {
    if (is_namesake(row, correction))
        *verdict = (struct item_verdict){
            .err = ERR_DENIED,
            .rule = "person.corrected",
            .reason = "the record with this name and date of birth was corrected to others, and this row would replace it. Correct "
                      "the row; publish a namesake as STIX, with an id of its own"};
    else if (on_purpose || !has_wrong_data(row, correction, wrong))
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
        struct buf wrong = {0};
        if (!item_at(engine, current->cursor, &stored) || !is_correction(&stored)) return;
        uncorrected_put(engine, held, current, &wrong);
        if (item_at(engine, current->cursor, &stored)) row_judge(item, &stored, bytes_of_buf(&wrong), on_purpose, verdict);
        buf_free(&wrong);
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
