/* event_subject: a MISP event that was shared is no object, so one of its attributes stands for it as a comment's subject. The
   comment takes the label of the strictest one that its writer sees. When that one ends, another takes its place, so the comment
   ends only with the event's last attribute. */
#ifndef NODE_EVENT_SUBJECT_H
#define NODE_EVENT_SUBJECT_H

#include "node/apps/discussions/engine/comments/said.h"

/* Writes the id of the item's event; "" if it has none. */
void event_subject_id(char out[static COMMENT_EVENT_BYTES], const struct item *item);
/* Lets the subject stand for this event, with the event's title. ERR_NOT_FOUND: it is no attribute of that event. */
enum err event_subject_take(struct comment_subject *subject, struct bytes event);

/* The strictest attribute that the client sees, by this author (null: any). ERR_NOT_FOUND: the id is no such event's, or the event
   is an object of a kept list. ERR_EXISTS: several authors have it. */
enum err event_subject_strictest(struct object_view *out, struct engine *engine, const struct client *client, struct bytes event,
                                 const uint8_t *author);
/* After said_load: the attribute that takes the place of the comment's own. It is one that `party` has, with few restrictions.
   ERR_NOT_FOUND: none is left. */
enum err event_subject_other(struct object_view *out, struct engine *engine, const struct said *said,
                             const uint8_t party[static AGENCY_ID_BYTES]);

#endif
