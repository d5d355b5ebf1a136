/* marking: marks (gossip/records/marks.h) put together from several sources: the stricter holds. Pure. */
#ifndef NODE_MARKING_H
#define NODE_MARKING_H

#include "gossip/records/marks.h"

/* The substitute marking of an object whose marks contradict each other. Such an object is refused. */
#define MARKING_CONTRADICTION "(several that contradict each other, or are more than there is room for)"

/* Merges `more` into *into, so that obeying the result obeys both. False: they contradict each other, or there is no room for both;
   *into must then not be used. Views are taken over. */
bool marking_merge(struct marks *into, const struct marks *more) MUST_USE;
/* Gives something that is derived from `source`, such as a report of it, the source's restrictions and retention. What only
   describes the source stays behind: its gradings and its case. Personal data needs a legal basis, so *into takes the source's
   unless it has one. False as for marking_merge. */
bool marking_derive(struct marks *into, const struct marks *source) MUST_USE;

#endif
