#include "node/export/export_limit.h"

#include <stdlib.h>

/* One value: `count` sorted rows from `place` on. The first is the newest. */
struct candidate {
    const struct export_row *row;
    size_t place, count;
    uint8_t score;
};

static int stored_order(const void *a, const void *b) {
    const struct candidate *x = a, *y = b;
    return x->row < y->row ? -1 : x->row > y->row;
}

static int best_first(const void *a, const void *b) {
    const struct candidate *x = a, *y = b;
    if (x->score != y->score) return x->score > y->score ? -1 : 1;
    if (x->row->arrived_ms != y->row->arrived_ms) return x->row->arrived_ms > y->row->arrived_ms ? -1 : 1;
    return x->place < y->place ? -1 : x->place > y->place;
}

static size_t candidates_find(const struct export_rows *rows, struct candidate *out) {
    size_t count = 0;
    for (size_t place = 0; place < rows->count; place++) {
        const struct export_row *row = export_rows_at(rows, place);
        if (count == 0 || !export_rows_same(row, out[count - 1].row)) out[count++] = (struct candidate){.row = row, .place = place};
        out[count - 1].count++;
    }
    return count;
}

/* Asks in the order of the store, so that each of its pages is opened once. */
static enum err candidates_score(const struct export_limit *limit, struct candidate *all, size_t count) {
    struct observable values[EXPORT_SCORES_MAX];
    uint8_t scores[EXPORT_SCORES_MAX];
    qsort(all, count, sizeof *all, stored_order);
    for (size_t at = 0; at < count; at += EXPORT_SCORES_MAX) {
        const size_t some = count - at < EXPORT_SCORES_MAX ? count - at : EXPORT_SCORES_MAX;
        for (size_t i = 0; i < some; i++) values[i] = all[at + i].row->value;
        const enum err err = limit->score(limit->context, values, some, scores);
        if (err != OK) return err;
        for (size_t i = 0; i < some; i++) all[at + i].score = scores[i];
    }
    return OK;
}

static enum err rows_keep(struct export_rows *rows, const struct candidate *best, size_t count) {
    struct export_rows kept = {0};
    enum err err = OK;
    for (size_t i = 0; i < count; i++)
        for (size_t j = 0; err == OK && j < best[i].count; j++)
            err = export_rows_add(&kept, export_rows_at(rows, best[i].place + j));
    export_rows_free(rows);
    *rows = kept;
    return err == OK ? export_rows_sort(rows) : err;
}

enum err export_limit_apply(const struct export_limit *limit, struct export_rows *rows, struct export_cut *out) {
    struct candidate *all = calloc(rows->count + 1, sizeof *all);
    if (!all) return ERR_MEMORY;
    const size_t count = candidates_find(rows, all);
    *out = (struct export_cut){.kept = count};
    enum err err = count > limit->values ? candidates_score(limit, all, count) : OK;
    if (err == OK && count > limit->values) {
        qsort(all, count, sizeof *all, best_first);
        *out = (struct export_cut){limit->values, count - limit->values, all[limit->values - 1].score};
        err = rows_keep(rows, all, limit->values);
    }
    free(all);
    return err;
}
