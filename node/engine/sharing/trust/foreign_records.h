/* foreign_records: records of this agency's own trust chain that this node did not make. A colleague may have made them on another
   node of the agency; or somebody has copied a directory and signs with its ops.key. Each record is therefore an urgent matter
   until a person acknowledges it, or until the agency has other ops keys. Automatic records are exempt: another node's renewal of a
   certificate that it may renew.
   Meta "own-records": [version 1, number of records accounted for, [[index uint, heard ms uint]...]]. The list contains the records
   that were made elsewhere. */
#ifndef NODE_FOREIGN_RECORDS_H
#define NODE_FOREIGN_RECORDS_H

#include "crypto/agency.h"
#include "node/engine/base/runtime/state.h"

#define FOREIGN_TEXT_BYTES 200

struct engine;
struct matter_visitor;

struct foreign_record {
    uint32_t index;
    uint64_t heard_ms;
    /* what the record does, such as "adds the node 0123abcd at tcp://..."; empty: no need to report it */
    char text[FOREIGN_TEXT_BYTES];
};

struct foreign_records {
    struct foreign_record list[AGENCY_RECORDS_MAX];
    size_t count;
    uint32_t accounted;
    struct buf chain; /* a copy of this agency's chain as last seen, to detect when newer records replace its end */
};
MODULE_STATE(foreign_records);

void foreign_records_free(struct engine *engine);
enum err foreign_records_load(struct engine *engine); /* call once the core knows this agency's chain */
/* Call when this agency's chain has grown: by records from the mesh or, if `here`, by a command or a renewal at this node. The
   state is on disk when the function returns. */
void foreign_records_grown(struct engine *engine, bool here);

/* Reports open matters for records of this agency's chain that were made elsewhere, and for nodes that partners have added since
   their cards were pinned. */
void trust_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
