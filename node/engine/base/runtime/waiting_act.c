#include "node/engine/base/runtime/waiting_act.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

SCHEMA(waiting_act, IS(1), CHARS(by), CHARS(name), CHARS(about), UINT(at_ms), UINT(type), BIN(body));

struct counting {
    struct store_batch *batch; /* the batch that deletes expired acts; null: none */
    uint64_t now_ms, count;
};

static bool act_count(void *context, const struct stored_row *row) {
    struct counting *counting = context;
    struct waiting_act act;
    if (waiting_act_read(&act, row->value) && waiting_act_over(&act, counting->now_ms))
        rows_drop(counting->batch, row->key);
    else
        counting->count++;
    return true;
}

/* Deletes the acts that have expired. ERR_FULL: there is no room for another one. */
static enum err waiting_acts_room(struct engine *engine, struct store_batch *batch, uint64_t now_ms) {
    struct counting counting = {.batch = batch, .now_ms = now_ms};
    const enum err err = rows_each(engine->store, ROW_RANGE(ROW_PENDING_ACT), act_count, &counting);
    return err == OK && counting.count >= WAITING_ACTS_MAX ? ERR_FULL : err;
}

bool waiting_act_by_user(const struct waiting_act *act) { return strncmp(act->by, "user ", strlen("user ")) == 0; }

enum err waiting_act_put(struct engine *engine, struct store_batch *batch, const struct waiting_act *act,
                         const uint8_t number[static 8]) {
    char hex[17];
    SCOPED struct buf value = {0};
    enum err err = waiting_acts_room(engine, batch, act->at_ms);
    if (err == OK) err = waiting_act_write(&value, act);
    hex_encode(hex, bytes_of(number, 8));
    if (err == OK) rows_put(batch, ROW_KEY(ROW_PENDING_ACT, hex), bytes_of_buf(&value));
    return err;
}

enum err waiting_act_keep(struct engine *engine, const struct waiting_act *act, char number[static 17]) {
    uint8_t random[8];
    struct store_batch *batch = store_batch_new(engine->store);
    random_bytes(&engine->random, random, sizeof random);
    hex_encode(number, bytes_of(random, sizeof random));
    const enum err err = waiting_act_put(engine, batch, act, random);
    if (err != OK) {
        store_batch_free(batch);
        return err;
    }
    store_commit(engine->store, batch, 0);
    store_wait(engine->store);
    return OK;
}
