/* search_many: `comity search --stdin`: how many objects have each value of a list. */
#ifndef NODE_SEARCH_MANY_H
#define NODE_SEARCH_MANY_H

#include "node/cmd/cli/client.h"

/* Reads standard input and prints the counts in its order. OUTCOME_NOT_FOUND: all are 0. */
enum outcome search_many(struct client *client) MUST_USE;

#endif
