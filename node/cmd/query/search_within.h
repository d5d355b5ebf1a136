/* search_within: the part of `comity search` that finds what lies inside a value: the addresses and networks of a network, and the
   names and URLs below a domain. The index has keyed hashes only, so this reads all objects. */
#ifndef NODE_SEARCH_WITHIN_H
#define NODE_SEARCH_WITHIN_H

#include "node/cmd/cli/client.h"
#include "node/control/answer.h"

/* Is it a network of more than one address? */
bool search_within_network(struct observable value);

/* Visits the objects that have a value inside `outer`, a network or a domain. */
enum outcome search_within(struct client_answers *answers, struct observable outer) MUST_USE;

#endif
