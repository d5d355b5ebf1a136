/* meaning: compares two JSON texts by content. The order of members and list entries, white space and escaping do not matter.
   Pure. */
#ifndef NODE_MEANING_H
#define NODE_MEANING_H

#include "crypto/bytes.h"

/* Also false if a text cannot be parsed or memory runs out. */
bool meaning_same(struct bytes a, struct bytes b);

#endif
