/* leads: the dossiers to which an object leads: its MISP event, the reports that list it, and the subjects related to it. */
#ifndef NODE_DOSSIERS_LEADS_H
#define NODE_DOSSIERS_LEADS_H

#include "node/apps/console/engine/dossiers/reading.h"
#include "node/formats/json/document_map.h"
#include "node/formats/text/excerpt.h"

#define LEADS_MAX    24
#define LEADS_CACHED 509

/* What one stored object gives the search for dossiers: a subject, a relationship or an observation to follow, or nothing. */
struct lead {
    uint64_t cursor;
    enum { LEAD_NOTHING, LEAD_SUBJECT, LEAD_RELATIONSHIP, LEAD_OBSERVATION } kind;
    char id[EXCERPT_BYTES(ITEM_ID_BYTES_MAX)], target[EXCERPT_BYTES(ITEM_ID_BYTES_MAX)]; /* a relationship's two ends */
    char type[EXCERPT_BYTES(ITEM_TYPE_BYTES_MAX)], title[EXCERPT_BYTES(READING_TITLE_BYTES)];
};

/* Zero it, and keep it for the whole request: thousands of values may lead to one large report, which is then parsed once. */
struct leads {
    struct document_rows rows; /* the dossiers found so far, each as {id, title, type} */
    uint64_t marks[LEADS_MAX]; /* keyed hashes of the dossiers' ids in `rows` */
    size_t most;
    struct lead cache[LEADS_CACHED];
};

/* Empties `rows`, which then take up to `most`. */
void leads_begin(struct leads *leads, size_t most);
/* Adds the dossiers of the object in reading->view. Reads other objects into it. */
void leads_add(struct leads *leads, struct reading *reading);

#endif
