#include "node/engine/holdings/objects/later.h"

#include "gossip/statements/share.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/markings/conditions.h"
#include "node/engine/base/policy/groups.h"

#include <stdlib.h>
#include <string.h>

static bool sealed_to(struct engine *engine, const uint8_t *node_id, uint64_t block, const struct agency *agency) {
    return sent_to_agency(engine, &address_of(engine, node_id, block)->readers, agency->id);
}

/* Was the version sealed to the agency, or a copy of it that another node has made? */
static bool went_to(struct engine *engine, struct stored_versions stored, const struct stored_version *version,
                    const struct agency *agency) {
    SCOPED struct buf places = {0};
    struct item_place place;
    bool went = sealed_to(engine, version->node_id, version->seq, agency);
    if (!went && holders_copies(engine, stored, version, &places) != OK) buf_clear(&places);
    for (size_t at = 0; !went && at + sizeof place <= places.size; at += sizeof place) {
        memcpy(&place, places.data + at, sizeof place);
        went = sealed_to(engine, place.node_id, place.seq, agency);
    }
    return went;
}

/* May the agency have the current form with this version's date? A copy of another form would then take its place. */
static bool is_beaten_at(struct engine *engine, struct stored_versions stored, const struct stored_version *version,
                         const struct agency *agency) {
    const struct stored_version *current = stored_current(stored, engine->agency_id);
    if (!current || current->version.modified_ms != version->version.modified_ms || current->form == version->form) return false;
    const bool untold = !address_of(engine, current->node_id, current->seq)->has_readers;
    return (untold && !address_retired(engine, current->node_id)) || went_to(engine, stored, current, agency);
}

static bool marks_stricter(struct bytes earlier, struct bytes later) {
    struct marks old, new;
    if (bytes_equal(earlier, later)) return false;
    return marks_decode(&old, earlier) != OK || marks_decode(&new, later) != OK || conditions_stricter(&new, &old);
}

bool later_restricts(const struct item *earlier, const struct item *later) {
    if (later->tlp > earlier->tlp || later->revoked > earlier->revoked || marks_stricter(earlier->marks, later->marks)) return true;
    for (const struct observable *value = earlier->observables; value < earlier->observables + earlier->observable_count; value++) {
        const struct observable *other = later->observables, *end = other + later->observable_count;
        while (other < end && (other->kind != value->kind || !bytes_equal(other->value, value->value))) other++;
        if (other == end) return true;
    }
    return false;
}

/* Of two items with one date: is it the same publication, or a copy of it? */
static bool alike(const struct item *one, const struct item *other) {
    return one->tlp == other->tlp && bytes_equal(one->marks, other->marks) && bytes_equal(one->text, other->text);
}

struct later_versions later_versions_of(struct engine *engine, const struct item *item, const struct agency *agency) {
    if (list_set(kept_list(item))) return (struct later_versions){0};
    const struct stored_versions stored = stored_versions(engine, item->id);
    const struct stored_version *current = stored_current(stored, engine->agency_id);
    struct later_versions found = {0};
    struct page_head head;
    struct item other;
    struct bytes encoded;
    /* From the newest down. A copy keeps the place of its original. Versions with one date may have been stored in any order, so
       none ranks above the current one. */
    for (size_t i = stored.count; i-- > 0 && stored.list[i].version.modified_ms >= item->modified_ms;) {
        const struct stored_version *version = &stored.list[i];
        const bool same_date = version->version.modified_ms == item->modified_ms;
        if (!holders_own(engine, version) || store_item(engine->store, version->cursor, &head, &other, &encoded) != OK) continue;
        const bool later = !same_date || !alike(item, &other);
        const bool outranked = current && current < version && current->version.modified_ms == version->version.modified_ms;
        const bool original = !outranked && !owed_is_copy(engine, version->cursor);
        if (original && !later) break;
        if (original && found.newest == 0)
            found = (struct later_versions){version->cursor, later_restricts(item, &other), same_date, found.read};
        if (later && agency && found.read == 0 && went_to(engine, stored, version, agency) &&
            !is_beaten_at(engine, stored, version, agency))
            found.read = version->cursor;
        if (found.newest != 0 && (!agency || found.read != 0)) break;
    }
    return found.newest != 0 ? found : (struct later_versions){0};
}

/* The block in which this node has last sealed its version again, if that was after `since_ms`; otherwise 0. */
static uint64_t sealed_again(struct engine *engine, const struct stored_version *own, uint64_t since_ms) {
    uint64_t seq = own->seq;
    uint32_t index = own->version.index;
    if (!recall_item_follow(engine, own->node_id, &seq, &index)) return 0;
    if (seq == own->seq && !owed_is_copy(engine, own->cursor)) return 0;
    return object_written_ms(engine, own->node_id, seq, since_ms) >= since_ms ? seq : 0;
}

