/* sighting_word: reports this node's own sightings, and reads the opinions of this agency and of all readers about an object. */
#ifndef NODE_SIGHTING_WORD_H
#define NODE_SIGHTING_WORD_H

#include "node/engine/holdings/objects/object.h"
#include "gossip/statements/sighting.h"

/* Adds `count` to this node's sightings of the object, or sets this node's opinion of it, and sends the result (*total) to the
   object's author. May load other pages, so pointers taken from `view` before the call become invalid. ERR_DENIED: the policy does
   not allow sending the result to the author. */
enum err sighting_count(struct engine *engine, const struct object_view *view, enum sighting_kind kind, uint64_t count,
                        uint64_t *total);
/* Is this agency's latest opinion that it agrees with the object (`comity sighting ID --opinion agree`)? */
bool sighting_confirmed(struct engine *engine, const struct object_view *view);
/* A bit for each sighting_kind that this agency has reported of the object. */
unsigned sighting_own_kinds(struct engine *engine, const struct object_view *view);
/* May a program report a sighting of this object? Only of a partner's indicator that a person here confirmed, or whose author the
   policy names under tell_sightings. */
bool sighting_may_tell(struct engine *engine, const struct object_view *view);

/* Visits readers' reports on an object. `yes`: a sighting or agreement; otherwise a false positive or disagreement. */
typedef void sighting_said(void *context, const uint8_t *agency_id, bool yes);
void sighting_each(struct engine *engine, const struct object_view *view, sighting_said *said, void *context);

#endif
