/* root_keys: the open matter for a node whose disk would give the agency away. The next root key overrules a thief of the root key.
   Nothing overrules a thief of the next one. */
#ifndef NODE_ROOT_KEYS_H
#define NODE_ROOT_KEYS_H

#include "node/control/matter.h"
#include "node/engine/base/runtime/state.h"

/* The cached result of checking whether the next root key is in the node's directory. Matters are collected often, so the result is
   reused for a moment. */
struct root_keys {
    uint64_t until_ms;               /* monotonic time until which the cached check for root keys is valid */
    char next[MATTER_COMMAND_BYTES]; /* its path from the node's directory; "": not there */
};
MODULE_STATE(root_keys);

void root_keys_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
