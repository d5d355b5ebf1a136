/* spans: a set of mostly consecutive numbers, such as the cursors of published objects. Each run takes 16 bytes. Pure. */
#ifndef NODE_SPANS_H
#define NODE_SPANS_H

#include "crypto/err.h"

#include <stddef.h>
#include <stdint.h>

/* The numbers from `from` up to, but excluding, `until`. Never empty. */
struct span {
    uint64_t from, until;
};

/* A set of numbers, as sorted ranges of which no two touch. Zero-initialise. */
struct spans {
    struct span *list;
    size_t count, capacity;
    uint64_t total; /* how many numbers the set contains */
};

void spans_free(struct spans *spans);
bool spans_equal(const struct spans *a, const struct spans *b);
bool spans_has(const struct spans *spans, uint64_t number);
uint64_t spans_next(const struct spans *spans, uint64_t number); /* its first number from this one on; UINT64_MAX: none */
/* Adds the numbers from `from` up to, but excluding, `until` to the set. On ERR_MEMORY the set is unchanged. */
enum err spans_add(struct spans *spans, uint64_t from, uint64_t until);
enum err spans_remove(struct spans *spans, uint64_t from, uint64_t until);
/* The numbers of `all` that are in `other` (`inside`), or are not. `out` is replaced, and may be one of the two. Linear. */
enum err spans_select(struct spans *out, const struct spans *all, const struct spans *other, bool inside);
/* Adds all numbers of `more`. Linear. */
enum err spans_join(struct spans *spans, const struct spans *more);

#endif
