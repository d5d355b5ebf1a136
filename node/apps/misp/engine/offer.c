#include "node/apps/misp/engine/offer.h"

#include "crypto/units.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/export/export.h"
#include "node/export/misp_tags.h"
#include "node/formats/misp/misp_stored.h"
#include "node/formats/misp/misp_uuid.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"
#include "node/engine/base/policy/reading_facts.h"
#include "node/engine/holdings/objects/guest_objects.h"

#include <stdlib.h>
#include <string.h>

/* the most objects in one MISP event that is made from a publication, or from the single objects of a day */
#define RUN_OBJECTS 1000
#define NAMINGS     4093

struct offer_naming {
    uint64_t cursor;
    bool usable; /* offer_report */
    enum tlp tlp;
    uint8_t author[AGENCY_ID_BYTES];
    uint8_t marks[HASH_BYTES]; /* their hash; zeros: none */
};

struct offer *offer_new(void) {
    struct offer *offer = calloc(1, sizeof *offer);
    if (!offer) return NULL;
    offer->back_reader = misp_back_new();
    offer->facts_reader = web_facts_new();
    if (offer->back_reader && offer->facts_reader) return offer;
    offer_free(offer);
    return NULL;
}

void offer_free(struct offer *offer) {
    if (!offer) return;
    misp_back_free(offer->back_reader);
    web_facts_free(offer->facts_reader);
    buf_free(&offer->object.copy);
    buf_free(&offer->other.copy);
    buf_free(&offer->value);
    free(offer->namings);
    found_free(&offer->naming);
    free(offer);
}

void offer_begin(struct offer *offer, struct engine *engine, const struct misp_view *view) {
    offer->engine = engine;
    offer->view = view;
    offer->report.cursor = offer->shown = 0;
    free(offer->namings);
    offer->namings = NULL;
    verdict_reader_at(&offer->reader, engine, POLICY_LIST, view->reads, &view->scope);
    sight_open(&offer->sight, engine, POLICY_LIST, view->selection.labels, &view->scope);
}

/* --- what is shown --- */

static bool object_load(struct engine *engine, struct offer_object *out, uint64_t cursor) {
    const enum err err = object_copy_at(engine, &out->view, &out->copy, cursor);
    if (err == ERR_MEMORY) engine_fail(engine, "out of memory for an object of the MISP feed");
    return err == OK;
}

bool offer_load(struct offer *offer, uint64_t cursor) {
    offer->shown = 0;
    return object_load(offer->engine, &offer->object, cursor);
}

bool offer_next(struct offer *offer, struct walk *walk) {
    offer->shown = 0;
    return walk_next(walk, &offer->object.view);
}

static bool object_timed(const struct misp_view *view, const struct object_view *object) {
    struct marks marks;
    if (view->selection.own || view->selection.asked || object->via) return true;
    if (object->item.marks.size == 0 || marks_decode(&marks, object->item.marks) != OK) return false;
    return marks.group.size > 0 || reading_facts_needed(&marks) || marks.iep.start_ms != 0 || marks.iep.end_ms != 0;
}

bool offer_back_read(struct offer *offer) {
    const struct item *item = &offer->object.view.item;
    const struct misp_back *back = misp_back_read(offer->back_reader, item);
    offer->back = back && uuid_valid(stixid_uuid(item->id)) ? back : NULL;
    return back && bytes_equal(back->stix_id, item->id) && bytes_equal(back->stix_type, item->type);
}

bool offer_shown(struct offer *offer) {
    const struct misp_view *view = offer->view;
    const struct object_view *object = &offer->object.view;
    struct web_facts facts;
    const bool valued = export_carries_values(object->item.type);
    if (object->item.revoked || (!valued && !misp_back_context(object->item.type))) return false;
    offer->timed = offer->timed || object_timed(view, object);
    if (!sight_allows(&offer->sight, object) || !selection_matches(&view->selection, &offer->sight, object)) return false;
    if (misp_back_stored_file(&object->item) && originals_owner(offer->engine, object, true) != 0)
        return false; /* see offer_file */
    /* The text must be a JSON object with the item's id and type. The first reading can tell that, and spares a second one. */
    if (!valued) return offer_back_read(offer) && offer->back;
    return offer_back_read(offer) || web_facts_read(offer->facts_reader, &object->item, &facts) == OK;
}

bool offer_shown_at(struct offer *offer, uint64_t cursor) {
    if (offer->shown != cursor && offer_load(offer, cursor) && offer_shown(offer)) offer->shown = cursor;
    return offer->shown == cursor && cursor != 0;
}

