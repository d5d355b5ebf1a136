#include "node/engine/holdings/objects/queued.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define EMPTY_ARRAY  "\x90"
#define PREFIX_BYTES 14 /* 6 of the node, and the block */

SCHEMA(queued, IS(1), FIXED(node_id), UINT(seq), BIN(map, 1, BLOCK_ITEMS_MAX / 8), FIXED(agency_id), UINT(head));

static void prefix_put(uint8_t out[static PREFIX_BYTES], const uint8_t *node_id, uint64_t seq) {
    memcpy(out, node_id, PREFIX_BYTES - 8);
    put_be64(out + PREFIX_BYTES - 8, seq);
}

/* Writes the fact for the marked items, and clears the marks. */
static enum err block_put(struct engine *engine, struct store_batch *batch, uint8_t kind, struct queued *queued,
                          struct recall *marked) {
    uint8_t key[PREFIX_BYTES + HASH_BYTES];
    SCOPED struct buf value = {0};
    if (marked->map_bytes == 0) return OK;
    queued->map = bytes_of(marked->map, marked->map_bytes);
    enum err err = queued_write(&value, queued);
    const struct memory_fact fact = {.kind = kind, .key = {key, MEMORY_KEY_BYTES_MAX}, .value = bytes_of_buf(&value)};
    prefix_put(key, queued->node_id, queued->seq);
    hash_of(key + PREFIX_BYTES, "comity-queued", fact.value, bytes_of(NULL, 0));
    if (err == OK) err = memory_put(engine, batch, &fact);
    *marked = (struct recall){0};
    return err;
}

uint64_t queued_next_seq(const struct engine *engine) {
    const struct publisher *publisher = publisher_of(engine);
    return 1 + (publisher->count > 0 ? publisher->head : publisher->durable);
}

enum err queued_mark(struct engine *engine, struct store_batch *batch) {
    const struct statement mark = {
        .type = QUEUED_TYPE, .text = bytes_of_text(EMPTY_ARRAY), .tlp = TLP_AMBER, .carriage = CARRIAGE_RELAY};
    return gossip_agency(engine->gossip, 0)->node_count > 1 ? statement_publish(engine, batch, &mark) : OK;
}

/* Writes a fact for each block with one of the cursors. */
static enum err facts_put(struct engine *engine, struct store_batch *batch, uint8_t kind, const uint8_t *agency_id,
                          const struct spans *cursors) {
    const uint64_t next = queued_next_seq(engine);
    struct queued queued = {0};
    struct recall marked = {0};
    struct page_head head = {0};
    enum err err = OK;
    memcpy(queued.agency_id, agency_id, AGENCY_ID_BYTES);
    for (size_t i = 0; i < cursors->count; i++)
        for (uint64_t cursor = cursors->list[i].from; err == OK && cursor < cursors->list[i].until; cursor++) {
            if (cursor >= head.cursor + head.item_count) err = store_page_head(engine->store, cursor, &head);
            if (err != OK || cursor < head.cursor) continue; /* it has been removed meanwhile */
            const bool own = memcmp(head.node_id, engine->node_id, NODE_ID_BYTES) == 0;
            const struct item_place here = item_place_of(&head, cursor), place = own ? here : recall_first_place(engine, here);
            if (place.seq != queued.seq || memcmp(place.node_id, queued.node_id, NODE_ID_BYTES) != 0)
                err = block_put(engine, batch, kind, &queued, &marked);
            memcpy(queued.node_id, place.node_id, NODE_ID_BYTES);
            queued.seq = place.seq;
            queued.head = own ? next : UINT64_MAX;
            recall_mark(&marked, place.index);
        }
    return err == OK || err == ERR_NOT_FOUND ? block_put(engine, batch, kind, &queued, &marked) : err;
}

enum err queued_keep(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
                     const struct span *runs, size_t count) {
    struct spans sorted = {0}; /* so that each block gets one fact */
    enum err err = OK;
    if (memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0) return OK;
    for (size_t i = 0; err == OK && i < count; i++) err = spans_add(&sorted, runs[i].from, runs[i].until);
    if (err == OK) err = facts_put(engine, batch, FACT_QUEUED, agency_id, &sorted);
    spans_free(&sorted);
    return err == OK ? queued_mark(engine, batch) : err;
}

enum err queued_refuse(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
                       const struct spans *cursors) {
    return facts_put(engine, batch, FACT_REFUSED, agency_id, cursors);
}

struct refused_look {
    uint32_t index;
    const uint8_t *agency_id;
    uint64_t head;
    bool found;
};

static bool refusal_visit(void *context, const struct memory_fact *fact) {
    struct refused_look *refusal = context;
    struct queued refused;
    refusal->found |= queued_read(&refused, fact->value) && queued_has(&refused, refusal->index) && refused.head > refusal->head &&
                      memcmp(refused.agency_id, refusal->agency_id, 8) == 0;
    return !refusal->found;
}

bool queued_refused(const struct engine *engine, const struct item_place *item, const uint8_t *agency_id, uint64_t head) {
    struct refused_look refusal = {item->index, agency_id, head, false};
    uint8_t prefix[PREFIX_BYTES];
    if (memory_count(engine, FACT_REFUSED) == 0) return false;
    prefix_put(prefix, item->node_id, item->seq);
    return memory_each(engine, FACT_REFUSED, bytes_of(prefix, sizeof prefix), refusal_visit, &refusal) != OK || refusal.found;
}

struct listing {
    const struct engine *engine;
    const struct item_place *item;
    queued_visit *visit;
    void *context;
};

bool queued_has(const struct queued *queued, uint32_t index) {
    return index / 8 < queued->map.size && (queued->map.data[index / 8] >> index % 8 & 1);
}

static bool fact_visit(void *context, const struct memory_fact *fact) {
    const struct listing *listing = context;
    struct queued queued;
    if (!queued_read(&queued, fact->value) || memcmp(queued.node_id, listing->engine->node_id, NODE_ID_BYTES) == 0) return true;
    if (revocation_hides(listing->engine, queued.node_id, queued.head)) return true;
    if (listing->item && queued_refused(listing->engine, listing->item, queued.agency_id, queued.head)) return true;
    if (!listing->item || queued_has(&queued, listing->item->index)) listing->visit(listing->context, &queued);
    return true;
}

enum err queued_each(const struct engine *engine, const struct item_place *item, queued_visit *visit, void *context) {
    uint8_t prefix[PREFIX_BYTES] = {0};
    if (memory_count(engine, FACT_QUEUED) == 0 || gossip_agency(engine->gossip, 0)->node_count < 2) return OK;
    if (item) prefix_put(prefix, item->node_id, item->seq);
    return memory_each(engine, FACT_QUEUED, bytes_of(prefix, item ? sizeof prefix : 0), fact_visit,
                       &(struct listing){engine, item, visit, context});
}
