/* later_node: judges, at its first start, a store of a release whose further nodes began empty. Each node of such a release told
   its siblings when it stored its first item, and named a block of objects that it had read. A node that began much later than a
   sibling, or cannot open that sibling's block, lacks objects. */
#ifndef NODE_LATER_NODE_H
#define NODE_LATER_NODE_H

#include <stdint.h>

struct engine;

/* The time before which this store lacks its agency's objects; 0: it lacks none. *held: an unrevoked sibling has them. */
uint64_t later_node_since(struct engine *engine, bool *held);

#endif
