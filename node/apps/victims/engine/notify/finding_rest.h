/* finding_rest: an erasure ends whole objects, and a part has up to 200 hosts. So when this agency erases one of them, it sends the
   member the part's other rows again, as a new part of the same notification. That names the rows' earlier places, and the
   member's node carries its marks over (finding_indexer.c).

   A recipient cannot write in its sender's name. When it erases a host of a partner's part, it keeps the rest as an own object for
   itself, which names the part's *origin*. These rows still count as the sender's, their marks go to the sender under the
   original's id and places (finding_states.c), and the rest ends when the sender recalls the original. */
#ifndef NODE_FINDING_REST_H
#define NODE_FINDING_REST_H

#include "node/engine/base/ledger/subject_rules.h"
#include "node/engine/base/runtime/module.h"

/* The `rest` of the answer on personal data (ledger/person_data.h). Only a part that has not ended has a rest, and only if
   some of its rows go and some stay. */
void finding_rest(struct buf *records, struct engine *engine, const struct arrived *part, struct subject_asked erased);

struct finding_origin;
/* Notes the origin of an own rest that has arrived. */
void finding_rest_note(struct engine *engine, struct store_batch *batch, uint64_t cursor, const struct finding_origin *origin);
void finding_rest_recalled(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall);

#endif
