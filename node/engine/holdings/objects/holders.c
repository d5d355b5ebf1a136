#include "node/engine/holdings/objects/holders.h"

#include "crypto/bisect.h"
#include "node/base/ids.h"
#include "node/engine/holdings/objects/queued.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/base/ownlog/exclusion.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/guest_objects.h"

#include <string.h>

#define COPIES_MAX 65536 /* of one version that are followed: only false facts, which may lead in a circle, have more */

void holders_free(struct holders *holders) {
    buf_free(&holders->agencies);
    buf_free(&holders->nodes);
    buf_free(&holders->withheld);
}

bool holders_agency(const struct holders *holders, const uint8_t *agency_id) {
    return ids_have(bytes_of_buf(&holders->agencies), agency_id, 8);
}

bool holders_node(const struct holders *holders, const uint8_t node_id[static NODE_ID_BYTES]) {
    return ids_have(bytes_of_buf(&holders->nodes), node_id, NODE_ID_BYTES);
}

bool holders_own(const struct engine *engine, const struct stored_version *version) {
    return !version->version.passed_on && memcmp(version->author, engine->agency_id, AGENCY_ID_BYTES) == 0 &&
           !revocation_hides(engine, version->node_id, version->seq);
}

static void agency_add(const struct engine *engine, struct holders *holders, const uint8_t *agency_id) {
    if (memcmp(agency_id, engine->agency_id, 8) != 0 && !holders_agency(holders, agency_id))
        buf_put_raw(&holders->agencies, agency_id, 8);
}

static void readers_add(const struct engine *engine, struct holders *holders, const struct addressed *block) {
    static const uint8_t no_agency[AGENCY_ID_BYTES];
    for (size_t i = 0; i < block->readers.count; i++) {
        const struct sent_reader *reader = &block->readers.list[i];
        struct gossip_log_view log;
        if (memcmp(reader->agency_id, no_agency, AGENCY_ID_BYTES) != 0)
            agency_add(engine, holders, reader->agency_id);
        else if (gossip_log_find(engine->gossip, reader->node_id, &log))
            agency_add(engine, holders, log.agency_id);
        else
            holders->stranger = true;
        /* The heir of an heir may lack the secret. For this node's blocks, publisher_reads tells who has it. */
        if (reader->heir && memcmp(block->node_id, engine->node_id, NODE_ID_BYTES) == 0) continue;
        /* A restored node gets an epoch's secret from its author, if that is still there. */
        if (!reader->heir || !address_retired(engine, block->node_id) ||
            sent_heir_before(engine, reader->node_id, block->node_id, UINT64_MAX))
            buf_put_raw(&holders->nodes, reader->node_id, NODE_ID_BYTES);
    }
}

static void waiting_add(const struct engine *engine, struct holders *holders, const struct address *address,
                        const struct item_place *first, uint64_t cursor) {
    const struct owed *owed = owed_of(engine);
    for (size_t at = 0; at + 8 <= address->away.size; at += 8)
        if (!queued_refused(engine, first, address->away.data + at, 0)) agency_add(engine, holders, address->away.data + at);
    for (const struct owed_list *list = owed->lists; list < owed->lists + owed->count; list++)
        if (!owed_is_set(list) && spans_has(&list->spans, cursor)) agency_add(engine, holders, list->agency_id);
    holders->everybody |= address->everybody || owed_has(engine, OWED_EVERYBODY, cursor);
}

static void queued_add(void *holders, const struct queued *queued) {
    if (!holders_agency(holders, queued->agency_id)) buf_put_raw(&((struct holders *)holders)->agencies, queued->agency_id, 8);
}

static void guests_add(struct engine *engine, struct holders *holders, const struct stored_version *version) {
    struct item_place place = {.seq = version->seq, .index = version->version.index};
    SCOPED struct buf marks = {};
    memcpy(place.node_id, version->node_id, NODE_ID_BYTES);
    guests_at(engine, place, &marks);
    holders->agencies.failed |= marks.failed;
    for (size_t at = 0; at + GUEST_MARK_BYTES <= marks.size; at += GUEST_MARK_BYTES) agency_add(engine, holders, marks.data + at);
}

static bool is_stored(struct stored_versions stored, const struct item_place *place) {
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (each->seq == place->seq && memcmp(each->node_id, place->node_id, NODE_ID_BYTES) == 0) return true;
    return false;
}

struct item_place holders_first_place(const struct engine *engine, const struct stored_version *version) {
    struct item_place place = {.seq = version->seq, .index = version->version.index};
    memcpy(place.node_id, version->node_id, NODE_ID_BYTES);
    return recall_first_place(engine, place);
}

bool holders_refused(const struct engine *engine, const struct stored_version *version, const uint8_t *agency_id) {
    const struct item_place first = holders_first_place(engine, version);
    return queued_refused(engine, &first, agency_id, 0);
}

