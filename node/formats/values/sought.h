/* sought: the one form under which logs and people look for a value that others wrote in their own way: e-mail addresses, file
   names, registry keys and other texts in lower case, HKEY_LOCAL_MACHINE as HKLM, and of a URL what a client sends of it, without
   user and fragment. Exports and texts keep the value as its author has it. Pure. */
#ifndef NODE_SOUGHT_H
#define NODE_SOUGHT_H

#include "gossip/records/item.h"

/* `value` is in normal form (observable.h). Returns it as it is where both forms are one, else what it wrote into `room`. */
struct observable sought_form(struct observable value, uint8_t room[static ITEM_VALUE_BYTES_MAX]);

/* Is `held` asked for by `asked`, as it is or in the form above? */
bool sought_is(struct observable held, struct observable asked);

/* Under which a value has one label, and is one for an erasure. Not so URLs: two of which a client sends the same may be for two
   people. */
struct observable sought_same(struct observable value, uint8_t room[static ITEM_VALUE_BYTES_MAX]);
bool sought_equal(struct observable a, struct observable b);

#endif
