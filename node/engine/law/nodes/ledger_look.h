/* ledger_look: this node checks its own disclosure ledger for another node of the agency. It is the check of
   `comity ledger verify`, run in steps. */
#ifndef NODE_LEDGER_LOOK_H
#define NODE_LEDGER_LOOK_H

#include "node/engine/base/ledger/ledger_check.h"
#include "node/control/requests_ledger.h"
#include "node/engine/base/runtime/state.h"

struct engine;

struct ledger_look {
    struct ledger_check check;
    enum ledger_part part;
    uint64_t next; /* the next log entry or ledger row to check */
    uint64_t last; /* number of the last ledger row to check */
    /* the last entry of this node's log to check against the ledger; entries written during the check are left for the next
       check */
    uint64_t last_entry;
};

void ledger_look_begin(const struct engine *engine, struct ledger_look *look);
/* Runs one step of the ledger check. ERR_BUSY: there is more to do. */
enum err ledger_look_turn(struct engine *engine, struct ledger_look *look);

/* The check of this node's ledger that a console user waits for. */
struct own_check {
    struct ledger_look *look; /* the check of the ledger that is running; null: none */
    uint64_t until_ms;        /* when the check is given up (monotonic) */
};
CLIENT_STATE(own_check);
void own_check_left(struct engine *engine, struct client *client);

#endif
