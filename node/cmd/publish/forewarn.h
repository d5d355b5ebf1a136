/* forewarn: tells who publishes that nobody will block some of the values: they are on the never-block list, and so they are on
   most partners'. A warning: the objects are published all the same. */
#ifndef NODE_FOREWARN_H
#define NODE_FOREWARN_H

#include "gossip/records/item.h"
#include "node/cmd/cli/command.h"

struct forewarn;

/* By DIR's list, as the running node has it. Null without one: then nothing is told. */
struct forewarn *forewarn_new(const char *dir);
void forewarn_item(struct forewarn *forewarn, const struct item *item);
/* One line for each list, with a count and the first value, on standard error; and frees it. */
void forewarn_end(struct forewarn *forewarn, const struct invocation *invocation);

#endif
