/* compare: updates the MISP catalogue's attribute rows for one stored object, so that they match the attributes that the object
   yields now. */
#ifndef NODE_MISP_COMPARE_H
#define NODE_MISP_COMPARE_H

#include "node/apps/misp/engine/offer.h"

/* The state of one bounded step of comparing stored objects with a MISP catalogue. Errors are recorded in the catalogue. */
struct comparing {
    struct engine *engine;
    struct misp_catalogue *catalogue;
    struct offer *offer;
    uint64_t stamp; /* the timestamp to give to the MISP events and attributes that change in this step of updating the catalogue */
    /* number of objects and attributes examined so far in this step of updating the MISP catalogue, to limit the step's work */
    size_t work;
    struct buf text;
    uint8_t last_author[AGENCY_ID_BYTES]; /* and whether it is a list from a MISP server */
    bool last_is_misp;
};

/* Adds or updates the MISP catalogue's attribute rows for the object in offer->object, and clears their flag `stale`. The rows of
   attributes that the object no longer yields keep that flag, and the caller deletes them. */
void compare_object(struct comparing *comparing);
/* Marks an attribute's row as deleted. The row must be one of those that catalogue_rows returned for this event. */
void compare_delete(struct comparing *comparing, struct misp_head *event, struct misp_row *row);

#endif
