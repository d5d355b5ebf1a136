/* explain_file: detects the kind of a Comity file, and describes its fields (explain.h). Pure. */
#ifndef NODE_EXPLAIN_FILE_H
#define NODE_EXPLAIN_FILE_H

#include "node/formats/explain/explain.h"

#define EXPLAIN_KINDS "card, request, offer, key, chain, entries, message, payload, proof, item, or a statement's type"

/* Describes a file field by field. `kind` names its kind, or null to detect it. False, with explain->problem set: the file is
   invalid or of no known kind. */
bool explain_file(struct explain *explain, const char *kind, struct bytes file);

#endif
