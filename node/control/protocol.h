/* protocol: the engine's control socket, DIR/control.sock, as its clients see it. node/control/requests.h lists all requests with
   their roles, bodies and replies. Requests on one connection are answered in order and may be pipelined; each ends in one
   FRAME_ANSWER_DONE or FRAME_ANSWER_ERROR. An error with tag 0 belongs to no request: it says why an operation that the client had
   begun has ended. Each body is one canonical MessagePack value (gossip/codec/pack.h), unless its row says otherwise.
   The socket accepts the engine's own user and root. The outer processes have their own connections, which the parent makes. They
   name the user they act for with FRAME_ASK_AS, which has no reply: the web process by a token's proof (node/access/tokens.h), the
   live process by a client's public key, the hook process by a hook's name. An empty body means the process itself. */
#ifndef NODE_PROTOCOL_H
#define NODE_PROTOCOL_H

#include "node/control/frame.h"

#define CONTROL_SOCKET_NAME    "control.sock"
#define CONTROL_CLIENTS_MAX    64
#define CONTROL_ITEM_GENERATED 1 /* a duplicate is recognised by id, ignoring timestamps */
#define CONTROL_ITEM_CONVERTED 2 /* a duplicate is recognised by content, ignoring timestamps */
#define CONTROL_ITEM_REFERS    4 /* its references follow the item */
#define CONTROL_ITEM_AGAIN     8 /* published although it was recalled */
#define CONTROL_RULE_RECALLED  "recalled"
#define CONTROL_ITEM_ANSWERED  16 /* next follow the operator's answers on its markings */

#define CONTROL_RECALL_BY_SOURCE  16   /* added to the cause */
#define CONTROL_RECALL_COPIES_MAX 4096 /* cursors in one ASK_RECALL */

#define CONTROL_KEPT_MAX       4096
#define CONTROL_KEPT_BYTES_MAX (1024 * 1024)          /* size of one document */
#define CONTROL_KEPT_ALL_MAX   (256ull * 1024 * 1024) /* size of all documents */
#define CONTROL_KEPT_MS        (25ull * 3600 * 1000)  /* a client that returns after exactly a day finds the document */

#define CONTROL_PAGE_BYTES_MAX (16 * 1024 * 1024) /* the most that an ASK_PAGE returns, whatever its limit */
#define CONTROL_WATCH_TOKENS   1
#define CONTROL_WATCH_CLIENTS  2
#define CONTROL_WATCH_SAYS     4 /* the process confirms each received file with ASK_HELD */

/* The live process's counts since its start. SESSIONS and STARVING are current values. */
enum control_live {
    CONTROL_LIVE_SESSIONS,
    CONTROL_LIVE_OBJECTS,
    CONTROL_LIVE_WITHDRAWALS,
    CONTROL_LIVE_RESETS,
    CONTROL_LIVE_REFUSED,      /* connections over the limit, and messages that LIVE.md does not define */
    CONTROL_LIVE_KEYS_REFUSED, /* handshakes with a key that is not authorised */
    CONTROL_LIVE_MESSAGES,     /* messages handed to ZeroMQ, including those without an object */
    CONTROL_LIVE_BYTES,        /* their bytes */
    CONTROL_LIVE_STARVING,     /* sessions with new data that have granted no credit for a while */
    CONTROL_LIVE_STARVED,      /* how often a session began to starve */
    CONTROL_LIVE_PUBLISHED,    /* messages of the lossy publisher */
    CONTROL_LIVE_LOST,         /* published messages that a slow listener did not get */
    CONTROL_LIVE_COUNT
};

#define CONTROL_VERSION_LAST    1
#define CONTROL_VERSION_FIRST   2
#define CONTROL_VERSION_BETWEEN 4
#define CONTROL_NAMELESS        "(no longer pinned)" /* shown for every agency that no longer has a name */
#define CONTROL_VERSION_GONE    8                    /* in the reply to an ASK_TAKE: a withdrawal */
#define CONTROL_VERSION_HELD    16 /* with GONE, for a consumer that `keeps`: another version or copy of the object is stored */

/* For a withdrawal: another agency still asserts the same about its values (ASSERTED), or none does as far as this consumer may
   know (ALONE). Neither bit: not checked. */
#define CONTROL_VERSION_ASSERTED 32
#define CONTROL_VERSION_ALONE    64

/* Client side. Connects to DIR's engine; ERR_CLOSED when no node runs there, ERR_DENIED without the right, ERR_TOO_BIG when the
   socket's path does not fit a socket address. */
enum err control_connect(struct channel *out, const char *dir) MUST_USE;

#endif