void later_restate(struct engine *engine, struct store_batch *batch, const struct item *item, uint64_t cursor) {
    const struct stored_versions stored = stored_rivals(engine, item->id);
    const struct stored_version *current = stored_at(stored, item->modified_ms, cursor);
    uint64_t oldest_ms = 0; /* an own version has followed the older ones when it was sealed */
    if (!current || !current->current) return;
    for (size_t i = stored.count; i-- > 0 && stored.list[i].version.modified_ms >= oldest_ms;) {
        const struct stored_version *own = &stored.list[i];
        if (memcmp(own->node_id, engine->node_id, NODE_ID_BYTES) != 0 || !holders_own(engine, own)) continue;
        if (own->version.modified_ms >= item->modified_ms) continue;
        oldest_ms = own->version.modified_ms;
        const uint64_t block = sealed_again(engine, own, current->version.written_ms);
        for (size_t index = 0; block != 0 && index < gossip_agency_count(engine->gossip); index++) {
            const struct agency *agency = gossip_agency(engine->gossip, index);
            if (!sealed_to(engine, own->node_id, block, agency) || !went_to(engine, stored, current, agency)) continue;
            const struct owed_terms terms = {.reason = OWED_UNSENT,
                                             .named = !address_of(engine, current->node_id, current->seq)->address.everybody};
            owed_add(engine, batch, agency->id, terms, &(struct span){cursor, cursor + 1}, 1);
        }
    }
}

/* Looks at the version that this agency stored last. True if it has the same date as the item, and other terms. Usually this
   reads one item, however many versions there are. */
static bool last_differs(struct engine *engine, const struct item *item) {
    struct item last;
    uint64_t *cursors = NULL;
    size_t count = 0;
    bool found = false;
    if (versions_single(engine, item)) return false;
    if (store_find_id_all(engine->store, item->id, &cursors, &count) != OK) count = 0;
    for (size_t i = count; count > 1 && !found && i-- > 0;) {
        struct page_head head;
        struct bytes encoded;
        found = !owed_is_copy(engine, cursors[i]) && store_item(engine->store, cursors[i], &head, &last, &encoded) == OK &&
                bytes_equal(last.id, item->id) && memcmp(head.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0 &&
                !list_set(kept_list(&last));
    }
    free(cursors);
    return found && last.modified_ms == item->modified_ms && !alike(item, &last);
}

/* A group's form lasts only as long as the group and its memberships, so it stands in for the item only if it has other terms.
   Even then readers do not show it if it has crossed this agency's removal. */
bool later_stands_in(struct engine *engine, const struct item *item, struct later_versions later) {
    struct marks marks;
    const struct stored_version *version = stored_at(stored_versions(engine, item->id), item->modified_ms, later.newest);
    const struct group_known *known = version && version->grouped ? groups_find(engine, version->group_id) : NULL;
    if (!known) return true;
    const bool same_group = marks_decode(&marks, item->marks) == OK && bytes_equal(marks.group, bytes_of(known->id, HASH_BYTES));
    return (same_group || later.restricts || version->version.tlp != item->tlp) &&
           group_standing(engine, known, engine->agency_id) == ROSTER_MEMBER;
}

/* Has the item readers that cannot be compared: unpinned ones, or the members of a hidden group? */
static bool has_other_readers(struct engine *engine, const struct item *item, uint64_t block) {
    struct marks marks;
    const bool grouped = marks_decode(&marks, item->marks) == OK && marks.group.size == HASH_BYTES;
    const struct group_known *known = grouped ? groups_find(engine, marks.group.data) : NULL;
    if (known && !known->group) return true;
    const struct sent_readers *readers = &address_of(engine, engine->node_id, block)->readers;
    struct gossip_log_view log;
    for (size_t i = 0; i < readers->count; i++)
        if (!gossip_log_find(engine->gossip, readers->list[i].node_id, &log)) return true;
    return false;
}

bool later_overrules(struct engine *engine, const struct item *item, uint64_t block, uint64_t cursor) {
    if (!last_differs(engine, item)) return false;
    const struct later_versions later = later_versions_of(engine, item, NULL);
    if (!later.same_date || !later_stands_in(engine, item, later) || has_other_readers(engine, item, block)) return false;
    struct holders holders = {0};
    bool overruled = true;
    if (!owed_is_copy(engine, cursor)) holders_of(engine, stored_versions(engine, item->id), item->modified_ms, item, &holders);
    for (size_t index = 0; index < gossip_agency_count(engine->gossip) && overruled; index++) {
        const struct agency *agency = gossip_agency(engine->gossip, index);
        if (sealed_to(engine, engine->node_id, block, agency) || holders_agency(&holders, agency->id))
            overruled = later_versions_of(engine, item, agency).read != 0;
    }
    holders_free(&holders);
    return overruled;
}

bool later_outdates_share(struct engine *engine, const struct item *item) {
    struct share_facts facts;
    struct item inside;
    if (!bytes_equal_text(item->type, SHARE_TYPE) || share_read(&facts, &inside, item->text) != OK) return false;
    const struct stored_versions stored = stored_rivals(engine, inside.id);
    const struct stored_version *current = stored_current(stored, facts.object.entry.agency_id);
    return stored.err != OK ||
           (current && (current->version.modified_ms > inside.modified_ms || current->version.tlp != inside.tlp));
}
