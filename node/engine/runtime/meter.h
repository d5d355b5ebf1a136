/* meter: charges the engine's work on a member's data to that member's account (gossip/core/allowance.h). The processor time is
   measured, not estimated, so it includes every statement handler and every parser that the data reaches. */
#ifndef NODE_METER_H
#define NODE_METER_H

#include "crypto/agency.h"

struct engine;

struct meter {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t started_ns; /* this thread's CPU time at the start of the measurement */
};

/* Starts measuring the CPU time spent on this node's data. Measurements must not nest. */
struct meter meter_start(const uint8_t node_id[static NODE_ID_BYTES]);
/* Charges the node's quota with the CPU time since meter_start, and with `row_bytes` as if they were log entries. Also calls
   meter_stored. */
void meter_stop(struct engine *engine, const struct meter *meter, uint64_t row_bytes);
/* Tells the core how many bytes the store holds of this node's log. */
void meter_stored(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);

#endif
