/* compare: brings a catalogue's rows for one stored object in line with what the object offers now. */
#ifndef NODE_MISP_COMPARE_H
#define NODE_MISP_COMPARE_H

#include "node/engine/misp/offer.h"

/* One turn of work on a catalogue. Failures are noted in the catalogue. */
struct comparing {
    struct engine *engine;
    struct misp_catalogue *catalogue;
    struct offer *offer;
    uint64_t stamp; /* the timestamp of the changes that this turn finds */
    size_t work;    /* objects and attributes looked at */
    struct buf text;
};

/* Adds or updates the rows of the object in offer->object, which are then no longer stale. Rows that it no longer offers stay
   stale: the caller deletes those. */
void compare_object(struct comparing *comparing);
/* The row must be one of the event's open rows. */
void compare_delete(struct comparing *comparing, struct misp_head *event, struct misp_row *row);

#endif
