/* screen: fits lines and tables into a terminal's width. Nothing is cut: what does not fit goes onto a further line. A width of 0
   is unknown, and everything fits. Pure. */
#ifndef NODE_SCREEN_H
#define NODE_SCREEN_H

#include "crypto/bytes.h"

#define SCREEN_GLUE        '\037' /* is shown as a blank, at which no line ends */
#define SCREEN_COLUMNS_MAX 12

/* The columns that a text takes. Colours take none. */
size_t screen_width_of(struct bytes text);

/* Appends a line, without its end. A long one is broken at blanks. It goes on below its last cell, or below its bullet's text. */
void screen_wrap(struct buf *out, struct bytes line, size_t width);

/* The columns of a table that have no room in its rows, as bits: the widest ones, but never the first. A column of width 0 is not
   shown at all. */
unsigned screen_overflow(const size_t *widths, size_t count, size_t width);

#endif
