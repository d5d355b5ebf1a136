/* erase_order: a console user's requests to preview an erasure and to carry it out (erase_shown.h). Both reach no further than the
   person. The page sends numbers of entries, and anybody can guess numbers. So the engine searches for the person itself, as far as
   the user may see, and drops from the choice what it has not found.

   Say an officer who is limited to TLP:GREEN erases a note about somebody who also has a TLP:RED record. The record stays, so the
   ledger must still tell who has looked for that person. An order therefore searches once more, without the user's limits, and
   takes the name out of the ledger's searches only if nothing stays. The reply is the same either way. */
#ifndef NODE_ERASE_ORDER_H
#define NODE_ERASE_ORDER_H

#include "node/engine/base/runtime/state.h"
#include "node/formats/json/document_map.h"

struct client;
struct engine;

struct erase_ordered {
    enum { ORDER_CHOICE, ORDER_REST, ORDER_LOOKS } step; /* what is searched for */
    bool preview;
    struct buf body;            /* a struct ask_privacy */
    struct document_rows looks; /* the numbers of the ledger's searches for the person */
    uint64_t next, last;        /* of the ledger's rows */
};
CLIENT_STATE(erase_ordered);
void erase_order_left(struct engine *engine, struct client *client);

#endif
