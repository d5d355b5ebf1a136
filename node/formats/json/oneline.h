/* oneline: JSON on one line. In valid JSON a control byte is a blank between values: a line end among them would end a line of
   ours. */
#ifndef NODE_ONELINE_H
#define NODE_ONELINE_H

#include "crypto/bytes.h"

/* Makes blanks of the control bytes from `start` on. Most texts have none, so eight bytes are looked at at once. */
void oneline(struct buf *out, size_t start);

#endif
