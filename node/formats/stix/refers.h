/* refers: finds the objects that an object's text names by id, such as the ends of a relationship or the subjects of a report. Like
   said.h, it searches the text and does not parse JSON, so that processes that hold the store can use it. Creators, markings and
   definitions are left out, because nearly every object names them. Pure. */
#ifndef NODE_REFERS_H
#define NODE_REFERS_H

#include "gossip/records/item.h"

#define REFERS_MAX 10000 /* of one object */

/* Prefix for the UUID of a MISP event. Objects made from the event's attributes refer to this id, although no object has it. */
#define REFERS_EVENT "x-misp-event--"

/* Ids in the text but for the object's own, each as often as it stands there, and the event. Indicators say nothing else of others,
   and are not searched. Returns how many were handed to `visit`, which may be null. */
size_t refers_each(const struct item *item, void (*visit)(void *context, struct bytes id), void *context);
bool refers_to(const struct item *item, struct bytes id);
/* TYPE--UUID */
bool refers_id(struct bytes text);

#endif
