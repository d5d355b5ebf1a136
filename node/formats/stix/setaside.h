/* setaside: a compressed queue of the objects that must wait for the end of the input, in their order. Pure. */
#ifndef NODE_SETASIDE_H
#define NODE_SETASIDE_H

#include "node/formats/text/input.h"

#define SETASIDE_BYTES_MAX (256 * 1024 * 1024) /* compressed: some gigabytes of STIX */

struct setaside_piece;

/* Zero-initialise it; release it with setaside_free. */
struct setaside {
    struct buf filling; /* records: place, size, text */
    struct setaside_piece *pieces;
    size_t count, capacity;
    size_t bytes; /* compressed size of all pieces */
};

void setaside_free(struct setaside *aside);
static inline bool setaside_empty(const struct setaside *aside) { return aside->count == 0 && aside->filling.size == 0; }

/* ERR_LIMIT: there is no room for more, and nothing was added. ERR_MEMORY. */
enum err setaside_add(struct setaside *aside, struct bytes text, const struct intake_place *place) MUST_USE;

/* Visits all objects, from the first at every call. Stops and returns the result of `visit` if that is not OK. ERR_MEMORY. */
typedef enum err setaside_visit(void *context, struct bytes text, const struct intake_place *place);
enum err setaside_each(const struct setaside *aside, setaside_visit *visit, void *context) MUST_USE;

#endif
