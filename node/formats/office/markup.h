/* markup: all text of any XML part of an Office or OpenDocument file, such as a slide, with its links and the descriptions of its
   pictures. It is for searching: nothing is left out because it is hidden. Pure. */
#ifndef NODE_MARKUP_H
#define NODE_MARKUP_H

#include "node/formats/office/package.h"

/* Appends a line for each paragraph, and for each text outside one. With `attributes`, links and descriptions follow. */
enum err markup_text(struct buf *out, struct package *package, const struct package_member *part, bool attributes);

#endif
