/* search_part: what an application adds to `comity search`. */
#ifndef NODE_SEARCH_PART_H
#define NODE_SEARCH_PART_H

#include "node/cmd/cli/client.h"
#include "node/formats/json/document_map.h"

/* All are optional. */
struct search_part {
    /* Gets the objections to a value that was found, as a document {objections: [...]} (search_sum.h). */
    enum outcome (*objections)(struct client *client, struct bytes value, struct buf *out);
    /* Prints what else is known of a value. That changes neither the count nor the exit code. */
    enum outcome (*facts)(struct client *client, struct bytes value);
    /* For --recalled: prints those of `values`, which are texts, that were recalled and that no object has. */
    enum outcome (*recalled)(struct client *client, const struct document_rows *values);
    /* For --ask: asks others about `values`, which are texts. `own`: how the search of this node has ended. */
    enum outcome (*ask)(struct client *client, const struct document_rows *values, enum outcome own);
};

#endif
