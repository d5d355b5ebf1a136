/* originals: an object of a kept list (policy/kept.h) that the agency has shared stands in the store twice: the *original* as the
   list's, and its *copy* as the agency's. To a user the two are one object, and to the counts one report. They have the same id,
   except that a MISP attribute may be an indicator on one side and an observation on the other, as when it was stale.

   passing/kept_share.h makes copies, and publish/kept_follow.h takes them back. Views of the store end at every function here;
   those of a walk stay. */
#ifndef NODE_ORIGINALS_H
#define NODE_ORIGINALS_H

#include "gossip/records/list_id.h"
#include "node/engine/holdings/objects/object.h"

/* A guest chooses the ids of what it pushes, so an id does not make its object an original. The copy also has to name it, in this
   property. originals_names is true for any other list. */
#define ORIGINALS_SOURCE_PROPERTY "x_comity_source"
bool originals_names(const struct engine *engine, const struct item *copy, const uint8_t author[static AGENCY_ID_BYTES]);

/* The id of an indicator's observation, or of an observation's indicator, if a kept MISP event has either; otherwise empty. */
struct bytes originals_other_form(struct engine *engine, struct bytes id, char out[static ITEM_ID_BYTES_MAX + 1]);
/* The kept list that a bare id means: `own`, or else the only one that has it. False: there is none, or a partner has it. */
bool originals_list(struct engine *engine, struct bytes id, uint8_t out[static AGENCY_ID_BYTES]);
/* The current version of what a list keeps, and of what the agency has published, under this id in either form. */
bool originals_find(struct engine *engine, struct bytes id, struct object_view *out);
bool originals_copy(struct engine *engine, struct bytes id, struct object_view *out);
/* Is the copy newer than the original, as when it came from a later file? Reads no page. */
bool originals_outdated(const struct item *original, const struct item *copy);
/* The original that says all that this object says. False: the object is no copy, or is newer.
   A fetched list that repeats what the agency has published has no original. */
bool originals_of(struct engine *engine, const struct object_view *copy, struct object_view *out);
/* The head of the kept MISP event of which the object is another part. */
bool originals_head(struct engine *engine, const struct object_view *part, struct object_view *out);
/* The cursor of the part of a MISP event that has this file, or of the file that has this artifact, whoever their author is; 0:
   there is none. `ever`: an earlier version counts too. `content` is a walk's view, or a copy. */
uint64_t originals_owner(struct engine *engine, const struct object_view *content, bool ever);
/* When the author's first stored version of the object was written; UINT64_MAX: it has none. */
uint64_t originals_since_ms(struct engine *engine, struct bytes id, const uint8_t author[static AGENCY_ID_BYTES]);

/* Is the object a kept one that the agency has published too? */
bool originals_shared(struct engine *engine, const struct object_view *view);
/* Is it the one of the two that came later, and so no report of its own? */
bool originals_second(struct engine *engine, const struct object_view *view);
/* Is it a guest's object whose id another author had here before? MISP servers hand events on, so that is one report. */
bool originals_repeated(struct engine *engine, const struct object_view *view);
/* Does a guest bring an id, in any form, that this agency has published or archived and the guest has not? Stored, it would be
   shared in place of the agency's object, and recalled with it. */
bool originals_echo(struct engine *engine, struct list_id guest, struct bytes id);

#endif
