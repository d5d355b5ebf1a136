/* store_stretch: sealed data that the caller derives from the pages of one stretch of cursors, in numbered parts. As with a summary
   (store.h), the batch that changes a page of the stretch erases all parts, so none may be written while such a batch is under
   way. */
#ifndef NODE_STORE_STRETCH_H
#define NODE_STORE_STRETCH_H

#include "node/store/store.h"

#define STORE_STRETCH_CURSORS (16 * STORE_SPAN_CURSORS) /* stretch n has the cursors from n times this on */
/* the last is that of node/engine/holdings/objects/versions.h, the others are the index of texts */
#define STORE_STRETCH_PARTS 130

struct stretch_part {
    uint64_t stretch;
    unsigned part;
};

void store_batch_stretch(struct store_batch *batch, struct stretch_part place, struct bytes data);
/* Appends the part. ERR_NOT_FOUND, ERR_CORRUPT. */
enum err store_stretch(struct store *store, struct stretch_part place, struct buf *out);
/* The stretches whose parts a batch has erased since the last call lie in this range. Zeros: there are none. */
struct stretch_range {
    uint64_t first, end;
};
struct stretch_range store_stretches_changed(struct store *store);

#endif
