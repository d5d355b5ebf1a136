/* turns: long questions take turns. A feed, an export or a subscription may have to look at everything that is held. All of them together get
   TURNS_MS of each round of the engine's loop; who is left out begins the next round. So a publication or a look-up waits for one such
   turn, however many long questions there are. */
#ifndef NODE_TURNS_H
#define NODE_TURNS_H

#include "node/engine/runtime/state.h"

#include <stdbool.h>
#include <stddef.h>

#define TURNS_MS            4
#define TURNS_BACKLOG_BYTES (512 * 1024) /* of one client: it is answered further when it has read */

struct engine;

struct turns {
    size_t first; /* the client that begins */
    bool left;    /* somebody did not get a turn: the next round comes at once */
};
MODULE_STATE(turns);

void turns_take(struct engine *engine);
/* Does somebody go on without waiting for anything? */
bool turns_busy(const struct engine *engine);

#endif
