/* marklabel: a label of an object (a MISP machine tag, or what people write) as marks: classifications (scheme.h), and gradings
   of the taxonomy admiralty-scale. Pure. */
#ifndef NODE_MARKLABEL_H
#define NODE_MARKLABEL_H

#include "node/formats/markings/scheme.h"

/* Returns the same results as scheme_tag. */
enum scheme_said marklabel_read(struct bytes label, struct marks *marks, enum tlp *tlp) MUST_USE;

#endif
