/* excerpt: the beginning of a text of others, for a reason that people read: whole characters on one line, with "..." where it is
   cut. Pure. */
#ifndef NODE_EXCERPT_H
#define NODE_EXCERPT_H

#include "crypto/bytes.h"

#define EXCERPT_BYTES(most) ((most) + 4) /* of `out`, for at most so many bytes of the text */

/* Invalid UTF-8 and control characters become question marks. Returns `out`. */
const char *excerpt(char *out, size_t most, struct bytes text);

#endif
