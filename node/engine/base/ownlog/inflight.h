/* inflight: the items that are being put into blocks, as keyed hashes. They count as published although the store's index does not
   contain them yet. Pure. */
#ifndef NODE_INFLIGHT_H
#define NODE_INFLIGHT_H

#include "crypto/hash.h"
#include "gossip/records/item.h"
#include "node/base/hashtable.h"

/* A table with open addressing. Zero-initialise, then fill the key. */
struct inflight {
    struct hashtable marks;
    uint8_t key[16]; /* random, so that nobody can choose items with colliding hashes */
};

void inflight_free(struct inflight *inflight);
/* Returns the mark of one version of an object for one audience. `flags`: the publisher's CONTROL_ITEM_ bits. */
uint64_t inflight_mark(const struct inflight *inflight, const struct item *item, unsigned flags,
                       const uint8_t audience_key[static HASH_BYTES]);
uint64_t inflight_mark_of(const struct inflight *inflight, struct bytes text); /* the mark of any bytes, such as an id */
bool inflight_has(const struct inflight *inflight, uint64_t mark);
/* False: the mark is already in the table. If memory runs out, adds nothing and returns true. */
bool inflight_add(struct inflight *inflight, uint64_t mark);
void inflight_remove(struct inflight *inflight, uint64_t mark);
void inflight_clear(struct inflight *inflight); /* call when no item is in flight any more */

#endif
