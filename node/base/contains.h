/* contains: looks for a short word in an object's text. memmem prepares a table at each call, which takes longer than searching so
   few bytes. Pure. */
#ifndef NODE_CONTAINS_H
#define NODE_CONTAINS_H

#include "crypto/bytes.h"

bool bytes_contain(struct bytes text, struct bytes word);
bool bytes_contain_any_case(struct bytes text, struct bytes word); /* of ASCII; the word has no zero byte */
static inline bool bytes_contain_text(struct bytes text, const char *word) { return bytes_contain(text, bytes_of_text(word)); }

#endif
