/* marklabel: converts one of an object's labels (a MISP machine tag, or free text) to markings: classifications (scheme.h), and
   gradings of the taxonomy admiralty-scale. Pure. */
#ifndef NODE_MARKLABEL_H
#define NODE_MARKLABEL_H

#include "node/formats/markings/scheme.h"

/* Adds the label's meaning to `marks` and `tlp`. Returns whether it was understood, unknown or free text, as scheme_tag does. */
enum scheme_said marklabel_read(struct bytes label, struct marks *marks, enum tlp *tlp) MUST_USE;

#endif
