/* repeats: did a value stand in this input before, and with the same details? A node keeps one version of it: the first one.
   Pure. */
#ifndef NODE_REPEATS_H
#define NODE_REPEATS_H

#include "crypto/bytes.h"

enum repeats_said { REPEATS_NEW, REPEATS_SAME, REPEATS_OTHER };

struct repeats_slot;

/* Begin with zeros; release with repeats_free. Takes 16 bytes a value, and room for as many again. */
struct repeats {
    struct repeats_slot *slots;
    size_t count, capacity;
};

void repeats_free(struct repeats *repeats);
/* `id`: 8 random bytes of the value's id; `text`: all that is said of it. Without memory every value is new. */
enum repeats_said repeats_add(struct repeats *repeats, uint64_t id, struct bytes text);

#endif
