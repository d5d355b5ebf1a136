/* permission_row: one permission to pass an object on, as both sides keep it: who asked whom about which version, and what came of it. */
#ifndef NODE_PERMISSION_ROW_H
#define NODE_PERMISSION_ROW_H

#include "gossip/permit.h"
#include "node/engine/runtime/topic_head.h"
#include "node/engine/runtime/state.h"

enum permission_state {
    PERMISSION_ASKED = 1,
    PERMISSION_GRANTED = 2,
    PERMISSION_DENIED = 3,
    PERMISSION_WITHDRAWAL_SENT = 4, /* by the author, */
    PERMISSION_WITHDRAWN = 5        /* and a node of the other agency has heard so */
};

/* Views are borrowed from the row's bytes. */
struct permission_row {
    struct topic_head head; /* of_us: the object is ours, and another agency asks */
    struct permit
        permit; /* node, number and index are zero where only the leaf is known; the reason is that of the asking, or of the denial */
};
SCHEMA_FOR(permission_row);

MODULE_STATE_AS(permission_rows, records);

#endif
