/* turns: long requests take turns. A feed, an export or a subscription may have to scan all stored objects. Together they get
   TURNS_MS of each round of the engine's loop; the first client that is left out begins the next round. A publication or a look-up
   thus waits for one such turn, however many long requests there are. */
#ifndef NODE_TURNS_H
#define NODE_TURNS_H

#include "node/engine/runtime/state.h"

#include <stdbool.h>
#include <stddef.h>

#define TURNS_MS            4
#define TURNS_BACKLOG_BYTES (512 * 1024) /* per client: above this, the reply pauses until the client has read */

struct engine;

struct turns {
    size_t first; /* the client that gets the first turn */
    bool left;    /* a client did not get a turn: the next round starts at once */
};
MODULE_STATE(turns);

void turns_take(struct engine *engine);
/* Can any request continue without waiting? */
bool turns_busy(const struct engine *engine);

#endif
