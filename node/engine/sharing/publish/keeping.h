/* keeping: to keep a value is not to have a source for it. A partner sends a domain as TLP:RED, and later the agency imports an own
   MISP event that has the domain as TLP:GREEN. The import stores that part too, but as TLP:RED, unless the user names a source.

   Only the item's label rises. Its text stays as it came, so an export has the tags that came in. As with all that stricter.h
   judges, only objects count that the writer may see. A fetched list is a source, unless it comes from a MISP server: that
   has the partners' values too. So what is fetched from there for partners is judged like a file. */
#ifndef NODE_KEEPING_H
#define NODE_KEEPING_H

#include "node/engine/sharing/publish/items.h"

/* Call when the publication's sender is set. */
void keeping_open(const struct engine *engine, struct publication *publication, struct bytes list);
/* Is the publication one that only keeps objects? */
bool keeping_is(const struct publication *publication);

typedef enum err keeping_taker(struct engine *engine, struct client *client, struct bytes encoded, unsigned flags,
                               struct item_verdict *verdict);
/* Calls `take` for an item of the client's publication. If that refuses a kept item only for its label, calls it again with the
   label that the item needs, and sets verdict->raised. A fetch process is not told, nor whose value bars an item. */
enum err keeping_take(keeping_taker *take, struct engine *engine, struct client *client, struct bytes encoded, unsigned flags,
                      struct item_verdict *verdict);

#endif
