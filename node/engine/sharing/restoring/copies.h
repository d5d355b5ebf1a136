/* copies: `comity node add` makes a further node as a restore does (recovery.h), from the store of a sibling that goes on running.

   So the copy leaves that sibling's jobs alone: what waits in its queues, its fetches, and its one-way links that lead out. And it
   serves no tool until it has caught up (policy/completeness.h). Say B1 begins an epoch for A1 between the backup and the start of
   the copy A2. A2 can read its objects only when B1 has answered A2's claim (heirs.h). Its block list would be short until then. */
#ifndef NODE_COPIES_H
#define NODE_COPIES_H

#include "crypto/agency.h"
#include "node/engine/base/runtime/state.h"

struct copies {
    bool waits;                     /* at the last look, a node had yet to answer: */
    uint8_t awaited[NODE_ID_BYTES]; /* that one */
    uint64_t answered_ms;           /* monotonic: since when none has */
};
MODULE_STATE(copies);

/* Call at the first start under a new key, before the modules load. Does nothing unless the node is a sibling's copy. */
enum err copy_jobs_drop(struct engine *engine);
/* Has the copy read all that was sealed to its sibling since it was made? Reads the store, so call it once a second at most. */
bool copy_caught_up(struct engine *engine);

#endif
