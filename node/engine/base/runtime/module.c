#include "node/engine/base/runtime/module.h"

#include "node/engine/base/runtime/news_lead.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>

/* Allocates a module's state in `slot`. Slots are counted from 1. */
static enum err state_new(struct states *states, const struct module_state *state, size_t slot) {
    assert(slot < STATE_SLOTS);
    *state->slot = slot;
    return state->bytes == 0 || (states->slots[slot] = calloc(1, state->bytes)) ? OK : ERR_MEMORY;
}

static void state_free(struct states *states, const struct module_state *state) {
    if (state->bytes > 0) {
        free(states->slots[*state->slot]);
        states->slots[*state->slot] = NULL;
    }
}

enum err modules_new(struct engine *engine, const struct modules *modules) {
    enum err err = OK;
    size_t slot = 0;
    EACH_MODULE (module, modules)
        if (err == OK && module->state.slot) err = state_new(&engine->states, &module->state, ++slot);
    return err;
}

enum err modules_prepare(struct engine *engine) {
    enum err err = OK;
    EACH_MODULE (module, engine->modules)
        if (err == OK && module->prepare) err = module->prepare(engine);
    return err;
}

enum err modules_load(struct engine *engine) {
    enum err err = OK;
    EACH_MODULE (module, engine->modules)
        if (err == OK && module->load) err = module->load(engine);
    return err;
}

void modules_free(struct engine *engine) {
    EACH_MODULE (module, engine->modules)
        if (module->free) module->free(engine);
}

void modules_end(struct engine *engine, const struct modules *modules) {
    EACH_MODULE (module, modules) state_free(&engine->states, &module->state);
}

enum err modules_client_new(const struct modules *modules, struct client *client) {
    enum err err = OK;
    size_t slot = 0;
    EACH_MODULE (module, modules)
        if (err == OK && module->client.slot) err = state_new(&client->states, &module->client, ++slot);
    return err;
}

void modules_client_end(const struct modules *modules, struct client *client) {
    EACH_MODULE (module, modules) state_free(&client->states, &module->client);
}

void modules_client_left(struct engine *engine, struct client *client) {
    EACH_MODULE (module, engine->modules)
        if (module->left) module->left(engine, client);
}

void modules_round_begin(struct engine *engine) { engine->wake_ms = UINT64_MAX; }

void modules_work(struct engine *engine) {
    EACH_MODULE (module, engine->modules)
        if (module->work && !engine->stopping) module->work(engine);
}

uint64_t modules_due_ms(const struct engine *engine) {
    uint64_t earliest_ms = engine->wake_ms;
    EACH_MODULE (module, engine->modules) {
        if (module->busy && module->busy(engine)) return 0;
        const uint64_t due_ms = module->due_ms ? module->due_ms(engine) : UINT64_MAX;
        if (due_ms < earliest_ms) earliest_ms = due_ms;
    }
    return earliest_ms;
}

void modules_stored(struct engine *engine, uint64_t ticket) {
    EACH_MODULE (module, engine->modules)
        if (module->stored) module->stored(engine, ticket);
}

void modules_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    for (auto hearer = engine->modules ? engine->modules->hearers : NULL; hearer && *hearer; hearer++)
        (*hearer)(engine, batch, object);
}

void modules_found(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    EACH_MODULE (module, engine->modules)
        if (module->found) module->found(engine, batch, object);
}

void modules_page_arrived(struct engine *engine, struct store_batch *batch) {
    EACH_MODULE (module, engine->modules)
        if (module->page_arrived) module->page_arrived(engine, batch);
}

void modules_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    EACH_MODULE (module, engine->modules)
        if (module->withdrawn) module->withdrawn(engine, batch, object);
}

void modules_hidden(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    EACH_MODULE (module, engine->modules)
        if (module->hidden) module->hidden(engine, batch, object);
}

void modules_recalled(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall) {
    EACH_MODULE (module, engine->modules)
        if (module->recalled) module->recalled(engine, batch, node_id, recall);
}

void modules_epoch_known(struct engine *engine, const struct epoch *epoch) {
    EACH_MODULE (module, engine->modules)
        if (module->epoch_known) module->epoch_known(engine, epoch);
}

void modules_key_signed(struct engine *engine, unsigned key_tag, uint64_t ticket, const uint8_t *signature) {
    EACH_MODULE (module, engine->modules)
        if (module->key_signed && module->key_tag == key_tag) module->key_signed(engine, ticket, signature);
}

void modules_trust_changed(struct engine *engine) {
    EACH_MODULE (module, engine->modules)
        if (module->trust_changed) module->trust_changed(engine);
}

void modules_matters(struct engine *engine, const struct matter_visitor *visitor) {
    EACH_MODULE (module, engine->modules)
        if (module->matters) module->matters(engine, visitor);
}

void modules_news(struct news_desk *desk) {
    EACH_MODULE (module, desk->engine->modules)
        if (module->news) module->news(desk);
}
