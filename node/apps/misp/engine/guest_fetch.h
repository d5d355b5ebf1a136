/* guest_fetch: what a guest reads of its catalogue, and the record of it (node/engine/holdings/objects/guest_fetched.h).

   The record errs towards "the guest has it". An attribute counts as fetched before its bytes leave. Its deletion or next version
   counts only when the web process has sent all of the answer, by each way by which the guest has the attribute. */
#ifndef NODE_MISP_GUEST_FETCH_H
#define NODE_MISP_GUEST_FETCH_H

#include "node/apps/misp/engine/event_read.h"

/* Call before a row is deleted or gets another object. */
void guest_fetch_outdate(struct engine *engine, struct misp_catalogue *catalogue, struct misp_row *row);
/* Records that the guest is about to get the event's attributes by these ways. The event may be gone afterwards, and after an
   error the catalogue is no longer in memory. */
enum err guest_fetch_begin(struct engine *engine, const struct client *client, struct misp_catalogue *catalogue,
                           struct misp_head *event, unsigned ways);

/* Is the event in the guest's index? Not an empty one that its MISP has never had. */
static inline bool guest_fetch_listed(const struct misp_head *event) { return event->labels != 0 || event->fetched; }
/* Appends the event's line of MISP_FEED_INDEX. */
void guest_fetch_line(struct buf *out, struct offer *offer, struct misp_head *event, bool described);
/* Like event_write_some, for MISP_FEED_VALUES. */
bool guest_fetch_values(struct event_writing *writing, struct offer *offer, unsigned kinds, struct buf *out);

#endif
