/* blanks: trims white space around a text, including invisible kinds: no-break spaces, zero-width spaces, a byte order mark.
   Pure. */
#ifndef NODE_BLANKS_H
#define NODE_BLANKS_H

#include "crypto/bytes.h"

struct bytes blanks_off(struct bytes text);

/* Takes the next word off a text; empty at its end. */
struct bytes blanks_word_take(struct bytes *text);
/* Takes the text up to the next of these signs off a list, and trims it. */
struct bytes blanks_part_take(struct bytes *list, const char *signs);

#endif
