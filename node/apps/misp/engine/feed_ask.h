/* feed_ask: answers the requests for the files of a MISP feed (ASK_MISP_FEED), in turns. */
#ifndef NODE_MISP_FEED_ASK_H
#define NODE_MISP_FEED_ASK_H

#include "node/apps/misp/requests.h"
#include "node/apps/misp/engine/event_read.h"

/* The state of one connection's unfinished reply to a request for a file of the MISP feed. */
struct misp_asking {
    struct ask_misp_feed ask; /* a copy of the request, without its text fields */
    /* identifies the catalogue (the list of MISP events kept for one kind of reader) from which this reply is made */
    uint64_t key;
    /* the reply waits until the MISP catalogue (the record of what the feed offers to this reader) is up to date with all objects
       before this cursor */
    uint64_t until;
    /* monotonic time at which the reply stops waiting for the MISP catalogue (the record of what the feed offers to this reader) to
       be brought up to date */
    uint64_t until_ms;
    struct told_misp_feed told;
    bool guest;
    struct offer *offer; /* reads the objects for the reply; null while the reply waits for the catalogue to become current */
    struct event_writing writing;
    char event[UUID_CHARS + 1]; /* UUID of the event that is being written, as text */
    struct buf out;
};
CLIENT_STATE(misp_asking);

/* Fills `out` with the rights and filters that select objects for the client's MISP feed: the rights of its principal, narrowed by
   the export options in `choice`. An error comes with a message for the client. */
enum err misp_view_read(struct misp_view *out, struct engine *engine, struct client *client, const struct misp_choice *choice);
/* Sends the text in `out` to the client as part of a MISP reply (ANSWER_KEPT frames), and empties `out`. */
void misp_text_send(struct client *client, uint64_t tag, struct buf *out);
void misp_feed_left(struct engine *engine, struct client *client);

#endif
