/* rule_identity: a rule's id follows from its sid, name or Sigma id, which two analysts may choose alike. So a rule from a file
   replaces an unrelated one only with --again, and a doubtful replacement is told. A list's next edition decides about its own
   rules. */
#ifndef NODE_RULE_IDENTITY_H
#define NODE_RULE_IDENTITY_H

#include "node/engine/sharing/publish/items.h"

/* Refuses the item, or sets verdict->replaces, or leaves the verdict as it is. `flags`: CONTROL_ITEM_ bits. Views end. */
void rule_identity_judge(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                         struct item_verdict *verdict);

#endif
