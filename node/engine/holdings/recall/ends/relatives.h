/* relatives: one value in several lists. A value of a plain list or table has an id of its own in each named list, which is its
   plain id turned by that list (list_uuid_turn). A STIX object or MISP attribute has its one id everywhere. A person's recall or
   erasure is about the value, so it ends all of these, and bars the plain id for lists that have yet to come. */
#ifndef NODE_RELATIVES_H
#define NODE_RELATIVES_H

#include "gossip/records/list_id.h"
#include "node/engine/holdings/objects/ends.h"

/* The id turned by the list, in `out`; the id itself if there is no list, or none can have made the id. */
struct bytes relatives_turn(char out[static ITEM_ID_BYTES_MAX + 1], struct bytes id, struct list_id list);

/* Appends, as packed texts, the other ids under which the object may be stored. Views end. */
void relatives_find(struct engine *engine, struct bytes id, struct buf *out);

/* Call with the end that a person makes of an object of this agency or of a list that it keeps. If the object is in a list, all
   lists are barred from it; but the recall of a kept object bars only kept lists. Views end. */
void relatives_bar(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *end);
/* Must the item not go into this list, because it was recalled elsewhere? `generated`: as for ends_bar. */
bool relatives_barred(struct engine *engine, struct list_id list, const struct item *item, bool generated);
/* Lifts that bar. */
void relatives_lift(struct engine *engine, struct store_batch *batch, struct list_id list, const struct item *item, bool generated);

#endif
