/* connection: one at the control socket: who asks over it, and what each part of the engine remembers of it. */
#ifndef NODE_CONNECTION_H
#define NODE_CONNECTION_H

#include "node/engine/runtime/answer.h"
#include "node/base/frame.h"
#include "node/base/role.h"
#include "node/engine/runtime/principal.h"
#include "node/engine/runtime/state.h"

struct engine;

/* Who answers in pieces stops when so much or more waits to be sent, and goes on when the client has read. */
#define CLIENT_FULL_BYTES  (256 * 1024)
#define CLIENT_WORDS_BYTES 512 /* of an ERROR */

struct client {
    struct states states; /* of the modules, for this connection; must be first (state.h) */
    bool used;
    uint32_t uid, pid;          /* of the process at the other end */
    enum role process;          /* which of the node's own it is; 0: none */
    uint64_t number;            /* of the connection */
    bool naming;                /* the parent was asked who logged in there */
    struct principal principal; /* for whom it asks */
    bool reasoned;              /* and the ledger knows why */
    uint8_t erases[HASH_BYTES]; /* the value that it has confirmed as a second person: other nodes may be asked to erase it */
    struct channel channel;
    bool later;   /* its question is answered in a later round (server_later): */
    uint64_t tag; /* that question's */
    client_go_on *go_on;
    char words[CLIENT_WORDS_BYTES]; /* in which it is told why its request fails (server_refuse); empty: those of the error */
    bool closing;
};
static_assert(offsetof(struct client, states) == 0, "state.h finds the states there");

#endif
