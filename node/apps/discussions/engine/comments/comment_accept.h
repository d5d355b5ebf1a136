/* comment_accept: the author publishes proposed values as its own. Its readers do not learn who proposed them. An error comes with
   its message. */
#ifndef NODE_COMMENT_ACCEPT_H
#define NODE_COMMENT_ACCEPT_H

#include "node/engine/sharing/exchange/draft.h"
#include "node/apps/discussions/engine/comments/said.h"
#include "node/formats/json/document_map.h"

struct frame;

struct proposal_words {
    struct bytes reason; /* for the recipients; empty: a sentence that names nobody */
    struct bytes own_source;
};
/* Corrects the subject's one value, and answers the client as "correct" does. */
enum err proposal_replace(struct engine *engine, struct client *client, const struct frame *frame,
                          const struct comment_subject *subject, struct bytes value, struct proposal_words words);

/* Begins as zeros; release `to.values`. */
struct proposals_added {
    char object[ITEM_ID_BYTES_MAX + 1]; /* the last value's indicator */
    struct document_rows to;            /* the recipients' names */
};
/* Call once before a request's proposals_add: a version of the report may wait in the outbox, and the next would replace it. */
enum err proposals_ready(struct engine *engine, struct client *client);
/* Puts the values into the outbox, for the subject's recipients and as parts of its publication: all, or none. A report gets one
   new version that lists them. */
enum err proposals_add(struct engine *engine, struct client *client, const struct comment_subject *subject,
                       struct schema_list values, struct bytes own_source, struct proposals_added *out);

#endif
