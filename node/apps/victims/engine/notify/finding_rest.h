/* finding_rest: an erasure ends whole objects, and a part has up to 200 hosts. So when this agency erases one of them, it sends the
   member the part's other rows again, as a new part of the same notification. That names the rows' earlier places, and the
   member's node carries its marks over (finding_indexer.c). */
#ifndef NODE_FINDING_REST_H
#define NODE_FINDING_REST_H

#include "node/engine/base/ledger/subject_rules.h"
#include "node/engine/base/runtime/module.h"

/* The `rest` of the answer on personal data (ledger/person_data.h). Only an own part that has not ended has a rest, and only if
   some of its rows go and some stay. */
void finding_rest(struct buf *records, struct engine *engine, const struct arrived *part, struct subject_asked erased);

#endif
