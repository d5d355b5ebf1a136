/* sensitive: which of the kinds that a tool gets only by name (node/access/gets.h) an object is of, by its own type, marks and
   text. Its group and the objects that it belongs to can add further ones: node/engine/holdings/blocking/withheld.h. Pure. */
#ifndef NODE_SENSITIVE_H
#define NODE_SENSITIVE_H

#include "gossip/records/item.h"
#include "node/access/gets.h"

/* Personal or police data: by its marks, or evidently by its text. */
bool personal_itself(const struct item *item);
/* The same about a witness, a victim or a minor. */
bool protected_itself(const struct item *item);

unsigned sensitive_type(struct bytes type); /* bits of enum gets, as far as the type tells */
unsigned sensitive_itself(const struct item *item);

#endif
