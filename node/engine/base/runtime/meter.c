#include "node/engine/base/runtime/meter.h"

#include "node/engine/base/runtime/runtime.h"

#include <string.h>

struct meter meter_start(const uint8_t node_id[static NODE_ID_BYTES]) {
    struct meter meter = {.started_ns = clock_thread_ns()};
    memcpy(meter.node_id, node_id, NODE_ID_BYTES);
    return meter;
}

void meter_stop(struct engine *engine, const struct meter *meter, uint64_t row_bytes) {
    const struct gossip_cost cost = {.entry_bytes = row_bytes, .work_us = (clock_thread_ns() - meter->started_ns + 999) / 1000};
    gossip_charge(engine->gossip, meter->node_id, cost);
    meter_stored(engine, meter->node_id);
}

void meter_stored(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct store_usage usage = store_usage(engine->store, node_id);
    gossip_stored(engine->gossip, node_id,
                  (struct gossip_stored){.entry_bytes = usage.entry_bytes, .object_bytes = usage.object_bytes});
}
