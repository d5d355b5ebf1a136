/* pasted: the values to look up in a text that somebody typed or pasted: a column, an enumeration, a range, or sentences. Pure. */
#ifndef NODE_PASTED_H
#define NODE_PASTED_H

#include "crypto/bytes.h"

struct pasted {
    struct buf values; /* the values to look up, each followed by a zero byte, in the order of the text and without duplicates */
    /* number of values; 0 if the pasted text is itself one value or contains none, and is then looked up as it is */
    size_t count;
    bool words; /* the pasted text also has words that are not values */
};

/* Finds the values to look up in a pasted text. `out` must be zeroed, or hold the result of an earlier call. Release it with
   buf_free(&out->values). */
enum err pasted_read(struct pasted *out, struct bytes text);

/* Visits each line that is more than values, or something else. `valued`: pasted_read takes a value out of it. Empty lines are left
   out. */
typedef void pasted_line_visit(void *context, struct bytes line, bool valued);
enum err pasted_other_lines(struct bytes text, pasted_line_visit *visit, void *context);

#endif
