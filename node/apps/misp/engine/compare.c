#include "node/apps/misp/engine/compare.h"

#include "node/engine/base/policy/fetched_lists.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/misp/misp_uuid.h"
#include "node/apps/misp/engine/guest_fetch.h"

#include <string.h>

#define DELETED_BYTES  230  /* the size assumed for a deleted attribute's JSON text */
#define LISTED_AHEAD_S 3600 /* the most by which an event's timestamp runs ahead of the clock */
#define SPARE_BYTES    200  /* bytes added to an attribute's estimated JSON size for its UUID, timestamp and former labels */

/* OpenCTI's connector takes an event only if it is later than the last one that it took, so events that change together get
   different timestamps. They lie two seconds apart, since event_time_s may add one. */
static void event_list(struct comparing *comparing, struct misp_head *event) {
    struct misp_catalogue_state *state = &comparing->catalogue->state;
    const uint64_t next_s = state->listed_s + 2, latest_s = comparing->stamp + LISTED_AHEAD_S;
    event->listed_s = state->listed_s = next_s < comparing->stamp ? comparing->stamp : next_s < latest_s ? next_s : latest_s;
}

static void row_changed(struct comparing *comparing, struct misp_head *event, struct misp_row *row) {
    if (event->changed_s <= comparing->catalogue->shown_s) event_list(comparing, event);
    row->fresh = row->fresh && (catalogue_guest(comparing->catalogue) || row->changed_s > comparing->catalogue->shown_s);
    row->changed_s = event->changed_s = comparing->catalogue->state.changed_s = comparing->stamp;
    event->rows_changed = true;
}

void compare_delete(struct comparing *comparing, struct misp_head *event, struct misp_row *row) {
    event->bytes = event->bytes - row->bytes + DELETED_BYTES;
    row->bytes = DELETED_BYTES;
    row->deleted = true;
    row->to_ids = row->stale = false;
    row->kinds = 0;
    guest_fetch_outdate(comparing->engine, comparing->catalogue, row);
    row_changed(comparing, event, row);
}

static struct misp_head *event_of(struct comparing *comparing, const struct misp_head *like) {
    struct misp_head *event = catalogue_event(comparing->catalogue, like->uuid);
    if (event) return event;
    event = catalogue_event_add(comparing->catalogue, like);
    if (event) event->made_s = comparing->stamp;
    return event;
}

/* Is this the intended event, with the same kind, part and author? The UUID alone does not tell: a partner may have published a
   MISP event under the UUID that is derived for another event. */
static bool event_is(const struct misp_head *event, const struct misp_head *like) {
    return event->kind == like->kind && event->part == like->part && memcmp(event->author, like->author, AGENCY_ID_BYTES) == 0;
}

static struct misp_head *own_event_of(struct comparing *comparing, struct misp_head like) {
    struct misp_head *event;
    while ((event = event_of(comparing, &like)) != NULL && !event_is(event, &like)) {
        misp_made_bytes(like.uuid, "event whose UUID was taken", bytes_of(like.uuid, UUID_BYTES), bytes_of(NULL, 0));
        like.renamed = true;
    }
    return event;
}

static struct misp_head *part_after(struct comparing *comparing, const struct misp_head *first, struct misp_head *part) {
    if (part->next_part) return part->next_part;
    struct misp_head like = {.kind = part->kind,
                             .part = part->part + 1,
                             .arrived_s = part->arrived_s,
                             .tlp = comparing->offer->object.view.item.tlp,
                             .renamed = part->renamed};
    memcpy(like.author, part->author, AGENCY_ID_BYTES);
    memcpy(like.extends, first->uuid, UUID_BYTES);
    misp_made_bytes(like.uuid, "next part", bytes_of(part->uuid, UUID_BYTES), bytes_of(NULL, 0));
    return part->next_part = own_event_of(comparing, like);
}

/* Lists a MISP attribute as deleted in the first part of a split event. The attribute no longer belongs to that part, but the feed
   of release 0.2 listed it there, so a subscribed MISP may still have it. */
