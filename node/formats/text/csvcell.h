/* csvcell: writes one field of a CSV file (RFC 4180) that people open in a spreadsheet. A text that the spreadsheet would take for
   a formula gets a leading apostrophe, which marks it as text. csvcell_unguard removes that apostrophe again. Pure. */
#ifndef NODE_CSVCELL_H
#define NODE_CSVCELL_H

#include "crypto/bytes.h"

/* Appends the field, quoted where that is needed. */
void csvcell_put(struct buf *out, struct bytes text);
/* Removes the apostrophe that csvcell_put adds before a text that looks like a formula, and returns a view of the original text.
   `field` must already be unquoted. */
struct bytes csvcell_unguard(struct bytes field);

#endif
