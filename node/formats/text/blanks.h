/* blanks: a text without the blanks around it, those included that nobody sees: no-break spaces, zero-width ones, a byte order
   mark. Pure. */
#ifndef NODE_BLANKS_H
#define NODE_BLANKS_H

#include "crypto/bytes.h"

struct bytes blanks_off(struct bytes text);

#endif
