/* rights: what tokens, live clients and console users have in common. Each is a line of an access file (access_files.h) with a
   name, a highest label and further rights. One table says how each field of these lines grows wider, so that a change can be
   compared and taken back in the same way for all three. Pure. */
#ifndef NODE_RIGHTS_H
#define NODE_RIGHTS_H

#include "gossip/records/label.h"
#include "node/access/access_files.h"

/* Parses the highest TLP label that a token, client or user may read. TLP:RED is refused: no service shows it. */
bool rights_label_parse(enum tlp *out, struct bytes text) MUST_USE;
/* All labels up to this one, as bits of enum tlp. */
unsigned rights_labels(enum tlp label_max);

/* Undoes a grant: appends the access line `now` without the rights that the change from `before` to `after` added. What that change
   restricted stays restricted, and so do later changes to other fields. Appends nothing if no right is left. An empty line has no
   rights. */
void rights_take_back(struct buf *out, enum access_file file, struct bytes now, struct bytes before, struct bytes after);

/* Appends the line's rights for a person to read, without its name and credentials. */
void rights_describe(struct buf *out, enum access_file file, struct bytes line);

#endif
