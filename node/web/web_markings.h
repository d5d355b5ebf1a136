/* web_markings: the operator's definitions of markings (DIR/markings.yaml), applied to objects that clients post. */
#ifndef NODE_WEB_MARKINGS_H
#define NODE_WEB_MARKINGS_H

#include "node/formats/markings/answers.h"
#include "node/formats/intake.h"

struct web;

struct web_markings {
    struct answers answers;
    /* the operator's marking definitions that were applied to the posted object now being read, one per line, in the form in which
       the ledger records them */
    struct buf used;
};

/* Loads the operator's marking definitions from the current markings.yaml. If the file cannot be read, no marking is defined, and
   the log says so. */
void web_markings_open(struct web_markings *markings, struct web *web);
void web_markings_close(struct web_markings *markings);

void web_markings_answered(struct web_markings *markings, const struct answer *answer);
/* Writes the message that says why a posted object with this unknown marking is refused, and what the operator can do. */
void web_markings_reason(char *out, size_t room, const struct intake_unsure *unsure);

#endif
