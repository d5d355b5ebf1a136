/* oneline: puts JSON on one line. In valid JSON a control byte can only be white space between values, where a newline would break
   line-based output. */
#ifndef NODE_ONELINE_H
#define NODE_ONELINE_H

#include "crypto/bytes.h"

/* Puts the JSON in `out` on one line, by replacing the control bytes from offset `start` on with spaces. Most texts have none, so
   eight bytes are checked at a time. */
void oneline(struct buf *out, size_t start);

#endif
