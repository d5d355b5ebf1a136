/* reactions: the STIX sightings and opinions that refer to other objects, as MISP and other platforms publish them, by the id of
   the object. The scan of sources.c collects them, so that a score finds them without reading pages. */
#ifndef NODE_REACTIONS_H
#define NODE_REACTIONS_H

#include "crypto/agency.h"
#include "node/engine/objects/object.h"

#define REACTIONS_MAX (128 * 1024) /* beyond this the older half is dropped */

struct reaction {
    uint64_t mark; /* keyed hash of the id of the object that it refers to */
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t seen_ms; /* of a sighting: its `last_seen`; 0: it is an opinion that strongly disagrees */
    unsigned level;   /* the lowest level (sources.h) whose readers may know of it */
};

struct reactions {
    struct reaction *list;
    size_t count, capacity;
};

/* Adds the object if it is such a sighting or opinion, in its newest version. Loads other pages. */
void reactions_hear(struct engine *engine, struct reactions *reactions, const struct object_view *view, unsigned level);
/* Call it after the last object, before reactions_find. */
void reactions_sort(struct reactions *reactions);
/* Returns the first reaction to the object with this id, and their number in *count. */
const struct reaction *reactions_find(const struct engine *engine, const struct reactions *reactions, struct bytes id,
                                      size_t *count);
void reactions_free(struct reactions *reactions);

#endif
