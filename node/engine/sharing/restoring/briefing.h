/* briefing: a restored node has the pins, standings, policy and ends of its backup. Only a sibling knows what has become of them.
   So the node is *unbriefed* (engine->unbriefed), and discloses no object, until one sibling has sent it the common records. If
   the backup's outbox has unsent objects, it also needs the facts of each sibling. Publications wait in the outbox meanwhile.

   The briefing usually ends with the recovery (recovery.h). If it takes longer, the node shows objects and sends recalls, and the
   file DIR/held-back takes the place of DIR/restored. */
#ifndef NODE_BRIEFING_H
#define NODE_BRIEFING_H

#include "node/engine/base/runtime/state.h"

#include <stdint.h>

struct matter_visitor;

struct briefing {
    bool waived;           /* the operator has removed the file */
    bool unsent;           /* the last result of backup_outbox_unsent */
    uint64_t outbox_items; /* their number at the last look */
    uint32_t awaited;      /* bits, in the order of the agency's nodes */
};
MODULE_STATE(briefing);

/* Has the node all that it needs? *linked: a sibling that it waits for can answer now. */
bool briefing_complete(struct engine *engine, bool *linked);
void briefing_end(struct engine *engine);
void briefing_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
