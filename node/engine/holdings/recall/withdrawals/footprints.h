/* footprints: the first question after a mistake is who has had the object. The ledger names objects by their blocks and cursors,
   and a recall takes the object that would lead from a value to those. So a withdrawn object leaves a *footprint* under a keyed
   hash of its id and of each of its values: where it was, and who could see it.

   What expires, is erased, or belongs to a fetched list leaves none. Erasing a value removes its footprints.
   Meta keys "secret/~footprint/MARK/CURSOR". */
#ifndef NODE_FOOTPRINTS_H
#define NODE_FOOTPRINTS_H

#include "node/control/secrecy.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/principal.h"

struct footprint {
    uint64_t id_mark; /* store_id_mark */
    uint8_t author[AGENCY_ID_BYTES];
    uint8_t node_id[NODE_ID_BYTES]; /* with `seq`: its block */
    uint64_t seq, at_ms;
    bool tellable; /* it was recalled, and had no personal data: a reader who names one of its values may learn so */
    struct secrecy secrecy;
};
SCHEMA_FOR(footprint);

/* Also for copies, of which the modules are not told. */
void footprints_note(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

/* Visits the footprints of a value, or of an id if its kind is 0, as far as the principal could see their objects. */
typedef void footprint_visit(void *context, uint64_t cursor, const struct footprint *footprint);
enum err footprints_each(struct engine *engine, const struct principal *principal, struct observable term, footprint_visit *visit,
                         void *context);
/* Moves *newest to a later recall of this value within the last month, if the principal may be told of one. */
enum err footprints_recall(struct engine *engine, const struct principal *principal, struct observable value,
                           struct footprint *newest);

person_finder footprints_person;

#endif
