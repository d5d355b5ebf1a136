/* meaning: do two JSON texts say the same? The order of members and of lists, blanks, and how a character is escaped do not count.
   Pure. */
#ifndef NODE_MEANING_H
#define NODE_MEANING_H

#include "crypto/bytes.h"

/* False also when a text cannot be read, or without memory. */
bool meaning_same(struct bytes a, struct bytes b);

#endif
