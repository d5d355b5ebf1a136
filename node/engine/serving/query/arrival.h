/* arrival: did a recipient get what this node sent? Only links tell (gossip/core/delivery.h), so a user can have all partners
   dialled first. The functions are in reach.c. */
#ifndef NODE_ARRIVAL_H
#define NODE_ARRIVAL_H

#include "crypto/agency.h"
#include "node/engine/base/runtime/state.h"

struct sent;

struct reach_asking {
    uint64_t since_ms; /* monotonic time of the client's request to probe */
};
CLIENT_STATE(reach_asking);

/* "received", "not yet", "refuses us" or "unknown"; "" if it was not sent. `answered`: the agency has shown otherwise that it has
   the object, as by a sighting. */
const char *reach_arrival(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], const struct sent *sent,
                          bool answered);

#endif
