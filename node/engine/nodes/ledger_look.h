/* ledger_look: this node checks its own disclosure ledger for another node of the agency. It is the check of
   `comity ledger verify`, run in steps. */
#ifndef NODE_LEDGER_LOOK_H
#define NODE_LEDGER_LOOK_H

#include "node/engine/ledger/ledger_check.h"
#include "node/control/requests_ledger.h"

struct engine;

struct ledger_look {
    struct ledger_check check;
    enum ledger_part part;
    uint64_t next;       /* entry or row */
    uint64_t last;       /* row */
    uint64_t last_entry; /* entries written during the check are left for the next check */
};

void ledger_look_begin(const struct engine *engine, struct ledger_look *look);
/* ERR_BUSY: there is more to do. */
enum err ledger_look_turn(struct engine *engine, struct ledger_look *look) MUST_USE;

#endif
