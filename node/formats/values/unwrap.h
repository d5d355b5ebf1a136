/* unwrap: rejoins values that a narrow column or a page's margin broke across lines. Pure. */
#ifndef NODE_UNWRAP_H
#define NODE_UNWRAP_H

#include "crypto/bytes.h"

/* Appends `text` to `out`, rejoining values that were broken across lines. `text` is modified. */
void unwrap_text(struct buf *out, uint8_t *text, size_t size);

#endif
