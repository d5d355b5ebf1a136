/* twin_ends: the own archive has taken a later state of a MISP event, and the agency had shared parts of it (objects/twins.h). A
   twin must not say more than its original does now. */
#ifndef NODE_TWIN_ENDS_H
#define NODE_TWIN_ENDS_H

#include "crypto/bytes.h"

struct engine;

/* Appends, as MessagePack strings, the ids of the event's twins whose original has ended, has another value, no longer asks for a
   block, or is restricted further. That the event is a draft restricts nothing. Views end. */
enum err twin_ends_find(struct buf *ids, struct engine *engine, struct bytes head) MUST_USE;

#endif
