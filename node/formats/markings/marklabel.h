/* marklabel: converts one of an object's labels (a MISP machine tag, or free text) to markings: classifications (scheme.h), and
   gradings of the taxonomy admiralty-scale. Pure. */
#ifndef NODE_MARKLABEL_H
#define NODE_MARKLABEL_H

#include "node/formats/markings/scheme.h"

/* Adds the meaning of one entry of a STIX object's `labels` to `marks` and `tlp`. Returns whether the entry was an understood
   classification, an unknown one, or free text. */
enum scheme_said marklabel_read(struct bytes label, struct marks *marks, enum tlp *tlp) MUST_USE;

#endif
