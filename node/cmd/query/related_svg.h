/* related_svg: draws related values as an SVG picture, with the start on the left. A line's width shows the strength of its
   link. */
#ifndef NODE_RELATED_SVG_H
#define NODE_RELATED_SVG_H

#include "node/assess/related.h"

/* Appends an SVG picture of the related values: the graph nodes in `list`, and those on the paths to them from `start`, the value
   searched for. */
void related_svg(struct buf *out, const struct related *related, uint32_t start, const uint32_t *list, size_t count);

#endif
