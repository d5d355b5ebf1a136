/* reactions: the STIX sightings and opinions that refer to other objects, as MISP and other platforms publish them, by the id of
   the object. The scan of sources.c collects them, so that a score finds them without reading pages. */
#ifndef NODE_REACTIONS_H
#define NODE_REACTIONS_H

#include "crypto/agency.h"
#include "node/engine/holdings/objects/object.h"

#define REACTIONS_MAX (128 * 1024) /* the most sightings and opinions that are kept; beyond this the older half is dropped */

struct reaction {
    uint64_t mark; /* keyed hash of the id of the object that this sighting or opinion refers to */
    uint8_t agency_id[AGENCY_ID_BYTES];
    /* for a sighting, its `last_seen` time; 0: this record is not a sighting, but an opinion that strongly disagrees with the
       object */
    uint64_t seen_ms;
    /* a principal learns of this sighting or opinion only if it may see at least this label (as a level of sources.h) */
    unsigned level;
    bool told; /* a reader has reported it (objects/sighting_row.h), and it is no STIX object */
};

struct reactions {
    struct reaction *list;
    size_t count, capacity;
    bool revive; /* one of them makes an object fresh that was stale when it was collected */
};

/* Adds the object to `reactions` if it is the newest version of a STIX sighting, or of an opinion that strongly disagrees. Loads
   other pages, so earlier views into pages become invalid. */
void reactions_hear(struct engine *engine, struct reactions *reactions, const struct object_view *view, unsigned level);
/* Adds the sightings that readers have reported. Views end. */
void reactions_hear_told(struct engine *engine, struct reactions *reactions);
/* Sorts the collected sightings and opinions. Call it after the last reactions_hear, before reactions_find. */
void reactions_sort(struct reactions *reactions);
/* Returns the first of the collected sightings and opinions about the object with this id, and their number in *count. */
const struct reaction *reactions_find(const struct engine *engine, const struct reactions *reactions, struct bytes id,
                                      size_t *count);
/* When the object was last sighted, as far as all its readers may know it; 0: never. */
uint64_t reactions_sighted_ms(const struct engine *engine, const struct reactions *reactions, const struct object_view *view);
void reactions_free(struct reactions *reactions);

#endif
