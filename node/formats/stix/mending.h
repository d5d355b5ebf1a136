/* mending: finds the wrong data of a corrected person in other texts, and puts the right data in their place. Wrong and right
   data are written as particular_text writes them: "Anna Example, 1980-03-04", "document:X5550102". Pure. */
#ifndef NODE_MENDING_H
#define NODE_MENDING_H

#include "gossip/records/item.h"

struct mending {
    struct bytes wrong;
    struct bytes right; /* empty: nothing takes its place */
};

/* Visits what the record of a person said before, and no longer says. False: out of memory. */
typedef void mending_visit(void *context, const struct mending *mending);
bool mendings_of(const struct item *before, const struct item *after, mending_visit *visit, void *context) MUST_USE;

/* Null, or why the two texts are no such pair. */
const char *mending_fault(const struct mending *mending);
/* Does the text, which may be JSON, have the wrong data? A wrong date of birth counts only beside the name. */
bool mending_needed(const struct mending *mending, struct bytes text);
/* Appends the JSON text with the right data. False: it cannot be rid of the wrong data in this way. */
bool mending_apply(struct buf *out, const struct mending *mending, struct bytes text) MUST_USE;

#endif
