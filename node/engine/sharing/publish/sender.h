/* sender: the user who publishes through a client of the control socket, and which stored objects that user may learn about. The
   checks against republishing another agency's object (origin.h) and against publishing a value under a weaker label (stricter.h)
   consider only those objects. So for a user who may not see a stored value, publishing it gives the same result as publishing an
   unknown value. */
#ifndef NODE_SENDER_H
#define NODE_SENDER_H

#include "node/engine/base/ownlog/publisher.h"
#include "node/control/requests_publish.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/runtime/principal.h"

struct client;
struct engine;

/* Reads the publishing user and its rights from an ASK_PUBLISH request. False: they are not well formed. */
bool sender_take(struct sender *out, const struct ask_publish *asked) MUST_USE;
/* The same for a request that sends something in one step. An error comes with its message. */
enum err sender_of_client(struct sender *out, struct client *client, struct bytes own_source);

/* Do the policy and the user's own rights allow reading this object? Loads no other page. */
bool sender_reads(struct engine *engine, const struct sender *sender, const struct object_view *view);

/* Would this item replace a stored version of this agency's object that the user may not see, because of its label or its group?
   For a fetch process: or one that is not of its list?
   Always false for an observable whose id is derived from its value, since a refusal would reveal that the value is stored. Loads
   other pages, which invalidates views into pages. */
bool sender_displaces(struct engine *engine, const struct publication *publication, const struct item *item);

#endif
