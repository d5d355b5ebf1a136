/* finding_rest: an erasure ends whole objects, and a part has up to 200 hosts. So when this agency erases one of them, it sends the
   member the part's other rows again, as a new part of the same notification. That names the rows' earlier places, and the
   member's node carries its marks over (finding_indexer.c). */
#ifndef NODE_FINDING_REST_H
#define NODE_FINDING_REST_H

#include "node/engine/ledger/subject_rules.h"
#include "node/engine/runtime/module.h"

/* Appends a record of the outbox with the rest of an own part, behind its size. Any other item has no rest, nor has a part if all
   its rows go, or none. */
void finding_rest_make(struct buf *records, struct engine *engine, const struct item *part, struct subject_asked erased);
/* The same for a stored item, unless it is another agency's or has ended before. */
void finding_rest_of_stored(struct buf *records, struct engine *engine, const struct arrived *part, struct subject_asked erased);
/* Queues them, in the batch that erases the parts. */
void finding_rests_queue(struct engine *engine, struct store_batch *batch, const struct buf *records);

#endif
