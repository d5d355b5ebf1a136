/* blanks: trims white space around a text, including invisible kinds: no-break spaces, zero-width spaces, a byte order mark.
   Pure. */
#ifndef NODE_BLANKS_H
#define NODE_BLANKS_H

#include "crypto/bytes.h"

struct bytes blanks_off(struct bytes text);

#endif
