#include "node/engine/base/memory/copied.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define MAP_BYTES    (BLOCK_ITEMS_MAX / 8)
#define PREFIX_BYTES 12
#define KEY_BYTES    (NODE_ID_BYTES + 8)

/* Items of one block that follow each other in a copy, in their order. */
struct copied {
    uint8_t node_id[NODE_ID_BYTES]; /* the copy's node and block */
    uint64_t seq;
    uint32_t first;   /* the index of the first of them in the copy */
    struct bytes map; /* a bit for each item of the original, lowest first */
};
SCHEMA_FOR(copied);
SCHEMA(copied, IS(1), FIXED(node_id), UINT(seq), UINT(first, 0, BLOCK_ITEMS_MAX - 1), BIN(map, 1, MAP_BYTES));

struct item_place item_place_of(const struct page_head *head, uint64_t cursor) {
    struct item_place place = {.seq = head->seq, .index = head->item_first + (uint32_t)(cursor - head->cursor)};
    memcpy(place.node_id, head->node_id, NODE_ID_BYTES);
    return place;
}

static struct bytes copy_key(uint8_t out[static KEY_BYTES], const uint8_t *node_id, uint64_t seq) {
    memcpy(out, node_id, NODE_ID_BYTES);
    put_be64(out + NODE_ID_BYTES, seq);
    return bytes_of(out, KEY_BYTES);
}

/* Writes the first bytes of the node, and 6 bytes of the block's number. */
static void short_put(uint8_t *out, size_t node_bytes, const uint8_t *node_id, uint64_t seq) {
    uint8_t number[8];
    put_be64(number, seq);
    memcpy(out, node_id, node_bytes);
    memcpy(out + node_bytes, number + 2, 6);
}

static bool is_later(const struct item_place *place, const struct item_place *before) {
    return place->seq == before->seq && place->index > before->index && memcmp(place->node_id, before->node_id, NODE_ID_BYTES) == 0;
}

static bool follows(struct twin twin, struct twin before) {
    return is_later(&twin.known, &before.known) && is_later(&twin.other, &before.other) &&
           twin.other.index == before.other.index + 1;
}

static enum err run_put(struct engine *engine, struct store_batch *batch, const struct twin *first, const struct twin *end) {
    uint8_t key[KEY_BYTES], map[MAP_BYTES] = {0};
    struct copied copied = {
        .seq = first->other.seq, .first = first->other.index, .map = bytes_of(map, end[-1].known.index / 8 + 1)};
    memcpy(copied.node_id, first->other.node_id, NODE_ID_BYTES);
    for (const struct twin *twin = first; twin < end; twin++) map[twin->known.index / 8] |= (uint8_t)(1u << twin->known.index % 8);
    short_put(key, 6, first->known.node_id, first->known.seq);
    short_put(key + PREFIX_BYTES, 4, first->other.node_id, first->other.seq);
    put_be16(key + KEY_BYTES - 2, (uint16_t)first->other.index);
    return memory_put_record(engine, batch, FACT_COPIED, bytes_of(key, sizeof key), copied_schema(), &copied);
}

enum err copied_put(struct engine *engine, struct store_batch *batch, const struct buf *twins, bool for_partner) {
    const struct twin *list = (const void *)twins->data;
    const size_t count = twins->size / sizeof *list;
    uint8_t key[KEY_BYTES];
    enum err err = buf_result(twins);
    for (size_t first = 0, end = 1; err == OK && first < count; first = end++) {
        const struct memory_fact copy = {.kind = FACT_COPY, .key = copy_key(key, list[first].other.node_id, list[first].other.seq)};
        while (end < count && follows(list[end], list[end - 1])) end++;
        if (for_partner) err = memory_put(engine, batch, &copy);
        if (err == OK) err = run_put(engine, batch, list + first, list + end);
    }
    return err;
}

