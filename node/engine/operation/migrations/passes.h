/* passes: a module that keeps rows about stored items has none for what an earlier release stored. So the first start notes where
   the store ends, and a pass in the background shows the module each item in front of that. A restart goes on with the pass. An
   item on a damaged page is passed over, and stays a plain object. */
#ifndef NODE_PASSES_H
#define NODE_PASSES_H

#include "crypto/bytes.h"
#include "node/engine/base/runtime/state.h"
#include "node/store/keys.h"

#define PASSES_MAX 8

struct object_view;
struct store_batch;

/* A module's member `.pass` (runtime/module.h). */
struct pass {
    const struct row_kind *row;
    /* The row has `before`. With two numbers, `after` stands in front of it; otherwise a restart begins the pass anew. */
    size_t numbers;
    void (*take)(struct engine *engine, struct store_batch *batch, const struct object_view *view);
};

struct passes {
    struct pass_left {
        uint64_t after, before; /* the items between these cursors are unread; `before` 0: none */
    } left[PASSES_MAX];
    const struct pass *list[PASSES_MAX];
    size_t count;
};
MODULE_STATE(passes);

enum err passes_load(struct engine *engine);
void passes_work(struct engine *engine);

#endif
