#include "node/engine/holdings/recall/receipts/passed_on.h"

#include "node/engine/holdings/recall/holds/holds.h"
#include "node/engine/holdings/recall/receipts/receipts.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/receipts/recall_guests.h"

#include <string.h>

#define CLOCKS_MS 60000 /* by which the clock of the own node that recalled a copy may differ */

void passed_on_await(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                     uint64_t block) {
    rows_put_numbers(batch, ROW_KEY(ROW_PASSED_ON, node_id, block), (uint64_t[]){engine_wall_ms(engine), 0}, 2);
}

void passed_on_unconfirmed(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                           uint64_t block) {
    rows_put_numbers(batch, ROW_KEY(ROW_PASSED_ON_DOUBT, node_id, block), (uint64_t[]){engine_wall_ms(engine), 0}, 2);
}

void passed_on_guests(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                      const struct recall *recall) {
    if (agency_node_find(gossip_agency(engine->gossip, 0), node_id)) return;
    const enum guest_hold hold = recall_guests_hold(engine, node_id, recall->block, recall);
    const uint64_t now_ms = engine_wall_ms(engine);
    if (hold != GUEST_NEVER_FETCHED) passed_on_unconfirmed(engine, batch, node_id, recall->block);
    if (hold == GUEST_HOLDS)
        rows_put_numbers(batch, ROW_KEY(ROW_PASSED_ON, node_id, recall->block), (uint64_t[]){now_ms, now_ms}, 2);
}

/* A row that cannot be read counts. */
static bool has_row(struct engine *engine, struct row_key key) {
    bool found;
    return rows_get(engine->store, key, NULL, &found) != OK || found;
}

static enum recall_state last_state(struct engine *engine, const uint8_t *node_id, uint64_t block) {
    if (holds_have(engine, node_id, block)) return RECALL_KEPT;
    return has_row(engine, ROW_KEY(ROW_PASSED_ON_DOUBT, node_id, block)) ? RECALL_DOUBTED : RECALL_ERASED;
}

enum recall_state passed_on_readers(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block) {
    if (has_row(engine, ROW_KEY(ROW_PASSED_ON, node_id, block))) return RECALL_WITHDRAWN;
    return has_row(engine, ROW_KEY(ROW_PASSED_ON_DOUBT, node_id, block)) ? RECALL_DOUBTED : RECALL_ERASED;
}

enum recall_state passed_on_state(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block) {
    return has_row(engine, ROW_KEY(ROW_PASSED_ON, node_id, block)) ? RECALL_WITHDRAWN : last_state(engine, node_id, block);
}

/* A block whose receipt is held back. */
struct held_back {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t block, times[2];
};

struct looking {
    struct engine *engine;
    struct store_batch *batch;
    bool recalled;
    uint64_t doubted_ms;
};

static bool row_read(struct held_back *out, const struct stored_row *stored) {
    if (stored->value.size != 16) return false;
    memcpy(out->node_id, stored->id, NODE_ID_BYTES);
    out->block = stored->numbers[0];
    out->times[0] = get_be64(stored->value.data);
    out->times[1] = get_be64(stored->value.data + 8);
    return true;
}

/* May the recall of copies that was made at this time be for this block? */
static bool belongs(const struct held_back *row, uint64_t recalled_ms) {
    return recalled_ms + CLOCKS_MS >= row->times[0] && (row->times[1] == 0 || recalled_ms <= row->times[1] + CLOCKS_MS);
}

static bool any_due(const struct engine *engine, const struct held_back *row) {
    const struct recalls *recalls = recalls_of(engine);
    for (const struct recall_due *due = recalls->due; due < recalls->due + recalls->due_count; due++)
        if (due->passed_on && belongs(row, due->noted_ms)) return true;
    return false;
}

static enum err row_doubt(void *context, const struct stored_row *stored) {
    const struct looking *looking = context;
    struct held_back row;
    if (!row_read(&row, stored)) return ERR_CORRUPT;
    if (belongs(&row, looking->doubted_ms))
        rows_put_numbers(looking->batch, ROW_KEY(ROW_PASSED_ON_DOUBT, row.node_id, row.block), row.times, 2);
    return OK;
}

static enum err row_release(void *context, const struct stored_row *stored) {
    struct looking *looking = context;
    struct held_back row;
    if (!row_read(&row, stored)) return ERR_CORRUPT;
    if (row.times[1] == 0 && !looking->recalled) return OK;
    if (row.times[1] == 0) {
        row.times[1] = engine_wall_ms(looking->engine);
        rows_put_numbers(looking->batch, stored->key, row.times, 2);
    }
    if (any_due(looking->engine, &row) || recall_guests_hold(looking->engine, row.node_id, row.block, NULL) == GUEST_HOLDS)
        return OK;
    rows_drop(looking->batch, stored->key);
    struct recall_row recall;
    if (recall_row_find(looking->engine, row.node_id, row.block, &recall) && recall.state == RECALL_ERASED)
        recall_receipt_say(looking->engine, looking->batch, row.node_id, &recall,
                           last_state(looking->engine, row.node_id, row.block));
    return OK;
}

static enum err doubts_note(struct looking *looking) {
    return rows_load(looking->engine->store, ROW_RANGE(ROW_PASSED_ON), row_doubt, looking);
}

static enum err own_release(struct looking *looking) {
    return rows_load(looking->engine->store, ROW_RANGE(ROW_PASSED_ON), row_release, looking);
}

static enum err relayed_release(struct looking *looking) { return relayed_receipts_release(looking->engine, looking->batch); }

/* Runs one step on all that is stored, and stores its result. */
static void step_run(struct looking looking, enum err (*step)(struct looking *looking)) {
    struct engine *engine = looking.engine;
    looking.batch = store_batch_new(engine->store);
    store_wait(engine->store);
    if (step(&looking) != OK)
        engine_tell(engine, LOG_STORE_DAMAGED, NULL, "the receipts that wait for further readers cannot be read");
    if (store_batch_bytes(looking.batch) == 0) {
        store_batch_free(looking.batch);
        return;
    }
    store_commit(engine->store, looking.batch, 0);
    store_wait(engine->store); /* the block may count as erased in this round */
}

static void release(struct looking looking) {
    step_run(looking, own_release);
    step_run(looking, relayed_release);
}

void passed_on_doubt(struct engine *engine, uint64_t recalled_ms) {
    step_run((struct looking){.engine = engine, .doubted_ms = recalled_ms}, doubts_note);
}

void passed_on_recalled(struct engine *engine) { release((struct looking){.engine = engine, .recalled = true}); }

void passed_on_guests_moved(struct engine *engine) {
    struct recalls *recalls = recalls_of(engine);
    for (size_t i = 0; i < recalls->due_count; i++)
        if (recalls->due[i].waiting > 0) recalls->due[i].look_ms = 1;
    recalls->due_next_ms = 0;
    recalls->passed_on_due = true;
    engine_wake_at(engine, 0);
}

void passed_on_work(struct engine *engine) {
    if (!recalls_of(engine)->passed_on_due) return;
    recalls_of(engine)->passed_on_due = false;
    release((struct looking){.engine = engine});
}
