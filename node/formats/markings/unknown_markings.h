/* unknown_markings: the markings of one object that neither the program nor the operator's definitions (answers.h) explain.
   Pure. */
#ifndef NODE_UNKNOWN_MARKINGS_H
#define NODE_UNKNOWN_MARKINGS_H

#include "node/formats/markings/answers.h"
#include "node/formats/text/input.h"

struct unknown_markings {
    const struct intake_options *options; /* the intake's options; not owned */
    struct bytes source;                  /* the object's creator */
    struct intake_unsure list[INTAKE_UNSURE_MAX];
    size_t count;
    bool silent; /* the object is only being examined, so do not report which of the operator's definitions were used */
};

/* Adds the marking's meaning if the operator has defined it. Otherwise the marks are flagged as not understood, and the marking is
   added to the list. `name` and `id` are not copied. `id`: a marking-definition's id, or empty. */
void unknown_markings_add(struct unknown_markings *unclear, struct bytes name, struct bytes id, struct marks *marks, enum tlp *tlp);

/* Merges marks; contradictory ones count as not understood. */
void unknown_markings_merge(struct marks *into, const struct marks *more);

/* Passes the object's unknown markings to the caller's callback, if there are any and it has one. Otherwise the object continues,
   flagged as having an unknown marking. */
bool unknown_markings_report(const struct unknown_markings *unclear, const struct intake_place *place, struct bytes id);

#endif
