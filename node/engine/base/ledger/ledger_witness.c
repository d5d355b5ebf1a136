#include "crypto/units.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ledger/ledger.h"

/* the shortest interval between two signed checkpoints of the ledger that are sent to partners
   (node/engine/base/ownlog/witness.c) */

#define EVERY_MS HOUR_MS

void ledger_witness_load(struct engine *engine) {
    struct ledger *ledger = ledger_of(engine);
    uint64_t last[2] = {0};
    if (rows_get_numbers(engine->store, ROW_KEY(ROW_LEDGER_WITNESS), last, 2, NULL) != OK)
        return; /* the witnesses are told again */
    ledger->witness_ms = last[0];
    ledger->witness_number = last[1];
}

bool ledger_witness_due(const struct engine *engine) {
    const struct ledger *ledger = ledger_of(engine);
    uint64_t now_ms = engine_wall_ms(engine);
    bool hour = now_ms >= ledger->witness_ms + EVERY_MS || now_ms + EVERY_MS < ledger->witness_ms;
    return hour && gossip_own_ready(engine->gossip) == GOSSIP_OWN_READY;
}
