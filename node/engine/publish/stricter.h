/* stricter: checks whether an object reveals, by a reference or by a value, something that is stored here under a stricter label.
   Objects that the user may not read are ignored (sender.h): the result is the same as if they were not stored, and the user cannot
   have derived anything from them. */
#ifndef NODE_STRICTER_H
#define NODE_STRICTER_H

#include "gossip/records/item.h"

struct engine;
struct publication;

#define STRICTER_REASON_BYTES 512
/* The rule that the ledger records when an item is allowed although its values are stored here under a stricter label, because the
   user declared that the values also came from another source. */
#define STRICTER_OWN_SOURCE "derived.own-source"

/* Checks whether the item would reveal something stored under a stricter label. Returns the rule that refuses it (DERIVED_ in
   node/formats/derived.h), or null. `references`: the data after the item in ASK_ITEMS, or empty. Values stored under a stricter
   label are allowed if the user declares that they also came from another source; sender.relied is then set. `busy` is set if the
   answer is not known yet: call again in the next round of the engine's loop. */
const char *stricter_refuses(struct engine *engine, struct publication *publication, const struct item *item, unsigned flags,
                             struct bytes references, char reason[static STRICTER_REASON_BYTES], bool *busy);

#endif
