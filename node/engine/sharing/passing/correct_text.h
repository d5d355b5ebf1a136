/* correct_text: makes the corrected object. It passes the intake like a published one, and a changed value is read like that of a
   list: a defanged one is restored, and a mistyped one refused. */
#ifndef NODE_CORRECT_TEXT_H
#define NODE_CORRECT_TEXT_H

#include "node/formats/intake.h"
#include "node/formats/stix/correction.h"

struct engine;

/* Appends the encoded item, with the marks of `before` and the stricter of its label and `tlp`. ERR_DENIED: `why` says why there is
   none. */
enum err correct_text_make(struct engine *engine, struct buf *out, const struct item *before, struct correction correction,
                           enum tlp tlp, char why[static INTAKE_REASON_BYTES]);
/* The stricter of `least` and the label that the object's text gives it. */
enum tlp correct_text_label(struct engine *engine, struct bytes text, enum tlp least);

#endif
