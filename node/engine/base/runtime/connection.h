/* connection: one connection to the control socket: its principal, and the state that each engine module keeps for it. */
#ifndef NODE_CONNECTION_H
#define NODE_CONNECTION_H

#include "node/engine/base/runtime/answer.h"
#include "node/control/frame.h"
#include "node/base/role.h"
#include "node/engine/base/runtime/principal.h"
#include "node/engine/base/runtime/state.h"

struct engine;

#define CLIENT_FULL_BYTES  (512 * 1024)        /* see client_has_room */
#define CLIENT_WORDS_BYTES REFUSAL_WORDS_BYTES /* size of the message in an ERROR reply */

struct client {
    struct states states; /* each module's state for this connection; must be the first member (state.h) */
    bool used;
    uint32_t uid, pid;          /* user id and process id of the process at the other end */
    enum role process;          /* role of the node process at the other end; 0: not a node process */
    uint64_t number;            /* a serial number that identifies the connection */
    bool naming;                /* waiting for the parent to report the client's login user */
    struct principal principal; /* on whose behalf the client makes requests */
    bool reasoned;              /* the client has given the ledger a reason for its queries, which the policy may require */
    bool recalling;             /* the client shows no objects, and may search a node that is catching up (ASK_RECALLING) */
    uint64_t unseen_ms;         /* its recalls also mean the versions written before this time that this restored node lacks */
    uint64_t reason_session;    /* the console session that has just given a reason for its next request; 0: none */
    /* Hash of the value whose erasure this client approved under the two-person rule; other nodes may then be asked to erase it. */
    uint8_t erases[HASH_BYTES];
    struct channel channel;
    /* the answer to this client's current request has been deferred to a later round of the engine's loop (server_later) */
    bool later;
    uint64_t tag; /* tag of the request whose answer was deferred */
    client_go_on *go_on;
    char words[CLIENT_WORDS_BYTES]; /* error message for the request (server_refuse_as); empty: the error's default text */
    struct refusal refusal;         /* the same as a value (server_refuse_as) */
    struct reply_reads reads;
    bool closing;
};
static_assert(offsetof(struct client, states) == 0, "state.h finds the states there");

/* A handler that replies in parts pauses while this is false. The loop runs another round as soon as the client has read enough. */
static inline bool client_has_room(const struct client *client) { return channel_backlog(&client->channel) < CLIENT_FULL_BYTES; }

#endif
