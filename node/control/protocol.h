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
#define CONTROL_ITEM_GENERATED 1 /* item flag: recognise a duplicate by its id, ignoring timestamps */
#define CONTROL_ITEM_CONVERTED 2 /* item flag: recognise a duplicate by its content, ignoring timestamps */
#define CONTROL_ITEM_REFERS    4 /* item flag: the item is followed by the ids that it refers to */
#define CONTROL_ITEM_AGAIN     8 /* item flag: publish the item although it was recalled before */
#define CONTROL_RULE_RECALLED  "recalled"
#define CONTROL_ITEM_ANSWERED  16 /* item flag: the item is followed by the operator's answers on what its markings mean */

#define CONTROL_RECALL_BY_SOURCE  16   /* flag that is added to the `cause` of an ASK_RECALL request */
#define CONTROL_RECALL_COPIES_MAX 4096 /* the most cursors (stored copies) that one ASK_RECALL may name */

#define CONTROL_KEPT_MAX       4096
#define CONTROL_KEPT_BYTES_MAX (1024 * 1024)          /* size limit of one stored TAXII status document */
#define CONTROL_KEPT_ALL_MAX   (256ull * 1024 * 1024) /* size limit of all stored TAXII status documents together */
/* lifetime of a TAXII status document: over 24 hours, so that a daily client still finds it */
#define CONTROL_KEPT_MS (25ull * 3600 * 1000)

#define CONTROL_PAGE_BYTES_MAX (16 * 1024 * 1024) /* the most that an ASK_PAGE returns, whatever its limit */
#define CONTROL_WATCH_TOKENS   1
#define CONTROL_WATCH_CLIENTS  2
#define CONTROL_WATCH_SAYS     4 /* ASK_WATCH flag: the process will acknowledge each file that it receives, with ASK_HELD */

/* The live process's counters since its start. _SESSIONS and _STARVING are gauges: they give the current number. */
enum control_live {
    CONTROL_LIVE_SESSIONS,
    CONTROL_LIVE_OBJECTS,
    CONTROL_LIVE_WITHDRAWALS,
    CONTROL_LIVE_RESETS,
    CONTROL_LIVE_REFUSED,      /* connections over the limit, and messages that LIVE.md does not define */
    CONTROL_LIVE_KEYS_REFUSED, /* handshakes with a key that is not authorised */
    CONTROL_LIVE_MESSAGES,     /* messages handed to ZeroMQ, including those without an object */
    CONTROL_LIVE_BYTES,        /* total size of the messages handed to ZeroMQ */
    CONTROL_LIVE_STARVING,     /* sessions with data to send whose client has granted no flow-control credit for a while */
    CONTROL_LIVE_STARVED,      /* how often a session with data to send ran out of flow-control credit for a while */
    CONTROL_LIVE_PUBLISHED,    /* messages sent on the feed's publish socket, which drops them for slow listeners */
    CONTROL_LIVE_LOST,         /* published messages that a slow listener did not get */
    CONTROL_LIVE_COUNT
};

#define CONTROL_VERSION_LAST    1
#define CONTROL_VERSION_FIRST   2
#define CONTROL_VERSION_BETWEEN 4
#define CONTROL_NAMELESS        "(no longer pinned)" /* shown for every agency that no longer has a name */
/* in the reply to an ASK_TAKE: this record says that an object was withdrawn */
#define CONTROL_VERSION_GONE 8
/* on a withdrawal, for a consumer that mirrors the objects: another version or copy of the object is still stored */
#define CONTROL_VERSION_HELD 16

/* Flags on the record of a withdrawn object. _ASSERTED: another agency still reports the same values. _ALONE: none does, as far as
   this consumer may know. Neither bit: not checked. */
#define CONTROL_VERSION_ASSERTED 32
#define CONTROL_VERSION_ALONE    64

/* Client side. Connects to DIR's engine; ERR_CLOSED when no node runs there, ERR_DENIED without the right, ERR_TOO_BIG when the
   socket's path does not fit a socket address. */
enum err control_connect(struct channel *out, const char *dir) MUST_USE;

#endif
