/* sender: the user who publishes through a client of the control socket, and which stored objects that user may learn about. The
   rules on other agencies' objects (origin.h) and on stricter labels (stricter.h) consider only those objects. For any other user,
   a stored value gives the same result as an unknown value. */
#ifndef NODE_SENDER_H
#define NODE_SENDER_H

#include "node/engine/ownlog/publisher.h"
#include "node/control/requests_publish.h"
#include "node/engine/objects/object.h"
#include "node/engine/runtime/principal.h"

struct engine;

/* Reads the publishing user and its rights from an ASK_PUBLISH request. False: they are not well formed. */
bool sender_take(struct sender *out, const struct ask_publish *asked) MUST_USE;

/* Do the policy and the user's own rights allow reading this object? Loads no other page. */
bool sender_reads(struct engine *engine, const struct sender *sender, const struct object_view *view);

/* Would this item replace a stored version of this agency's object that is above the user's label or outside its groups? Never for
   an observable whose id is made from its value: a refusal would tell whether that value is stored. Reads pages. */
bool sender_displaces(struct engine *engine, const struct sender *sender, const struct item *item);

#endif
