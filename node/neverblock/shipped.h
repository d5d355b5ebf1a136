/* shipped: the lists that are part of the program: node/neverblock/well-known.txt, popular-names.txt and
   shared-services.txt. */
#ifndef NODE_NEVERBLOCK_SHIPPED_H
#define NODE_NEVERBLOCK_SHIPPED_H

#include "node/neverblock/lists.h"

/* Returns the text of the built-in list of public resolvers, root servers and names that are never public. */
struct bytes shipped_well_known(void);
struct bytes shipped_popular(void);
bool shipped_has(const char *name); /* is one of the built-in lists called so? */
/* Writes the built-in never-block lists. Set `popular` to include the popular names, if no newer list of them exists. */
void shipped_write(struct lists_writer *writer, bool popular);

/* Is this the name of a service on which anybody can put a page or a file? Such a name may still be blocked. */
bool shipped_service(struct bytes name);

#endif
