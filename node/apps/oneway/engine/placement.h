/* placement: where the inner node has stored the objects of a series: runs of outer cursors with their inner ones. Pure. */
#ifndef NODE_PLACEMENT_H
#define NODE_PLACEMENT_H

#include "crypto/bytes.h"
#include "node/base/spans.h"

#define PLACEMENT_DECLINED 0 /* as an inner cursor: they have arrived, and may not be stored here */
#define PLACEMENT_NONE     UINT64_MAX

struct placement_run {
    uint64_t outer, inner, count;
};

/* Sorted by outer cursor, without overlap. Zero-initialise. */
struct placement {
    struct placement_run *runs;
    size_t count, capacity;
    uint64_t total; /* of outer cursors */
};

void placement_free(struct placement *placement);
/* The inner cursor, PLACEMENT_DECLINED or PLACEMENT_NONE. */
uint64_t placement_find(const struct placement *placement, uint64_t outer);
/* Adds a run behind all others. ERR_RANGE: it is not behind them, or is empty. */
enum err placement_append(struct placement *placement, struct placement_run run);
/* Keeps the outer cursors that are in `set` (`inside`), or are not. The others are appended to `rest`, unless that is null. */
enum err placement_keep(struct placement *placement, const struct spans *set, bool inside, struct placement *rest);
/* Keeps what was declined, and what is stored at these inner cursors. */
enum err placement_keep_inner(struct placement *placement, const struct spans *inner);
/* Adds the runs of `more`, which replace those of the same outer cursors. */
enum err placement_join(struct placement *placement, const struct placement *more);
/* Adds the inner cursors to a set. */
enum err placement_inner(const struct placement *placement, struct spans *out);
void placement_write(struct buf *out, const struct placement *placement);
enum err placement_read(struct placement *out, struct bytes value); /* into an empty one */

#endif
