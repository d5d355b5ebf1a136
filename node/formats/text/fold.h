/* fold: a text made comparable whatever its case, spaces and punctuation: words in lower case, one space between them. Pure. */
#ifndef NODE_FOLD_H
#define NODE_FOLD_H

#include "crypto/bytes.h"

/* Letters and digits stay, ASCII and beyond; anything else, no-break spaces and dashes too, parts words. `camel`: so does the step
   from a small to a capital letter ("tlpMarking"). Ends with a zero byte. False: `out` was too small, and holds what fitted. */
bool fold(char *out, size_t room, struct bytes text, bool camel);

/* Do these words stand in folded text, whole? Returns where, or null. */
const char *fold_find(const char *folded, const char *words);

#endif
