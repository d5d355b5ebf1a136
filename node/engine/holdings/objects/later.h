/* later: finds the later versions of an own object that is about to be sealed again. Each reader judges from the versions that
   it has. Say A has revoked version 1 by version 2, and B then adds a node. If that node got a copy of version 1 alone, it would
   show it as current, with its old label and values. delivery/decision.h has the rules that prevent this. */
#ifndef NODE_LATER_H
#define NODE_LATER_H

#include "node/engine/base/ownlog/publisher.h"

struct later_versions {
    uint64_t newest; /* the cursor of the agency's newest version; 0: that is the item itself */
    /* The newest version takes something back: it is revoked, has other values, or has a stricter label or marks. */
    bool restricts;
    bool same_date; /* it has the item's `modified`, so release 0.3.0 takes whichever of the two arrives last */
    uint64_t read;  /* the cursor of the newest later version that was sealed to the asked agency; 0: there is none */
};

/* Does `later` take something back: is it revoked, does it lack a value, or has it a stricter label or marks? */
bool later_restricts(const struct item *earlier, const struct item *later);

/* Looks for later versions of a stored item. The same version counts as later if it was published again under other terms.
   `agency` may be null. `item` must point into the caller's memory, because other pages are read. */
struct later_versions later_versions_of(struct engine *engine, const struct item *item, const struct agency *agency);

/* Call for a sibling's stored item. This node may have sealed an earlier version again before it heard of the item and its readers.
   A node that was added meanwhile then has only that. So the item is queued for the agencies that were sent both. */
void later_restate(struct engine *engine, struct store_batch *batch, const struct item *item, uint64_t cursor);

/* Have all readers of the item at `cursor` been sent the same version under other terms? Sealing the item again could then only
   undo those terms. The readers of its copies count too, because a correction reaches them through the original. `block` is the
   item's first block, because a replacement may have left readers out. */
bool later_overrules(struct engine *engine, const struct item *item, uint64_t block, uint64_t cursor);
/* For a later form with the item's date: can those who have it do without the item? */
bool later_stands_in(struct engine *engine, const struct item *item, struct later_versions later);

/* Is the item a share of a version that its author has replaced, or may have? The later one cannot be sent after it, because that
   takes the author's permission. */
bool later_outdates_share(struct engine *engine, const struct item *item);

#endif
