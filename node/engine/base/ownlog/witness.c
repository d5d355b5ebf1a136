#include "node/engine/base/ledger/ledger_check.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/ownlog/publisher.h"

/* Publishes a signed checkpoint of the ledger in this node's log, at most once an hour, so that partners serve as witnesses. If
   someone restores yesterday's store to hide today's requests, the partners send the log entry with the checkpoint back, which
   exposes the rollback. */

void witness_work(struct engine *engine) {
    struct ledger *ledger = ledger_of(engine);
    uint8_t body[LEDGER_CHECKPOINT_BYTES] = {1};
    bool ended = !ledger->asked && ledger->head.number > 0 && ledger->head.number == ledger->signed_number;
    if (!ended || ledger->head.number == ledger->witness_number || !ledger_witness_due(engine)) return;
    struct store_batch *batch = store_batch_new(engine->store);
    ledger_witness_of(body + 4, &ledger->head);
    if (publisher_entry(engine, ENTRY_CHECKPOINT, bytes_of(body, sizeof body)) != OK) {
        store_batch_free(batch);
        return;
    }
    ledger->witness_ms = engine_wall_ms(engine);
    ledger->witness_number = ledger->head.number;
    rows_put_numbers(batch, ROW_KEY(ROW_LEDGER_WITNESS), (uint64_t[]){ledger->witness_ms, ledger->witness_number}, 2);
    store_commit(engine->store, batch, 0);
}
