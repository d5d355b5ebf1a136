/* cmd_grant: lets other commands list who was granted access (tokens, clients, users, partners). */
#ifndef NODE_CMD_GRANT_H
#define NODE_CMD_GRANT_H

#include "crypto/bytes.h"

/* Appends a table of the access that `node` (its id in hexadecimal; null: any node) granted, and of grants whose origin is not
   recorded. ERR_CLOSED: no node runs in `dir`. */
enum err grants_of_node(struct buf *out, const char *dir, const char *node);

#endif