static void released_delete(struct comparing *comparing, struct misp_head *first, const struct misp_written *attribute,
                            size_t index) {
    struct misp_row row = {.index = (uint16_t)index, .tlp = attribute->tlp};
    if (!first || first->bytes + DELETED_BYTES > OFFER_BYTES_MAX) return;
    offer_name(comparing->offer, attribute, first, &row);
    if (catalogue_row(comparing->engine, comparing->catalogue, first, &row)) return;
    struct misp_row *added = catalogue_row_add(comparing->engine, comparing->catalogue, first, &row);
    if (!added) return;
    first->labels_ever |= (uint8_t)(1u << row.tlp);
    compare_delete(comparing, first, added);
}

/* True if the loaded object was stored by release 0.2, and has never been compared with this MISP catalogue before. */
static bool released_unseen(const struct comparing *comparing) {
    const struct misp_catalogue *catalogue = comparing->catalogue;
    return comparing->offer->object.view.cursor < catalogues_released_end(comparing->engine, &catalogue->view) &&
           comparing->offer->object.view.cursor > catalogue->state.cursor;
}

static void row_set(struct comparing *comparing, struct misp_head *event, struct misp_row *row, const struct misp_row *wanted) {
    if (row->stale) event->rows_changed = true;
    row->stale = false;
    if (!row->deleted && row->cursor == wanted->cursor && row->first == wanted->first && row->report == wanted->report &&
        row->index == wanted->index && row->to_ids == wanted->to_ids && row->kinds == wanted->kinds)
        return;
    if (row->cursor != wanted->cursor || (row->got.report != 0 && row->report != wanted->report))
        guest_fetch_outdate(comparing->engine, comparing->catalogue, row);
    const struct misp_row before = *row;
    *row = *wanted;
    row->fresh = before.fresh;
    row->got = before.got;
    row->outdated = before.outdated;
    row->changed_s = before.changed_s;
    row_changed(comparing, event, row);
    if (!row->fresh) row->labels_before = (uint8_t)((before.labels_before | 1u << before.tlp) & ~(1u << row->tlp));
    event->bytes = event->bytes - before.bytes + row->bytes;
}

/* Stores an attribute's row in the part of a split event that already has it, or else in the first part that is not full. Returns
   that part; null on failure. */
static struct misp_head *row_put(struct comparing *comparing, struct misp_head *first, const struct offer_place *place,
                                 const struct misp_written *attribute, struct misp_row wanted) {
    struct misp_catalogue *catalogue = comparing->catalogue;
    const uint64_t full_bytes = first->kind == MISP_EVENT_ORIGINAL ? OFFER_ORIGINAL_BYTES : OFFER_EVENT_BYTES;
    for (struct misp_head *part = first; part && catalogue->err == OK; part = part_after(comparing, first, part)) {
        if (part->full && place->first > part->top) continue;
        offer_name(comparing->offer, attribute, part, &wanted);
        struct misp_row *row = catalogue_row(comparing->engine, catalogue, part, &wanted);
        if (row ? part->bytes - row->bytes + wanted.bytes > OFFER_BYTES_MAX : part->full) continue;
        if (!row) {
            struct misp_row empty = wanted;
            empty.bytes = 0;
            empty.deleted = true;
            empty.fresh = place->first >= catalogues_released_end(comparing->engine, &catalogue->view);
            empty.changed_s = comparing->stamp;
            row = catalogue_row_add(comparing->engine, catalogue, part, &empty);
        }
        if (!row) break;
        row_set(comparing, part, row, &wanted);
        part->full |= part->bytes >= full_bytes;
        if (place->first > part->top) part->top = place->first;
        return part;
    }
    return NULL;
}

static uint32_t attribute_bytes(struct comparing *comparing, struct misp_written attribute) {
    buf_clear(&comparing->text);
    struct json_out json = json_out_of(&comparing->text);
    attribute.uuid = "";
    misp_write_attribute(&json, &attribute);
    if (attribute.back && attribute.back->object_uuid.size > 0) misp_write_object(&json, attribute.back);
    return (uint32_t)comparing->text.size + (attribute.back ? SPARE_BYTES : SPARE_BYTES / 4);
}

