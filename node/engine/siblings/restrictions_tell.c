#include "node/engine/siblings/restrictions_tell.h"

#include "node/engine/memory/memory.h"
#include "node/engine/objects/walk.h"
#include "node/engine/publish/holding.h"
#include "node/engine/publish/restrictions.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/siblings/history.h"

#include <string.h>

#define LOOK_MS    1000
#define TURN_ITEMS 256

/* False: it has to be tried again. */
static bool object_tell(struct engine *engine, const struct object_view *view) {
    enum err err = OK;
    for (size_t i = 0; err == OK && view->item.tlp >= TLP_AMBER && i < view->item.observable_count; i++) {
        bool restricts;
        err = holding_restricts(engine, view, view->item.observables[i], &restricts);
        if (err == OK && restricts) err = restriction_put(engine, view, view->item.observables[i]);
    }
    return err != ERR_BUSY && err != ERR_MEMORY;
}

/* One turn. True: all objects that arrived before this time have their facts, but for those that cannot be read. */
static bool older_tell(struct engine *engine, uint64_t before_ms) {
    struct restrictions_telling *state = restrictions_telling_of(engine);
    struct walk walk = {
        .engine = engine, .depth = WALK_CURRENT, .after = state->after, .past_damage = true, .items_max = TURN_ITEMS};
    struct object_view view;
    bool reached = false, waits = false;
    while (!reached && !waits && walk_next(&walk, &view)) {
        reached = view.head.arrived_ms >= before_ms;
        waits = !reached && !object_tell(engine, &view);
        if (reached || waits) walk_back(&walk);
    }
    const enum err err = walk_end(&walk);
    if (err != OK) engine_notice(engine, "a later node may not learn of all restricted values: %s", err_text(err));
    state->after = walk.after;
    if (!waits) {
        state->look_ms = 0;
        engine_wake_at(engine, 0);
    }
    return reached || (walk.done && !waits);
}

/* True: the node needs no more. */
static bool node_tell(struct engine *engine, const struct agency_node *node) {
    uint8_t key[MEMORY_KEY_BYTES_MAX];
    const uint64_t since_ms = history_since(engine, node->id);
    if (node->revoked || since_ms == UINT64_MAX) return false;
    memcpy(key, engine->node_id, sizeof key / 2);
    memcpy(key + sizeof key / 2, node->id, sizeof key / 2);
    const struct memory_fact told = {.kind = FACT_RESTRICTED_TOLD, .key = bytes_of(key, sizeof key)};
    if (memory_get(engine, told.kind, told.key, NULL) == OK) return true;
    if (!older_tell(engine, since_ms)) return false;
    /* A short walk is simply repeated at the next start. */
    return restrictions_telling_of(engine)->after <= TURN_ITEMS || memory_put(engine, NULL, &told) == OK;
}

void restrictions_tell_work(struct engine *engine) {
    struct restrictions_telling *state = restrictions_telling_of(engine);
    const struct agency *own = gossip_agency(engine->gossip, 0);
    const struct agency_node *self = own->node_count > 1 ? agency_node_find(own, engine->node_id) : NULL;
    if (!self || engine->replaying || engine_monotonic_ms(engine) < state->look_ms) return;
    state->look_ms = engine_monotonic_ms(engine) + LOOK_MS;
    for (size_t i = (size_t)(self - own->nodes) + 1; i < own->node_count; i++)
        if (!(state->told >> i & 1) && node_tell(engine, &own->nodes[i])) state->told |= UINT64_C(1) << i;
}
