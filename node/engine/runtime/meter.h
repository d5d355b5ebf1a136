/* meter: charges the engine's work on a member's data to that member's account (gossip/core/allowance.h). The processor time is
   measured, not estimated, so it includes every statement handler and every parser that the data reaches. */
#ifndef NODE_METER_H
#define NODE_METER_H

#include "crypto/agency.h"

struct engine;

struct meter {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t started_ns; /* processor time of this thread */
};

/* Measurements must not nest. */
struct meter meter_start(const uint8_t node_id[static NODE_ID_BYTES]);
/* Charges the time since the start, and `row_bytes` as if they were entries. Also calls meter_stored. */
void meter_stop(struct engine *engine, const struct meter *meter, uint64_t row_bytes);
/* Tells the core how many bytes the store holds of this node's log. */
void meter_stored(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);

#endif
