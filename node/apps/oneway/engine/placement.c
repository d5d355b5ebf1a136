#include "node/apps/oneway/engine/placement.h"

#include "crypto/bisect.h"
#include "gossip/codec/pack.h"

#include <stdlib.h>
#include <sys/param.h>

void placement_free(struct placement *placement) {
    free(placement->runs);
    *placement = (struct placement){0};
}

static uint64_t end_of(const struct placement_run *run) { return run->outer + run->count; }

static uint64_t inner_at(const struct placement_run *run, uint64_t outer) {
    return run->inner == PLACEMENT_DECLINED ? PLACEMENT_DECLINED : run->inner + (outer - run->outer);
}

uint64_t placement_find(const struct placement *placement, uint64_t outer) {
    const size_t at = BISECT(i, 0, placement->count, end_of(&placement->runs[i]) <= outer);
    return at < placement->count && placement->runs[at].outer <= outer ? inner_at(&placement->runs[at], outer) : PLACEMENT_NONE;
}

enum err placement_append(struct placement *placement, struct placement_run run) {
    struct placement_run *last = placement->count > 0 ? &placement->runs[placement->count - 1] : NULL;
    if (end_of(&run) <= run.outer || (last && run.outer < end_of(last))) return ERR_RANGE;
    if (last && end_of(last) == run.outer && inner_at(last, run.outer) == run.inner) {
        last->count += run.count;
    } else {
        struct placement_run *grown = array_room(placement->runs, placement->count, &placement->capacity, sizeof *grown);
        if (!grown) return ERR_MEMORY;
        placement->runs = grown;
        grown[placement->count++] = run;
    }
    placement->total += run.count;
    return OK;
}

static enum err take_over(struct placement *placement, struct placement *made, enum err err) {
    placement_free(err == OK ? placement : made);
    if (err == OK) *placement = *made;
    return err;
}

enum err placement_keep(struct placement *placement, const struct spans *set, bool inside, struct placement *rest) {
    struct placement kept = {0};
    enum err err = OK;
    for (size_t i = 0, k = 0; i < placement->count; i++) {
        const struct placement_run *run = &placement->runs[i];
        for (uint64_t at = run->outer, until; err == OK && at < end_of(run); at = until) {
            while (k < set->count && set->list[k].until <= at) k++;
            const bool within = k < set->count && set->list[k].from <= at;
            until = k == set->count ? end_of(run) : MIN(end_of(run), within ? set->list[k].until : set->list[k].from);
            struct placement *into = within == inside ? &kept : rest;
            if (into) err = placement_append(into, (struct placement_run){at, inner_at(run, at), until - at});
        }
    }
    return take_over(placement, &kept, err);
}

enum err placement_keep_inner(struct placement *placement, const struct spans *inner) {
    struct placement kept = {0};
    enum err err = OK;
    for (size_t i = 0; i < placement->count; i++)
        for (uint64_t outer = placement->runs[i].outer; err == OK && outer < end_of(&placement->runs[i]); outer++) {
            const uint64_t at = inner_at(&placement->runs[i], outer);
            if (at == PLACEMENT_DECLINED || spans_has(inner, at))
                err = placement_append(&kept, (struct placement_run){outer, at, 1});
        }
    return take_over(placement, &kept, err);
}

enum err placement_join(struct placement *placement, const struct placement *more) {
    struct placement made = {0};
    struct spans replaced = {0};
    enum err err = OK;
    if (more->count == 0) return OK;
    for (size_t k = 0; err == OK && k < more->count; k++) err = spans_add(&replaced, more->runs[k].outer, end_of(&more->runs[k]));
    if (err == OK) err = placement_keep(placement, &replaced, false, NULL);
    for (size_t i = 0, k = 0; err == OK && (i < placement->count || k < more->count);) {
        const bool own = k == more->count || (i < placement->count && placement->runs[i].outer < more->runs[k].outer);
        err = placement_append(&made, own ? placement->runs[i++] : more->runs[k++]);
    }
    spans_free(&replaced);
    return take_over(placement, &made, err);
}

static int run_compare(const void *a, const void *b) {
    const struct placement_run *x = a, *y = b;
    return (x->inner > y->inner) - (x->inner < y->inner);
}

enum err placement_inner(const struct placement *placement, struct spans *out) {
    struct spans inner = {0};
    if (placement->count == 0) return OK;
    struct placement_run *sorted = malloc(placement->count * sizeof *sorted);
    if (!sorted) return ERR_MEMORY;
    memcpy(sorted, placement->runs, placement->count * sizeof *sorted);
    qsort(sorted, placement->count, sizeof *sorted, run_compare);
    enum err err = OK;
    for (size_t i = 0; err == OK && i < placement->count; i++)
        if (sorted[i].inner != PLACEMENT_DECLINED) err = spans_add(&inner, sorted[i].inner, sorted[i].inner + sorted[i].count);
    if (err == OK) err = spans_join(out, &inner);
    spans_free(&inner);
    free(sorted);
    return err;
}

void placement_write(struct buf *out, const struct placement *placement) {
    for (size_t i = 0; i < placement->count; i++) {
        pack_write_uint(out, placement->runs[i].outer - (i > 0 ? end_of(&placement->runs[i - 1]) : 0));
        pack_write_uint(out, placement->runs[i].inner);
        pack_write_uint(out, placement->runs[i].count);
    }
}

enum err placement_read(struct placement *out, struct bytes value) {
    struct pack_reader reader = pack_reader_of(value);
    enum err err = OK;
    for (struct placement_run run = {0}; err == OK && reader.cursor.left > 0;) {
        run.outer = end_of(&run) + pack_read_uint(&reader);
        run.inner = pack_read_uint(&reader);
        run.count = pack_read_uint(&reader);
        err = pack_failed(&reader) ? ERR_CORRUPT : placement_append(out, run);
    }
    return err;
}
