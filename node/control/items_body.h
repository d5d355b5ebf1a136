/* items_body: the body of an ASK_ITEMS (node/control/requests.h), one item after the other. Pure. */
#ifndef NODE_ITEMS_BODY_H
#define NODE_ITEMS_BODY_H

#include "gossip/records/item.h"

#define ITEMS_PREFIX_BYTES 5 /* size of the prefix before each encoded item: 1 byte of flags, and 4 bytes of length */

/* Appends an item with its CONTROL_ITEM_ flags, the ids that it refers to, and the user's answers on what its unknown markings
   mean; `references` and `answers` may be empty. ERR_TOO_BIG: the body has no room for the item. After an error `out` is
   unchanged. */
enum err items_body_put(struct buf *out, unsigned flags, const struct item *item, struct bytes references,
                        struct bytes answers) MUST_USE;

struct items_row {
    unsigned flags; /* the item's CONTROL_ITEM_ flags, without CONTROL_ITEM_REFERS and CONTROL_ITEM_ANSWERED */
    struct bytes encoded, references, answers;
};
/* Reads the next item; views point into the body. False: the item is malformed. */
bool items_body_next(struct items_row *out, struct cursor *in) MUST_USE;

#endif
