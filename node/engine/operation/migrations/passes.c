#include "node/engine/operation/migrations/passes.h"

#include "node/engine/base/runtime/module.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#define TURN_ITEMS 1024
#define TURN_BYTES (1u << 20)

static void left_put(struct store_batch *batch, const struct pass *pass, struct pass_left left) {
    const uint64_t numbers[] = {left.after, left.before};
    rows_put_numbers(batch, ROW_KEY_AS(pass->row), numbers + 2 - pass->numbers, pass->numbers);
}

static enum err pass_load(struct engine *engine, struct store_batch *batch, const struct pass *pass, struct pass_left *left) {
    uint64_t numbers[2] = {0};
    bool found;
    const enum err err = rows_get_numbers(engine->store, ROW_KEY_AS(pass->row), numbers + 2 - pass->numbers, pass->numbers, &found);
    if (err != OK) return err;
    const uint64_t next = store_cursor_next(engine->store);
    *left = found ? (struct pass_left){numbers[0], numbers[1]} : (struct pass_left){0, next > 1 ? next : 0};
    if (!found) left_put(batch, pass, *left);
    return OK;
}

/* Second-hand copies of recalled objects (recall/ends/secondhand.h) are found by the search that the queue of endings has. */
static enum err secondhand_seek(struct engine *engine, struct store_batch *batch) {
    uint64_t sought, newest, added_us;
    bool found;
    const enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_SECONDHAND_SOUGHT), &sought, 1, &found);
    if (err != OK || found) return err;
    if (store_newest(engine->store, &newest, &added_us) != OK || newest != 0) ending_search(engine, batch);
    rows_put_numbers(batch, ROW_KEY(ROW_SECONDHAND_SOUGHT), &(uint64_t){1}, 1);
    return OK;
}

static void batch_end(struct engine *engine, struct store_batch *batch) {
    if (store_batch_bytes(batch) > 0)
        store_commit(engine->store, batch, 0);
    else
        store_batch_free(batch);
}

enum err passes_load(struct engine *engine) {
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = secondhand_seek(engine, batch);
    struct passes *passes = passes_of(engine);
    EACH_MODULE (module, engine->modules) {
        if (!module->pass || err != OK) continue;
        assert(passes->count < PASSES_MAX);
        passes->list[passes->count] = module->pass;
        err = pass_load(engine, batch, module->pass, &passes->left[passes->count++]);
    }
    batch_end(engine, batch);
    return err;
}

static void pass_turn(struct engine *engine, const struct pass *pass, struct pass_left *left) {
    struct walk walk = {.engine = engine,
                        .depth = WALK_STORED,
                        .after = left->after,
                        .before = left->before,
                        .past_damage = true,
                        .items_max = TURN_ITEMS,
                        .bytes_max = TURN_BYTES};
    struct object_view view;
    struct store_batch *batch = store_batch_new(engine->store);
    while (walk_next(&walk, &view)) pass->take(engine, batch, &view);
    walk_leave(&walk);
    *left = walk.done ? (struct pass_left){0} : (struct pass_left){walk.after, left->before};
    if (walk.done || pass->numbers == 2) left_put(batch, pass, *left);
    batch_end(engine, batch);
    engine_wake_at(engine, 0);
}

void passes_work(struct engine *engine) {
    struct pass_left *left = passes_of(engine)->left;
    for (size_t i = 0; i < passes_of(engine)->count && !engine->replaying; i++)
        if (left[i].after < left[i].before) pass_turn(engine, passes_of(engine)->list[i], &left[i]);
}