/* Do this author's events come from the agency's own MISP? */
static bool from_own_misp(struct comparing *comparing, const uint8_t author[static AGENCY_ID_BYTES]) {
    if (memcmp(author, comparing->engine->agency_id, AGENCY_ID_BYTES) == 0) return true;
    if (memcmp(author, comparing->last_author, AGENCY_ID_BYTES) != 0) {
        memcpy(comparing->last_author, author, AGENCY_ID_BYTES);
        comparing->last_is_misp = fetched_list_is_misp(comparing->engine, author);
    }
    return comparing->last_is_misp;
}

/* Records the timestamp that the agency's own MISP gave its event, so that the feed never offers that MISP a later one. Otherwise
   that MISP would overwrite and unpublish its event, and the event's next publication would recall it everywhere. The timestamp is
   kept with whichever event has the UUID, because a partner's copy may have come first. */
static void source_note(struct comparing *comparing) {
    const struct offer *offer = comparing->offer;
    uint8_t uuid[UUID_BYTES];
    if (!offer->back || !from_own_misp(comparing, offer->object.view.author)) return;
    struct misp_head *keeper = uuid_parse(uuid, offer->back->event_uuid) ? catalogue_event(comparing->catalogue, uuid) : NULL;
    const uint64_t said_s = misp_seconds(offer->back->event_timestamp);
    if (!keeper || keeper->kind != MISP_EVENT_ORIGINAL || said_s <= keeper->source_s) return;
    keeper->source_s = said_s;
    catalogue_event_changed(comparing->catalogue, keeper);
}

static void event_attributes_put(struct comparing *comparing, const struct offer_place *place, uint64_t due_s) {
    struct offer *offer = comparing->offer;
    const struct object_view *object = &offer->object.view;
    struct misp_head *first = NULL;
    for (size_t i = 0; i < offer_count(offer); i++) {
        if (!offer_wanted(offer, i)) continue;
        if (!first && !(first = own_event_of(comparing, place->event))) return;
        const struct misp_written attribute = offer_attribute(offer, i);
        const struct misp_row wanted = {.cursor = object->cursor,
                                        .first = place->first == object->cursor ? 0 : place->first,
                                        .report = place->report,
                                        .bytes = attribute_bytes(comparing, attribute),
                                        .index = (uint16_t)i,
                                        .tlp = object->item.tlp,
                                        .to_ids = offer_to_ids(offer, i),
                                        .kinds = catalogue_guest(comparing->catalogue) ? offer_blocked_kinds(offer, i) : 0};
        struct misp_head *part = row_put(comparing, first, place, &attribute, wanted);
        if (!part) return;
        part->labels_ever |= (uint8_t)(1u << wanted.tlp);
        part->grouped_ever |= place->event.grouped_ever;
        if (due_s != 0 && (part->due_s == 0 || due_s < part->due_s)) part->due_s = due_s;
        if (part != first && released_unseen(comparing)) released_delete(comparing, first, &attribute, i);
        comparing->work++;
    }
}

static void attributes_put(struct comparing *comparing) {
    struct offer_place place;
    offer_place(comparing->offer, comparing->catalogue, &place);
    const uint64_t due_s = offer_judge(comparing->offer);
    for (bool more = true; more; more = offer_place_next(comparing->offer, &place)) event_attributes_put(comparing, &place, due_s);
    source_note(comparing);
}

/* Lists as deleted the values of a superseded version that release 0.2 stored. That release's feed merely omitted a version that
   was corrected, revoked or relabelled, so a subscribed MISP may still have its values. */
static void released_version_delete(struct comparing *comparing) {
    struct offer *offer = comparing->offer;
    struct misp_head like;
    if (offer->back || !released_unseen(comparing)) return;
    offer_place_released(offer, &like);
    for (size_t i = 0; i < offer_count(offer); i++) {
        const struct misp_written attribute = offer_attribute(offer, i);
        released_delete(comparing, own_event_of(comparing, like), &attribute, i);
    }
}

void compare_object(struct comparing *comparing) {
    comparing->work++;
    if (!offer_shown(comparing->offer)) return;
    if (sight_superseded(&comparing->offer->sight, &comparing->offer->object.view))
        released_version_delete(comparing);
    else
        attributes_put(comparing);
}
