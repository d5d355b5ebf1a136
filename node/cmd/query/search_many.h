/* search_many: `comity search --stdin`: how many objects have each value of a list. */
#ifndef NODE_SEARCH_MANY_H
#define NODE_SEARCH_MANY_H

#include "node/cmd/cli/client.h"

/* Reads values from standard input, and prints for each, in input order, how many objects contain it. OUTCOME_NOT_FOUND: none was
   found. `values`, unless null, gets each value as a text. */
struct document_rows;
enum outcome search_many(struct client *client, struct document_rows *values) MUST_USE;

#endif
