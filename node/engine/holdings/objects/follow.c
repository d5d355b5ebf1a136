#include "node/engine/holdings/objects/follow.h"

#include "node/engine/base/runtime/runtime.h"

#include <assert.h>

struct walk follow_walk(struct engine *engine, const struct follow *follow, enum walk_depth depth) {
    return (struct walk){.engine = engine, .depth = depth, .after = follow->after, .past_damage = true};
}

void follow_miss(struct engine *engine, struct follow *follow, uint64_t cursor, enum err err) {
    if (err == OK) return;
    assert(cursor != 0);
    if (follow->err == OK) follow->retry_ms = engine_monotonic_ms(engine) + FOLLOW_RETRY_MS;
    if (follow->err == OK || cursor < follow->missed) follow->missed = cursor;
    follow->err = err;
    engine_wake_at(engine, follow->retry_ms);
}

void follow_end(struct follow *follow, struct walk *walk) {
    const enum err err = walk_end(walk);
    assert(walk->after >= follow->after);
    follow_miss(walk->engine, follow, walk->missed, err);
    follow->after = walk->after;
    follow->end = walk->done ? store_cursor_end(walk->engine->store) : 0;
}

bool follow_behind(const struct engine *engine, const struct follow *follow) {
    const uint64_t end = store_cursor_end(engine->store);
    return follow->after + 1 < end && follow->end != end;
}

bool follow_mended(struct engine *engine, struct follow *follow) {
    struct page page;
    if (follow->err == OK) return false;
    if (engine_monotonic_ms(engine) >= follow->retry_ms) {
        const enum err err = store_page_from(engine->store, follow->missed, &page);
        if (err == OK || err == ERR_NOT_FOUND) {
            *follow = (struct follow){.after = follow->after < follow->missed ? follow->after : follow->missed - 1};
            return true;
        }
        follow->retry_ms = engine_monotonic_ms(engine) + FOLLOW_RETRY_MS;
    }
    engine_wake_at(engine, follow->retry_ms);
    return false;
}
