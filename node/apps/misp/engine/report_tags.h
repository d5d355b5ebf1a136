/* report_tags: a STIX report names its actors, malware and techniques as objects, and a MISP event as tags of galaxies. This file
   finds the tags for the event that the feed makes of a report. */
#ifndef NODE_MISP_REPORT_TAGS_H
#define NODE_MISP_REPORT_TAGS_H

#include "node/apps/misp/engine/offer.h"

#define REPORT_TAGS_MAX 128 /* parts that are looked up for one report */

/* Appends the tags of the report in offer->other, each as MessagePack's str. An object gives one only if it is by the report's
   author, the reader may see it, and its markings are no stricter than the report's. */
void report_tags(struct buf *out, struct offer *offer);

#endif
