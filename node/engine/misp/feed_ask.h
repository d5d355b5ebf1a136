/* feed_ask: answers the requests for the files of a MISP feed (ASK_MISP_FEED), in turns. */
#ifndef NODE_MISP_FEED_ASK_H
#define NODE_MISP_FEED_ASK_H

#include "node/control/requests_misp.h"
#include "node/engine/misp/event_read.h"

/* The unfinished reply of one connection. */
struct misp_asking {
    struct ask_misp_feed ask; /* without its texts */
    uint64_t key;             /* of the catalogue */
    uint64_t until;           /* the reply waits for the objects before this cursor, */
    uint64_t until_ms;        /* at most until this monotonic time */
    struct told_misp_feed told;
    struct offer *offer; /* null while the reply waits */
    struct event_writing writing;
    char event[UUID_CHARS + 1]; /* the one that is being written */
    struct buf out;
};
CLIENT_STATE(misp_asking);

/* The view of the client's principal, narrowed by the options of an export. An error comes with a message for the client. */
enum err misp_view_read(struct misp_view *out, struct engine *engine, struct client *client,
                        const struct misp_choice *choice) MUST_USE;
/* Sends a text in ANSWER_KEPT frames, and empties it. */
void misp_text_send(struct client *client, uint64_t tag, struct buf *out);
void misp_feed_left(struct engine *engine, struct client *client);

#endif
