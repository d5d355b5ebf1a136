/* unwrap: rejoins values that a narrow column or a page's margin broke across lines. Pure. */
#ifndef NODE_UNWRAP_H
#define NODE_UNWRAP_H

#include "crypto/bytes.h"

/* Stands before a line end that no name or URL can span, such as that of a paragraph or a row. */
#define UNWRAP_END '\f'

/* Appends `text` to `out`, rejoining values that were broken across lines. `text` is modified. */
void unwrap_text(struct buf *out, uint8_t *text, size_t size);

#endif
