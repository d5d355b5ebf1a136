/* unclear: the markings of one object that are not understood, after the operator's answers (answers.h). Pure. */
#ifndef NODE_UNCLEAR_H
#define NODE_UNCLEAR_H

#include "node/formats/markings/answers.h"
#include "node/formats/text/input.h"

struct unclear {
    const struct intake_options *options; /* borrowed */
    struct bytes source;                  /* the object's creator */
    struct intake_unsure list[INTAKE_UNSURE_MAX];
    size_t count;
    bool silent; /* the object is only looked at: no answer is told as used */
};

/* Adds what the marking means, when the operator said it; else the marks say that they are not understood, and the list has it.
   Views are taken over. `id`: of a marking-definition, or empty. */
void unclear_marking(struct unclear *unclear, struct bytes name, struct bytes id, struct marks *marks, enum tlp *tlp);

/* Adds marks; those that contradict each other are not understood. */
void unclear_merge(struct marks *into, const struct marks *more);

/* Tells the caller, if it wants to hear and there is something; else the object goes on, and its marks say so. */
bool unclear_tell(const struct unclear *unclear, const struct intake_place *place, struct bytes id);

#endif
