/* json_equal: compares two JSON texts by content. The order of members and list entries, white space and escaping do not matter.
   Pure. */
#ifndef NODE_JSON_EQUAL_H
#define NODE_JSON_EQUAL_H

#include "crypto/bytes.h"

/* True if the two JSON texts have the same content. False also if a text cannot be parsed or memory runs out. */
bool json_equal(struct bytes a, struct bytes b);

#endif
