/* setaside: objects of an input that wait for its end, in their order and compressed. Pure. */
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
    size_t bytes; /* of all pieces */
};

void setaside_free(struct setaside *aside);
static inline bool setaside_empty(const struct setaside *aside) { return aside->count == 0 && aside->filling.size == 0; }

/* ERR_LIMIT: there is no room for more, and nothing was added. ERR_MEMORY. */
enum err setaside_add(struct setaside *aside, struct bytes text, const struct intake_place *place) MUST_USE;

/* Each of them, once more at every call; ends with what `visit` returns when that is not OK. ERR_MEMORY. */
typedef enum err setaside_visit(void *context, struct bytes text, const struct intake_place *place);
enum err setaside_each(const struct setaside *aside, setaside_visit *visit, void *context) MUST_USE;

#endif
