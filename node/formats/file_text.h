/* file_text: what the text of a file says that leaves whole, or that `comity extract` makes a table of. Pure. */
#ifndef NODE_FILE_TEXT_H
#define NODE_FILE_TEXT_H

#include "node/formats/markings/outer_label.h"

/* If the text is STIX, a MISP event or other JSON that could be published, adds the strictest markings of its objects. */
void file_text_objects_label(struct textlabel *label, struct bytes text);

/* Adds the markings in the text of the file `name` to `label`. `document`: the text is not the file's own bytes, so file_label_read
   has not seen its beginning. */
void file_text_label(struct outer_label *label, struct bytes name, struct bytes text, bool document);

#endif
