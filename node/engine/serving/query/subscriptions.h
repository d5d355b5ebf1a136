/* subscriptions: named, durable consumers of arriving objects. Each has a filter, a label ceiling, an exit and a position. All are
   in memory, sorted by name, and are passive: a filter runs only when a client fetches new objects (fetch.h).
   Meta: "secret/subscription/NUMBER": the definition; "subscription/NUMBER": the position and the counters. */
#ifndef NODE_SUBSCRIPTIONS_H
#define NODE_SUBSCRIPTIONS_H

#include "gossip/policy/policy_facts.h"
#include "gossip/codec/schema.h"
#include "node/formats/filter/filter.h"
#include "node/base/fields.h"
#include "node/store/store.h"
#include "node/control/fetch_wire.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/state.h"

#define SUBSCRIPTIONS_MAX 50000

struct engine;
struct client;
struct frame;

struct subscription_counts {
    uint64_t looked;    /* objects scanned */
    uint64_t matched;   /* of those, the objects that the filter matched */
    uint64_t refused;   /* of those, the objects that the policy or the label ceiling withheld */
    uint64_t delivered; /* as reported by the consumer */
};

struct subscription {
    uint64_t number;
    enum tlp tlp_max; /* TLP_NONE: all labels that the exit allows */
    enum policy_exit exit;
    uint64_t created_ms, taken_ms; /* taken: when its position was last moved; 0: never */
    struct fetch_position at;
    enum policy_exit taken_exit; /* the exit through which the consumer began; 0: no fetch since the start, so `exit` applies */
    /* The operator rewound the position. Acknowledgements of earlier fetches do not move it, until the consumer fetches from the
       new position. */
    bool rewound;
    /* A consumer has received objects from this position, or from an earlier subscription with the same name. If not, the position
       is unused, and its consumer has nothing to discard. */
    bool told;
    uint64_t high; /* the highest cursor ever sent: the consumer may hold objects up to it, even after a rewind */
    struct subscription_counts counts;
    uint64_t sound_for; /* the state of the node's names in which the filter was last found to have no flaw (selection_flaws.h) */
    char name[SUBSCRIPTION_NAME_BYTES_MAX + 1];
    char *filter; /* the filter's text; owned */
};

/* A subscription's definition, as it is stored and sent to the agency's other nodes. */
struct kept_subscription {
    struct bytes name, filter;
    enum tlp tlp_max;
    enum policy_exit exit;
    uint64_t created_ms;
};
SCHEMA_FOR(kept_subscription);

struct subscriptions {
    struct subscription **list; /* sorted by name */
    size_t count, capacity;
    uint64_t next;
    uint64_t tickets;
    struct subscription_counts counts; /* totals since the start, including removed subscriptions */
};
MODULE_STATE(subscriptions);

enum err subscriptions_load(struct engine *engine) MUST_USE;
void subscriptions_free(struct engine *engine);
struct subscription *subscription_find(struct engine *engine, struct bytes name); /* null: none */
size_t subscriptions_behind(const struct engine *engine, struct bytes name); /* index of the first subscription after this name */
/* Makes a subscription with all other fields zero; null: out of memory. The name must be valid. */
struct subscription *subscription_new(struct bytes name, struct bytes filter);
/* Takes ownership of *made, also on error: ERR_EXISTS, ERR_FULL, ERR_MEMORY. Assigns a number if the subscription has none. */
enum err subscription_insert(struct engine *engine, struct subscription **made) MUST_USE;
/* Adds the position to the batch; subscription_put_all adds the definition too. */
void subscription_put(struct store_batch *batch, const struct subscription *subscription);
enum err subscription_put_all(struct store_batch *batch, const struct subscription *subscription) MUST_USE;
void subscription_remove(struct engine *engine, struct store_batch *batch, struct subscription *subscription);

/* subscription_share.c: all nodes of the agency share subscriptions, except those that hold the positions of hooks. Call when a
   subscription was made or removed here. */
void subscription_shared(struct engine *engine, const struct subscription *subscription, bool removed);
/* The consumer continues from the position stored here. The positions at other nodes become invalid: a consumer that fetches there
   is reset. */
void subscription_claimed(struct engine *engine, const struct subscription *subscription);
void subscriptions_share(struct engine *engine); /* applies the changes made at other nodes */
/* held_share.c: the same for decisions about quarantined objects */
void held_share(struct engine *engine);

/* subscription_ask.c: FRAME_ASK_SUBSCRIPTION */

/* The row of the withdrawal list up to which all subscriptions have received the withdrawals of objects that they may hold. */
uint64_t subscriptions_heard(const struct engine *engine);

/* Binds the group names in the filter to their groups (policy/group_names.h). `before`: the subscription existed before such
   bindings were stored. */
void subscription_groups(struct engine *engine, const struct subscription *subscription, bool before);
enum err subscriptions_groups_load(struct engine *engine) MUST_USE;

struct person_query;
/* The finder of names and filters (ledger/person_data.h). An erasure leaves them, or a consumer would lose its feed unasked. */
enum err subscriptions_person(struct person_query *query) MUST_USE;

#endif
