/* twins: an object of a kept list (policy/kept.h) that the agency has also published stands in the store twice, under one id: as
   the list's, and as the agency's. The two are one report, and a person's act on one reaches the other. An attribute of the own
   archive may be an indicator on one side and an observation on the other, as when it was stale or a draft. */
#ifndef NODE_TWINS_H
#define NODE_TWINS_H

#include "node/engine/objects/object.h"

/* The id of an indicator's observation, or of an observation's indicator, if the own archive has either; otherwise empty. Views of
   the store end, and those of a walk stay. */
struct bytes twins_other_form(struct engine *engine, struct bytes id, char out[static ITEM_ID_BYTES_MAX + 1]);
/* Is the object a kept one that the agency has published too? Views end likewise. */
bool twins_published(struct engine *engine, const struct object_view *view);
/* Is it the one of two twins that came later, and so no report of its own? Likewise. */
bool twins_is_later(struct engine *engine, const struct object_view *view);

#endif
