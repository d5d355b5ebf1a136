/* level: the body of a LEVEL entry: what a node understands, whether it carries for others, and who carries for it.
   PROTOCOL.md 6.8 */
#ifndef GOSSIP_LEVEL_H
#define GOSSIP_LEVEL_H

#include "crypto/agency.h"
#include "gossip/records/features.h"

#define LEVEL_CARRIERS_MAX 3

/* All zeros: nothing is known. */
struct level {
    uint32_t features;
    uint8_t number; /* 0 without FEATURE_LEVEL, and so is all that follows */
    bool carries;   /* it listens, and is willing to carry for each of its partners */
    bool listed;    /* it uses no other carriers than those that it names */
    uint8_t carrier_count;
    uint8_t carriers[LEVEL_CARRIERS_MAX][NODE_ID_BYTES];
};

/* False: the body is too short for the features. What else it lacks counts as zero, and further bytes are ignored. */
bool level_read(struct level *out, struct bytes body);
void level_write(struct buf *out, const struct level *level);
bool level_equal(const struct level *one, const struct level *other);
bool level_names(const struct level *level, const uint8_t node_id[static NODE_ID_BYTES]); /* as a carrier */

#endif
