/* recovery: a node that is restored from a backup lives in the past. It has objects that were recalled since, and rights that
   were taken back. It has new keys, so it cannot open what was sealed to the lost node. This folder brings it up to date.

   Say B1 is lost on Friday, and B2 is restored from Monday's backup. B2 is B1's *heir*.
     1. B2 shows no object and publishes nothing until a peer, and each sibling that it can reach, have told it what has happened
        since, and the recalls are carried out. That is this file. DIR/restored marks the node until then. A node without
        partners and siblings waits for nobody.
     2. It discloses nothing until a sibling has told it today's pins and policy (briefing.h). What the backup had queued waits
        for a person (held_outbox.h).
     3. It tells the author A1 whose heir it is (heirs.h). A1 sends it the secrets of the epochs since Monday (late_epochs.h),
        and copies of what can no longer be fetched (delivery/delivery.h). If A1 was revoked meanwhile, its sibling A2 sends the
        copies (gaps.h).
     4. Partners give it the secrets of what B1 itself has published since Monday (lost_epochs.h).

   What the lost node had done is made again by the folders that own it: recall/inherited.h, editions/reclaim.h,
   siblings/lost_grants.h. */
#ifndef NODE_RECOVERY_H
#define NODE_RECOVERY_H

#include "node/engine/base/runtime/state.h"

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

/* Why a restored node or a new copy shows no objects yet; also used as a notice. */
const char *recovery_reason(const struct engine *engine);

void recovery_load(struct engine *engine);
/* After a restore from a backup, records where the stored logs of this agency's other nodes end. Call once the stored logs are
   loaded. */
void recovery_opened(struct engine *engine);
void recovery_tick(struct engine *engine, uint64_t monotonic_ms);

#endif
