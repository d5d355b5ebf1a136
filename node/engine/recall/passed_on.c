#include "node/engine/recall/passed_on.h"

#include "node/engine/recall/holds.h"
#include "node/engine/recall/receipts.h"
#include "node/engine/recall/recalls.h"
#include "node/engine/runtime/runtime.h"
#include "node/store/keys.h"

#include <stdlib.h>
#include <string.h>

#define CLOCKS_MS 60000 /* by which the clock of the own node that recalled a copy may differ */

void passed_on_await(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                     uint64_t block) {
    char name[RECALL_META_BYTES];
    recall_meta_name(name, META_PASSED_ON, node_id, block);
    meta_numbers_put(batch, name, (uint64_t[]){engine_wall_ms(engine), 0}, 2);
}

bool passed_on_awaited(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block) {
    char name[RECALL_META_BYTES];
    uint64_t times[2];
    recall_meta_name(name, META_PASSED_ON, node_id, block);
    return meta_numbers(engine->store, name, times, 2) != ERR_NOT_FOUND;
}

struct looking {
    struct engine *engine;
    struct store_batch *batch;
    bool recalled;
};

static bool any_due(const struct engine *engine, const uint64_t times[static 2]) {
    const struct recalls *recalls = recalls_of(engine);
    for (const struct recall_due *due = recalls->due; due < recalls->due + recalls->due_count; due++)
        if (due->passed_on && due->noted_ms + CLOCKS_MS >= times[0] && due->noted_ms <= times[1] + CLOCKS_MS) return true;
    return false;
}

static enum err row_look(void *context, const char *key, struct bytes value) {
    const struct looking *looking = context;
    struct engine *engine = looking->engine;
    struct recall_row row;
    uint8_t node_id[NODE_ID_BYTES];
    if (value.size != 16 || !hex_decode(node_id, NODE_ID_BYTES, bytes_of(key + strlen(META_PASSED_ON), 2ul * NODE_ID_BYTES)))
        return ERR_CORRUPT;
    uint64_t times[2] = {get_be64(value.data), get_be64(value.data + 8)};
    if (times[1] == 0 && !looking->recalled) return OK;
    if (times[1] == 0) {
        times[1] = engine_wall_ms(engine);
        meta_numbers_put(looking->batch, key, times, 2);
    }
    if (any_due(engine, times)) return OK;
    store_batch_meta_delete(looking->batch, key);
    if (recall_row_get(engine, node_id, strtoull(strrchr(key, '/') + 1, NULL, 16), &row) == OK && row.state == RECALL_ERASED)
        recall_receipt_say(engine, looking->batch, node_id, &row,
                           holds_have(engine, node_id, row.recall.block) ? RECALL_KEPT : row.state);
    return OK;
}

static void rows_look(struct engine *engine, bool recalled) {
    struct looking looking = {engine, store_batch_new(engine->store), recalled};
    if (!looking.batch) {
        engine_fail(engine, "out of memory for a receipt");
        return;
    }
    store_wait(engine->store);
    if (meta_load(engine->store, META_PASSED_ON, row_look, &looking) != OK)
        engine_tell(engine, LOG_STORE_DAMAGED, NULL, "the receipts that wait for further readers cannot be read");
    if (store_batch_bytes(looking.batch) == 0) {
        store_batch_free(looking.batch);
        return;
    }
    store_commit(engine->store, looking.batch, 0);
    store_wait(engine->store); /* the block may count as erased in this round */
}

void passed_on_recalled(struct engine *engine) { rows_look(engine, true); }

void passed_on_work(struct engine *engine) {
    if (!recalls_of(engine)->passed_on_due) return;
    recalls_of(engine)->passed_on_due = false;
    rows_look(engine, false);
}
