/* spans: a set of numbers that mostly follow each other, as cursors of what was published do: 16 bytes for each run of them.
   Pure. */
#ifndef NODE_SPANS_H
#define NODE_SPANS_H

#include "crypto/err.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Never empty: from < until, which it excludes. */
struct span {
    uint64_t from, until;
};

/* Sorted; no two touch. Zero-initialise. */
struct spans {
    struct span *list;
    size_t count, capacity;
    uint64_t total; /* numbers in the set */
};

void spans_free(struct spans *spans);
bool spans_has(const struct spans *spans, uint64_t number);
/* ERR_MEMORY: the set is as it was. */
enum err spans_add(struct spans *spans, uint64_t from, uint64_t until) MUST_USE;
enum err spans_remove(struct spans *spans, uint64_t from, uint64_t until) MUST_USE;

#endif
