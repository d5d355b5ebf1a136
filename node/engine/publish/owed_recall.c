#include "node/engine/ownlog/owed.h"

#include "node/engine/runtime/runtime.h"
#include "node/engine/ownlog/recipients.h"
#include "node/engine/objects/recall_rows.h"

#include <stdlib.h>
#include <string.h>

/* After a partial recall, the block's remaining items are sealed to its readers in a new block. A reader that we cannot encrypt for
   at that time cannot open the new block and no longer gets the recalled one, so it would lose the items that it had not fetched.
   Those items are therefore queued for the reader. This is not needed for blocks from before the reader's newest prekey: the reader
   was online then, and already has them. */

static bool reads(const struct agency *agency, struct bytes node_ids) {
    for (size_t at = 0; at + NODE_ID_BYTES <= node_ids.size; at += NODE_ID_BYTES)
        if (agency_node_find(agency, node_ids.data + at)) return true;
    return false;
}

/* Returns when the agency was last online, judging by the creation time of its nodes' newest prekey; 0: it has no prekey. */
static uint64_t seen_ms(const struct engine *engine, const struct agency *agency) {
    uint64_t newest = 0;
    for (size_t i = 0; i < agency->node_count; i++) {
        const struct prekey *prekey = gossip_prekey(engine->gossip, agency->nodes[i].id);
        if (prekey && prekey->created_ms > newest) newest = prekey->created_ms;
    }
    return newest;
}

/* Writes the store positions of the block's items that were not recalled, as ranges. Returns the number of ranges. */
static size_t staying(struct span *out, const struct recall_place *place, const struct recall *recall) {
    size_t count = 0;
    uint32_t items = place->own ? place->items : place->map_count + 1, held;
    for (uint32_t i = place->own ? 0 : 1; i < items && i < BLOCK_ITEMS_MAX; i++) {
        if (recall_marked(recall, i) || !recall_place_of(place, i, &held)) continue;
        uint64_t cursor = place->cursor + held;
        if (count > 0 && out[count - 1].until == cursor)
            out[count - 1].until++;
        else
            out[count++] = (struct span){cursor, cursor + 1};
    }
    return count;
}

void owed_recalled(struct engine *engine, struct store_batch *batch, const struct entry *entry) {
    static struct span runs[BLOCK_ITEMS_MAX];
    struct recall_place place;
    struct recall recall;
    struct page_head head;
    struct buf readers = {0};
    struct bytes none = {0};
    if (recall_read(&recall, entry->seq, entry->body) != OK || recall.replacement == 0) return;
    if (!recall_place_find(engine, engine->node_id, recall.block, &place)) return;
    if (store_page_head(engine->store, place.cursor, &head) != OK) return;
    if (recall_block_readers(engine, recall.block, &readers) != OK) buf_clear(&readers);
    size_t count = staying(runs, &place, &recall);
    unsigned named = owed_has(engine, OWED_EVERYBODY, count > 0 ? runs->from : 0) ? 0 : OWED_NAMED;
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        if (!reads(agency, bytes_of_buf(&readers)) || !recipients_unreachable(engine, agency->id)) continue;
        uint64_t there_ms = seen_ms(engine, agency);
        if (there_ms > 0 && head.arrived_ms >= there_ms) owed_add(engine, batch, agency->id, named | OWED_ANEW, none, runs, count);
    }
    buf_free(&readers);
}
