/* roll: what the filters of ids (versions.h), of values (value_labels.h) and of labels (node/store/labelmap.h) need to know of one
   stretch of cursors (node/store/store_stretch.h), so that a start fills them without reading its pages. It is made with the index
   of texts, and erased with it when a page changes.

   The stored part has a version (4 bytes), the labels of the objects (1), the labels of the items in each span of the label map
   (1 each), and then marks of 4 bytes: the low bits of a keyed hash, and above them 0 for an id or the label of a value. */
#ifndef NODE_ROLL_H
#define NODE_ROLL_H

#include "node/engine/holdings/objects/object.h"
#include "node/store/store_stretch.h"

#define ROLL_PART (STORE_STRETCH_PARTS - 1)

/* `roll` is empty at first. */
void roll_begin(struct buf *roll);
/* Adds an item of a walk with WALK_STORED. */
void roll_add(struct buf *roll, const struct engine *engine, const struct object_view *view);
/* Notes the stretch's stored roll in the filters. False: it has none that can be used, and nothing was noted. */
bool roll_call(struct engine *engine, uint64_t stretch) MUST_USE;

#endif
