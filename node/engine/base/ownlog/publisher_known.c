#include "node/base/ids.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/novelty.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/runtime/records.h"
#include "node/formats/stix/correction.h"
#include "node/access/guests.h"

#include <stdlib.h>
#include <string.h>

/* Checks whether an object was published before, and which agencies have it.

   A MISP event gives all its objects a new date with each change, so only the stored objects show which of them are unchanged. For
   those, and for the values of an edition, the items of the agency's other nodes count too. */

#define FETCH_MS   (3600ull * 1000) /* the time that a reader needs for what it has missed */
#define NODE_SHIFT 56               /* the number of another node's block has 1 + the index of that node here */

void publisher_known_free(struct engine *engine) {
    struct publisher *publisher = publisher_of(engine);
    free(publisher->hits_all);
    buf_free(&publisher->same);
    for (size_t i = 0; i < PUBLISHER_READERS_MAX; i++) buf_free(&publisher->readers[i].node_ids);
}

/* Appends the ids of the nodes that a block of this node was sealed to. */
static enum err readers_put(struct engine *engine, uint64_t block, struct buf *out) {
    struct entry entry;
    struct block_body body;
    SCOPED struct buf readers = {0};
    bool verified;
    buf_clear(&engine->scratch_entry);
    enum err err = store_entry(engine->store, engine->node_id, block, &engine->scratch_entry, &verified);
    if (err == OK) err = entry_parse(&entry, bytes_of_buf(&engine->scratch_entry));
    if (err == OK) err = block_body_read(&body, entry.body);
    if (err != OK) return err;
    err = rows_need(engine->store, ROW_KEY(ROW_AUDIENCE, body.epoch_seq), &readers);
    buf_put(out, bytes_of_buf(&readers));
    return err == OK ? buf_result(out) : err;
}

void publisher_readers_forget(struct engine *engine) {
    for (size_t i = 0; i < PUBLISHER_READERS_MAX; i++) publisher_of(engine)->readers[i].block = 0;
}

/* Returns the cache slot with the readers of a block and of its replacement; SIZE_MAX: they cannot be read. The
   cache helps because consecutive objects are usually in the same few blocks. */
static size_t readers_of(struct engine *engine, uint64_t block) {
    struct publisher *publisher = publisher_of(engine);
    uint64_t carrier;
    for (size_t i = 0; i < PUBLISHER_READERS_MAX; i++)
        if (publisher->readers[i].block == block) return i;
    size_t place = publisher->readers_next++ % PUBLISHER_READERS_MAX;
    struct block_readers *readers = &publisher->readers[place];
    readers->block = 0;
    buf_clear(&readers->node_ids);
    bool replaced = false;
    if (block >> NODE_SHIFT) {
        const uint8_t *node_id = gossip_agency(engine->gossip, 0)->nodes[(block >> NODE_SHIFT) - 1].id;
        if (publisher->sibling_readers(engine, node_id, block & ((1ull << NODE_SHIFT) - 1), &readers->node_ids) != OK)
            return SIZE_MAX;
    } else if (readers_put(engine, block, &readers->node_ids) != OK ||
               rows_get_numbers(engine->store, ROW_KEY(ROW_RECALL_CARRIER, block), &carrier, 1, &replaced) != OK) {
        return SIZE_MAX;
    }
    readers->replaced = replaced ? readers->node_ids.size : 0;
    if (replaced) (void)readers_put(engine, carrier, &readers->node_ids);
    readers->block = block;
    return place;
}

/* What the stored items are compared with. */
struct comparing {
    const struct item *item;
    unsigned flags;
    const struct publication *publication; /* may be null, if `counts` is and there are no flags */
    publisher_counts *counts;
    size_t left; /* the index matches that are still to check */
};

