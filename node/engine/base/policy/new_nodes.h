/* new_nodes: the nodes that partners have added since their cards were pinned, and that nobody here has confirmed. Each is a
   matter, unless only a followed roster pins its agency and it gets objects anyway. Then it is news: nobody here has compared that
   agency's card, and thirty members would keep a person busy. */
#ifndef NODE_NEW_NODES_H
#define NODE_NEW_NODES_H

#include "crypto/agency.h"

struct engine;

enum new_node { NEW_NODE_NONE, NEW_NODE_MATTER, NEW_NODE_NEWS };

enum new_node new_node_kind(const struct engine *engine, const struct agency *agency, const struct agency_node *node,
                            uint64_t now_ms);
/* When its agency added it; never after `now_ms`. */
uint64_t new_node_made_ms(const struct agency_node *node, uint64_t now_ms);

#endif
