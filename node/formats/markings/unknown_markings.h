/* unknown_markings: the markings of one object that neither the program nor the operator's definitions (answers.h) explain.
   Pure. */
#ifndef NODE_UNKNOWN_MARKINGS_H
#define NODE_UNKNOWN_MARKINGS_H

#include "node/formats/markings/answers.h"
#include "node/formats/text/input.h"

struct unknown_markings {
    const struct intake_options *options; /* the options of this import of a file; not owned */
    struct bytes source;                  /* the creator of the object whose markings are being read */
    struct intake_unsure list[INTAKE_UNSURE_MAX];
    size_t count;
    /* do not call the `answered` callback, which reports the use of an operator's marking definition; set while the object is only
       being examined */
    bool silent;
};

/* Handles a marking that the program does not know. If the operator has defined it, adds its meaning to `marks` and `tlp`.
   Otherwise flags `marks` as not understood, and records the marking in `unclear`. `name` and `id` are not copied. `id`: a
   marking-definition's id, or empty. */
void unknown_markings_add(struct unknown_markings *unclear, struct bytes name, struct bytes id, struct marks *marks, enum tlp *tlp);

/* Merges the marks `more` into `into`. If they contradict each other, `into` is flagged as having a marking that is not
   understood. */
void unknown_markings_merge(struct marks *into, const struct marks *more);

/* Reports the object's unknown markings to the importing caller, through the `unsure` callback in the import's options, and returns
   true. False if there are no such markings, or no such callback: the object is then imported as usual, and its marks record any
   unknown marking. */
bool unknown_markings_report(const struct unknown_markings *unclear, const struct intake_place *place, struct bytes id);

#endif
