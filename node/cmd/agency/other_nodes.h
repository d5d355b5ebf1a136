/* other_nodes: for commands that list what this node alone has recorded. */
#ifndef NODE_OTHER_NODES_H
#define NODE_OTHER_NODES_H

#include "crypto/agency.h"
#include "node/cmd/cli/command.h"

/* Names on standard error the agency's other nodes, whose `what` is missing from the output; says nothing if there never was one.
   `self` is this node; null: the running node is asked. */
void other_nodes_tell(const struct invocation *invocation, const uint8_t *self, const char *what);

#endif
