/* store_stretch: sealed data that the caller derives from the pages of one stretch of cursors, in numbered parts. As with a summary
   (store.h), the batch that changes a page of the stretch erases all parts, so none may be written while such a batch is under
   way. */
#ifndef NODE_STORE_STRETCH_H
#define NODE_STORE_STRETCH_H

#include "node/store/store.h"

#define STORE_STRETCH_CURSORS (16 * STORE_SPAN_CURSORS) /* stretch n has the cursors from n times this on */
#define STORE_STRETCH_PARTS   130 /* the last is that of node/engine/objects/versions.h, the others are the index of texts */

struct stretch_part {
    uint64_t stretch;
    unsigned part;
};

void store_batch_stretch(struct store_batch *batch, struct stretch_part place, struct bytes data);
/* Appends the part. ERR_NOT_FOUND, ERR_CORRUPT. */
enum err store_stretch(struct store *store, struct stretch_part place, struct buf *out) MUST_USE;
/* True if a batch has erased the parts of a stretch since the last call. `stretch` is the first such stretch. */
bool store_stretch_changed(struct store *store, uint64_t *stretch);

#endif
