/* blockset: the values that one reader may block, each as a keyed hash, and the latest changes to them. Pure.

   A *position* is the sum of the keys that a consumer holds. It therefore depends on nothing but the values that the consumer may
   see, and is valid again after a restart if they are the same. 0 is the position of a consumer that holds nothing. */
#ifndef NODE_BLOCKSET_H
#define NODE_BLOCKSET_H

#include "gossip/records/item.h"

#define BLOCKSET_CHANGES_MAX (512 * 1024) /* when so many changes are kept, the older half is forgotten */

struct blockset_value {
    uint64_t key;         /* 0: a free slot */
    uint64_t cursor : 56; /* an indicator that has the value; among changes, 0: the value was removed */
    uint64_t kind : 4, mark : 1;
};

/* Zero-initialise; release with blockset_free. */
struct blockset {
    struct blockset_value *slots; /* open addressing */
    size_t count, capacity;
    uint64_t sums[OBSERVABLE_KIND_COUNT]; /* of the keys of each kind */
    struct blockset_value *changes;       /* oldest first */
    size_t change_count, change_capacity;
    bool recording; /* changes are kept */
    bool mark;      /* of the values that were put since the last blockset_doubt */
};

void blockset_free(struct blockset *set);
/* Adds a value, or notes its new cursor. False: out of memory, and the set is as it was. */
bool blockset_put(struct blockset *set, uint64_t key, enum observable_kind kind, uint64_t cursor) MUST_USE;
void blockset_remove(struct blockset *set, uint64_t key);
const struct blockset_value *blockset_find(const struct blockset *set, uint64_t key); /* null: it is not there */

/* blockset_sweep removes all values that were not put again since blockset_doubt. The two calls alternate. */
void blockset_doubt(struct blockset *set);
void blockset_sweep(struct blockset *set);

/* The position of a consumer that holds all values of these kinds (bit n: enum observable_kind n). */
uint64_t blockset_position(const struct blockset *set, unsigned kinds);
/* The net changes since a position, by rising cursor, so removals come first. The caller frees *out. ERR_NOT_FOUND: the set has not
   been at this position, as far as it remembers. ERR_MEMORY. */
enum err blockset_since(const struct blockset *set, unsigned kinds, uint64_t position, struct blockset_value **out,
                        size_t *count) MUST_USE;

#endif
