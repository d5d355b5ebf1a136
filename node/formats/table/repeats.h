/* repeats: detects whether a value has already appeared in the list or table being imported, and if so, whether with the same
   details. A node keeps the value's first occurrence, unless a later one has a stricter label. Pure. */
#ifndef NODE_REPEATS_H
#define NODE_REPEATS_H

#include "crypto/bytes.h"
#include "gossip/records/label.h"
#include "node/base/hashtable.h"

enum repeats_said { REPEATS_NEW, REPEATS_SAME, REPEATS_OTHER };

/* The values seen so far in one input. Zero-initialise; release with repeats_free. Takes 16 bytes for each value, and as much again
   in reserve. */
struct repeats {
    struct hashtable values;
};

void repeats_free(struct repeats *repeats);
/* Records a value, and returns whether it appeared before. `id` is 8 random bytes of the value's id, and `text` all its details. It
   counts as new under a stricter label, and if memory runs out. */
enum repeats_said repeats_add(struct repeats *repeats, uint64_t id, struct bytes text, enum tlp tlp);
bool repeats_has(const struct repeats *repeats, uint64_t id);
void repeats_forget(struct repeats *repeats, uint64_t id);

#endif