/* Are the two items the same version of an object? The caller has checked that id, label and markings are equal. */
static bool same_version(struct engine *engine, const struct item *held, const struct comparing *comparing) {
    const struct item *item = comparing->item;
    const uint64_t valid_for_ms = comparing->publication ? comparing->publication->valid_for_ms : 0;
    const bool other_end = valid_for_ms != 0 && held->valid_until_ms != item->valid_until_ms;
    /* An end that moves with every publication makes a new version only when half the time has run. */
    const bool serves =
        held->valid_until_ms < item->valid_until_ms && held->valid_until_ms > engine_wall_ms(engine) + valid_for_ms / 2;
    if (other_end && !serves) return false;
    /* A corrected row goes to further recipients without the correction's reason, so no copy of the correction will do. */
    if (correction_may_be(item->text) && correction_is(held->text) && !correction_is(item->text) &&
        (comparing->flags & CONTROL_ITEM_GENERATED))
        return false;
    const bool same = novelty_of(held, item, comparing->flags, other_end) == NOVELTY_NONE;
    const bool dated = !(comparing->flags & (CONTROL_ITEM_GENERATED | CONTROL_ITEM_CONVERTED)) && item->modified_ms != 0;
    if (!same && dated && held->modified_ms == item->modified_ms) publisher_of(engine)->unmarked_change = true;
    return same;
}

static bool is_edition(const struct comparing *comparing) {
    return (comparing->flags & CONTROL_ITEM_GENERATED) && list_set(comparing->publication->list);
}

/* The number of the page's block, as readers_of takes it. 0: its items do not count. */
static uint64_t block_of(const struct engine *engine, const struct page_head *head, const struct comparing *comparing) {
    if (memcmp(head->node_id, engine->node_id, NODE_ID_BYTES) == 0) return head->seq;
    const struct agency *own = gossip_agency(engine->gossip, 0);
    const bool counts = (comparing->flags & CONTROL_ITEM_CONVERTED) || is_edition(comparing);
    const struct agency_node *node = counts ? agency_node_find(own, head->node_id) : NULL;
    return node ? (uint64_t)(node - own->nodes + 1) << NODE_SHIFT | head->seq : 0;
}

/* A value of an edition has to be renewed, and a node of level 0 takes that only from the node that sent it. */
static bool all_have_level(const struct engine *engine, const struct audience *audience) {
    for (size_t i = 0; i < audience->count; i++)
        if (memcmp(audience->readers[i].node_id, engine->node_id, NODE_ID_BYTES) != 0 &&
            !node_has_level(engine, audience->readers[i].node_id))
            return false;
    return true;
}

/* Can a sibling's item stand for the same one of this node? Not if that node is gone, for its readers may never have fetched it.
   Nor if a later version was stored here first, because the two nodes did not hear each other. Reads pages. */
static bool sibling_serves(struct engine *engine, const struct comparing *comparing, uint64_t block, uint64_t modified_ms) {
    struct page_head head;
    struct item held;
    struct bytes encoded;
    if (is_edition(comparing) && !all_have_level(engine, &comparing->publication->audience)) return false;
    if (gossip_agency(engine->gossip, 0)->nodes[(block >> NODE_SHIFT) - 1].revoked) return false;
    for (size_t i = 0; i < comparing->left; i++)
        if (store_item(engine->store, publisher_of(engine)->hits[i], &head, &held, &encoded) == OK &&
            bytes_equal(held.id, comparing->item->id) && block_of(engine, &head, comparing) != 0 && held.modified_ms > modified_ms)
            return false;
    return true;
}

