/* guests_ask: adds, changes, removes and lists guests (node/access/guests.h), and admits their requests. */
#ifndef NODE_GUESTS_ASK_H
#define NODE_GUESTS_ASK_H

#include "node/access/guests.h"
#include "node/engine/holdings/recall/ends/ending.h"

/* A removal that is ending what the guest has pushed. */
struct guest_removal {
    char author[FIELDS_NAME_BYTES_MAX + 1]; /* "guest:NAME" */
    uint64_t after, ended, holds;
    bool holds_known, walked;
    struct ending_wait wait;
};
CLIENT_STATE(guest_removal);

#endif
