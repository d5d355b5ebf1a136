#include "node/apps/victims/engine/notify/owner_marks.h"

#include "node/apps/victims/engine/notify/disowned.h"
#include "node/apps/victims/engine/notify/finding_index.h"
#include "node/apps/victims/requests.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

struct owner_mark {
    uint64_t key, at_ms, until_ms;
};

static struct owner_marks *owner_marks_of(const struct engine *engine) { return &finding_index_of(engine)->owners; }

static uint64_t key_of(const struct engine *engine, struct owned owned) {
    uint8_t all[24];
    put_be64(all, owned.constituent);
    put_be64(all + 8, owned.host);
    put_be64(all + 16, owned.problem);
    return store_id_mark(engine->store, bytes_of(all, sizeof all)) | 1;
}

uint64_t owner_mark_ms(const struct engine *engine, struct owned owned) {
    const struct hashtable *marks = &owner_marks_of(engine)->marks;
    const struct owner_mark *mark =
        marks->count > 0 && owned.constituent != 0 ? hashtable_find(marks, key_of(engine, owned)) : nullptr;
    return mark ? mark->at_ms : 0;
}

static enum err mark_enter(struct engine *engine, struct owner_mark mark) {
    struct owner_mark *held = hashtable_put(&owner_marks_of(engine)->marks, sizeof mark, mark.key);
    if (held) *held = mark;
    return held ? OK : ERR_MEMORY;
}

enum err owner_mark_put(struct engine *engine, struct store_batch *batch, struct owned owned, uint64_t at_ms) {
    const struct owner_mark mark = {key_of(engine, owned), at_ms,
                                    at_ms + (owned.problem == OWNER_DISOWNS ? DISOWNED_MS : NOTIFY_LONGEST_MS)};
    rows_put_numbers(batch, ROW_KEY(ROW_OWNER_MARK, mark.key), (const uint64_t[]){mark.at_ms, mark.until_ms}, 2);
    return mark_enter(engine, mark);
}

static enum err mark_load(void *engine, const struct stored_row *row) {
    if (row->value.size != 16) return ERR_CORRUPT;
    return mark_enter(engine, (struct owner_mark){row->numbers[0], get_be64(row->value.data), get_be64(row->value.data + 8)});
}

enum err owner_marks_load(struct engine *engine) { return rows_load(engine->store, ROW_RANGE(ROW_OWNER_MARK), mark_load, engine); }

void owner_marks_free(struct engine *engine) { hashtable_free(&owner_marks_of(engine)->marks); }

void owner_marks_work(struct engine *engine) {
    struct owner_marks *state = owner_marks_of(engine);
    if (state->marks.count == 0 || engine_monotonic_ms(engine) < state->sweep_ms) return;
    state->sweep_ms = engine_monotonic_ms(engine) + DAY_MS;
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t slot = 0; slot < state->marks.capacity; slot++)
        for (struct owner_mark *mark; (mark = hashtable_at(&state->marks, slot)) && mark->until_ms <= engine_wall_ms(engine);) {
            rows_drop(batch, ROW_KEY(ROW_OWNER_MARK, mark->key));
            hashtable_remove(&state->marks, mark);
        }
    store_commit(engine->store, batch, 0);
}
