/* recovery: the first steps of a node that was restored from a backup. Objects in the backup may have been recalled since the
   backup was made. So the node shows no object and publishes nothing until a peer and each sibling that it can reach have told it
   what happened since, and the recalls are carried out. While the backup's outbox has unsent objects, it waits for each sibling.
   The file DIR/restored marks a restored node, and is removed when the recovery is complete. */
#ifndef NODE_RECOVERY_H
#define NODE_RECOVERY_H

#include "node/engine/runtime/state.h"

#include <stdint.h>

struct matter_visitor;

/* Times are monotonic. */
struct recovery {
    uint64_t payloads;     /* still requested */
    uint64_t moved_ms;     /* when that number last changed */
    uint64_t settled_ms;   /* since when this node has all that its peers have reported; 0: some is missing */
    uint64_t outbox_items; /* their number when the outbox was last searched for unsent ones */
    char witness[9];       /* the start of the id of the sibling that the backup's outbox waits for; "": none */
};
MODULE_STATE(recovery);

/* Why a restored node shows no objects yet. */
const char *recovery_reason(const struct engine *engine);
void recovery_matters(struct engine *engine, const struct matter_visitor *visitor);
void recovery_load(struct engine *engine);
/* After a restore from a backup, records where the stored logs of this agency's other nodes end. Call once the stored logs are
   loaded. */
void recovery_opened(struct engine *engine);
void recovery_tick(struct engine *engine, uint64_t monotonic_ms);

#endif
