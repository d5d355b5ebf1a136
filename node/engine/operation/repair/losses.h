/* losses: the objects that a repair could not save, until they are back. `comity rebuild` leaves a row for each block that lacks
   pages. The node counts them in a matter and in `comity verify`, and asks their author.

   Example: this node has erased one of b's 600 indicators, and with it the block's payload. Then a file with 511 of the others is
   damaged. The repair lifts this node's bar on that payload, so the core fetches it again. The erased indicator is hidden by its
   end as it arrives, and is removed once more. If the payload has expired, the author is asked for copies instead
   (restoring/late_epochs.h). A person who acknowledges the matter gives up what is still missing.

   Meta key "lost-pages/NODE/BLOCK": a struct loss. */
#ifndef NODE_LOSSES_H
#define NODE_LOSSES_H

#include "gossip/codec/schema.h"
#include "gossip/records/recall.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"

struct loss {
    uint8_t node_id[NODE_ID_BYTES], agency_id[AGENCY_ID_BYTES];
    uint64_t block;      /* that lacks pages */
    uint64_t awaited;    /* the block whose payload brings them back: the same, or its replacement; 0: none does */
    uint64_t count;      /* of the items that are missing; some may have been withdrawn before */
    uint64_t written_ms; /* the date of the block's epoch */
    uint64_t repaired_ms;
    bool asked;
    struct bytes barred; /* marks, as in a RECALL, the items of `awaited` that this node had removed */
};
SCHEMA_FOR(loss);
void loss_put(struct store_batch *batch, const struct loss *loss);

struct loss_row {
    struct loss loss; /* without `barred` */
    struct buf barred;
};

struct losses {
    struct loss_row *rows; /* by node and block */
    size_t count, capacity;
    uint64_t look_ms; /* monotonic */
};
MODULE_STATE(losses);

enum err losses_load(struct engine *engine);
void losses_free(struct engine *engine);
void losses_work(struct engine *engine);
void losses_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void losses_matters(struct engine *engine, const struct matter_visitor *visitor);
/* How many objects of this agency are still missing, at most. */
uint64_t losses_count(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
