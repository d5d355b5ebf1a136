/* restrictions_tell: once a node that was added after this one has said since when it has objects (history.h), this node walks its
   older ones, and puts a fact for each value that they restrict (publish/restrictions.h). */
#ifndef NODE_RESTRICTIONS_TELL_H
#define NODE_RESTRICTIONS_TELL_H

#include "node/engine/runtime/state.h"

#include <stdint.h>

struct restrictions_telling {
    uint64_t told;    /* a bit for each own node that needs no more, by its index in the agency's chain */
    uint64_t after;   /* the objects up to this cursor have their facts */
    uint64_t look_ms; /* monotonic */
};
MODULE_STATE(restrictions_telling);

void restrictions_tell_work(struct engine *engine);

#endif
