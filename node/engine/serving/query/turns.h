/* turns: long requests take turns. A feed, an export or a subscription may have to scan all stored objects. Together they get
   TURNS_MS of each round of the engine's loop; the first client that is left out begins the next round. A publication or a look-up
   thus waits for one such turn, however many long requests there are. */
#ifndef NODE_TURNS_H
#define NODE_TURNS_H

#include "node/engine/base/runtime/state.h"

#include <stddef.h>

#define TURNS_MS 4

struct engine;

struct turns {
    size_t first; /* index of the client whose long request runs first in the next round of the loop */
    bool left;    /* time ran out before all long requests had run, so the next round starts at once */
};
MODULE_STATE(turns);

void turns_take(struct engine *engine);
/* Can any long-running request of a client, such as a feed, continue at once, so that the engine's loop must not sleep? */
bool turns_busy(const struct engine *engine);

#endif
