/* asserted: when an object is withdrawn, checks whether another agency still asserts the same values. If so, a firewall that
   receives the withdrawal keeps its entry. */
#ifndef NODE_ASSERTED_H
#define NODE_ASSERTED_H

#include "gossip/records/item.h"

struct engine;

/* Returns the output channels (bit n: enum policy_exit n) that may show a matching object of another agency. `cursor` is the store
   position of the withdrawn object. An object matches if it has the same id or one of the same values, has not expired, belongs to
   no group, and has no higher TLP label than the withdrawn one. So anyone who was shown the withdrawn object may know of the
   match. */
unsigned asserted_exits(struct engine *engine, uint64_t cursor, const struct item *item, const uint8_t *author);

#endif
