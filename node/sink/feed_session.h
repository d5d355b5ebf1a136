/* feed_session: one connection of a mirror to a node's live feed: hello, credit and signs of life. It never waits. */
#ifndef NODE_FEED_SESSION_H
#define NODE_FEED_SESSION_H

#include "node/live/mirror_message.h"
#include "node/sink/sink_settings.h"

#include <zmq.h>

#define FEED_WHY_BYTES 1024

struct feed_session {
    void *socket; /* null: it is closed */
    size_t node;  /* the index of the session's node in the settings' list of nodes */
    const char *subscription;
    zmq_msg_t frame; /* the last message */
    bool greeted, welcomed;
    uint64_t taken; /* messages received since this client last gave the node credit to send more */
    uint64_t heard_ms, said_ms;
    char why[FEED_WHY_BYTES];
};

enum feed_news {
    FEED_NOTHING,
    FEED_PUT,
    FEED_DROP,
    FEED_PAGE,
    FEED_RESET, /* the client's permissions have changed */
    FEED_ENDED  /* the session has ended; session->why has the reason */
};

/* Views are valid until the next message. */
union feed_message {
    struct mirror_put put;
    struct mirror_drop drop;
    struct mirror_page page;
};

/* Connects to a node's live feed. `keys` is the client's public and secret key. If that fails, the first call of feed_session_next
   returns FEED_ENDED. */
void feed_session_open(struct feed_session *session, void *zmq, const struct sink_settings *settings, size_t node,
                       const uint8_t keys[static 2 * CURVE_KEY_BYTES]);
void feed_session_close(struct feed_session *session);

enum feed_news feed_session_next(struct feed_session *session, union feed_message *out);
/* Call it every second while no message is taken, or the node ends the session. */
void feed_session_keep(struct feed_session *session);

#endif
