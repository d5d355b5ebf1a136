/* passes: a module that keeps rows about stored items has none for what an earlier release stored. So the first start notes where
   the store ends, and a pass in the background shows the module each item in front of that. A restart goes on with the pass. An
   item on a damaged page is passed over, and stays a plain object. */
#ifndef NODE_PASSES_H
#define NODE_PASSES_H

#include "crypto/bytes.h"
#include "node/engine/runtime/state.h"

#define PASSES_COUNT 3

struct passes {
    struct pass_left {
        uint64_t after, before; /* the items between these cursors are unread; `before` 0: none */
    } left[PASSES_COUNT];
};
MODULE_STATE(passes);

enum err passes_load(struct engine *engine) MUST_USE;
void passes_work(struct engine *engine);

#endif
