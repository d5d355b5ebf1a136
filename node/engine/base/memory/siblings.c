#include "node/engine/base/memory/siblings.h"

#include "node/control/matter.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/policy/sealing.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define DIAL_MS 60000

const uint8_t *sibling_at(const struct engine *engine, size_t index) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    if (index >= own->node_count || own->nodes[index].revoked) return NULL;
    return memcmp(own->nodes[index].id, engine->node_id, NODE_ID_BYTES) != 0 ? own->nodes[index].id : NULL;
}

size_t sibling_index(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    const struct agency_node *node = agency_node_find(own, node_id);
    return node && sibling_at(engine, (size_t)(node - own->nodes)) ? (size_t)(node - own->nodes) : SIZE_MAX;
}

size_t sibling_of_message(const struct engine *engine, const struct statement_seen *seen) {
    const bool own = seen->seq == 0 && memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    return own ? sibling_index(engine, seen->node_id) : SIZE_MAX;
}

bool sibling_linked(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    struct gossip_log_view log;
    return gossip_log_find(engine->gossip, node_id, &log) && log.linked && !node_is_basic(engine, node_id);
}

void siblings_matters(struct engine *engine, const struct matter_visitor *visitor) {
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++) {
        struct matter matter = {.source = secrecy_of_agency(), .urgent = true};
        const uint8_t *node_id = sibling_at(engine, i);
        char hex[9];
        if (!node_id || !node_level_known(engine, node_id) || node_has_level(engine, node_id)) continue;
        hex_encode(hex, bytes_of(node_id, 4));
        matter_id(&matter, MATTER_DELIVERY, "release-%s", hex);
        matter_cause(&matter, "sibling.release",
                     "this agency's node %s runs an earlier release, without the safeguards of this one: upgrade it", hex);
        matter_command(&matter, "comity peers");
        visitor->visit(visitor->context, &matter);
    }
}

void sibling_dial(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t *dial_ms) {
    uint8_t copy[NODE_ID_BYTES];
    memcpy(copy, node_id, sizeof copy);
    if (engine_monotonic_ms(engine) >= *dial_ms) {
        *dial_ms = engine_monotonic_ms(engine) + DIAL_MS;
        engine_must_step(engine, &(struct event){.kind = EVENT_SAY, .say = {.node_id = copy}});
    }
    engine_wake_at(engine, *dial_ms);
}

static unsigned strength_needed(const struct engine *engine) {
    bool ml_kem = engine->policy.own.ml_kem;
    for (size_t tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++) ml_kem |= engine->policy.labels[tlp].ml_kem;
    return (ml_kem ? STRENGTH_ML_KEM : 0) | (sealing_needs_key(engine, engine->agency_id) ? STRENGTH_PRESHARED : 0);
}

bool sibling_say(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                 struct statement statement) {
    statement.tlp = TLP_RED;
    statement.carriage = CARRIAGE_DIRECT;
    statement.over_link = statement.only_link = true;
    statement.node_id = node_id;
    statement.needs = strength_needed(engine);
    return statement_publish(engine, batch, &statement) == OK;
}
