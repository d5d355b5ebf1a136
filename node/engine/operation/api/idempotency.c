#include "node/engine/operation/api/idempotency.h"

#include "node/control/requests_api.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define SWEPT_MAX 4096 /* rows in one round */

/* A row's value is the request's digest, followed by the answer once there is one. */
struct once {
    uint8_t name[HASH_BYTES];
    uint64_t day;
    bool found;
    struct buf value;
};

/* Looks under yesterday, today and, in case the clock was set back, tomorrow. */
static enum err once_find(struct once *out, struct engine *engine, const struct client *client, const struct ask_once *ask) {
    const uint64_t today = engine_wall_ms(engine) / DAY_MS;
    uint8_t token[8];
    enum err err = OK;
    put_be64(token, client->principal.group_names);
    hash_of(out->name, "comity-api-key-row", bytes_of(token, sizeof token), bytes_of(ask->key, HASH_BYTES));
    for (uint64_t day = today - 1; day <= today + 1 && err == OK && !out->found; day++) {
        err = rows_get(engine->store, ROW_KEY(ROW_API_KEY, day, out->name), &out->value, &out->found);
        out->day = out->found ? day : today;
    }
    return err == OK && out->found && out->value.size < HASH_BYTES ? ERR_CORRUPT : err;
}

static enum err once_store(struct engine *engine, struct once *once, const struct ask_once *ask, bool frees) {
    buf_clear(&once->value);
    buf_put_raw(&once->value, ask->digest, HASH_BYTES);
    buf_put(&once->value, ask->answer);
    if (once->value.failed) return ERR_MEMORY;
    struct store_batch *batch = store_batch_new(engine->store);
    if (frees)
        rows_drop(batch, ROW_KEY(ROW_API_KEY, once->day, once->name));
    else
        rows_put(batch, ROW_KEY(ROW_API_KEY, once->day, once->name), bytes_of_buf(&once->value));
    store_commit(engine->store, batch, 0);
    return store_durable(engine->store);
}

static enum err begin(struct engine *engine, struct client *client, const struct frame *frame, bool resumes) {
    const struct ask_once *ask = frame->record;
    struct once once = {0};
    enum err err = once_find(&once, engine, client, ask);
    if (err == OK && !once.found)
        err = once_store(engine, &once, ask, false);
    else if (err == OK && memcmp(once.value.data, ask->digest, HASH_BYTES) != 0)
        err = server_refuse_as(client, ERR_FORMAT, "api.key-reused");
    else if (err == OK && once.value.size == HASH_BYTES && !resumes)
        err = server_refuse_as(client, ERR_EXISTS, "api.key-unfinished");
    if (err == OK) err = reply(client, frame, KEY("answer", bytes_of(once.value.data + HASH_BYTES, once.value.size - HASH_BYTES)));
    buf_free(&once.value);
    return err;
}

enum err idempotency_ask_begin(struct engine *engine, struct client *client, const struct frame *frame) {
    return begin(engine, client, frame, false);
}

enum err idempotency_ask_resume(struct engine *engine, struct client *client, const struct frame *frame) {
    return begin(engine, client, frame, true);
}

enum err idempotency_ask_end(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_once *ask = frame->record;
    struct once once = {0};
    enum err err = once_find(&once, engine, client, ask);
    if (err == OK) err = once_store(engine, &once, ask, ask->answer.size == 0);
    buf_free(&once.value);
    return err == OK ? server_counts(client, frame->tag, NULL, 0) : err;
}

/* --- the sweep --- */

struct sweep {
    struct store_batch *batch;
    uint64_t yesterday;
    size_t count;
};

static bool old_drop(void *context, const struct stored_row *row) {
    struct sweep *sweep = context;
    if (row->numbers[0] >= sweep->yesterday) return false;
    rows_drop(sweep->batch, ROW_KEY(ROW_API_KEY, row->numbers[0], row->id));
    return ++sweep->count < SWEPT_MAX;
}

void idempotency_work(struct engine *engine) {
    struct idempotency *state = idempotency_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (now_ms < state->sweep_ms) return;
    struct sweep sweep = {store_batch_new(engine->store), engine_wall_ms(engine) / DAY_MS - 1, 0};
    const enum err err = rows_each(engine->store, ROW_RANGE(ROW_API_KEY), old_drop, &sweep);
    if (err != OK) log_debug("old keys of the API wait for the next sweep: %s", err_text(err));
    if (sweep.count > 0)
        store_commit(engine->store, sweep.batch, 0);
    else
        store_batch_free(sweep.batch);
    state->sweep_ms = now_ms + (sweep.count == SWEPT_MAX ? 1000 : HOUR_MS);
}