/* Was this block sealed to a partner in the audience? */
static bool shares_reader(struct engine *engine, const struct audience *audience, uint64_t block) {
    const size_t place = readers_of(engine, block);
    if (place == SIZE_MAX) return false;
    const struct bytes ids = bytes_of_buf(&publisher_of(engine)->readers[place].node_ids);
    for (size_t i = 0; i < audience->count; i++)
        if (memcmp(audience->readers[i].agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0 &&
            ids_have_node(ids, audience->readers[i].node_id))
            return true;
    return false;
}

/* Has the item's source changed since this version under other terms? Then no older version stands for it, as when an event's label
   is raised and lowered again. The same event under two labels, for two audiences, is no change; a later event or edition that is
   stricter towards the same readers is one. */
static bool source_moved_on(struct engine *engine, uint64_t block, const struct item *held, const struct comparing *comparing) {
    const struct item *item = comparing->item;
    const bool converted = comparing->flags & CONTROL_ITEM_CONVERTED;
    const bool edition = is_edition(comparing);
    if (!(converted || edition) || item->modified_ms <= held->modified_ms) return false;
    if (converted && novelty_of(held, item, comparing->flags, false) > NOVELTY_TERMS) return true;
    return item->tlp > held->tlp && (edition || shares_reader(engine, &comparing->publication->audience, block));
}

void publisher_find(struct engine *engine, const struct item *item) {
    struct publisher *publisher = publisher_of(engine);
    free(publisher->hits_all);
    publisher->hits_all = NULL;
    publisher->hits = publisher->hits_few;
    publisher->hit_count = store_find_id(engine->store, item->id, publisher->hits_few, PUBLISHER_HITS_MAX);
    enum err err = store_find_result(engine->store);
    if (publisher->hit_count == PUBLISHER_HITS_MAX) {
        err = store_find_id_all(engine->store, item->id, &publisher->hits_all, &publisher->hit_count);
        publisher->hits = publisher->hits_all;
    }
    if (err != OK) engine_event(engine, LOG_STORE_DAMAGED, NULL, "the index cannot be read: an object may be published twice");
    if (!publisher->hits) publisher->hit_count = 0;
}

/* Finds the next stored item that has the same content as the item, going from the newest to the oldest. */
static bool same_next(struct engine *engine, struct comparing *comparing) {
    const struct item *item = comparing->item;
    struct item held;
    struct publisher *publisher = publisher_of(engine);
    while (comparing->left > 0) {
        struct page_head head;
        struct bytes encoded;
        uint64_t cursor = publisher->hits[--comparing->left];
        if (store_item(engine->store, cursor, &head, &held, &encoded) != OK) continue;
        const uint64_t block = block_of(engine, &head, comparing);
        if (block == 0 || !bytes_equal(held.id, item->id)) continue;
        const bool other_terms = !novelty_same_terms(&held, item);
        if (other_terms && !source_moved_on(engine, block, &held, comparing)) continue;
        if (comparing->counts && !comparing->counts(engine, comparing->publication, &head, cursor, &held)) continue;
        if (other_terms) break;
        if (!same_version(engine, &held, comparing)) {
            /* If the stored version is older and differs, the item is an update, so stop searching. An even older version may have
               the same content (when a correction is undone), but it is superseded and must not make the item a duplicate. */
            bool newer =
                (comparing->flags & (CONTROL_ITEM_GENERATED | CONTROL_ITEM_CONVERTED)) && item->modified_ms > held.modified_ms;
            if (newer && publisher->before == 0) publisher->before = cursor;
            if (newer) comparing->left = 0;
            continue;
        }
        if (block >> NODE_SHIFT && !sibling_serves(engine, comparing, block, held.modified_ms)) continue;
        buf_put_u64(&publisher->same, cursor);
        buf_put_u64(&publisher->same, block);
        if (publisher->same.failed) engine_fail(engine, "out of memory for previously published items");
        return !publisher->same.failed;
    }
    return false;
}

void publisher_same(struct engine *engine, const struct item *item) {
    buf_clear(&publisher_of(engine)->same);
    publisher_find(engine, item);
    struct comparing comparing = {.item = item, .left = publisher_of(engine)->hit_count};
    while (same_next(engine, &comparing)) {
    }
}

bool publisher_fetchable(const struct engine *engine, uint64_t expires_ms) {
    return expires_ms > engine_wall_ms(engine) + FETCH_MS;
}

static bool is_fresh_copy(struct engine *engine, uint64_t cursor) {
    struct page_head head;
    return owed_is_copy(engine, cursor) && store_page_head(engine->store, cursor, &head) == OK &&
           publisher_fetchable(engine, head.expires_ms);
}

/* `ever`: also by a block that was replaced. */
static bool was_sent(struct engine *engine, const uint8_t *node_id, bool copies, bool ever) {
    const struct publisher *publisher = publisher_of(engine);
    for (size_t at = publisher->same.size; at > 0; at -= 16) {
        if (copies && !is_fresh_copy(engine, get_be64(publisher->same.data + at - 16))) continue;
        size_t place = readers_of(engine, get_be64(publisher->same.data + at - 8));
        if (place == SIZE_MAX) continue;
        const struct buf *ids = &publisher->readers[place].node_ids;
        const size_t gone = ever ? 0 : publisher->readers[place].replaced;
        if (gone < ids->size && ids_have_node(bytes_of(ids->data + gone, ids->size - gone), node_id)) return true;
    }
    return false;
}

/* A reader that was left out of a block's replacement may never have fetched the block, and no longer can. */
bool publisher_reads(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], bool copies) {
    return was_sent(engine, node_id, copies, false);
}

