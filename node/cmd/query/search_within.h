/* search_within: the part of `comity search` that asks the node for what lies inside values (node/formats/values/within.h). */
#ifndef NODE_SEARCH_WITHIN_H
#define NODE_SEARCH_WITHIN_H

#include "node/cmd/cli/client.h"
#include "node/control/answer.h"

/* Visits the objects that pass `filter`, which within_filter made. */
enum outcome search_within(struct client_answers *answers, const struct buf *filter) MUST_USE;

#endif
