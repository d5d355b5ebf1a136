/* items_body: the body of an ASK_ITEMS (node/control/requests.h), one item after the other. Pure. */
#ifndef NODE_ITEMS_BODY_H
#define NODE_ITEMS_BODY_H

#include "gossip/records/item.h"

#define ITEMS_PREFIX_BYTES 5 /* size of the prefix before each encoded item: 1 byte of flags, and 4 bytes of length */

/* Item flag: the client has not read its whole input, so a reference that is not marked as `inside` may still be. If that matters,
   the engine answers with CONTROL_RULE_EARLY and does not count the item, and the client sends it again. */
#define CONTROL_ITEM_EARLY 32
#define CONTROL_RULE_EARLY "early"
/* Item flag: the item's references would not fit into a frame with it, so the engine takes them from its text. */
#define CONTROL_ITEM_UNLISTED 64
/* The item is the first of a further input, such as the next event of a MISP feed, which is a publication of its own. */
#define CONTROL_ITEM_FIRST 128

/* Appends an item with its CONTROL_ITEM_ flags, the ids that it refers to, and the user's answers on what its unknown markings
   mean; `references` and `answers` may be empty. ERR_TOO_BIG: the body has no room for the item. After an error `out` is
   unchanged. */
enum err items_body_put(struct buf *out, unsigned flags, const struct item *item, struct bytes references, struct bytes answers);

/* An error of items_body_put for an item that is alone in its body, in words for the publisher. */
const char *items_body_why(enum err err);

struct items_row {
    unsigned flags; /* the item's CONTROL_ITEM_ flags, without CONTROL_ITEM_REFERS and CONTROL_ITEM_ANSWERED */
    struct bytes encoded, references, answers;
};
/* Reads the next item; views point into the body. False: the item is malformed. */
bool items_body_next(struct items_row *out, struct cursor *in) MUST_USE;

#endif
