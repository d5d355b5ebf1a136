/* related_svg: draws related values as an SVG picture, with the start on the left. A line's width shows the strength of its
   link. */
#ifndef NODE_RELATED_SVG_H
#define NODE_RELATED_SVG_H

#include "node/assess/related.h"

/* `list`: the nodes to draw; the nodes on their paths from `start` are drawn too. */
void related_svg(struct buf *out, const struct related *related, uint32_t start, const uint32_t *list, size_t count);

#endif
