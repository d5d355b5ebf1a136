/* without_case: an own record as it goes to a partner, who is not to learn the name of its case. */
#ifndef NODE_WITHOUT_CASE_H
#define NODE_WITHOUT_CASE_H

#include "gossip/records/item.h"

/* Appends the encoded item without the mark that names a case. `legal_basis`, unless it is empty, replaces the item's own. */
enum err without_case(struct buf *out, const struct item *item, struct bytes legal_basis);
/* The same without any legal basis, for a record that gets one when it is sent. */
enum err without_case_and_basis(struct buf *out, const struct item *item);

#endif
