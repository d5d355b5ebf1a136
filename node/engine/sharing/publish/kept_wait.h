/* kept_wait: a request that has changed kept objects is answered when their parts and copies have followed (kept_follow.h). */
#ifndef NODE_KEPT_WAIT_H
#define NODE_KEPT_WAIT_H

#include <stdint.h>

struct engine;

/* Zero-initialise. */
struct kept_wait {
    bool begun;
    uint64_t end, before; /* kept_follow's `next` and `recalled` then */
    uint64_t recalled;    /* copies since then */
};

/* Ask in each round once the changes are stored. True: they have been followed, as far as this node can do that now. */
bool kept_follow_wait(struct engine *engine, struct kept_wait *wait);

#endif
