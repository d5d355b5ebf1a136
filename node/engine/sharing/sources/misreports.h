/* misreports: reports that others know to be false, counted by source and day. A report is false if all its values are popular
   names or internet infrastructure, or if enough independent agencies say so (node/assess/conduct.h). A source with many false
   reports on one day is quarantined, with everything that it publishes from then on; the policy file sets the limits
   (source_errors).

   This module collects reports while node/engine/sharing/sources/sources.c walks over all objects, and judges them once the
   reliability of all sources has been estimated. */
#ifndef NODE_MISREPORTS_H
#define NODE_MISREPORTS_H

#include "node/engine/holdings/objects/object.h"
#include "node/engine/sharing/sources/sources.h"
#include "node/assess/reliability.h"

#define MISREPORTS_DISPUTES_MAX 4096 /* most reports disputed by readers that are judged in one scan; later ones are ignored */

struct misreports;

/* If all of the item's values are on lists of popular names or internet infrastructure, returns one such list's name; otherwise
   null. */
const char *misreports_popular(const struct engine *engine, const struct item *item);

struct misreports *misreports_new(void); /* creates the empty state for counting each source's false reports; null: out of memory */
void misreports_free(struct misreports *misreports);

/* Resets the collected reports; call before the first object of a scan. */
void misreports_begin(struct engine *engine, struct misreports *misreports);
/* Counts the scan's next object towards the daily reports of the source with index `source`, and notes whether the report is false
   or disputed. `sighted`: readers may have sent sightings or opinions about the object. Loads other pages, so earlier views into
   pages become invalid. */
void misreports_hear(struct engine *engine, struct misreports *misreports, const struct object_view *view, uint32_t source,
                     bool sighted, bool harmless);
/* Decides which disputed reports are false. Call after the scan's last object, on any thread. `sampled`: the estimate of the
   sources' reliability was computed from only one in that many values. */
void misreports_judge(struct misreports *misreports, const struct reliability *estimate, unsigned sampled);
/* Quarantines the sources with too many false reports. `agencies`: ids by source number. */
void misreports_tell(struct engine *engine, const struct misreports *misreports, const uint8_t (*agencies)[AGENCY_ID_BYTES]);

#endif
