/* Compares who had a recalled block with who has answered. The node waits for readers that are OUTLOOK_AWAITED. The recall is
   complete when every reader has confirmed it.

   Say A1 recalls a block that went to B1 and C1. B1 has sent its receipt "erased". C1 is off, so it is awaited, until it answers or
   C revokes it. If A1 is lost and A2 recalls in its name, A2 may not know the block's readers. It then tells the nodes that are
   pinned, and notes them in `told`, which is empty for every other recall. Those are awaited too. */
#include "node/engine/holdings/recall/receipts/receipts.h"

#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/recall/receipts/recall_guests.h"

#include <stdlib.h>
#include <string.h>

struct listing {
    struct engine *engine;
    struct own_block block;
    struct own_recall recalled;
    struct sent_readers readers;
    struct receipt *receipts;
    size_t count, capacity;
    bool failed;
    recall_reader_visit *visit;
    void *context;
};

static void receipt_add(void *context, const struct receipt *receipt) {
    struct listing *listing = context;
    if (receipt->index == RECEIPT_DIRECT && receipt->round < listing->recalled.round) return;
    struct receipt *grown = array_room(listing->receipts, listing->count, &listing->capacity, sizeof *grown);
    listing->failed |= !grown;
    if (!grown) return;
    listing->receipts = grown;
    grown[listing->count++] = *receipt;
}

static struct receipt receipt_of(const struct listing *listing, const uint8_t *node_id) {
    struct receipt none = {.index = RECEIPT_DIRECT};
    for (size_t i = 0; i < listing->count; i++)
        if (listing->receipts[i].index == RECEIPT_DIRECT && memcmp(listing->receipts[i].node_id, node_id, NODE_ID_BYTES) == 0)
            return listing->receipts[i];
    memcpy(none.node_id, node_id, NODE_ID_BYTES);
    return none;
}

/* May the agency, which got an object from `via`, be a fellow member of a hidden group? Null: it is not pinned. */
static bool is_concealed(const struct listing *listing, const struct agency *agency, const uint8_t *via) {
    static const uint8_t stranger[AGENCY_ID_BYTES];
    const struct secrecy *source = &listing->recalled.source;
    for (size_t i = 0; i < groups_of(listing->engine)->count; i++) {
        const struct group_known *known = groups_of(listing->engine)->list[i];
        const bool meant = source->any_group ? group_admin(known, via) : memcmp(source->group_id, known->id, HASH_BYTES) == 0;
        if (meant && group_conceals(listing->engine, known, agency ? agency->id : stranger)) return true;
    }
    return false;
}

static const struct agency *agency_of(const struct engine *engine, const uint8_t *node_id) {
    struct gossip_log_view log;
    return gossip_log_find(engine->gossip, node_id, &log) ? engine_agency(engine, log.agency_id) : NULL;
}

static void reader_tell(const struct listing *listing, struct receipt receipt) {
    static const struct recall_reader SAID[] = {
        [RECALL_NOTED] = {.state = "not reached", .outlook = OUTLOOK_AWAITED},
        [RECALL_WITHDRAWN] = {.state = "withdrawn", .outlook = OUTLOOK_AWAITED},
        [RECALL_ERASED] = {.state = "erased", .outlook = OUTLOOK_ERASED},
        [RECALL_KEPT] = {.state = "kept: court order", .outlook = OUTLOOK_KEPT},
        [RECALL_DOUBTED] = {.state = "erased: its reader may still have it", .outlook = OUTLOOK_DOUBTED}};
    const struct agency *agency = agency_of(listing->engine, receipt.node_id);
    const struct agency_node *node = agency ? agency_node_find(agency, receipt.node_id) : NULL;
    struct recall_reader reader = SAID[receipt.state];
    reader.receipt = receipt;
    reader.agency = agency ? engine_agency_name(listing->engine, agency->id) : NULL;
    reader.maker = memcmp(receipt.node_id, listing->recalled.by, NODE_ID_BYTES) == 0;
    reader.concealed = receipt.index != RECEIPT_DIRECT && is_concealed(listing, agency, receipt.via);
    if (reader.concealed) reader.agency = GROUP_MEMBER_NAMELESS;
    if (reader.outlook == OUTLOOK_AWAITED && (!node || node->revoked)) {
        reader.state = node ? "revoked: may still have it" : "not pinned: may still have it";
        reader.outlook = node ? OUTLOOK_REVOKED : OUTLOOK_DOUBTED;
    }
    listing->visit(listing->context, &reader);
}

