#include "node/engine/sharing/carriers/custody.h"

#include "crypto/units.h"
#include "gossip/core/carriers.h"
#include "node/engine/base/ownlog/epochs.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/recalls.h"

#include <string.h>

#define SEARCH_MS     (10 * MINUTE_MS)
#define SEARCH_ROWS   256 /* in one round */
#define CUSTODY_BYTES (WIRE_TICKET_BYTES + 8)

bool custody_find(struct engine *engine, const uint8_t ticket[static WIRE_TICKET_BYTES], uint8_t node_id[static NODE_ID_BYTES],
                  uint64_t *seq) {
    SCOPED struct buf value = {0};
    if (rows_get(engine->store, ROW_KEY(ROW_CUSTODY_TICKET, ticket), &value, nullptr) != OK || value.size != NODE_ID_BYTES + 8)
        return false;
    memcpy(node_id, value.data, NODE_ID_BYTES);
    *seq = get_be64(value.data + NODE_ID_BYTES);
    return true;
}

static bool is_read_here(struct engine *engine, const uint8_t *node_id, uint64_t seq) {
    struct block_body body;
    return blocks_body(engine, node_id, seq, &body) && epochs_ours(engine, node_id, body.epoch_seq) == OURS_YES;
}

static void custody_end(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, uint64_t seq, struct bytes row) {
    rows_drop(batch, ROW_KEY(ROW_CUSTODY, node_id, seq));
    if (row.size == CUSTODY_BYTES) rows_drop(batch, ROW_KEY(ROW_CUSTODY_TICKET, row.data));
    if (!is_read_here(engine, node_id, seq)) withdraw_payload(engine, batch, node_id, seq);
}

/* False: the block has another ticket, or the ticket another block. */
static bool custody_begin(struct engine *engine, const struct follow_up *ask, const struct block_body *body, struct bytes row) {
    uint8_t value[CUSTODY_BYTES], block[NODE_ID_BYTES + 8];
    uint64_t other;
    if (row.size > 0) return row.size == CUSTODY_BYTES && memcmp(row.data, ask->custody.ticket, WIRE_TICKET_BYTES) == 0;
    if (custody_find(engine, ask->custody.ticket, block, &other)) return false;
    memcpy(value, ask->custody.ticket, WIRE_TICKET_BYTES);
    put_be64(value + WIRE_TICKET_BYTES, body->expires_ms);
    memcpy(block, ask->node_id, NODE_ID_BYTES);
    put_be64(block + NODE_ID_BYTES, ask->seq);
    struct store_batch *batch = store_batch_new(engine->store);
    rows_put(batch, ROW_KEY(ROW_CUSTODY, ask->node_id, ask->seq), bytes_of(value, sizeof value));
    rows_put(batch, ROW_KEY(ROW_CUSTODY_TICKET, ask->custody.ticket), bytes_of(block, sizeof block));
    store_commit(engine->store, batch, 0);
    return true;
}

void custody_asked(struct engine *engine, const struct follow_up *ask) {
    SCOPED struct buf row = {0};
    struct block_body body;
    store_wait(engine->store); /* the entry or the payload may have come a moment ago */
    const enum err err = rows_get(engine->store, ROW_KEY(ROW_CUSTODY, ask->node_id, ask->seq), &row, nullptr);
    if (!ask->custody.keep) {
        if (err != OK || row.size == 0) return;
        struct store_batch *batch = store_batch_new(engine->store);
        custody_end(engine, batch, ask->node_id, ask->seq, bytes_of_buf(&row));
        store_commit(engine->store, batch, 0);
        return;
    }
    const bool taken = err == OK && blocks_body(engine, ask->node_id, ask->seq, &body) && body.carriage == CARRIAGE_DIRECT &&
                       body.expires_ms > engine_wall_ms(engine) && !gossip_recalled(engine->gossip, ask->node_id, ask->seq) &&
                       custody_begin(engine, ask, &body, bytes_of_buf(&row));
    const bool present = taken && store_payload_exists(engine->store, ask->node_id, ask->seq);
    if (present) store_wait(engine->store); /* and its ticket is */
    const bool offered = ask->custody.wide && (row.size == 0 || !present);
    engine_must_step(
        engine, &(struct event){.kind = EVENT_KEEP, .keep = {ask->node_id, ask->seq, taken ? &body : nullptr, present, offered}});
}

/* --- what nobody has said to delete --- */

struct search {
    struct engine *engine;
    struct store_batch *batch;
    size_t rows;
};

/* The payload goes by the confirmed clock, as any other. Only then is its ticket of no use. */
static bool is_over(struct engine *engine, const struct stored_row *row) {
    return get_be64(row->value.data + WIRE_TICKET_BYTES) <= engine_wall_ms(engine) &&
           !store_payload_exists(engine->store, row->id, row->numbers[0]);
}

static bool row_search(void *context, const struct stored_row *row) {
    struct search *search = context;
    struct engine *engine = search->engine;
    const uint64_t seq = row->numbers[0];
    if (search->rows++ == SEARCH_ROWS) {
        custody_of(engine)->searching = true;
        custody_of(engine)->next = row->key;
        return false;
    }
    if (row->value.size != CUSTODY_BYTES || is_over(engine, row) || !gossip_carries_for(engine->gossip, row->id) ||
        gossip_recalled(engine->gossip, row->id, seq))
        custody_end(engine, search->batch, row->id, seq, row->value);
    return true;
}

void custody_work(struct engine *engine) {
    struct custody *custody = custody_of(engine);
    if (!custody->searching && engine_monotonic_ms(engine) < custody->due_ms) return;
    struct search search = {engine, store_batch_new(engine->store), 0};
    const struct row_key from = custody->searching ? custody->next : ROW_KEY(ROW_CUSTODY, (uint8_t[NODE_ID_BYTES]){0}, 0);
    custody->searching = false;
    custody->due_ms = engine_monotonic_ms(engine) + SEARCH_MS;
    if (rows_each_from(engine->store, ROW_RANGE(ROW_CUSTODY), from, row_search, &search) != OK) custody->searching = false;
    if (store_batch_bytes(search.batch) > 0)
        store_commit(engine->store, search.batch, 0);
    else
        store_batch_free(search.batch);
}

struct summing {
    struct engine *engine;
    uint64_t bytes;
};

static bool row_sum(void *context, const struct stored_row *row) {
    struct summing *summing = context;
    struct store *store = summing->engine->store;
    uint64_t cursor;
    uint32_t items;
    if (store_payload_exists(store, row->id, row->numbers[0]) && !store_block(store, row->id, row->numbers[0], &cursor, &items))
        summing->bytes += store_payload_bytes(store, row->id, row->numbers[0]);
    return true;
}

uint64_t custody_bytes(struct engine *engine) {
    struct summing summing = {engine, 0};
    return rows_each(engine->store, ROW_RANGE(ROW_CUSTODY), row_sum, &summing) == OK ? summing.bytes : 0;
}
