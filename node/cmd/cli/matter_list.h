/* matter_list: fetches the open matters from the running node, and formats them as text. */
#ifndef NODE_MATTER_LIST_H
#define NODE_MATTER_LIST_H

#include "node/cmd/cli/client.h"

#define MATTER_STATUS_ROWS 10 /* the most open matters that `comity status` lists */

/* Appends a document: {matters: [...], matters_acknowledged, matters_due, matters_kinds: {KIND: count}, matters_open,
   matters_urgent}, the most pressing first. `kind`: "" for any; `limit`: rows, 0: all. */
enum outcome matter_list(struct client *client, const char *kind, uint64_t limit, struct buf *document) MUST_USE;

/* Formats one matter as lines of text. */
void matter_words(struct buf *out, struct bytes matter);
/* The same as an item of a list: its cause, and below it its command. `marked`: an urgent one says so. */
void matter_item(struct buf *out, struct bytes matter, bool marked);
/* Formats the most urgent open matters for `comity status`, followed by the number of those not shown. Returns how many matters are
   unacknowledged. */
size_t matter_status(struct buf *out, struct bytes document);

#endif
