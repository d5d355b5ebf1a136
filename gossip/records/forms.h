/* forms: which features a reader must have announced (features.h) to read an item in full. Items that the first release can read
   need no feature. */
#ifndef GOSSIP_FORMS_H
#define GOSSIP_FORMS_H

#include "gossip/records/item.h"

/* Returns the features needed to read the item; 0: every version can read it. Otherwise *what describes, for messages, the part
   that needs them. */
uint32_t forms_needed(const struct item *item, const char **what);

#endif