static void readers_tell(const struct listing *listing) {
    const struct own_recall *recalled = &listing->recalled;
    for (size_t i = 0; i < listing->readers.count; i++) {
        const struct sent_reader *reader = &listing->readers.list[i];
        const struct receipt receipt = receipt_of(listing, reader->node_id);
        if (memcmp(reader->node_id, recalled->by, NODE_ID_BYTES) == 0) continue;
        /* An author that began as the copy of a sibling is that reader's heir, but no reader of its own block. */
        if (reader->heir && memcmp(reader->node_id, listing->block.node_id, NODE_ID_BYTES) == 0) continue;
        /* A restored node announces itself only when it has carried out the recalls up to then. */
        if (reader->heir && receipt.state == RECALL_NOTED &&
            sent_heir_accepted_ms(listing->engine, reader->node_id) >= recalled->time_ms &&
            !sent_heir_before(listing->engine, reader->node_id, recalled->by, recalled->by_seq))
            continue;
        reader_tell(listing, receipt);
    }
}

/* A node that was made from a reader's backup says so over its first link, and is a reader once it is confirmed. Until then
   nothing tells it from one that was added empty. It is not awaited, because some nodes never have a link to this one. */
static void strangers_tell(const struct listing *listing) {
    struct engine *engine = listing->engine;
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        if (!sent_to_agency(engine, &listing->readers, agency->id)) continue;
        for (const struct agency_node *node = agency->nodes; node < agency->nodes + agency->node_count; node++) {
            if (node->revoked || sent_to_node(&listing->readers, node->id)) continue;
            if (node_was_met(engine, node->id) && !gossip_node_waits(engine->gossip, node->id)) continue;
            const struct recall_reader reader = {.receipt = receipt_of(listing, node->id),
                                                 .state = "new node: may still have it",
                                                 .agency = engine_agency_name(engine, agency->id),
                                                 .outlook = OUTLOOK_DOUBTED};
            if (reader.receipt.state == RECALL_NOTED) listing->visit(listing->context, &reader);
        }
    }
}

/* Second-hand readers, and nodes that say that they had objects although this node knows of no epoch for them. */
static void others_tell(const struct listing *listing, bool readers_known) {
    for (size_t i = 0; i < listing->count; i++) {
        const struct receipt *receipt = &listing->receipts[i];
        const bool own = agency_node_find(gossip_agency(listing->engine->gossip, 0), receipt->node_id) != NULL;
        const bool listed =
            sent_to_node(&listing->readers, receipt->node_id) || memcmp(receipt->node_id, listing->recalled.by, NODE_ID_BYTES) == 0;
        /* A restored node may not know all readers of the lost node's block. */
        const bool unlisted = receipt->count > 0 && (own || listing->recalled.told.count > 0);
        if (receipt->index != RECEIPT_DIRECT || (!listed && (!readers_known || unlisted))) reader_tell(listing, *receipt);
    }
}

/* Say a recall of one object replaced a block while C1 was away, so the replacement does not name C1. C1 still has the other
   objects from the first block, and is a reader. */
static enum err first_readers_add(struct listing *listing, struct own_block block) {
    struct engine *engine = listing->engine;
    struct sent_readers first = {0}, *readers = &listing->readers;
    struct recall_place place;
    if (!recall_place_find(engine, block.node_id, block.seq, &place) || place.own) return OK;
    enum err err = sent_readers(engine, block.node_id, place.holder, &first);
    for (const struct sent_reader *reader = first.list; err == OK && reader < first.list + first.count; reader++) {
        if (sent_to_node(readers, reader->node_id)) continue;
        err = sent_reader_add(readers, reader->node_id, reader->agency_id, reader->heir);
    }
    sent_readers_free(&first);
    return err == ERR_NOT_FOUND ? OK : err;
}

