/* descent: authority ends with its source. What a console user or a token grants rests on every node that made or widened its
   account. So the grant gets a further origin (origins.h) for each of these nodes, at the moment when it is made. An account that
   was granted in this way has such origins itself, so they reach any depth, and stay if an account in between is removed. */
#ifndef NODE_DESCENT_H
#define NODE_DESCENT_H

#include "node/engine/sharing/siblings/origins.h"

/* Adds the origins that the change `made` inherits from the user who made it. */
enum err descent_note(struct engine *engine, struct store_batch *batch, const struct origin_row *made);
/* Does so for all recorded changes: those of an earlier release have inherited nothing, and an account's origin may have been
   corrected since. */
enum err descent_complete(struct engine *engine);
/* Notes that a console user has made a request with an effect that no suspension takes back, such as adding a member to a group.
   Its rows have the kind ACCESS_DEED and the request's name as their key. */
void descent_deed(struct engine *engine, const struct client *client, const struct request *request);

#endif