void copied_keep(struct engine *engine, struct store_batch *batch, const struct draft *draft) {
    struct item_place original, copy = {.seq = draft->seq};
    SCOPED struct buf twins = {0};
    if (draft->for_siblings && gossip_agency(engine->gossip, 0)->node_count < 2) return;
    memcpy(copy.node_id, engine->node_id, NODE_ID_BYTES);
    for (; copy.index < draft->originals.size / sizeof original; copy.index++) {
        memcpy(&original, draft->originals.data + copy.index * sizeof original, sizeof original);
        const struct twin twin = draft->for_siblings ? (struct twin){copy, original} : (struct twin){original, copy};
        buf_put_raw(&twins, &twin, sizeof twin);
    }
    const enum err err = copied_put(engine, batch, &twins, !draft->for_siblings);
    if (err != OK)
        engine_event(engine, LOG_RECALL_FAILED, NULL, "the agency's other nodes will not know of the copies in block %llu: %s",
                     (unsigned long long)draft->seq, err_text(err));
}

struct finding {
    const struct engine *engine;
    uint32_t index;
    struct buf *places;
};

static bool copied_visit(void *context, const struct memory_fact *fact) {
    const struct finding *finding = context;
    const uint32_t byte = finding->index / 8, bit = 1u << finding->index % 8;
    struct copied copied;
    if (!copied_read(&copied, fact->value) || byte >= copied.map.size || !(copied.map.data[byte] & bit)) return true;
    struct item_place place = {.seq = copied.seq, .index = copied.first};
    memcpy(place.node_id, copied.node_id, NODE_ID_BYTES);
    for (uint32_t i = 0; i < byte; i++) place.index += (uint32_t)__builtin_popcount(copied.map.data[i]);
    place.index += (uint32_t)__builtin_popcount(copied.map.data[byte] & (bit - 1));
    if (place.index < BLOCK_ITEMS_MAX && memcmp(place.node_id, finding->engine->node_id, NODE_ID_BYTES) != 0)
        buf_put_raw(finding->places, &place, sizeof place);
    return true;
}

enum err copied_to(const struct engine *engine, const struct item_place *original, struct buf *places) {
    uint8_t prefix[PREFIX_BYTES];
    if (memory_count(engine, FACT_COPIED) == 0 || gossip_agency(engine->gossip, 0)->node_count < 2) return OK;
    short_put(prefix, 6, original->node_id, original->seq);
    const enum err err = memory_each(engine, FACT_COPIED, bytes_of(prefix, sizeof prefix), copied_visit,
                                     &(struct finding){engine, original->index, places});
    return err != OK ? err : buf_result(places);
}

struct listing {
    const struct engine *engine;
    const uint8_t *node_id;
    copied_run_visit *visit;
    void *context;
};

static bool run_visit(void *context, const struct memory_fact *fact) {
    const struct listing *listing = context;
    const struct agency *own = gossip_agency(listing->engine->gossip, 0);
    struct copied copied;
    if (fact->key.size != KEY_BYTES || !copied_read(&copied, fact->value)) return true;
    if (memcmp(copied.node_id, listing->node_id, NODE_ID_BYTES) != 0) return true;
    const uint64_t seq = get_be64(fact->key.data + 4) & (UINT64_MAX >> 16);
    for (const struct agency_node *node = own->nodes; node < own->nodes + own->node_count; node++)
        if (memcmp(node->id, fact->key.data, 6) == 0)
            listing->visit(listing->context, &(struct copied_run){copied.seq, node->id, seq, copied.map});
    return true;
}

enum err copied_by(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], copied_run_visit *visit,
                   void *context) {
    return memory_each(engine, FACT_COPIED, bytes_of(NULL, 0), run_visit, &(struct listing){engine, node_id, visit, context});
}

bool copied_block(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    uint8_t key[KEY_BYTES];
    return memory_get(engine, FACT_COPY, copy_key(key, node_id, seq), NULL) == OK;
}
