/* fetch: what a consumer has not seen yet, in bounded bites: first the withdrawals of what it saw, then the objects that its filter, its
   labels and the policy let through. FRAME_ASK_TAKE and FRAME_ASK_TAKEN of node/control/protocol.h. */
#ifndef NODE_FETCH_H
#define NODE_FETCH_H

#include "node/control/scope.h"
#include "node/engine/policy/facts.h"
#include "node/engine/query/consumers.h"
#include "node/engine/query/selection.h"
#include "node/access/tokens.h"
#include "node/engine/runtime/state.h"

#define FETCH_TICKET        (1ull << 60) /* of commits that move a position; no other ticket has this bit alone */
#define FETCH_LIMIT_DEFAULT 1000
#define FETCH_LIMIT_MAX     100000
#define FETCH_TEST_ITEMS    200000 /* the newest ones, that a test of a filter looks at */

/* What a connection took of a subscription since it last said how far it came. */
struct fetch_tally {
    uint64_t number; /* of the subscription; 0: none */
    uint64_t looked, matched, refused;
};

/* What is left to answer of an ASK_TAKE, or of a test. */
struct fetch_state {
    bool active, test;
    bool placed;                     /* the terms stand, and it was found from where to take; before, nothing is looked at */
    bool stored, fresh;              /* as in the question */
    struct consumer_stand stands[2]; /* whose terms: the consumer's, and the subscription's */
    size_t stand_count;
    bool holds;                                 /* the subscription's consumer was told of objects */
    uint64_t fence;                             /* who stands before this number of the withdrawal list begins anew */
    char name[SUBSCRIPTION_NAME_BYTES_MAX + 1]; /* of the subscription; "": none */
    bool as_objects;                            /* objects are ANSWER_OBJECT */
    bool keeps;                                 /* the consumer has to hold what it would be told from the start: */
    uint64_t terms, until_ms;                   /* fetch_wire.h */
    uint64_t number;                            /* of the subscription; 0: none */
    struct selection selection;
    struct scope scope; /* of which groups */
    enum policy_exit exit;
    char who[TOKENS_NAME_BYTES_MAX + 1]; /* for the ledger */
    struct fetch_position at;
    uint64_t seen;           /* withdrawals of what stands behind it are no news */
    uint64_t began;          /* the cursor at the beginning */
    uint64_t tombstone_last; /* rows up to here come first */
    uint64_t limit, count, bytes;
    uint64_t looked, matched, refused;
    uint64_t told; /* of `count`: how many the ledger knows of */
    bool more;
    enum err err;
    struct buf out, copy;
};

/* Of one connection. */
struct fetch_client {
    struct fetch_state take;
    struct fetch_tally tally;
    uint64_t taken_ticket; /* its position is on the way to the disk; 0: none is */
};
CLIENT_STATE(fetch_client);

/* ["test", ...] of FRAME_ASK_SUBSCRIPTION: the newest objects that the filter would take, as a feed has them. */
enum err fetch_test(struct engine *engine, struct client *client, uint64_t tag, const struct subscription *subscription,
                    struct bytes text, uint64_t limit) MUST_USE;
void fetch_pump(struct engine *engine, struct client *client); /* goes on: a turn of it */
void fetch_end(struct client *client);                         /* the client is gone, or has it all */
void fetch_left(struct engine *engine, struct client *client);

/* fetch_terms.c: of a consumer that keeps what it was told */
/* A number of all that decides, whatever the objects are, which of them this consumer is told and under which names: the policy at its exit, what
   the policy file understands, agencies and their names, groups, the subscription. Another number: another view of the same objects. */
uint64_t fetch_terms(struct engine *engine, const struct fetch_state *take, const struct subscription *subscription);
/* The moment from which on another decision follows from the clock alone: by groups, and by filters that ask for an age (1: at any). 0: none. */
uint64_t fetch_until(const struct selection *selection, const struct policy_facts *facts);
/* And of an object's own marks, when that is earlier. */
void fetch_until_object(uint64_t *until_ms, const struct item *item, uint64_t now_ms);

/* acknowledge.c */
/* The subscription stands at `to` from now on, if that is ahead of where it stands; or if its own place is one of which the pages and the
   withdrawal list know nothing any more. Zeros move nothing; nor does anything between a rewind and the next take from there. */
void acknowledge_move(const struct engine *engine, struct subscription *subscription, struct fetch_position to);
void acknowledge_stored(struct engine *engine, uint64_t ticket); /* a commit has completed */

#endif
