/* publish_events: inside publish_send: tells the engine of the input's MISP events (node/engine/sharing/publish/events.h). */
#ifndef NODE_PUBLISH_EVENTS_H
#define NODE_PUBLISH_EVENTS_H

#include "node/client/publish_send.h"

void publish_events_open(struct publish_send *send); /* sets the callbacks for MISP in the options */
/* Call before an item is queued: tells the engine if it is the first of a draft, or the first after one. */
bool publish_events_draft(struct publish_send *send);
bool publish_events_settle(struct publish_send *send); /* after the commit */

/* publish_send.c: sends all that is queued, and waits for all answers. */
bool publish_send_drain(struct publish_send *send);

#endif
