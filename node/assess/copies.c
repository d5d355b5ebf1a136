#include "node/assess/copies.h"

#include "crypto/bisect.h"

#include <stdlib.h>
#include <string.h>

#define ANYBODY UINT32_MAX

/* A report, as an element of the array that is sorted by claim, source and time. */
struct turn {
    struct copies_report *report;
    const struct turn *source_end; /* behind the last report of the same claim and source */
};

/* A report, as an element of the array that is sorted by source and then by cursor. */
struct place {
    struct copies_report *report;
    const struct turn *from, *to; /* the range of all sources' reports that make the same claim as this report */
};

void copies_free(struct copies *copies) {
    free(copies->spans);
    *copies = (struct copies){0};
}

static bool precedes(const struct copies_report *one, const struct copies_report *other) {
    if (one->source == other->source) return false;
    return one->stated_ms != other->stated_ms ? one->stated_ms < other->stated_ms : one->cursor < other->cursor;
}

/* Finds a report that repeats an earlier report of the same claim. If `repeater` is ANYBODY, returns place->report if another
   source made its claim earlier. Otherwise returns the first report in which the source `repeater` later repeats the claim of
   place->report. Null: there is no such repetition. */
static struct copies_report *repetition(const struct place *place, uint32_t repeater) {
    for (const struct turn *first = place->from; first < place->to; first = first->source_end) {
        if (repeater == ANYBODY && precedes(first->report, place->report)) return place->report;
        if (first->report->source != repeater) continue;
        const struct turn *low =
            first + BISECT(i, 0, (size_t)(first->source_end - first), !precedes(place->report, first[i].report));
        return low < first->source_end ? low->report : NULL;
    }
    return NULL;
}

static void run_mark(const struct place *from, const struct place *to, uint32_t repeater) {
    for (; from < to; from++) {
        struct copies_report *copy = repetition(from, repeater);
        if (copy) copy->passed_on = true;
    }
}

/* Detects that a source passed on another's list: finds long runs of its reports that repeat earlier reports, and marks the
   repeating reports as passed on. To find a run, a running sum gains 1 for a repetition and loses COPIES_GAP for any other report;
   once the sum has fallen too far, the run ends where the sum was highest. */
static void runs_mark(const struct place *places, size_t count, uint32_t repeater) {
    size_t start = 0, end = 0;
    int64_t sum = 0, best = 0;
    for (size_t i = 0; i < count; i++) {
        sum += repetition(&places[i], repeater) ? 1 : -COPIES_GAP;
        if (sum > best) {
            best = sum;
            end = i + 1;
        }
        if (sum > 0 && best - sum < COPIES_RUN && i + 1 < count) continue;
        if (best >= COPIES_RUN) run_mark(places + start, places + end, repeater);
        start = i + 1;
        sum = best = 0;
    }
}

/* Searches one source's reports for runs that it copied from other sources, or that another source copied from it. `repeats`:
   scratch space for one count per source. */
static void source_search(const struct place *places, size_t count, size_t *repeats, uint32_t source_count) {
    memset(repeats, 0, source_count * sizeof *repeats);
    for (size_t i = 0; i < count; i++)
        for (const struct turn *first = places[i].from; first < places[i].to; first = first->source_end)
            repeats[first->report->source] += precedes(places[i].report, first->source_end[-1].report);
    runs_mark(places, count, ANYBODY);
    for (uint32_t repeater = 0; repeater < source_count; repeater++)
        if (repeats[repeater] >= COPIES_RUN) runs_mark(places, count, repeater);
}

static int place_order(const void *a, const void *b) {
    const struct copies_report *x = ((const struct place *)a)->report, *y = ((const struct place *)b)->report;
    if (x->source != y->source) return x->source < y->source ? -1 : 1;
    if (x->cursor != y->cursor) return x->cursor < y->cursor ? -1 : 1;
    return (x > y) - (x < y);
}

static int turn_order(const void *a, const void *b) {
    const struct copies_report *x = ((const struct turn *)a)->report, *y = ((const struct turn *)b)->report;
    if (x->source != y->source) return x->source < y->source ? -1 : 1;
    if (x->stated_ms != y->stated_ms) return x->stated_ms < y->stated_ms ? -1 : 1;
    if (x->cursor != y->cursor) return x->cursor < y->cursor ? -1 : 1;
    return (x > y) - (x < y);
}

/* Fills `turns` and `places` for the reports of one claim. */
static void claim_place(struct place *places, struct turn *turns, struct copies_report *reports, size_t count) {
    for (size_t i = 0; i < count; i++) {
        turns[i].report = &reports[i];
        places[i] = (struct place){&reports[i], turns, turns + count};
    }
    if (count > 1) qsort(turns, count, sizeof *turns, turn_order);
    for (size_t i = count; i-- > 0;) {
        const bool last = i + 1 == count || turns[i + 1].report->source != turns[i].report->source;
        turns[i].source_end = last ? &turns[i + 1] : turns[i + 1].source_end;
    }
}

static enum err spans_make(struct copies *out, const struct place *places, size_t count) {
    for (size_t i = 0; i < count; i++) {
        const struct copies_report *report = places[i].report;
        if (!report->passed_on) continue;
        if (i > 0 && places[i - 1].report->passed_on && places[i - 1].report->source == report->source) {
            out->spans[out->count - 1].last = report->cursor;
            continue;
        }
        struct copies_span *grown = array_room(out->spans, out->count, &out->capacity, sizeof *grown);
        if (!grown) return ERR_MEMORY;
        out->spans = grown;
        out->spans[out->count++] = (struct copies_span){report->source, report->cursor, report->cursor};
    }
    return OK;
}

enum err copies_find(struct copies *out, struct copies_report *reports, size_t count, uint32_t source_count) {
    struct place *places = calloc(count + 1, sizeof *places);
    struct turn *turns = calloc(count + 1, sizeof *turns);
    size_t *repeats = calloc(source_count + 1u, sizeof *repeats);
    enum err err = ERR_MEMORY;
    *out = (struct copies){0};
    if (places && turns && repeats) {
        for (size_t from = 0, to; from < count; from = to) {
            for (to = from; to < count && reports[to].claim == reports[from].claim;) to++;
            claim_place(places + from, turns + from, reports + from, to - from);
        }
        qsort(places, count, sizeof *places, place_order);
        for (size_t from = 0, to; from < count; from = to) {
            for (to = from; to < count && places[to].report->source == places[from].report->source;) to++;
            source_search(places + from, to - from, repeats, source_count);
        }
        err = spans_make(out, places, count);
    }
    free(places);
    free(turns);
    free(repeats);
    return err;
}

static int span_compare(const void *key, const void *element) {
    const struct copies_span *sought = key, *span = element;
    if (sought->source != span->source) return sought->source < span->source ? -1 : 1;
    return sought->first < span->first ? -1 : sought->first > span->last;
}

bool copies_have(const struct copies *copies, uint32_t source, uint64_t cursor) {
    const struct copies_span sought = {source, cursor, cursor};
    return copies->count > 0 && bsearch(&sought, copies->spans, copies->count, sizeof sought, span_compare);
}
