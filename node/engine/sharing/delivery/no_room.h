/* no_room: B has no place for A's group (policy/places.h). B's node says so, and a matter opens at both. When a place is free, B's
   node says that too, and A sends the roster again. The group's objects have waited at B, hidden, and appear then. Agreements go
   the same way. PROTOCOL.md 9.2 */
#ifndef NODE_NO_ROOM_H
#define NODE_NO_ROOM_H

#include "node/engine/base/policy/places.h"
#include "node/engine/base/runtime/module.h"

statement_handler no_room_hear;
void no_room_work(struct engine *engine);
void no_room_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
