/* inquiries: agencies do not only publish. They ask each other, and need to know who still owes an answer, also when messages
   are late or lost.

   Say A asks B for information about an address, with a deadline. Both store a row for the request (inquiry_row.h). B's answers
   move it on (inquiry_say.c), and it is an open matter at B until then. Two smaller exchanges work alike: B reports that it has
   seen A's indicator (sightings.c), and confirms that it has got A's alert (alerts.c). Each is a dialogue (exchange/dialogue.h).
   PROTOCOL.md 5.11 */
#ifndef NODE_INQUIRIES_H
#define NODE_INQUIRIES_H

#include "node/engine/sharing/exchange/exchange.h"

struct sightings_told;

/* The following functions handle sightings; they are defined in sightings.c and sighting_tell.c. */
/* Computes the UUID that all of one node's sighting messages of this kind about one object carry, so that they can be found and
   recalled together. */
void sighting_uuid(uint8_t out[static INQUIRY_ID_BYTES], const struct sighting *sighting,
                   const uint8_t node_id[static NODE_ID_BYTES]);
void sighting_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
/* Sums up the sightings of an object in `out`. The buffer `by` receives the totals per agency, and out->by points into it.
   Sightings with a stricter label than the object count up to `label_max`. */
void sighting_totals(struct engine *engine, struct sightings_told *out, struct buf *by, const struct object_view *view,
                     unsigned label_max);
/* The same for a shared copy together with its kept original, if that is not null. */
void sighting_totals_with(struct engine *engine, struct sightings_told *out, struct buf *by, const struct object_view *view,
                          const struct object_view *original, unsigned label_max);
/* Visits each node's sightings of the object, but not those that are objects themselves. `agency` is valid during the call. */
typedef void sighting_visit(void *context, const char *agency, const struct sighting *sighting);
void sightings_each(struct engine *engine, const struct object_view *view, sighting_visit *visit, void *context);
/* Does a hidden group keep the name of an agency that has reported on the object from this node's users? */
bool sighting_concealed(const struct engine *engine, const struct item *item, const uint8_t *agency_id);
/* The name under which users may know an agency that has reported on the object. That of an unpinned one is written to `hex`. */
const char *sighting_reporter(const struct engine *engine, const struct object_view *view, const uint8_t *agency_id,
                              char hex[static 2 * AGENCY_ID_BYTES + 1]);
void sightings_pump(struct engine *engine); /* forwards sightings of this agency's objects to the objects' other readers */

/* alerts.c: has the agency confirmed the receipt of this agency's alert? *seen_ms: when a person there saw it; 0: nobody has. */
bool alert_receipt_of(const struct engine *engine, struct bytes id, const uint8_t *agency_id, uint64_t *seen_ms);

/* --- inquiries.c: requests for information --- */
/* Deletes the row of a request for information or a sighting whose item was recalled or erased, or has expired. */
void inquiry_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
/* Call when the request for information or the sighting with this id was withdrawn: recalls this agency's follow-up messages about
   it too. */
void inquiry_words_recall(struct engine *engine, const uint8_t id[static INQUIRY_ID_BYTES]);
void inquiry_words_pump(struct engine *engine);

/* Counts requests that are past their deadline and neither answered nor refused, for the status. */
size_t inquiry_overdue(const struct engine *engine, uint64_t now_ms);

/* Returns the sighting as the non-admin members of a hidden group get it: the reporting agency and node have pseudonyms, which only
   this node can compute and which differ from object to object. */
struct sighting_told sighting_nameless(const struct engine *engine, const struct sighting_told *row);

#endif
