/* sender: who publishes through a client of the control socket, and what that user may learn of what is held here. The rules on other agencies' objects
   (origin.h) and on stricter labels (stricter.h) look at no more than that: to everybody else a value that is held answers like one that is not. */
#ifndef NODE_SENDER_H
#define NODE_SENDER_H

#include "node/engine/ownlog/publisher.h"
#include "node/control/requests/publish.h"
#include "node/engine/objects/object.h"
#include "node/engine/runtime/principal.h"

struct engine;

/* As an ASK_PUBLISH tells. False: not well formed. */
bool sender_take(struct sender *out, const struct ask_publish *asked) MUST_USE;

/* May the user read this object, by the policy and by his own rights? It looks at no other page. */
bool sender_reads(struct engine *engine, const struct sender *sender, const struct object_view *view);

#endif