bool offer_report(struct offer *offer, uint64_t cursor) {
    const struct object_view *report = &offer->other.view;
    if (offer->report.cursor == cursor) return offer->report.usable;
    offer->report.cursor = cursor;
    offer->report.usable = object_load(offer->engine, &offer->other, cursor) && bytes_equal_text(report->item.type, "report") &&
                           !report->item.revoked && sight_shows(&offer->sight, report);
    return offer->report.usable;
}

size_t offer_count(const struct offer *offer) { return offer->back ? 1 : offer->object.view.item.observable_count; }

bool offer_wanted(const struct offer *offer, size_t index) {
    const struct item *item = &offer->object.view.item;
    const unsigned kinds = offer->view->kinds;
    if (!offer->back) return (!kinds || (kinds >> item->observables[index].kind & 1)) && !observable_doubles(item, index);
    for (size_t i = 0; i < item->observable_count; i++)
        if (kinds >> item->observables[i].kind & 1) return true;
    return !kinds;
}

struct misp_written offer_attribute(struct offer *offer, size_t index) {
    const struct item *item = &offer->object.view.item;
    struct misp_written attribute = {.item = item, .tlp = item->tlp, .back = offer->back};
    misp_written_value(&attribute, index, &offer->value);
    if (offer->value.failed) engine_fail(offer->engine, "out of memory for a value of the MISP feed");
    return attribute;
}

static bool content_find(void *context, struct bytes id, struct item *out) {
    struct offer *offer = context;
    struct object_view view;
    if (object_view_newest(offer->engine, &view, id, offer->object.view.author) != OK || !sight_allows(&offer->sight, &view))
        return false;
    *out = view.item;
    return true;
}

struct bytes offer_file(struct offer *offer, struct file_content *file) {
    const bool whole = offer->back && offer->back->file.size > 0 && misp_stored_file(content_find, offer, offer->back->file, file);
    return whole ? bytes_of_buf(&file->content) : bytes_of(NULL, 0);
}

uint64_t offer_judge(struct offer *offer) {
    const struct object_view *object = &offer->object.view;
    uint64_t next_ms;
    memset(offer->reasons, VERDICT_UNREPORTED, object->item.observable_count);
    offer->strongest = verdict_of_report(&offer->reader, object, offer->reasons, &next_ms);
    return (next_ms + 999) / 1000;
}

bool offer_to_ids(const struct offer *offer, size_t index) {
    if (!offer->back) return verdict_word_of(offer->reasons[index]) == VERDICT_BLOCK;
    if (offer->strongest == VERDICT_REPORTED) return true;
    /* MISP makes a rule of each half of domain|ip, and puts any name into its zones. */
    const struct item *item = &offer->object.view.item;
    for (size_t i = 0; i < item->observable_count; i++) {
        const enum verdict_reason reason = (enum verdict_reason)offer->reasons[i];
        if (reason == VERDICT_UNBLOCKABLE && item->observables[i].kind == OBSERVABLE_DOMAIN) return false;
        if (reason != VERDICT_MENTIONED && !misp_keeps_to_ids(reason)) return false;
    }
    return misp_keeps_to_ids(offer->strongest);
}

bool offer_blocks(const struct offer *offer, size_t index, size_t value) {
    return (offer->back || value == index) && verdict_word_of(offer->reasons[value]) == VERDICT_BLOCK &&
           !observable_doubles(&offer->object.view.item, value);
}

unsigned offer_blocked_kinds(const struct offer *offer, size_t index) {
    const struct item *item = &offer->object.view.item;
    unsigned kinds = 0;
    for (size_t i = offer->back ? 0 : index; i < (offer->back ? item->observable_count : index + 1); i++)
        if (offer_blocks(offer, index, i)) kinds |= 1u << item->observables[i].kind;
    return kinds;
}

bool offer_never_blocked(const struct offer *offer, size_t index) {
    const struct item *item = &offer->object.view.item;
    for (size_t i = 0; i < item->observable_count; i++)
        if ((offer->back || i == index) && neverblock_explain(offer->engine, item->observables[i]).word == LISTS_STOPPED)
            return true;
    return false;
}

/* --- where it belongs --- */

static struct bytes group_of(const struct item *item) {
    struct marks marks;
    return item->marks.size > 0 && marks_decode(&marks, item->marks) == OK ? marks.group : bytes_of(NULL, 0);
}

static struct bytes author_name(const struct offer *offer) {
    return bytes_of_text(engine_agency_name(offer->engine, offer->object.view.author));
}

/* The first version of a stored object: its cursor, and the header of its page, which gives its place in the publisher's log. */
struct origin {
    uint64_t cursor;
    struct page_head head;
};

