/* neverblock_warning: warns the publisher that some values will not be blocked: they are private addresses, or on this node's
   never-block list and so probably on most partners' lists. The objects are published anyway. */
#ifndef NODE_NEVERBLOCK_WARNING_H
#define NODE_NEVERBLOCK_WARNING_H

#include "gossip/records/item.h"
#include "node/cmd/cli/command.h"

struct neverblock_warning;

/* Loads DIR's never-block list as the running node has it. Null: out of memory; nothing is reported then. */
struct neverblock_warning *neverblock_warning_new(const char *dir);
void neverblock_warning_item(struct neverblock_warning *neverblock_warning, const struct item *item);
/* Warns on standard error about published values that are on never-block lists: one line for each list, with the number of such
   values and the first of them. Frees `neverblock_warning`. */
void neverblock_warning_end(struct neverblock_warning *neverblock_warning, const struct invocation *invocation);

#endif
