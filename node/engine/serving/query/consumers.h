/* consumers: the terms (labels, groups, filter) under which each consumer last received objects. This covers consumers with terms
   of their own: a token of the web process (labels, collections, groups), a key of the live feed (label, subscriptions), a hook
   (label, filter), and a subscription name, which may refer to a different subscription today than yesterday. The policy for all
   consumers is handled in visibility.h.
   When the terms change, wider or narrower, the consumer holds objects that it may no longer have, or lacks objects that it may
   have now. Finding these objects would take a scan of all objects, so a fence is set for this one consumer instead: a number of
   the withdrawal list that has no row. A consumer that has received anything and presents a position from before the fence is reset
   (fetch.h). A fence costs one number, taken when the consumer makes a request. A consumer that was never seen gets a fence too, so
   that a position obtained under another name, by a token that saw more, is not valid under this name.
   Rows are few (one per consumer) and outlive the consumers, because a name can be reused. When there are too many rows, the row
   that changed longest ago is dropped. A consumer with that name is then reset, which is correct but expensive.
   Meta: "secret/~consumer/KEY": hash of the terms, 16 bytes; number of the fence, 8 bytes. KEY is a hash of kind and name. The row
   is sealed: a hook's filter may name a value, and a guess can be tested against the filter's hash. */
#ifndef NODE_CONSUMERS_H
#define NODE_CONSUMERS_H

#include "node/store/store.h"
#include "node/control/fetch_wire.h"
#include "node/engine/base/runtime/state.h"

#define CONSUMERS_MAX        65536
#define CONSUMERS_HASH_BYTES 16

struct engine;
struct subscription;

/* Hashes of a consumer's identity and of its current terms: the labels, groups and filter that decide what it gets. */
struct consumer_stand {
    uint8_t key[CONSUMERS_HASH_BYTES];
    uint8_t terms[CONSUMERS_HASH_BYTES];
};

struct consumer_row {
    struct consumer_stand stand;
    uint64_t fence;
};

struct consumers {
    struct consumer_row *rows; /* one row per consumer, sorted by key */
    size_t count, capacity;
};
MODULE_STATE(consumers);

/* Hashes the identity and the terms (labels, groups, filter) of the consumer that asks. False: the node's own user asks, who has no
   such terms. Pure. */
bool consumer_of(struct consumer_stand *out, const struct fetch_question *question);
/* Fills `out` with one value that identifies the subscription and one that stands for its terms (what it selects). The second value
   changes whenever a subscription of this name is created again. Pure. */
void consumer_of_subscription(struct consumer_stand *out, const struct subscription *subscription);

/* Loads the recorded labels, groups and filters of all consumers, as hashes. Call once the store is open, after tombstones_load. */
enum err consumers_load(struct engine *engine);
void consumers_free(struct engine *engine);

/* Finds the consumer's stored row. Null: no consumer ever used this name, or its row was dropped. */
const struct consumer_row *consumers_find(const struct consumers *all, const struct consumer_stand *stand);
/* True if the labels, groups and filter of every consumer in `stands` are unchanged since they were recorded. *fence is then the
   newest fence of these consumers: the tombstone number before which a consumer's position is invalid and causes a reset. A fence
   takes effect once the tombstones have reached its number. */
bool consumers_agree(const struct consumers *all, const struct consumer_stand *stands, size_t count, uint64_t *fence);
/* For each consumer in `stands` whose labels, groups or filter have changed, records the new ones. Also adds one fence for these
   consumers to the list of tombstones: if such a consumer asks from a position before the fence, it must fetch everything again.
   Pass the batch to withdraw_commit; no other such batch may be in progress. Can return ERR_MEMORY. */
enum err consumers_fence(struct engine *engine, struct store_batch *batch, const struct consumer_stand *stands, size_t count);

#endif
