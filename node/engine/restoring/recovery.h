/* recovery: the first steps of a node that was restored from a backup. Objects in the backup may have been recalled since the
   backup was made. So the node shows no object and publishes nothing until a peer and each sibling that it can reach have told it
   what happened since, and the recalls are carried out. Disclosures may wait longer (briefing.h). A node without
   partners and siblings waits for nobody.
   The file DIR/restored marks a restored node, and is removed when the recovery is complete. */
#ifndef NODE_RECOVERY_H
#define NODE_RECOVERY_H

#include "node/engine/runtime/state.h"

#include <stdint.h>

/* Times are monotonic. */
struct recovery {
    uint64_t payloads;   /* still requested */
    uint64_t moved_ms;   /* when that number last changed for more than a moment */
    uint64_t seen_ms;    /* when that number was last seen */
    uint64_t settled_ms; /* since when this node has all that its peers have reported; 0: some is missing */
    uint64_t asked_ms;   /* since when only the briefing is missing */
};
MODULE_STATE(recovery);

/* Why a restored node shows no objects yet; also used as a notice. */
#define RECOVERY_REASON                                                                                                            \
    "restored from a backup: objects are shown once a peer has reported the later recalls. If no peer will come, stop the node "   \
    "and remove its file \"restored\""

void recovery_load(struct engine *engine);
/* After a restore from a backup, records where the stored logs of this agency's other nodes end. Call once the stored logs are
   loaded. */
void recovery_opened(struct engine *engine);
void recovery_tick(struct engine *engine, uint64_t monotonic_ms);

#endif
