/* queued: a node's own objects that a user has published again there for a further agency. They wait in that node's queue
   (ownlog/owed.h), perhaps for weeks. By these facts the other nodes count that agency as a reader from the start, and send the
   objects if that node is lost. gossip/AGENCY.md 6.3 */
#ifndef NODE_QUEUED_H
#define NODE_QUEUED_H

#include "node/base/spans.h"
#include "node/engine/memory/copied.h"

#define FACT_QUEUED 23 /* a block, a hash of the value: a struct queued */
/* A statement that says nothing. It gives the act a place in the log, before or after the cut of a revocation. */
#define QUEUED_TYPE "comity-queued"

struct queued {
    uint8_t node_id[NODE_ID_BYTES]; /* the node and block of the objects */
    uint64_t seq;
    struct bytes map; /* a bit for each item of the block, lowest first */
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t head; /* the node's next entry then; the fact is void if a revocation takes that back */
};
SCHEMA_FOR(queued);
bool queued_has(const struct queued *queued, uint32_t index);

/* Records that the objects at these cursors wait here for the agency. */
enum err queued_keep(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
                     const struct span *runs, size_t count) MUST_USE;
/* Visits what other nodes have queued: the facts with this item, or all if it is null. */
typedef void queued_visit(void *context, const struct queued *queued);
enum err queued_each(const struct engine *engine, const struct item_place *item, queued_visit *visit, void *context) MUST_USE;

#endif
