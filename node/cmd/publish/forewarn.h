/* forewarn: warns the publisher that some values will not be blocked: they are on this node's never-block list, and so probably on
   most partners' lists. The objects are published anyway. */
#ifndef NODE_FOREWARN_H
#define NODE_FOREWARN_H

#include "gossip/records/item.h"
#include "node/cmd/cli/command.h"

struct forewarn;

/* Loads DIR's never-block list as the running node has it. Returns null if there is none; nothing is reported then. */
struct forewarn *forewarn_new(const char *dir);
void forewarn_item(struct forewarn *forewarn, const struct item *item);
/* Prints one line for each list on standard error, with a count and the first value. Frees `forewarn`. */
void forewarn_end(struct forewarn *forewarn, const struct invocation *invocation);

#endif
