/* publish_audience: who publishes, and for whom, as a client's request to open a publication says (publish_ask.c). */
#ifndef NODE_PUBLISH_AUDIENCE_H
#define NODE_PUBLISH_AUDIENCE_H

#include "crypto/bytes.h"

struct client;
struct engine;
struct frame;

/* Sets the sender and recipients of the client's publication, and appends a row for each recipient. Refuses the request if the
   client may not publish so, or not now. */
enum err publish_audience_take(struct engine *engine, struct client *client, const struct frame *frame, struct buf *rows);

#endif
