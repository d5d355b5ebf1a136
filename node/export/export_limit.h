/* export_limit: cuts an export to the values with the best scores, for tools that hold only so many. Pure. */
#ifndef NODE_EXPORT_LIMIT_H
#define NODE_EXPORT_LIMIT_H

#include "node/export/export_rows.h"

#define EXPORT_SCORES_MAX 256 /* values in one call of `score` */

struct export_limit {
    size_t values; /* 0: no limit */
    /* Writes a score for each value. Called only if there are too many. */
    enum err (*score)(void *context, const struct observable *values, size_t count, uint8_t *scores);
    void *context;
};

struct export_cut {
    size_t kept, cut;
    unsigned score; /* if something was cut: the lowest of those kept */
};

/* Keeps the rows of the best values; of equal scores, the value that arrived last. `rows` are sorted, before and after.
   ERR_MEMORY, or what `score` returned. */
enum err export_limit_apply(const struct export_limit *limit, struct export_rows *rows, struct export_cut *out) MUST_USE;

#endif
