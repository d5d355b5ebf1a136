/* old_warnings: an alert of the kind "warning" says whether it is about a person. Those of release 0.7.0 did not, and that release
   guessed it from the text. A warning that was stored before the upgrade keeps that judgement, so a tool neither loses nor gains
   it. Nothing is guessed about a later one, whichever release has sent it. */
#ifndef NODE_OLD_WARNINGS_H
#define NODE_OLD_WARNINGS_H

#include "gossip/records/item.h"
#include "node/engine/base/runtime/state.h"

struct old_warnings {
    uint64_t before; /* the items in front of this cursor were stored before the upgrade; migrations/kept_labels.h keeps it */
};
MODULE_STATE(old_warnings);

/* Those of the stored item's kinds (sensitive_itself) that a tool does not need for it: GETS_PERSONAL, or 0. Reads no page. */
unsigned old_warning_spared(const struct engine *engine, const struct item *item, uint64_t cursor);

#endif
