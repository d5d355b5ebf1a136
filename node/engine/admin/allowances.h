/* allowances: the members' accounts (gossip/core/allowance.h) as the operator sees them: a table, and an open matter for each
   member at a limit. The used parts of the daily allowances are stored, so that a restart does not refill them. */
#ifndef NODE_ALLOWANCES_H
#define NODE_ALLOWANCES_H

#include "crypto/bytes.h"
#include "node/engine/runtime/state.h"

struct engine;
struct matter_visitor;

struct allowances {
    uint64_t look_ms; /* monotonic: the next check of the accounts, if the loop runs anyway */
    uint64_t saved;   /* checksum of the rounded amounts that were stored last; 0: there are none */
};
MODULE_STATE(allowances);

enum err allowances_load(struct engine *engine) MUST_USE;
void allowances_work(struct engine *engine);
void allowances_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
