/* unfetched: payloads that expired before this node had fetched them. Only a reader knows that, so it asks their author
   (late_epochs.h), who makes up for what was meant for this node (makeup_asked). PROTOCOL.md 5.16

   Each log has a mark, which follows the first payload that the core still waits for. So an expired block at the mark was missed,
   whether its entry came late, no link brought it, or the node was off.

   Meta key "unfetched": `since_ms`, then the node id and the mark of each log; numbers have 8 bytes. */
#ifndef NODE_UNFETCHED_H
#define NODE_UNFETCHED_H

#include "crypto/bytes.h"
#include "node/engine/base/runtime/state.h"

struct unfetched {
    /* When the marks began. Of an earlier block nobody knows whether it was missed, or read and erased. */
    uint64_t since_ms;
    struct buf logs;
    bool moved;                /* a mark may differ from the stored one */
    uint64_t look_ms, keep_ms; /* monotonic times */
};
MODULE_STATE(unfetched);

enum err unfetched_load(struct engine *engine);
void unfetched_free(struct engine *engine);
void unfetched_work(struct engine *engine);

#endif
