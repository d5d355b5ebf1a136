/* unknown_markings: the markings of one object that are not understood, after the operator's answers (answers.h). Pure. */
#ifndef NODE_UNKNOWN_MARKINGS_H
#define NODE_UNKNOWN_MARKINGS_H

#include "node/formats/markings/answers.h"
#include "node/formats/text/input.h"

struct unknown_markings {
    const struct intake_options *options; /* borrowed */
    struct bytes source;                  /* the object's creator */
    struct intake_unsure list[INTAKE_UNSURE_MAX];
    size_t count;
    bool silent; /* the object is only being examined: answers are not reported as used */
};

/* Adds the marking's meaning if the operator has defined it. Otherwise the marks are flagged as not understood, and the marking is
   added to the list. The views are kept. `id`: a marking-definition's id, or empty. */
void unknown_markings_add(struct unknown_markings *unclear, struct bytes name, struct bytes id, struct marks *marks, enum tlp *tlp);

/* Merges marks; contradictory ones count as not understood. */
void unknown_markings_merge(struct marks *into, const struct marks *more);

/* Reports the unknown markings, if there are any and the caller has a callback for them. Otherwise the object continues, with marks
   that say so. */
bool unknown_markings_report(const struct unknown_markings *unclear, const struct intake_place *place, struct bytes id);

#endif
