/* deferred_objects: a compressed queue, in input order, of the STIX objects whose label is not known before the end of the input,
   because a marking-definition or a report that contains them may still follow. Pure. */
#ifndef NODE_DEFERRED_OBJECTS_H
#define NODE_DEFERRED_OBJECTS_H

#include "node/formats/text/input.h"

#define DEFERRED_OBJECTS_BYTES_MAX (256 * 1024 * 1024) /* limit on the queue's compressed size; enough for some gigabytes of STIX */

struct deferred_objects_piece;

/* A queue of objects that wait for the end of the input. Zero-initialise it; release it with deferred_objects_free. */
struct deferred_objects {
    struct buf filling; /* the newest objects, not yet compressed: for each its position in the input, size and text */
    struct deferred_objects_piece *pieces;
    size_t count, capacity;
    size_t bytes; /* total size of the queue's compressed pieces */
};

void deferred_objects_free(struct deferred_objects *aside);
static inline bool deferred_objects_empty(const struct deferred_objects *aside) {
    return aside->count == 0 && aside->filling.size == 0;
}

/* Appends an object to the queue. ERR_LIMIT: the queue is full, and nothing was added. ERR_MEMORY. */
enum err deferred_objects_add(struct deferred_objects *aside, struct bytes text, const struct intake_place *place);

/* The callback for going through all queued objects, always from the first. A result other than OK stops the iteration and is
   returned by it; the iteration may also fail with ERR_MEMORY. */
typedef enum err deferred_objects_visit(void *context, struct bytes text, const struct intake_place *place);
enum err deferred_objects_each(const struct deferred_objects *aside, deferred_objects_visit *visit, void *context);

#endif
