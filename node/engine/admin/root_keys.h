/* root_keys: the open matter for a node whose directory holds both root keys. Whoever takes one of them can be overruled with the
   other; whoever takes both keeps the agency. */
#ifndef NODE_ROOT_KEYS_H
#define NODE_ROOT_KEYS_H

#include "crypto/bytes.h"
#include "node/engine/runtime/state.h"

struct matter_visitor;

/* The last look at the directory. Matters are collected often, so a look holds for a moment. */
struct root_keys {
    uint64_t until_ms; /* monotonic */
    bool both_here;
};
MODULE_STATE(root_keys);

void root_keys_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
