/* correct_rest: whatever else still has the wrong data of a corrected person: objects, requests and own records. */
#ifndef NODE_CORRECT_REST_H
#define NODE_CORRECT_REST_H

#include "node/cmd/cli/command.h"

/* Adds to the node's answer to a correction the members `carriers`, which lists all that, and `commands`, which put it right. */
enum outcome correct_rest_find(const struct invocation *invocation, struct buf *document) MUST_USE;
/* Prints these members. */
void correct_rest_words(struct buf *out, struct bytes document);
/* `comity correct rest WRONG` */
enum outcome correct_rest(const struct invocation *invocation);

#endif
