#include "node/base/spans.h"

#include "crypto/bisect.h"
#include "crypto/bytes.h"

#include <stdlib.h>
#include <string.h>

void spans_free(struct spans *spans) {
    free(spans->list);
    *spans = (struct spans){0};
}

/* Returns the index of the first span (range of numbers) that ends at or after `number`. */
static size_t place(const struct spans *spans, uint64_t number) {
    return BISECT(i, 0, spans->count, spans->list[i].until < number);
}

bool spans_equal(const struct spans *a, const struct spans *b) {
    return a->count == b->count && (a->count == 0 || memcmp(a->list, b->list, a->count * sizeof *a->list) == 0);
}

bool spans_has(const struct spans *spans, uint64_t number) {
    size_t at = place(spans, number + 1);
    return at < spans->count && spans->list[at].from <= number;
}

uint64_t spans_next(const struct spans *spans, uint64_t number) {
    const size_t at = place(spans, number + 1);
    if (at == spans->count) return UINT64_MAX;
    return spans->list[at].from > number ? spans->list[at].from : number;
}

/* Makes room for one more span. */
static bool grow(struct spans *spans) {
    struct span *grown = array_room(spans->list, spans->count, &spans->capacity, sizeof *grown);
    if (grown) spans->list = grown;
    return grown != NULL;
}

/* Replaces `count` spans, starting at `at`, with one span. */
static void replace(struct spans *spans, size_t at, size_t count, struct span span) {
    for (size_t i = at; i < at + count; i++) spans->total -= spans->list[i].until - spans->list[i].from;
    memmove(spans->list + at + 1, spans->list + at + count, (spans->count - at - count) * sizeof *spans->list);
    spans->list[at] = span;
    spans->count = spans->count - count + 1;
    spans->total += span.until - span.from;
}

enum err spans_add(struct spans *spans, uint64_t from, uint64_t until) {
    size_t at = place(spans, from), end = at;
    struct span span = {from, until};
    if (from >= until) return OK;
    if (!grow(spans)) return ERR_MEMORY;
    for (; end < spans->count && spans->list[end].from <= until; end++) {
        if (spans->list[end].from < span.from) span.from = spans->list[end].from;
        if (spans->list[end].until > span.until) span.until = spans->list[end].until;
    }
    replace(spans, at, end - at, span);
    return OK;
}

enum err spans_remove(struct spans *spans, uint64_t from, uint64_t until) {
    if (from >= until) return OK;
    if (!grow(spans)) return ERR_MEMORY; /* a span that is cut in the middle becomes two */
    for (size_t at = place(spans, from + 1); at < spans->count && spans->list[at].from < until;) {
        struct span span = spans->list[at];
        uint64_t cut_from = from > span.from ? from : span.from, cut_until = until < span.until ? until : span.until;
        spans->total -= cut_until - cut_from;
        if (cut_from > span.from && cut_until < span.until) {
            memmove(spans->list + at + 1, spans->list + at, (spans->count - at) * sizeof *spans->list);
            spans->count++;
            spans->list[at].until = cut_from;
            spans->list[at + 1].from = cut_until;
            return OK;
        }
        if (cut_from > span.from) {
            spans->list[at++].until = cut_from;
        } else if (cut_until < span.until) {
            spans->list[at++].from = cut_until;
        } else {
            memmove(spans->list + at, spans->list + at + 1, (spans->count - at - 1) * sizeof *spans->list);
            spans->count--;
        }
    }
    return OK;
}

static enum err take_over(struct spans *out, struct spans *made, enum err err) {
    spans_free(err == OK ? out : made);
    if (err == OK) *out = *made;
    return err;
}

enum err spans_select(struct spans *out, const struct spans *all, const struct spans *other, bool inside) {
    struct spans made = {0};
    enum err err = OK;
    for (size_t i = 0, k = 0; i < all->count; i++)
        for (struct span rest = all->list[i]; err == OK && rest.from < rest.until;) {
            while (k < other->count && other->list[k].until <= rest.from) k++;
            const bool within = k < other->count && other->list[k].from <= rest.from;
            const uint64_t edge = k == other->count ? UINT64_MAX : within ? other->list[k].until : other->list[k].from;
            const uint64_t until = edge < rest.until ? edge : rest.until;
            if (within == inside) err = spans_add(&made, rest.from, until);
            rest.from = until;
        }
    return take_over(out, &made, err);
}

enum err spans_join(struct spans *spans, const struct spans *more) {
    struct spans made = {0};
    enum err err = OK;
    if (more->count == 0) return OK;
    for (size_t i = 0, k = 0; err == OK && (i < spans->count || k < more->count);) {
        const bool own = k == more->count || (i < spans->count && spans->list[i].from < more->list[k].from);
        const struct span next = own ? spans->list[i++] : more->list[k++];
        err = spans_add(&made, next.from, next.until);
    }
    return take_over(spans, &made, err);
}
