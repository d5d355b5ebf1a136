/* permission_row: one permission to pass an object on, as both sides store it: the two agencies, the object's version, and the
   outcome. */
#ifndef NODE_PERMISSION_ROW_H
#define NODE_PERMISSION_ROW_H

#include "gossip/statements/permit.h"
#include "node/engine/base/runtime/dialogue_head.h"
#include "node/engine/base/runtime/state.h"

enum permission_state {
    PERMISSION_ASKED = 1,
    PERMISSION_GRANTED = 2,
    PERMISSION_DENIED = 3,
    PERMISSION_WITHDRAWAL_SENT = 4, /* the author has sent a message that withdraws the permission */
    PERMISSION_WITHDRAWN = 5        /* a node of the other agency has received the message that withdraws the permission */
};

/* One stored permission to forward an object. Its pointers refer to the stored row's bytes. */
struct permission_row {
    /* the other agency and the permission's state; head.of_us is set if the object is this agency's, and the other agency asks to
       pass it on */
    struct dialogue_head head;
    struct permit
        /* The permission's terms. The fields that locate the object (node, entry number and index) are zero if only the object's
           hash (leaf) is known. The reason is the one given in the request for permission, or in its denial. */
        permit;
};
SCHEMA_FOR(permission_row);

MODULE_STATE_AS(permission_rows, records);

/* Finds the next row from *at on that has these bytes, such as an object's id or a leaf, in any field; the caller compares. It
   decodes no other row, so an act on a thousand objects does not decode all rows for each. */
bool permission_row_having(const struct engine *engine, struct bytes field, size_t *at, struct permission_row *row);

#endif
