/* handing: the author's side of keeping. A publishes a large block for B, who is switched off. After three seconds A asks its
   carriers to keep the payload. B comes back and fetches it from one of them. Once B has acknowledged it to A, A has the carriers
   delete it. A block with many readers is handed over at once, and stays with the carriers until it expires. PROTOCOL.md 7.6

   ROW_HANDED has, for ever, the carriers that were asked; it is written before they are. ROW_HANDING marks the blocks that are not
   done. What their readers have acknowledged is not stored: after a start they are asked again. */
#ifndef NODE_HANDING_H
#define NODE_HANDING_H

#include "gossip/core/action.h"
#include "gossip/records/level.h"
#include "node/engine/base/runtime/state.h"

struct draft;
struct store_batch;

/* One carrier that was asked to keep a block. */
struct hand {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t again_ms; /* monotonic: when it is asked again */
    uint8_t tries;     /* since it last confirmed */
    bool used;
};

struct handing_block {
    uint64_t seq; /* stays when the block is done */
    uint64_t expires_ms;
    uint64_t since_ms, due_ms, remind_ms; /* monotonic */
    bool wide, done;
    struct buf readers; /* the nodes that have not acknowledged it; none of a wide block */
    struct hand hands[LEVEL_CARRIERS_MAX];
};

struct handing {
    struct handing_block *blocks; /* ascending */
    size_t count, capacity;
    uint64_t due_ms;
    struct level named; /* this node's, at the last look */
};
MODULE_STATE(handing);

enum err handing_load(struct engine *engine);
void handing_free(struct engine *engine);
void handing_work(struct engine *engine);
/* Call while an own block that goes by carriers is stored. */
void handing_add(struct engine *engine, struct store_batch *batch, const struct draft *draft);
void handing_held(struct engine *engine, const struct action *action); /* ACTION_HELD */
void handing_linked(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* Is this node being asked to keep the block? */
bool handing_asked(const struct engine *engine, uint64_t seq, const uint8_t node_id[static NODE_ID_BYTES]);

#endif
