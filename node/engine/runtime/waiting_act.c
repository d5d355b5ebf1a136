#include "node/engine/runtime/waiting_act.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/runtime/runtime.h"
#include "node/store/keys.h"

#include <stdio.h>

SCHEMA(waiting_act, IS(1), CHARS(by), CHARS(name), CHARS(about), UINT(at_ms), UINT(type), BIN(body));

struct counting {
    struct store_batch *batch; /* the batch that deletes expired acts; null: none */
    uint64_t now_ms, count;
};

static bool count_one(void *context, const char *key, struct bytes value) {
    struct counting *counting = context;
    struct waiting_act act;
    if (waiting_act_read(&act, value) && waiting_act_over(&act, counting->now_ms))
        store_batch_meta_delete(counting->batch, key);
    else
        counting->count++;
    return true;
}

enum err waiting_acts_room(struct engine *engine, struct store_batch *batch, uint64_t now_ms) {
    struct counting counting = {.batch = batch, .now_ms = now_ms};
    const enum err err = store_meta_each(engine->store, META_PENDING_ACT, count_one, &counting);
    return err == OK && counting.count >= WAITING_ACTS_MAX ? ERR_FULL : err;
}

enum err waiting_act_keep(struct engine *engine, const struct waiting_act *act, char number[static 17]) {
    uint8_t random[8];
    char key[STORE_META_KEY_BYTES_MAX + 1];
    struct buf value = {0};
    struct store_batch *batch = store_batch_new(engine->store);
    if (!batch) return ERR_MEMORY;
    enum err err = waiting_acts_room(engine, batch, act->at_ms);
    if (err == OK) err = waiting_act_write(&value, act);
    if (err == OK) {
        random_bytes(&engine->random, random, sizeof random);
        hex_encode(number, bytes_of(random, sizeof random));
        snprintf(key, sizeof key, META_PENDING_ACT "%s", number);
        store_batch_meta(batch, key, bytes_of_buf(&value));
        store_commit(engine->store, batch, 0);
        store_wait(engine->store);
    } else {
        store_batch_free(batch);
    }
    buf_free(&value);
    return err;
}
