/* warnings: what is wrong with this node now, however briefly. A matter calls for a person, so it gives a fault time to pass: a
   list counts from its third failure, and a missing backup after a week. Whoever asks how the node is has to hear of both at once.
   A warning has the form of a matter, and the id of the matter that it may become. */
#ifndef NODE_WARNINGS_H
#define NODE_WARNINGS_H

#include "node/engine/base/runtime/principal.h"
#include "node/formats/json/document_map.h"

struct engine;

/* Appends a row for each warning that the principal may see. */
void warnings_put(struct engine *engine, const struct principal *principal, struct document_rows *rows);

#endif