static struct origin first_version(struct offer *offer) {
    const struct object_view *object = &offer->object.view;
    struct walk walk = {.engine = offer->engine, .depth = WALK_OBJECTS, .before = object->cursor};
    struct origin first = {object->cursor, object->head};
    struct object_view other;
    const uint8_t *guest = scope_guest(&offer->view->scope);
    if (versions_single(offer->engine, &object->item)) return first;
    walk_find(&walk, found_id(object->item.id));
    while (first.cursor == object->cursor && walk_next(&walk, &other))
        if (bytes_equal(other.item.id, object->item.id) && memcmp(other.author, object->author, AGENCY_ID_BYTES) == 0 &&
            other.item.tlp == object->item.tlp && bytes_equal(group_of(&other.item), group_of(&object->item)) &&
            (!guest || guest_has(offer->engine, guest, item_place_of(&other.head, other.cursor))))
            first = (struct origin){other.cursor, other.head};
    walk_leave(&walk);
    return first;
}

static void marks_hash(uint8_t out[static HASH_BYTES], const struct item *item) {
    memset(out, 0, HASH_BYTES);
    if (item->marks.size > 0) hash_of(out, "comity-misp-marks", item->marks, bytes_of(NULL, 0));
}

static struct offer_naming naming_at(struct offer *offer, uint64_t cursor) {
    const struct object_view *report = &offer->other.view;
    if (!offer->namings) offer->namings = calloc(NAMINGS, sizeof *offer->namings);
    struct offer_naming *kept = offer->namings ? &offer->namings[cursor % NAMINGS] : NULL;
    if (kept && kept->cursor == cursor) return *kept;
    struct offer_naming naming = {.cursor = cursor, .usable = offer_report(offer, cursor)};
    if (naming.usable) {
        naming.tlp = report->item.tlp;
        memcpy(naming.author, report->author, AGENCY_ID_BYTES);
        marks_hash(naming.marks, &report->item);
    }
    if (kept) *kept = naming;
    return naming;
}

/* Returns the cursor of the first STIX report after the cursor `after` that is by the same author and names the object; 0: none.
   The report's title is shown with the object's attributes, so the report's markings must be no stricter than the object's. */
static uint64_t report_find(struct offer *offer, uint64_t after) {
    static const uint8_t unmarked[HASH_BYTES];
    const struct object_view *object = &offer->object.view;
    const struct found *found = &offer->naming;
    uint8_t marks[HASH_BYTES];
    uint64_t report = 0;
    if (found->count > 0) marks_hash(marks, &object->item);
    for (size_t i = 0; report == 0 && i < found->count; i++) {
        if (found->cursors[i] <= after) continue;
        const struct offer_naming naming = naming_at(offer, found->cursors[i]);
        if (naming.usable && memcmp(naming.author, object->author, AGENCY_ID_BYTES) == 0 && naming.tlp <= object->item.tlp &&
            (memcmp(naming.marks, unmarked, HASH_BYTES) == 0 || memcmp(naming.marks, marks, HASH_BYTES) == 0))
            report = naming.cursor;
    }
    return report != 0 && offer_report(offer, report) ? report : 0;
}

/* For an object that is put into a generated MISP event: appends to `name` the bytes that distinguish this event from other events
   of the same author, label and group. Returns the kind of the event: one for a publication, or one for a day's single objects. */
static enum misp_event_kind run_name(struct offer *offer, const struct origin *first, struct buf *name) {
    const struct page_head *head = &first->head;
    uint64_t block_cursor;
    uint32_t items;
    const bool alone = store_block(offer->engine->store, head->node_id, head->seq, &block_cursor, &items) && items == 1;
    const uint8_t *guest = scope_guest(&offer->view->scope);
    /* Where a run ends would tell a guest, too, how many blocks or objects there are that it does not get. */
    const uint64_t run = guest ? UINT64_MAX : RUN_OBJECTS;
    if (guest) buf_put_raw(name, guest, AGENCY_ID_BYTES);
    buf_put_raw(name, head->node_id, NODE_ID_BYTES);
    buf_put_u64(name, alone ? head->seq / run : head->seq);
    buf_put_u64(name, alone ? head->arrived_ms / 1000 / DAY_SECONDS : (head->item_first + first->cursor - head->cursor) / run);
    return alone ? MISP_EVENT_DAY : MISP_EVENT_PUBLICATION;
}

/* `first` is needed only if `out` has no report. */
static void made_place(struct offer *offer, const struct origin *first, struct offer_place *out) {
    const struct object_view *object = &offer->object.view;
    SCOPED struct buf name = {0};
    if (out->report) buf_put(&name, offer->other.view.item.id);
    out->event.kind = out->report ? MISP_EVENT_REPORT : run_name(offer, first, &name);
    buf_put(&name, group_of(&object->item));
    buf_put_u8(&name, (uint8_t)object->item.tlp);
    buf_put_u8(&name, (uint8_t)out->event.kind);
    if (name.failed) engine_fail(offer->engine, "out of memory for an event of the MISP feed");
    misp_made_bytes(out->event.uuid, "event of the feed", bytes_of(object->author, AGENCY_ID_BYTES), bytes_of_buf(&name));
}

