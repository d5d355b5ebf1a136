/* secondhand: leads from an author's block to the shares in which this node got its items. The author's recall hides such a share
   at once, before the agency in between has recalled it. In that moment consumers have to be told, and the older versions have to
   end too (ending.h).

   Meta key "second/NODE/BLOCK/INDEX", for the item's place in the author's log today: the cursor of its last share. */
#ifndef NODE_SECONDHAND_H
#define NODE_SECONDHAND_H

#include "gossip/statements/share.h"
#include "node/engine/holdings/recall/recalls.h"

struct arrived;

void secondhand_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
/* The same for a stored item, whose author's recall may have come since. */
void secondhand_found(struct engine *engine, struct store_batch *batch, const struct arrived *object);
/* Can the shares of the recalled items be read, and their other versions? The recall stays open until then. */
bool secondhand_readable(struct engine *engine, const uint8_t *node_id, const struct recall *recall);
void secondhand_recalled(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall);
/* Call before a share leaves its page. `id` is that of the object inside. Views end. */
void secondhand_leaves(struct engine *engine, struct store_batch *batch, const struct share_facts *share, struct bytes id,
                       uint64_t cursor);

#endif
