/* narrow: an older version of this agency's object ends when a later one leaves out somebody who got it or waits for it: an
   agency, new partners, a group's new members, or a node that was added before the older one was published again. Those would show
   the older version for ever. The other readers keep the object in its later version. Any node that holds both versions and knows
   their readers (objects/holders.h) decides so, in whatever order it learns.

   Meta key "secret/narrowed/BLOCK": cursors (8 bytes each) of older versions that release 0.3.0 had yet to recall. */
#ifndef NODE_NARROW_H
#define NODE_NARROW_H

#include "gossip/records/list_id.h"
#include "node/engine/base/memory/address.h"

struct item;
struct publication;

enum err narrow_load(struct engine *engine);
/* What an item of this publication does to older versions. Call it after publisher_find. `flags`: CONTROL_ITEM_ bits. */
enum address_effect narrow_effect(struct engine *engine, const struct publication *publication, const struct item *item,
                                  unsigned flags);

/* Has the list published the object before, and nothing else has? A list decides about its own readers only. */
bool narrow_lists_own(struct engine *engine, struct list_id list, struct bytes id);

/* In both functions, `item` is a stored version in the caller's memory. */
/* Compares the version with the ones before and after it. False: facts are on their way; ask again when they are here. */
bool narrow_judge(struct engine *engine, struct store_batch *batch, const struct item *item);
/* The version was meant for this agency, and may not go to it any more. Ends the older ones that it has. */
void narrow_refused(struct engine *engine, const struct item *item, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* The versions with an earlier `modified` than this will end when they are judged, which may not have happened yet. */
uint64_t narrow_oldest_kept(struct engine *engine, struct bytes id);

#endif
