/* acting: the request whose function is running, so that code which brings about an effect can check it against what the request
   declares (enum request_flags). An undeclared effect is a fault of the program: it is counted, fails the tests, and destroys
   nothing. What the node does by itself belongs to no request. Of what a function does in later rounds, only destruction is
   checked. */
#ifndef NODE_ACTING_H
#define NODE_ACTING_H

#include "node/engine/base/runtime/principal.h"
#include "node/engine/base/runtime/request.h"
#include "node/engine/base/runtime/state.h"
#include "node/refusals/refusal.h"

struct acting {
    const struct request *request;    /* null: none */
    struct client *client;            /* that has made it */
    struct bytes body;                /* its body; empty in later rounds */
    bool refused;                     /* see acting_refuse */
    bool alone;                       /* `two_persons` covers destruction, and no second person has confirmed this request */
    bool later;                       /* its function goes on in a later round */
    bool held;                        /* it was about to destroy something, and has to wait for a second person */
    bool exception;                   /* its client has given grounds for sending personal data without an agreement */
    char first[PRINCIPAL_TEXT_BYTES]; /* who asked for it, if its client is the second person; otherwise empty */
};
MODULE_STATE(acting);

struct undeclared_effects {
    uint64_t count;
};
MODULE_STATE(undeclared_effects);

struct acting_client {
    struct acting later; /* for the later rounds of its last request */
    bool exception;
    struct refusal refusal;
    struct bytes own_source; /* that its running request has named; valid as long as that request's body */
};
CLIENT_STATE(acting_client);

/* Call before own records are removed or overwritten, or their erasure is brought forward. ERR_UNCONFIRMED: change nothing and
   return this; the request then waits for a second person. ERR_DENIED: the request does not declare it. */
enum err acting_destroys(struct engine *engine);
/* For a guard deep below a request, after server_refuse_as: if the request fails, it does so with that refusal, whatever the code
   between makes of the error. Returns `err`. */
enum err acting_refuse(struct engine *engine, enum err err);
/* Ends the running request's turn, and returns its result. */
enum err acting_end(struct engine *engine, enum err err);
/* The running request, if it does not declare this effect; otherwise null. */
const struct request *acting_without(const struct engine *engine, enum request_flags effect);
/* Reports that `request` had an effect that it does not declare; null: nothing to report. */
void acting_undeclared(struct engine *engine, const struct request *request);

#endif
