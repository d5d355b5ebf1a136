/* queued: tells the siblings what waits in this node's queue. Say a user at A1 publishes a stored report again for C, which is
   away. It waits at A1 (owed/owed.h), perhaps for weeks. Meanwhile a correction that is made at A2 has to go to C too, and if A1
   is lost, A2 has to send the report. So A1 puts a fact into the agency's memory. If the policy refuses the report when C is
   back, a second fact says so: C never had it, and must get no correction. gossip/AGENCY.md 6.3 */
#ifndef NODE_QUEUED_H
#define NODE_QUEUED_H

#include "node/engine/base/memory/fact_kinds.h"
#include "node/base/spans.h"
#include "node/engine/base/memory/copied.h"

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

/* The place that an act of this node has in its log, and the statement that takes that place. */
uint64_t queued_next_seq(const struct engine *engine);
enum err queued_mark(struct engine *engine, struct store_batch *batch);

/* Records that the objects at these cursors wait here for the agency. */
enum err queued_keep(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
                     const struct span *runs, size_t count);
/* Records that they have left this node's queue unsent. */
enum err queued_refuse(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
                       const struct spans *cursors);
/* Was the item, at its first place, refused to the agency with these first 8 bytes since it was queued at `head`? That is 0 for
   what has waited since its publication. What cannot be read counts as refused. */
bool queued_refused(const struct engine *engine, const struct item_place *item, const uint8_t *agency_id, uint64_t head);
/* Visits what other nodes have queued: the facts by which this item waits or was sent, or all if it is null. */
typedef void queued_visit(void *context, const struct queued *queued);
enum err queued_each(const struct engine *engine, const struct item_place *item, queued_visit *visit, void *context);

#endif
