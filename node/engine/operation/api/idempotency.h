/* idempotency: a program sends a request for information through the API, and the line breaks before the answer. It sends the same
   again, with the same Idempotency-Key, and gets the first answer; the partner is asked once.

   The key is on disk before the act begins, and the answer is added afterwards. If the node dies between the two, the key stays
   unfinished and every repeat is refused, so nothing is done twice. Only a publication is made again, which
   completes it. A row has hashes, ids and counts, but no content. It is filed under its day, and dropped when the next day is
   over. */
#ifndef NODE_ENGINE_IDEMPOTENCY_H
#define NODE_ENGINE_IDEMPOTENCY_H

#include "node/engine/base/runtime/state.h"

#include <stdint.h>

struct idempotency {
    uint64_t sweep_ms; /* the monotonic time of the next sweep */
};
MODULE_STATE(idempotency);

void idempotency_work(struct engine *engine);

#endif
