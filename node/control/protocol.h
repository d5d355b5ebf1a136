/* protocol: the engine's control socket, DIR/control.sock, as its clients see it. node/control/requests.h lists all requests with
   their roles, bodies and replies. Requests on one connection are answered in order and may be pipelined; each ends in one
   FRAME_ANSWER_DONE or FRAME_ANSWER_ERROR. An error with tag 0 belongs to no request: it says why an operation that the client had
   begun has ended. A document with tag 0 names values that the sender's own source frees (node/client/freed.h).
   Each body is one canonical MessagePack value (gossip/codec/pack.h), unless its row says otherwise.
   The socket accepts the engine's own user and root. The outer processes have their own connections, which the parent makes. They
   name the user they act for with FRAME_ASK_AS, which has no reply: the web process by a token's proof (node/access/tokens.h), the
   live process by a client's public key, the hook process by a hook's name. An empty body means the process itself. */
#ifndef NODE_PROTOCOL_H
#define NODE_PROTOCOL_H

#include "crypto/units.h"
#include "node/control/frame.h"

#define CONTROL_SOCKET_NAME "control.sock"
#define CONTROL_CLIENTS_MAX 76 /* with those of the node's own processes (node/base/role.h) */
/* flag of an item to publish: the object was generated from a value in a list or table, so it counts as already published if a
   stored object with the same id differs from it only in timestamps */
#define CONTROL_ITEM_GENERATED 1
/* flag of an item to publish: the object was converted from another format, so duplicates are recognised by content, ignoring
   timestamps */
#define CONTROL_ITEM_CONVERTED 2
#define CONTROL_ITEM_REFERS    4 /* item flag: the item is followed by the ids that it refers to */
#define CONTROL_ITEM_AGAIN     8 /* item flag: publish the item although it was recalled before */
#define CONTROL_RULE_RECALLED  "recalled"
#define CONTROL_RULE_REPLACED  "replaced"      /* a known item that goes to no further recipient, because it has a later version */
#define CONTROL_RULE_DISPLACES "rule.replaces" /* an accepted detection rule that may be no revision of the one that it replaces */
#define CONTROL_RULE_OLDER     "older"         /* an accepted item that does not count, because it has a later version */
#define CONTROL_RULE_RAISED    "label.raised"  /* its input was published under a weaker label, which some readers would keep */
#define CONTROL_ITEM_ANSWERED  16 /* item flag: the item is followed by the operator's answers on what its markings mean */

/* flag in the `cause` of an ASK_RECALL request: the objects are recalled because they are gone from their MISP source, and may be
   published again if they return there */
#define CONTROL_RECALL_BY_SOURCE  16
#define CONTROL_RECALL_SINGLE     32   /* with cause 1 and cursors: older versions may count again; the engine words the reason */
#define CONTROL_RECALL_COPIES_MAX 4096 /* the most cursors (stored copies) that one ASK_RECALL may name */

#define CONTROL_KEPT_MAX       4096
#define CONTROL_KEPT_BYTES_MAX (1024 * 1024)          /* size limit of one stored TAXII status document */
#define CONTROL_KEPT_ALL_MAX   (256ull * 1024 * 1024) /* size limit of all stored TAXII status documents together */
/* lifetime of a TAXII status document: over 24 hours, so that a daily client still finds it */
#define CONTROL_KEPT_MS (25 * HOUR_MS)

/* the most bytes of objects in the reply to one ASK_PAGE, however many objects the request asks for */
#define CONTROL_PAGE_BYTES_MAX (16 * 1024 * 1024)
#define CONTROL_WATCH_TOKENS   1
#define CONTROL_WATCH_CLIENTS  2
/* ASK_WATCH flag: the process will acknowledge, with ASK_HELD, each file of tokens or live clients that the engine sends it */
#define CONTROL_WATCH_SAYS 4

/* The counters that the live feed's process keeps, counted since its start. CONTROL_LIVE_SESSIONS and CONTROL_LIVE_STARVING are
   gauges instead: they give a current number. */
enum control_live {
    CONTROL_LIVE_SESSIONS,
    CONTROL_LIVE_OBJECTS,
    CONTROL_LIVE_WITHDRAWALS,
    CONTROL_LIVE_RESETS,
    /* counter of what the live feed has refused: connections over the limit, and messages that its protocol (LIVE.md) does not
       define */
    CONTROL_LIVE_REFUSED,
    CONTROL_LIVE_KEYS_REFUSED, /* handshakes with a key that is not authorised */
    CONTROL_LIVE_MESSAGES,     /* messages handed to ZeroMQ, including those without an object */
    /* a counter of the live feed: the total size of the messages that its process has handed to ZeroMQ for sending */
    CONTROL_LIVE_BYTES,
    CONTROL_LIVE_STARVING,  /* sessions with data to send whose client has granted no flow-control credit for a while */
    CONTROL_LIVE_STARVED,   /* how often a session with data to send ran out of flow-control credit for a while */
    CONTROL_LIVE_PUBLISHED, /* messages sent on the feed's publish socket, which drops them for slow listeners */
    CONTROL_LIVE_LOST,      /* messages on the live feed's publish socket that were dropped because a listener was too slow */
    CONTROL_LIVE_COUNT
};

#define CONTROL_VERSION_LAST    1
#define CONTROL_VERSION_FIRST   2
#define CONTROL_VERSION_BETWEEN 4
#define CONTROL_NAMELESS        "(no longer pinned)" /* shown in place of the local name of an agency that is no longer pinned */
/* in the reply to an ASK_TAKE: this record says that an object was withdrawn */
#define CONTROL_VERSION_GONE 8
/* flag on the record of a withdrawn object, sent to consumers that mirror the objects: the node still stores another version or
   copy of that object */
#define CONTROL_VERSION_HELD 16

/* Flags on the record of a withdrawn object. _ASSERTED: another agency still reports the same values. _ALONE: none does, as far as
   this consumer may know. Neither bit: not checked. */
#define CONTROL_VERSION_ASSERTED 32
#define CONTROL_VERSION_ALONE    64

/* Client side. Connects to DIR's engine; ERR_CLOSED when no node runs there, ERR_DENIED without the right, ERR_TOO_BIG when the
   socket's path does not fit a socket address. */
enum err control_connect(struct channel *out, const char *dir);

#endif
