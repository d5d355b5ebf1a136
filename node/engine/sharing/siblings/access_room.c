#include "node/engine/sharing/siblings/access_room.h"

#include "crypto/units.h"
#include "node/access/access_files.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"

bool access_guards(uint64_t file) { return file != ACCESS_MATTER && file != ACCESS_HELD; }

bool access_is_full(const struct engine *engine) { return access_rows_of(engine)->count >= access_rows_of(engine)->max; }

bool access_room_for(const struct engine *engine, uint64_t file) {
    const struct records *rows = access_rows_of(engine);
    return rows->count < (access_guards(file) ? rows->max : rows->max / 4 * 3);
}

static bool is_history(const struct access_line *line) {
    const bool table = line->file == ACCESS_ROUTES || line->file == ACCESS_CONSTITUENT;
    return line->file == ACCESS_MATTER || (table && line->text.size == 0);
}

/* A removal keeps an absent sibling from bringing the line back, so it goes last. */
static bool is_removal(const struct access_line *line) { return line->text.size == 0 && !line->due; }

/* Drops the oldest rows that may go, until the table is well below `most`. Finding them reads the table, so many go at once. */
static void rows_drop_below(struct engine *engine, size_t most, bool (*may_go)(const struct access_line *)) {
    struct records *rows = access_rows_of(engine);
    struct access_line line;
    size_t left = rows->count;
    if (left < most) return;
    for (size_t i = 0; i < rows->count && left >= most - most / 32; i++) {
        rows->rows[i].gone = dialogue_at(engine, &dialogue_access, i, &line) && line.key.size > 0 && may_go(&line);
        left -= rows->rows[i].gone;
    }
    if (left == rows->count) return;
    struct store_batch *batch = store_batch_new(engine->store);
    records_sweep(rows, batch);
    store_commit(engine->store, batch, 0);
}

void access_room_work(struct engine *engine) {
    const struct records *rows = access_rows_of(engine);
    if (rows->count < rows->max / 2 || engine_monotonic_ms(engine) < access_room_of(engine)->look_ms) return;
    rows_drop_below(engine, rows->max / 2, is_history);
    rows_drop_below(engine, rows->max / 8 * 7, is_removal);
    if (rows->count >= rows->max / 2) access_room_of(engine)->look_ms = engine_monotonic_ms(engine) + MINUTE_MS / 2;
}
