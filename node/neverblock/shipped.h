/* shipped: the lists that are part of the program: node/neverblock/well-known.txt and popular-names.txt. */
#ifndef NODE_NEVERBLOCK_SHIPPED_H
#define NODE_NEVERBLOCK_SHIPPED_H

#include "node/neverblock/lists.h"

/* Public resolvers, root servers, names that are never public. */
struct bytes shipped_well_known(void);
struct bytes shipped_popular(void);
/* `popular`: include the built-in popular names, because no newer list exists. */
void shipped_write(struct lists_writer *writer, bool popular);

#endif
