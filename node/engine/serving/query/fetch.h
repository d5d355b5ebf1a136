/* fetch: sends a consumer the changes that it has not seen yet, in batches of limited size: first the withdrawals of objects that
   it has seen, then the objects that its filter, its labels and the policy allow. FRAME_ASK_TAKE and FRAME_ASK_TAKEN of
   node/control/protocol.h. */
#ifndef NODE_FETCH_H
#define NODE_FETCH_H

#include "node/control/scope.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/serving/query/consumers.h"
#include "node/engine/serving/query/selection.h"
#include "node/access/tokens.h"
#include "node/engine/base/runtime/state.h"

#define FETCH_LIMIT_DEFAULT 1000
#define FETCH_LIMIT_MAX     100000
#define FETCH_TEST_ITEMS    200000 /* a filter test scans this many of the newest items */

/* Counts of the objects that a connection fetched through a subscription since its last acknowledgement. */
struct fetch_tally {
    uint64_t number; /* number of the subscription through which the counted objects were fetched; 0: none */
    uint64_t looked, matched, refused;
};

/* The state of an unfinished reply to a consumer's fetch (FRAME_ASK_TAKE) or to a filter test. */
struct fetch_state {
    bool active, test;
    /* the fetch has been set up: the consumer's labels, groups and filter are recorded and its start position is known; no object
       is scanned before that */
    bool placed;
    bool stored, fresh; /* stored: begin at the subscription's stored position; fresh: the consumer has received nothing yet */
    /* hashed identity and terms (labels, groups, filter) of the consumer and of the subscription */
    struct consumer_stand stands[2];
    size_t stand_count;
    /* the subscription's consumer has received objects before, and may still hold some that it has not acknowledged */
    bool holds;
    /* a tombstone number: a consumer whose position among the tombstones is before it is reset, and must fetch everything again */
    uint64_t fence;
    char name[SUBSCRIPTION_NAME_BYTES_MAX + 1]; /* the subscription's name; "": none */
    bool as_objects;                            /* objects are sent as ANSWER_OBJECT */
    /* the consumer keeps its own copy of the objects; that copy must always equal what a new fetch from the start would return */
    bool keeps;
    bool mirrors; /* it is a live client that keeps a copy, and also needs authors' ids and the verdict on each value */
    /* only for a consumer that keeps a copy of the objects (`keeps`): a hash of the settings that select its objects (fetch_terms),
       and the time at which the selection may change (fetch_until). Both tell when the copy is out of date (fetch_wire.h) */
    uint64_t terms, until_ms;
    uint64_t number; /* number of the subscription that the consumer fetches from; 0: none */
    struct selection selection;
    struct scope scope; /* the groups whose objects the consumer may receive */
    enum policy_exit exit;
    char who[TOKENS_NAME_BYTES_MAX + 1]; /* the consumer's name, for the ledger */
    struct fetch_position at;
    uint64_t seen;           /* the last cursor that the consumer may have seen; withdrawals of later objects are not sent */
    uint64_t began;          /* the cursor at which a filter test began */
    uint64_t given;          /* the cursor of the last object of this reply */
    uint64_t tombstone_last; /* withdrawals up to this number in the withdrawal list are sent before any object */
    uint64_t limit, count, bytes;
    uint64_t looked, matched, refused;
    uint64_t told; /* how many of the objects sent in this fetch have already been recorded in the ledger */
    /* this reply waits until the node has read the stored indicators up to this cursor, because they may cancel other reports and
       so change verdicts; set by verdict_reader_turn */
    uint64_t claims_goal;
    bool more;
    enum err err;
    struct buf out;
};

/* The fetch state of one connection to the control socket. */
struct fetch_client {
    struct fetch_state take;
    struct fetch_tally tally;
    uint64_t taken_ticket; /* ticket of the commit that is writing the acknowledged position; 0: none */
};
CLIENT_STATE(fetch_client);

/* Answers the request "test" of FRAME_ASK_SUBSCRIPTION, which tries out a filter: sends the newest objects that the filter would
   match, in the format of a feed. */
enum err fetch_test(struct engine *engine, struct client *client, uint64_t tag, const struct subscription *subscription,
                    struct bytes text, uint64_t limit);
void fetch_pump(struct engine *engine, struct client *client); /* sends the next portion of the reply to a fetch */
/* frees a fetch's state when the client is gone or the reply is complete */
void fetch_end(struct client *client);
void fetch_left(struct engine *engine, struct client *client);

/* The following functions (fetch_terms.c) serve consumers that keep copies of the objects they receive. */
/* A hash of all inputs, apart from the objects, that decide which objects this consumer receives and under which names: the policy
   for its exit, the markings that the policy file understands, agencies and their names, groups, the subscription. A different hash
   means a different view of the same objects. */
uint64_t fetch_terms(struct engine *engine, const struct fetch_state *take, const struct subscription *subscription);
/* The next time at which the set of objects that a consumer receives can change merely because time passes: when one of its groups
   starts or ends. Returns 1 (at any time) if a filter tests the age of objects, and 0 for never. */
uint64_t fetch_until(const struct selection *selection, const struct policy_facts *facts, const struct scope *scope);
/* An object's IEP marking may have a start and an end time, at which the policy's decision about the object changes. Lowers
   *until_ms to the next such time, if that time is earlier. */
void fetch_until_object(uint64_t *until_ms, const struct item *item, uint64_t now_ms);

/* --- acknowledge.c: consumers confirm what they have received --- */
/* Advances the subscription's stored position to `to`, which its consumer acknowledged, if `to` is further ahead or the stored
   position is no longer valid for the pages and the withdrawal list. Does nothing if `to` is all zeros, or if the subscription was
   rewound and has not been fetched from there yet. */
void acknowledge_move(const struct engine *engine, struct subscription *subscription, struct fetch_position to);
/* call when a commit is on disk: replies to the consumers whose acknowledged positions were saved by that commit */
void acknowledge_stored(struct engine *engine, uint64_t ticket);

#endif
