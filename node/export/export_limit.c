#include "node/export/export_limit.h"

#include "node/base/fields.h"
#include "node/formats/values/address.h"

#include <stdlib.h>

/* One value: `count` sorted rows from `place` on. The first is the newest. */
struct candidate {
    const struct export_row *row;
    size_t place, count;
    uint8_t score;
    struct observable value; /* the row's, or the network into which it has grown */
    uint64_t arrived_ms;
    size_t entry; /* the index of the candidate that stands for it; its own, if it is an entry */
};

static int best_first(const void *a, const void *b) {
    const struct candidate *x = a, *y = b;
    if (x->score != y->score) return x->score > y->score ? -1 : 1;
    if (x->arrived_ms != y->arrived_ms) return x->arrived_ms > y->arrived_ms ? -1 : 1;
    return x->place < y->place ? -1 : x->place > y->place;
}

static size_t candidates_find(const struct export_rows *rows, struct candidate *out) {
    size_t count = 0;
    for (size_t place = 0; place < rows->count; place++) {
        const struct export_row *row = export_rows_at(rows, place);
        if (count == 0 || !export_rows_same(row, out[count - 1].row)) {
            out[count] =
                (struct candidate){.row = row, .place = place, .value = row->value, .arrived_ms = row->arrived_ms, .entry = count};
            count++;
        }
        out[count - 1].count++;
        if (row->score > out[count - 1].score) out[count - 1].score = row->score;
    }
    return count;
}

/* --- what needs no entry of its own --- */

static bool is_network(const struct candidate *candidate) {
    const struct observable value = candidate->value;
    return candidate->row->pair.size == 0 && ((value.kind == OBSERVABLE_IPV4 && value.value.size == ADDRESS_IPV4_BYTES) ||
                                              (value.kind == OBSERVABLE_IPV6 && value.value.size == ADDRESS_IPV6_BYTES));
}

static unsigned length_of(struct observable network) { return network.value.data[network.value.size - 1]; }

/* Have both the same first `bits`? */
static bool same_front(struct observable a, struct observable b, unsigned bits) {
    return a.kind == b.kind && memcmp(a.value.data, b.value.data, bits / 8) == 0 &&
           (bits % 8 == 0 || (a.value.data[bits / 8] ^ b.value.data[bits / 8]) >> (8 - bits % 8) == 0);
}

/* A network sorts before all that it covers, and its lower half before its upper one. `stack` has room for all. */
static enum err networks_cover(struct candidate *all, size_t count, bool merges, size_t *stack, struct arena *arena) {
    size_t depth = 0;
    for (size_t i = 0; i < count; i++) {
        if (!is_network(&all[i])) continue;
        if (depth > 0 && same_front(all[stack[depth - 1]].value, all[i].value, length_of(all[stack[depth - 1]].value))) {
            all[i].entry = stack[depth - 1];
            continue;
        }
        for (stack[depth++] = i; merges && depth > 1; depth--) {
            struct candidate *lower = &all[stack[depth - 2]], *upper = &all[stack[depth - 1]];
            const unsigned length = length_of(lower->value);
            if (length != length_of(upper->value) || length == 0 || !same_front(lower->value, upper->value, length - 1)) break;
            uint8_t *wider = arena_take(arena, lower->value.value.size);
            if (!wider) return ERR_MEMORY;
            lower->value.value.data = memcpy(wider, lower->value.value.data, lower->value.value.size);
            wider[lower->value.value.size - 1]--;
            upper->entry = stack[depth - 2];
        }
    }
    return OK;
}

/* The first candidate with this name, if it has no pair; otherwise `count`. */
static size_t name_find(const struct candidate *all, size_t count, struct bytes name) {
    size_t low = 0, high = count;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        const struct observable value = all[middle].value;
        if (value.kind != OBSERVABLE_DOMAIN ? value.kind < OBSERVABLE_DOMAIN : bytes_compare(value.value, name) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    const bool found = low < count && all[low].value.kind == OBSERVABLE_DOMAIN && bytes_equal(all[low].value.value, name);
    return found && all[low].row->pair.size == 0 ? low : count;
}

static void names_cover(struct candidate *all, size_t count) {
    for (size_t i = 0; i < count; i++) {
        struct bytes name = all[i].value.kind == OBSERVABLE_DOMAIN ? all[i].value.value : bytes_of(NULL, 0);
        while (name.size > 0) {
            fields_split(&name, '.');
            const size_t above = name.size > 0 ? name_find(all, count, name) : count;
            if (above < count) all[i].entry = above;
        }
    }
}

/* --- the best entries --- */

/* Gives each entry the best of what it stands for, and moves the entries to the front. */
static void entries_gather(struct candidate *all, size_t count) {
    for (size_t i = 0; i < count; i++) {
        size_t at = all[i].entry;
        while (all[at].entry != at) at = all[at].entry;
        if (all[i].score > all[at].score) all[at].score = all[i].score;
        if (all[i].arrived_ms > all[at].arrived_ms) all[at].arrived_ms = all[i].arrived_ms;
    }
    for (size_t i = 0, entries = 0; i < count; i++)
        if (all[i].entry == i) all[entries++] = all[i];
}

static enum err rows_keep(struct export_rows *rows, const struct candidate *best, size_t count) {
    struct export_rows kept = {0};
    enum err err = OK;
    for (size_t i = 0; i < count; i++)
        for (size_t j = 0; err == OK && j < best[i].count; j++) {
            struct export_row row = *export_rows_at(rows, best[i].place + j);
            row.value = best[i].value;
            err = export_rows_add(&kept, &row);
        }
    export_rows_free(rows);
    *rows = kept;
    return err == OK ? export_rows_sort(rows) : err;
}

enum err export_limit_apply(const struct export_limit *limit, bool below, struct export_rows *rows, struct arena *arena,
                            struct export_cut *out) {
    struct candidate *all = calloc(rows->count + 1, sizeof *all);
    size_t *stack = calloc(rows->count + 1, sizeof *stack), entries = 0;
    const size_t count = all && stack ? candidates_find(rows, all) : 0;
    enum err err = all && stack ? networks_cover(all, count, limit->merges, stack, arena) : ERR_MEMORY;
    if (below) names_cover(all, count);
    for (size_t i = 0; i < count; i++) entries += all[i].entry == i;
    const size_t first = limit->offset < entries ? limit->offset : entries;
    const size_t kept = limit->values > 0 && limit->values < entries - first ? limit->values : entries - first;
    if (err == OK) {
        entries_gather(all, count);
        if (kept < entries) qsort(all, entries, sizeof *all, best_first);
        *out = (struct export_cut){kept, entries - first - kept, kept > 0 ? all[first + kept - 1].score : 0, count - entries};
        if (kept < count) err = rows_keep(rows, all + first, kept);
    }
    free(stack);
    free(all);
    return err;
}
