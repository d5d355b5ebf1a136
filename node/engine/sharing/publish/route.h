/* route: decides whether a client's items go straight into a block or through the outbox, and what must wait for the outbox. While
   the outbox flows, a request is answered as if all that was acknowledged before it were in the store already.

   pace.h limits small blocks, and outbox_drain.c merges what has waited. */
#ifndef NODE_ROUTE_H
#define NODE_ROUTE_H

#include "node/engine/sharing/publish/items.h"
#include "node/engine/base/runtime/request.h"

void route_open(struct engine *engine, struct client *client); /* call when the client's publication has its recipients */
void route_frame(struct engine *engine, struct client *client, size_t bytes); /* call when a frame of items has come */
/* Decides the route of the frame's items, if that is still to do. False: the client must wait. */
bool route_ready(struct engine *engine, struct client *client);
/* Compares an item with those that wait in the outbox. ERR_EXISTS: it waits there already. ERR_BUSY: it cannot be judged before
   they are stored. */
enum err route_item(struct engine *engine, struct client *client, struct bytes encoded);
/* Judges an item of a dry run or of a whole. A whole keeps it, and what it does to other versions, until the commit. */
enum err route_hold(struct engine *engine, struct client *client, struct bytes encoded, unsigned flags,
                    struct item_verdict *verdict);
/* Forgets what the route holds of the client's publication. */
void route_forget(struct client *client);
/* Stores what the frame's items have left in the publication, unless they wait for the commit. */
enum err route_frame_end(struct engine *engine, struct client *client);
/* Stores the items that have waited for this commit. */
enum err route_commit(struct engine *engine, struct client *client);
/* Must this request be put off until the outbox has drained further? A recall waits for the items in the outbox, and so does a
   command's first query. A publication waits for the key of a partner that has just linked. */
bool route_holds(struct engine *engine, struct client *client, const struct request *request);

#endif
