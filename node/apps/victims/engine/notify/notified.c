#include "node/apps/victims/engine/notify/notified.h"

#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>

#define TURN_ROWS 2048

struct notified notified_of(struct engine *engine, const uint8_t *to, const struct finding *row) {
    SCOPED struct buf essence = {0};
    buf_put_raw(&essence, to, AGENCY_ID_BYTES);
    finding_essence(&essence, row);
    if (essence.failed) engine_fail(engine, "out of memory for findings");
    const struct notified notified = {row->seen_ms / DAY_MS, store_id_mark(engine->store, bytes_of_buf(&essence))};
    return notified;
}

static int day_compare(const void *a, const void *b) {
    const struct notified *x = a, *y = b;
    return (x->day > y->day) - (x->day < y->day);
}

void notified_put(struct store_batch *batch, struct notified_draft *draft, uint64_t mark, uint64_t until_ms) {
    uint8_t value[8 + 8 * FINDINGS_ROWS_MAX];
    qsort(draft->rows, draft->count, sizeof *draft->rows, day_compare);
    put_be64(value, until_ms + NOTIFIED_KEPT_MS);
    for (size_t i = 0; i < draft->count;) {
        const uint64_t day = draft->rows[i].day;
        size_t size = 8;
        for (; i < draft->count && draft->rows[i].day == day; size += 8) put_be64(value + size, draft->rows[i++].hash);
        rows_put(batch, ROW_KEY(ROW_NOTIFIED, day, mark), bytes_of(value, size));
    }
    draft->count = 0;
}

/* --- the set --- */

void notified_set_free(struct notified_set *set) {
    hashtable_free(&set->days);
    hashtable_free(&set->hashes);
}

static enum err hashes_load(void *hashes, const struct stored_row *row) {
    for (size_t at = 8; at + 8 <= row->value.size; at += 8)
        if (hashtable_note(hashes, get_be64(row->value.data + at)) == ERR_MEMORY) return ERR_MEMORY;
    return OK;
}

enum err notified_set_lacks(struct notified_set *set, struct engine *engine, struct notified row, unsigned labels) {
    uint8_t day[8];
    put_be64(day, row.day);
    enum err err = set->forgets ? ERR_EXISTS : hashtable_note(&set->days, hashtable_hash(bytes_of(day, sizeof day)));
    if (err == OK) err = rows_load(engine->store, ROW_RANGE(ROW_NOTIFIED, row.day), hashes_load, &set->hashes);
    if (err != OK && err != ERR_EXISTS) return err;
    for (enum tlp tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++)
        if ((labels >> tlp & 1) && hashtable_find(&set->hashes, notified_under(row, tlp).hash)) return ERR_EXISTS;
    return OK;
}

/* --- the sweep --- */

struct turn {
    struct engine *engine;
    struct store_batch *batch; /* null while nothing is dropped */
    size_t looked;
};

static bool row_sweep(void *context, const struct stored_row *row) {
    struct turn *turn = context;
    notified_sweeping_of(turn->engine)->at = row->key;
    if (row->value.size >= 8 && get_be64(row->value.data) < engine_wall_ms(turn->engine)) {
        if (!turn->batch) turn->batch = store_batch_new(turn->engine->store);
        rows_drop(turn->batch, row->key);
    }
    return ++turn->looked < TURN_ROWS;
}

void notified_sweep(struct engine *engine) {
    static const struct row_kind *const kinds[] = {ROW_NOTIFIED, ROW_FINDINGS_ANSWER, ROW_DISOWNED};
    struct notified_sweeping *state = notified_sweeping_of(engine);
    struct turn turn = {.engine = engine};
    /* Not at the start, when the clock may still be wrong. */
    if (state->due_ms == 0) state->due_ms = engine_monotonic_ms(engine) + HOUR_MS;
    if (engine_monotonic_ms(engine) < state->due_ms) return;
    const struct row_range range = ROW_RANGE_AS(kinds[state->kind]);
    const enum err err = rows_each_from(engine->store, range, state->at.text[0] ? state->at : range.prefix, row_sweep, &turn);
    if (turn.batch) store_commit(engine->store, turn.batch, 0);
    if (err != OK || turn.looked < TURN_ROWS) {
        state->at = (struct row_key){0};
        state->kind = (state->kind + 1) % 3;
        if (state->kind == 0) state->due_ms = engine_monotonic_ms(engine) + DAY_MS;
    }
    engine_wake_at(engine, state->due_ms);
}
