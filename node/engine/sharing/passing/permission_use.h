/* permission_use: whether a permission of this agency would let its holder pass the object on. All functions read pages. */
#ifndef NODE_PERMISSION_USE_H
#define NODE_PERMISSION_USE_H

#include "node/engine/base/policy/permission_row.h"

/* Why `grant` would be of no use for the own item at `cursor`, as far as the author can know; null: it would be. The text is valid
   until the next call. */
const char *permission_useless(struct engine *engine, uint64_t cursor, const struct permit *grant);
/* The cursor of the version that a request names, also if its block has been replaced since; 0: it is not stored. */
uint64_t permission_asked_cursor(struct engine *engine, const struct permit *request);
/* Both together, for a request to this agency. */
const char *permission_request_useless(struct engine *engine, const struct permission_row *row);

#endif
