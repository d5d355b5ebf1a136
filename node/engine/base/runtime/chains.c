#include "node/engine/base/runtime/chains.h"

#include "node/engine/base/runtime/rows.h"

#include <string.h>

void chains_keep(struct store_batch *batch, const uint8_t agency[static CHAIN_NAME_BYTES], bool rival, struct bytes chain) {

    rows_put(batch, ROW_KEY_AS(rival ? ROW_RIVAL_CHAIN : ROW_CHAIN, agency), chain);
}

void chains_forget(struct engine *engine, const uint8_t agency[static CHAIN_NAME_BYTES]) {

    struct store_batch *batch = store_batch_new(engine->store);
    rows_drop(batch, ROW_KEY(ROW_CHAIN, agency));
    rows_drop(batch, ROW_KEY(ROW_RIVAL_CHAIN, agency));
    store_commit(engine->store, batch, 0);
}

static bool is_pinned(const struct engine *engine, const uint8_t agency[static CHAIN_NAME_BYTES]) {
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++)
        if (memcmp(gossip_agency(engine->gossip, i)->id, agency, CHAIN_NAME_BYTES) == 0) return true;
    return false;
}

static bool chain_take(void *context, const struct stored_row *row) {
    struct engine *engine = context;
    struct event event = {.kind = EVENT_TRUST, .trust = {.chain = row->value, .stored = true}};
    const enum err err = is_pinned(engine, row->id) ? engine_step(engine, &event) : OK;
    /* A chain that a later card has ruled out or overruled needs no notice. */
    if (err != OK && err != ERR_SPLIT && err != ERR_CHAIN)
        engine_notice(engine, "a stored agency chain was refused: %s", err_text(err));
    return true;
}

enum err chains_load(struct engine *engine) {
    const enum err err = rows_each(engine->store, ROW_RANGE(ROW_CHAIN), chain_take, engine);
    return err == OK ? rows_each(engine->store, ROW_RANGE(ROW_RIVAL_CHAIN), chain_take, engine) : err;
}