/* Picks the UUID of the feed's event for an object that was published from a MISP event. The first author to use an event UUID
   keeps it, and other authors get a derived one, so nobody can add attributes to another author's event by naming its UUID. */
static void original_place(const struct offer *offer, const struct misp_catalogue *catalogue, struct misp_head *out) {
    uint8_t renamed[UUID_BYTES];
    out->kind = MISP_EVENT_ORIGINAL;
    (void)uuid_parse(out->uuid, offer->back->event_uuid); /* cannot fail: misp_back_read has validated the UUID */
    misp_made_bytes(renamed, "event of another author", author_name(offer), offer->back->event_uuid);
    const struct misp_head *keeper = catalogue_event(catalogue, out->uuid), *earlier = catalogue_event(catalogue, renamed);
    out->renamed =
        (earlier && earlier->renamed) || (keeper && (keeper->kind != MISP_EVENT_ORIGINAL || keeper->renamed || keeper->part > 0 ||
                                                     memcmp(keeper->author, out->author, AGENCY_ID_BYTES) != 0));
    if (out->renamed) memcpy(out->uuid, renamed, UUID_BYTES);
}

void offer_place_released(const struct offer *offer, struct misp_head *out) {
    const struct object_view *object = &offer->object.view;
    *out = (struct misp_head){.kind = MISP_EVENT_RELEASED, .arrived_s = object->head.arrived_ms / 1000, .tlp = object->item.tlp};
    memcpy(out->author, object->author, AGENCY_ID_BYTES);
    misp_made_bytes(out->uuid, "event", author_name(offer), bytes_of_text(misp_label_tag(object->item.tlp)));
}

void offer_place(struct offer *offer, const struct misp_catalogue *catalogue, struct offer_place *out) {
    const struct object_view *object = &offer->object.view;
    const struct origin first = first_version(offer);
    *out =
        (struct offer_place){.first = first.cursor, .event = {.arrived_s = first.head.arrived_ms / 1000, .tlp = object->item.tlp}};
    memcpy(out->event.author, object->author, AGENCY_ID_BYTES);
    if (offer->back) {
        original_place(offer, catalogue, &out->event);
    } else if (first.cursor < catalogues_released_end(offer->engine, offer->view)) {
        offer_place_released(offer, &out->event);
    } else {
        found_free(&offer->naming);
        if (found_add(&offer->naming, offer->engine, (struct observable){OBSERVABLE_TEXT, object->item.id}) == OK)
            out->report = report_find(offer, 0);
        made_place(offer, &first, out);
    }
    out->event.grouped_ever = group_of(&object->item).size > 0;
}

bool offer_place_next(struct offer *offer, struct offer_place *place) {
    if (place->report == 0 || ++place->passed == OFFER_REPORTS_MAX) return false;
    place->report = report_find(offer, place->report);
    if (place->report == 0) return false;
    place->event.arrived_s = offer->other.view.head.arrived_ms / 1000;
    made_place(offer, NULL, place);
    return true;
}

const uint8_t OFFER_OF_REPORTS[UUID_BYTES] = {0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff,
                                              0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff};

bool offer_row_is_report(const struct misp_row *row) { return memcmp(row->object, OFFER_OF_REPORTS, UUID_BYTES) == 0; }

void offer_original_name(const struct offer *offer, const struct misp_head *part, struct bytes given,
                         uint8_t out[static UUID_BYTES]) {
    if (part->renamed || part->part > 0)
        misp_made_bytes(out, part->renamed ? MISP_UUID_AGAIN : MISP_UUID_LATER, author_name(offer), given);
    else
        (void)uuid_parse(out, given); /* cannot fail: offer_shown has validated the UUID */
    if (part->part > 0) misp_uuid_within(out, part->uuid);
}

void offer_name(const struct offer *offer, const struct misp_written *attribute, const struct misp_head *part,
                struct misp_row *row) {
    const struct item *item = &offer->object.view.item;
    if (offer->back) {
        if (offer->back->report) memcpy(row->object, OFFER_OF_REPORTS, UUID_BYTES);
        offer_original_name(offer, part, stixid_uuid(item->id), row->uuid);
        if (offer->back->object_uuid.size > 0) offer_original_name(offer, part, offer->back->object_uuid, row->object);
        return;
    }
    misp_made_bytes(row->uuid, misp_made_type(item->observables[row->index].kind), item->id, attribute->value);
    if (part->kind != MISP_EVENT_RELEASED || part->part > 0) misp_uuid_within(row->uuid, part->uuid);
}
