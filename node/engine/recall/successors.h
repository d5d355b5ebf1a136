/* successors: the later versions of an object of this agency that is sealed again. Each reader judges from the versions that it
   has. So an old version that reaches a node alone is shown there as current, with its old label and values. */
#ifndef NODE_SUCCESSORS_H
#define NODE_SUCCESSORS_H

#include "node/engine/ownlog/publisher.h"

struct successors {
    bool stricter; /* the agency's newest version has a stricter label */
    uint64_t read; /* the cursor of the newest later version that this node has sealed to the asked agency; 0: there is none */
};

/* Looks for later versions of the item. `agency` may be null. `item` must point into the caller's memory, because other pages are
   read. */
struct successors successors_of(struct engine *engine, const struct item *item, const struct agency *agency);

/* Queues the version at `cursor` for those nodes of the agency that lack it. */
void successors_owe(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
                    uint64_t cursor);

/* Has the audience a node of this agency that is not among `node_ids`, the readers of an earlier block? */
bool successors_needed(const struct audience *audience, const struct agency *agency, struct bytes node_ids);

#endif
