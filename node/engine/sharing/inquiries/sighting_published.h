/* sighting_published: a sighting that is a STIX object counts like one that `comity sighting` reports. Say B's SOAR tool posts one
   by TAXII for A's indicator. When the object is stored, A and B each add a row to their sightings, which a later version replaces
   and a recall removes.

   The totals are shown with the indicator. So a sighting with a stricter label counts only for those who may read that label, and
   one in another group does not count. Its sender has chosen its readers, so the author forwards it to nobody. */
#ifndef NODE_SIGHTING_PUBLISHED_H
#define NODE_SIGHTING_PUBLISHED_H

#include "gossip/statements/sighting.h"
#include "node/engine/base/runtime/module.h"

bool sighting_is_published(const struct sighting_told *row);
/* The row's label, if that is stricter than its object's; otherwise TLP_NONE. */
enum tlp sighting_stricter_label(const struct sighting_told *row);
void sighting_published_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void sighting_published_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

#endif
