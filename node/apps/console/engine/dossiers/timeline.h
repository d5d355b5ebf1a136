/* timeline: what happened to a value: reports, their later versions and revocations, sightings, and hits in this agency's logs. */
#ifndef NODE_DOSSIERS_TIMELINE_H
#define NODE_DOSSIERS_TIMELINE_H

#include "node/apps/console/engine/dossiers/reading.h"
#include "node/formats/json/document_map.h"

#define TIMELINE_EVENTS_MAX 400

struct timeline {
    /* {agency, at_ms, count, until_ms, what}; `what` is reported, updated, revoked, harmless, mentioned, logs, or the kind of a
       sighting */
    struct document_rows events;
    bool cut;         /* there are more */
    uint64_t last_ms; /* the time of the latest event that is not in the future */
};

/* Adds the events of the object in reading->view. Reads other objects into it. */
void timeline_add(struct timeline *timeline, struct reading *reading);
/* Writes rows {at_ms, points}: the score from the last event until some time after now, if nothing else happens. */
void timeline_scores(const struct timeline *timeline, struct reading *reading, struct observable value, struct document_rows *out);

#endif