enum err holders_copies(const struct engine *engine, struct stored_versions stored, const struct stored_version *version,
                        struct buf *places) {
    struct item_place place = holders_first_place(engine, version);
    SCOPED struct buf all = {0};
    enum err err = copied_to(engine, &place, &all);
    /* A copy leads to its original, that to the copies for partners, and these to the copies that were made of them. */
    for (size_t at = 0; err == OK && at < all.size; at += sizeof place) {
        memcpy(&place, all.data + at, sizeof place);
        if (!is_stored(stored, &place) && all.size < COPIES_MAX * sizeof place) err = copied_to(engine, &place, &all);
    }
    for (size_t at = 0; err == OK && at < all.size; at += sizeof place) {
        memcpy(&place, all.data + at, sizeof place);
        if (!is_stored(stored, &place) && !revocation_hides(engine, place.node_id, place.seq))
            buf_put_raw(places, &place, sizeof place);
    }
    return err != OK ? err : buf_result(places);
}

static void copies_add(struct engine *engine, struct holders *holders, struct stored_versions stored,
                       const struct stored_version *version) {
    SCOPED struct buf places = {0};
    struct item_place place;
    holders->unknown |= holders_copies(engine, stored, version, &places) != OK;
    for (size_t at = 0; at + sizeof place <= places.size; at += sizeof place) {
        memcpy(&place, places.data + at, sizeof place);
        if (!reshare_was_recalled(engine, place.node_id, place.seq, place.index))
            readers_add(engine, holders, address_of(engine, place.node_id, place.seq));
    }
}

static void shown_note(struct engine *engine, struct holders *holders, const struct stored_version *version,
                       const struct addressed *block, uint32_t index) {
    if (holders->addressed && !block->has_address) return;
    holders->shown = version;
    holders->addressed = block->has_address;
    if (block->has_address) holders->effect = address_effect(&block->address, index);
    buf_clear(&holders->withheld);
    buf_put(&holders->withheld, block->address.withheld);
    if (!block->has_address && memcmp(version->node_id, engine->node_id, NODE_ID_BYTES) == 0)
        exclusion_of(engine->store, version->seq, &holders->withheld);
}

static bool is_like(struct engine *engine, const struct stored_version *version, const struct item *like) {
    struct page_head head;
    struct item item;
    struct bytes encoded;
    return version->version.tlp == like->tlp && store_item(engine->store, version->cursor, &head, &item, &encoded) == OK &&
           bytes_equal(item.marks, like->marks);
}

static size_t first_from(struct stored_versions stored, uint64_t modified_ms) {
    return BISECT(i, 0, stored.count, stored.list[i].version.modified_ms < modified_ms);
}

static void version_add(struct engine *engine, struct holders *out, struct stored_versions stored,
                        const struct stored_version *version) {
    const struct item_place first = holders_first_place(engine, version);
    if (first.seq != version->seq) readers_add(engine, out, address_of(engine, version->node_id, version->seq));
    const struct addressed *block = address_of(engine, version->node_id, first.seq);
    out->unknown |= !block->has_readers;
    out->awaited |= !block->has_readers && block->has_address && !address_retired(engine, version->node_id);
    out->stranger |= !block->has_readers && address_retired(engine, version->node_id);
    readers_add(engine, out, block);
    waiting_add(engine, out, &block->address, &first, version->cursor);
    out->unknown |= queued_each(engine, &first, queued_add, out) != OK;
    if (version->shown) shown_note(engine, out, version, block, first.index);
    copies_add(engine, out, stored, version);
    guests_add(engine, out, version);
    if (out->agencies.failed || out->nodes.failed || out->withheld.failed)
        engine_fail(engine, "out of memory for an object's readers");
}

static void holders_clear(struct holders *out, struct stored_versions stored) {
    *out = (struct holders){.agencies = out->agencies, .nodes = out->nodes, .withheld = out->withheld, .unknown = stored.err != OK};
    buf_clear(&out->agencies);
    buf_clear(&out->nodes);
    buf_clear(&out->withheld);
}

void holders_of(struct engine *engine, struct stored_versions stored, uint64_t modified_ms, const struct item *like,
                struct holders *out) {
    holders_clear(out, stored);
    for (size_t i = first_from(stored, modified_ms); i < stored.count && stored.list[i].version.modified_ms == modified_ms; i++)
        if (holders_own(engine, &stored.list[i]) && (!like || is_like(engine, &stored.list[i], like)))
            version_add(engine, out, stored, &stored.list[i]);
}

const struct stored_version *holders_version_at(struct engine *engine, struct stored_versions stored, const uint8_t *agency_id) {
    const struct stored_version *found = NULL;
    struct holders holders = {0};
    for (size_t i = stored.count; i-- > 0;) {
        const struct stored_version *version = &stored.list[i];
        const uint64_t modified_ms = version->version.modified_ms;
        if (found && found->version.modified_ms != modified_ms) break;
        if (!version->shown || !holders_own(engine, version) || (found && !version->current)) continue;
        holders_clear(&holders, stored);
        for (size_t k = first_from(stored, modified_ms); k < stored.count && stored.list[k].version.modified_ms == modified_ms; k++)
            if (stored.list[k].form == version->form && holders_own(engine, &stored.list[k]))
                version_add(engine, &holders, stored, &stored.list[k]);
        if (holders_agency(&holders, agency_id)) found = version;
    }
    holders_free(&holders);
    return found;
}
