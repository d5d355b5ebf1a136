/* allowances: each partner agency's use of disk and processor time (gossip/core/allowance.h) as the operator sees them: a table,
   and an open matter for each agency at a limit. The used parts of the daily allowances are stored, so that a restart does not
   refill them. */
#ifndef NODE_ALLOWANCES_H
#define NODE_ALLOWANCES_H

#include "crypto/bytes.h"
#include "node/engine/base/runtime/state.h"

struct engine;
struct matter_visitor;

struct allowances {
    uint64_t look_ms; /* earliest time of the next check of the partners' usage (monotonic); the loop does not wake for it */
    /* checksum of the rounded usage figures last written to the store, to skip needless writes; 0: there are none */
    uint64_t saved;
};
MODULE_STATE(allowances);

enum err allowances_load(struct engine *engine);
void allowances_work(struct engine *engine);
void allowances_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
