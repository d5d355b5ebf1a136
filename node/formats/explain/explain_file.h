/* explain_file: which kind of Comity's files this is, and what it says (explain.h). Pure. */
#ifndef NODE_EXPLAIN_FILE_H
#define NODE_EXPLAIN_FILE_H

#include "node/formats/explain/explain.h"

#define EXPLAIN_KINDS "card, request, offer, key, chain, entries, message, payload, proof, item, or a statement's type"

/* `kind` is one of those, or null: it is found out. False, with explain->problem: something in it is wrong, or it is none of
   them. */
bool explain_file(struct explain *explain, const char *kind, struct bytes file);

#endif
