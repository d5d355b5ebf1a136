/* ledger_look: this node's own judgement of its disclosure ledger, for another node of the agency: what `comity ledger verify` does, a piece at a time. */
#ifndef NODE_LEDGER_LOOK_H
#define NODE_LEDGER_LOOK_H

#include "node/engine/ledger/ledger_check.h"
#include "node/control/requests/ledger.h"

struct engine;

struct ledger_look {
    struct ledger_check check;
    enum ledger_part part;
    uint64_t next;       /* entry or row */
    uint64_t last;       /* row */
    uint64_t last_entry; /* what the node writes meanwhile is judged the next time */
};

void ledger_look_begin(const struct engine *engine, struct ledger_look *look);
/* ERR_BUSY: there is more to do. */
enum err ledger_look_turn(struct engine *engine, struct ledger_look *look) MUST_USE;

#endif
