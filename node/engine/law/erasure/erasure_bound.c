/* Which items an erasure reaches that another node of this agency has ordered. */
#include "node/engine/law/erasure/erase.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/runtime/runtime.h"

bool ledger_erase_covers(struct engine *engine, struct erasure_bound bound, const uint8_t node_id[static NODE_ID_BYTES],
                         uint64_t seq, const struct item *item) {
    if (bound.before_ms == 0 || object_written_ms(engine, node_id, seq, 0) <= bound.before_ms) return true;
    return seq < bound.own_end && memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0 && object_date_ms(item) <= bound.before_ms;
}
