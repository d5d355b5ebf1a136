/* own_objections: finds the objections that this agency has in force, which stop its own blocking (blocking/own_word.h): its
   disputes, also internal ones, its false-positive reports, and its disagreements. A later agreement with the object, from any of
   its nodes, takes all of them back. */
#ifndef NODE_OWN_OBJECTIONS_H
#define NODE_OWN_OBJECTIONS_H

#include "node/engine/base/runtime/state.h"

#include <stdint.h>

struct own_objections {
    uint64_t stamp;   /* of the sightings and comments when they were last read; 0: never */
    uint64_t next_ms; /* monotonic: they are not read again before */
};
MODULE_STATE(own_objections);

void own_objections_work(struct engine *engine);

#endif
