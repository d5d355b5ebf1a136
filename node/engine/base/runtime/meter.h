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

/* Starts measuring the CPU time spent on data from the node `node_id`. Measurements must not nest. */
struct meter meter_start(const uint8_t node_id[static NODE_ID_BYTES]);
/* Ends the measurement, and charges the CPU time since meter_start to the account of the node whose data was processed.
   `row_bytes`, the size of data that came outside that node's log, is charged as if it were log entries. Also updates the account's
   disk use (meter_stored). */
void meter_stop(struct engine *engine, const struct meter *meter, uint64_t row_bytes);
/* Tells the gossip core how many bytes the store holds of the log of the node `node_id`. */
void meter_stored(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);

#endif
