/* matter_list: fetches the open matters from the running node, and formats them as text. */
#ifndef NODE_MATTER_LIST_H
#define NODE_MATTER_LIST_H

#include "node/cmd/cli/client.h"

#define MATTER_STATUS_ROWS 10 /* that status asks for */

/* Appends a document: {matters: [...], matters_acknowledged, matters_due, matters_kinds: {KIND: count}, matters_open,
   matters_urgent}, the most pressing first. `kind`: "" for any; `limit`: rows, 0: all. */
enum outcome matter_list(struct client *client, const char *kind, uint64_t limit, struct buf *document) MUST_USE;

/* One of them, in lines of its own. */
void matter_words(struct buf *out, struct bytes matter);
/* Of a status document that has those keys: the most pressing ones, and how many others there are. Returns how many nobody has
   acknowledged. */
size_t matter_status(struct buf *out, struct bytes document);

#endif