/* A recall in a lost node's name went to the nodes that were pinned and valid then, which need not be all readers of the block. */
static enum err untold_readers_add(struct listing *listing, struct own_block block) {
    struct sent_readers sent = {0};
    enum err err = sent_readers(listing->engine, block.node_id, block.seq, &sent);
    if (err == ERR_NOT_FOUND) /* a replacement that was made after the backup has the readers of its first block */
        err = sent_readers(listing->engine, block.node_id, recall_first_block(listing->engine, block.node_id, block.seq, NULL),
                           &sent);
    for (const struct sent_reader *reader = sent.list; err == OK && reader < sent.list + sent.count; reader++) {
        if (memcmp(reader->node_id, block.node_id, NODE_ID_BYTES) != 0 && !sent_to_node(&listing->readers, reader->node_id))
            err = sent_reader_add(&listing->readers, reader->node_id, reader->agency_id, reader->heir);
    }
    sent_readers_free(&sent);
    return err == ERR_NOT_FOUND ? OK : err;
}

static void unknown_tell(const struct listing *listing) {
    struct recall_reader reader = {.receipt.index = RECEIPT_DIRECT,
                                   .state = "readers not known here",
                                   .agency = listing->engine->own_name,
                                   .outlook = OUTLOOK_AWAITED,
                                   .unknown = true};
    memcpy(reader.receipt.node_id, listing->recalled.by, NODE_ID_BYTES);
    listing->visit(listing->context, &reader);
}

bool recall_is_void(struct engine *engine, struct own_block block) {
    struct gossip_log_view log;
    struct own_recall recalled;
    struct recall_row row;
    SCOPED struct buf text = {0};
    const bool settled = store_pending(engine->store) == 0; /* must be read before the lookup */
    const bool noted = recalled_get(engine, block, &recalled, &text) == OK && recalled.told.count == 0;
    const bool all_written = memcmp(block.node_id, engine->node_id, NODE_ID_BYTES) == 0 && publisher_of(engine)->count == 0;
    const bool passed =
        noted && gossip_log_find(engine->gossip, block.node_id, &log) && (all_written || log.head >= recalled.by_seq);
    return settled && passed && recall_row_get(engine, block.node_id, block.seq, &row) == ERR_NOT_FOUND;
}

enum err recall_readers(struct engine *engine, struct own_block block, recall_reader_visit *visit, void *context) {
    struct listing listing = {.engine = engine, .block = block, .visit = visit, .context = context};
    SCOPED struct buf text = {0};
    enum err err = recalled_get(engine, block, &listing.recalled, &text), found = OK;
    if (err == OK) err = receipts_each(engine, block, receipt_add, &listing);
    if (err == OK && listing.failed) err = ERR_MEMORY;
    if (err == OK)
        found = listing.recalled.told.count > 0 ? sent_audience_readers(engine, &listing.recalled.told, &listing.readers)
                                                : sent_readers(engine, block.node_id, block.seq, &listing.readers);
    if (found != ERR_NOT_FOUND && err == OK) err = found;
    if (err == OK && found == OK)
        err = listing.recalled.told.count > 0 ? untold_readers_add(&listing, block) : first_readers_add(&listing, block);
    if (err == OK && found == OK) {
        reader_tell(&listing, receipt_of(&listing, listing.recalled.by));
        readers_tell(&listing);
        strangers_tell(&listing);
    } else if (err == OK) {
        unknown_tell(&listing);
    }
    if (found != OK) listing.readers.count = 0;
    if (err == OK) others_tell(&listing, found == OK);
    if (err == OK) err = recall_guests(engine, block, visit, context);
    sent_readers_free(&listing.readers);
    free(listing.receipts);
    return err;
}
