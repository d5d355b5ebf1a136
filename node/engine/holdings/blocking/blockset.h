/* blockset: the set of values that one reader may block, each as a keyed hash (its key), and the latest changes to the set. A
   consumer's *position* is the sum of the keys of the values that the consumer holds. A position therefore depends only on values
   that the consumer may see, and is still valid after a restart if those values are the same. 0 is the position of a consumer that
   holds nothing. */
#ifndef NODE_BLOCKSET_H
#define NODE_BLOCKSET_H

#include "gossip/records/item.h"
#include "node/base/hashtable.h"

/* most additions and removals in a set's history of changes; at this limit the older half is dropped */
#define BLOCKSET_CHANGES_MAX (512 * 1024)

struct blockset_value {
    uint64_t key; /* keyed hash of the value to block; not 0 */
    /* store position of an indicator that contains the value; in the history of changes, 0 means that the value was removed from
       the set */
    uint64_t cursor : 56;
    uint64_t kind : 4, mark : 1;
};

/* A set of hashed values to block, with its history of changes. Zero-initialise; release with blockset_free. */
struct blockset {
    struct hashtable values; /* of struct blockset_value */
    /* for each kind of observable, the sum of the hashes of the set's values; the checksum by which a consumer states which values
       it holds (its position) is computed from these sums */
    uint64_t sums[OBSERVABLE_KIND_COUNT];
    struct blockset_value *changes; /* the history of additions to the set and removals from it, oldest first */
    size_t change_count, change_capacity;
    bool recording; /* additions and removals are being recorded in `changes`; false while the set is first filled */
    /* mark-and-sweep bit: blockset_doubt flips it, blockset_put copies it to the value, and blockset_sweep removes the values whose
       bit differs */
    bool mark;
};

void blockset_free(struct blockset *set);
/* Adds a value to the set by its hash `key`, or updates the value's cursor if it is there already. False: out of memory, and the
   set is unchanged. */
bool blockset_put(struct blockset *set, uint64_t key, enum observable_kind kind, uint64_t cursor) MUST_USE;
void blockset_remove(struct blockset *set, uint64_t key);
/* looks up a value by its hash; null: the value is not in the set */
const struct blockset_value *blockset_find(const struct blockset *set, uint64_t key);

/* Mark and sweep, to rebuild the set: call blockset_doubt, add all current values with blockset_put, then call blockset_sweep,
   which removes the values that were not added again. The two calls must alternate. */
void blockset_doubt(struct blockset *set);
void blockset_sweep(struct blockset *set);

/* For node/store/handover.h: the values, without the history of changes, which names removed ones. `set` is zero when it takes
   over, and also if that fails. */
struct handover;
void blockset_hand_over(const struct blockset *set, struct handover *handover);
bool blockset_take_over(struct blockset *set, struct handover *handover) MUST_USE;

/* Returns the position that a consumer of the block list has when it holds all of the set's values of these kinds (bit n: enum
   observable_kind n). Such a position is a checksum: the sum of the hashes of the values held. */
uint64_t blockset_position(const struct blockset *set, unsigned kinds);
/* Returns the net additions and removals that bring a consumer at `position` up to date. They are sorted by cursor, so removals
   (cursor 0) come first. The caller frees *out. ERR_NOT_FOUND: the position is not in the set's remembered history. ERR_MEMORY. */
enum err blockset_since(const struct blockset *set, unsigned kinds, uint64_t position, struct blockset_value **out, size_t *count);

#endif