/* Is an identical stored copy of the item being published already queued for sending to this agency? With the id OWED_EVERYBODY: is
   such a copy recorded as published to all? */
static bool is_owed(const struct engine *engine, const uint8_t *agency_id) {
    const struct buf *same = &publisher_of(engine)->same;
    for (size_t at = 0; at < same->size; at += 16)
        if (owed_has(engine, agency_id, get_be64(same->data + at))) return true;
    return false;
}

static void lacks_add(const struct engine *engine, struct publication *publication, const uint8_t *agency_id) {
    struct buf *lacks = &publication->lacks;
    for (size_t at = 0; at < lacks->size; at += AGENCY_ID_BYTES)
        if (memcmp(lacks->data + at, agency_id, AGENCY_ID_BYTES) == 0) return;
    if (!is_owed(engine, agency_id)) buf_put_raw(lacks, agency_id, AGENCY_ID_BYTES);
}

bool publisher_agency_reads(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct agency *agency = engine_agency(engine, agency_id);
    for (size_t i = 0; agency && i < agency->node_count; i++)
        if (was_sent(engine, agency->nodes[i].id, false, true)) return true;
    return false;
}

/* Lists in publication->lacks the recipients that cannot read any stored copy of the item being published. True: all recipients
   have the object already, and nothing has to be recorded. */
static bool all_have(struct engine *engine, struct publication *publication) {
    const struct audience *audience = &publication->audience;
    const struct buf *away = &publication->away;
    buf_clear(&publication->lacks);
    publication->unmarked = publication->everybody && !is_owed(engine, OWED_EVERYBODY);
    for (size_t i = 0; i < audience->count; i++) {
        const uint8_t *node_id = audience->readers[i].node_id;
        if (memcmp(node_id, engine->node_id, NODE_ID_BYTES) != 0 && !publisher_reads(engine, node_id, false))
            lacks_add(engine, publication, audience->readers[i].agency_id);
    }
    for (size_t at = 0; at < away->size; at += AGENCY_ID_BYTES)
        if (!publisher_agency_reads(engine, away->data + at)) lacks_add(engine, publication, away->data + at);
    if (publication->lacks.failed) engine_fail(engine, "out of memory for a publication");
    return publication->lacks.size == 0 && !publication->unmarked;
}

void publisher_known_none(struct engine *engine) {
    buf_clear(&publisher_of(engine)->same);
    publisher_of(engine)->before = 0;
    publisher_of(engine)->unmarked_change = false;
    publisher_of(engine)->hit_count = 0;
}

bool publisher_known(struct engine *engine, struct publication *publication, const struct item *item, unsigned flags,
                     publisher_counts *counts) {
    struct buf *same = &publisher_of(engine)->same;
    publisher_known_none(engine);
    publisher_find(engine, item);
    struct comparing comparing = {item, flags, publication, counts, publisher_of(engine)->hit_count};
    while (same_next(engine, &comparing) && !all_have(engine, publication)) {
    }
    if (same->size == 0) return false;
    publication->held = get_be64(same->data + same->size - 16);
    bool known = publication->lacks.size == 0;
    if (!publication->parts) buf_clear(&publication->lacks);
    return known;
}

void publisher_key(uint8_t out[static HASH_BYTES], const struct publication *publication) {
    memcpy(out, publication->audience.key, HASH_BYTES);
    for (size_t i = 0; i < LIST_ID_BYTES; i++) out[i] ^= publication->list.bytes[i];
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES)
        for (size_t i = 0; i < GUEST_MARK_BYTES && guest_is(publication->agencies.data + at); i++)
            out[LIST_ID_BYTES + i] ^= publication->agencies.data[at + i];
}

bool sender_replaces(const struct sender *sender, const struct item *held) {
    struct marks marks;
    if (!sender_limited(sender)) return true;
    return held->tlp <= sender->replace_max && marks_decode(&marks, held->marks) == OK &&
           scope_takes(&sender->replace_scope, marks.group);
}
