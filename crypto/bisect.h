/* bisect: the one binary search.

       size_t at = BISECT(i, 0, count, rows[i].seq < seq);

   gives the first `i` from `from` up to `until` for which `before` is false, or `until`. `before` must be true for all before that
   one, and false for all after it. So `at` is where `seq` stands, or where it belongs. bsearch(3) does not tell the latter. */
#ifndef CRYPTO_BISECT_H
#define CRYPTO_BISECT_H

#include <stddef.h>
#include <stdint.h>

#define BISECT(i, from, until, before)                                                                                             \
    __extension__({                                                                                                                \
        size_t i##_low = (from), i##_high = (until);                                                                               \
        while (i##_low < i##_high) {                                                                                               \
            const size_t i = i##_low + (i##_high - i##_low) / 2; /* NOLINT(bugprone-macro-parentheses) */                          \
            if (before)                                                                                                            \
                i##_low = i + 1; /* NOLINT(bugprone-macro-parentheses) */                                                          \
            else                                                                                                                   \
                i##_high = i;                                                                                                      \
        }                                                                                                                          \
        i##_low;                                                                                                                   \
    })

/* For qsort. */
static inline int u64_order(const void *a, const void *b) {
    uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
    return x < y ? -1 : x > y;
}

#endif
