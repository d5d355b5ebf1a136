/* cmd_grant: the list of grants, for other commands. */
#ifndef NODE_CMD_GRANT_H
#define NODE_CMD_GRANT_H

#include "crypto/bytes.h"

/* Appends a table of the grants that this node (its id in hexadecimal; null: any node) made, and of those without an origin.
   ERR_CLOSED: no node runs in `dir`. */
enum err grants_of_node(struct buf *out, const char *dir, const char *node) MUST_USE;

#endif
