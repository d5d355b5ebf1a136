/* csvcell: one field of a CSV file (RFC 4180) that people open in a spreadsheet: a text that it would take for a formula gets an
   apostrophe in front, which spreadsheets take as the mark of a text and csvcell_unguard takes away again. Pure. */
#ifndef NODE_CSVCELL_H
#define NODE_CSVCELL_H

#include "crypto/bytes.h"

/* Appends the field, quoted where that is needed. */
void csvcell_put(struct buf *out, struct bytes text);
/* Returns a view of the text that csvcell_put was given. `field` must already be unquoted. */
struct bytes csvcell_unguard(struct bytes field);

#endif
