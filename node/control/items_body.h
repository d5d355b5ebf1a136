/* items_body: the body of an ASK_ITEMS (node/control/requests.h), one item after the other. Pure. */
#ifndef NODE_ITEMS_BODY_H
#define NODE_ITEMS_BODY_H

#include "gossip/records/item.h"

#define ITEMS_PREFIX_BYTES 5 /* in front of each encoded item: flags 1, length 4 */

/* Appends an item with its CONTROL_ITEM_ flags, its references, and the answers on its markings that allow it to be sent; both may
   be empty. ERR_TOO_BIG: the item does not fit after the others. After an error `out` is unchanged. */
enum err items_body_put(struct buf *out, unsigned flags, const struct item *item, struct bytes references,
                        struct bytes answers) MUST_USE;

struct items_row {
    unsigned flags; /* without the flags that announce references and answers */
    struct bytes encoded, references, answers;
};
/* Reads the next item; views point into the body. False: the item is malformed. */
bool items_body_next(struct items_row *out, struct cursor *in) MUST_USE;

#endif
