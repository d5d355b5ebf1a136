/* overruled: the forms of own objects that a correction or stricter terms have taken the place of, as facts of the agency's memory.
   By them a node that was added later, and lacks the object, knows an old input (outdated.h). gossip/AGENCY.md 6.5 */
#ifndef NODE_OVERRULED_H
#define NODE_OVERRULED_H

#include "node/engine/base/memory/fact_kinds.h"
#include "gossip/records/item.h"

struct engine;

/* `item` is accepted, and takes the place of `before`. Records that if it corrects or restricts it. `row`: the item comes from a
   list or table. */
void overruled_note(struct engine *engine, const struct item *before, const struct item *item, bool row);
/* The item is accepted, so its form counts again. */
void overruled_lift(struct engine *engine, const struct item *item, unsigned flags);

/* Has the agency overruled the input's form? `held`: this node has the version that counts. A failure counts as a failed read of
   the store. */
bool overruled(struct engine *engine, const struct item *input, unsigned flags, bool held);
/* Is the input a part of a MISP event as it was when it was corrected? That holds also after the correction has ended. */
bool overruled_entry(struct engine *engine, const struct item *input, unsigned flags);

#endif
