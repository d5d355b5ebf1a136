/* related_svg: draws what hangs together as an SVG picture: the start on the left, each link a line as wide as it is strong. */
#ifndef NODE_RELATED_SVG_H
#define NODE_RELATED_SVG_H

#include "node/assess/related.h"

/* `list`: the nodes that are shown, with all on their way from `start`. */
void related_svg(struct buf *out, const struct related *related, uint32_t start, const uint32_t *list, size_t count);

#endif
