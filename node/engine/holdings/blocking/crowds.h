/* crowds: a cache for what was worked out about a value or an id that many objects have. Without it, looking at the others for each
   of them would cost the square of their number. */
#ifndef NODE_CROWDS_H
#define NODE_CROWDS_H

#include "crypto/bytes.h"

#define CROWD_MIN 64 /* for no more objects than this, the work costs less than remembering it */

/* Zero it first. All results in one table have the same size. */
struct crowds {
    uint8_t *slots;
};

struct crowd_key {
    uint64_t key;   /* a hash of the value or id; never 0 */
    uint64_t stamp; /* changes with whatever the result depends on */
};

bool crowds_get(const struct crowds *crowds, struct crowd_key key, void *out, size_t size) MUST_USE;
/* May displace another result. Without memory nothing is kept. */
void crowds_put(struct crowds *crowds, struct crowd_key key, const void *result, size_t size);
void crowds_free(struct crowds *crowds);

#endif
