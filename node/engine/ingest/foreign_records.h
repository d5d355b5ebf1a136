/* foreign_records: records of this agency's own trust chain that this node did not make. A colleague may have made them on another node of the agency; or
   somebody has copied a directory, and signs with its ops.key. So each is an urgent matter until a person has acknowledged it, or until the agency has
   other ops keys.

   What no person does counts as no such record: another node's renewal of a certificate that it may renew.

   Meta "own-records": [version 1, how many records are accounted for, [[index uint, heard ms uint]...]] of those that were made elsewhere. */
#ifndef NODE_FOREIGN_RECORDS_H
#define NODE_FOREIGN_RECORDS_H

#include "crypto/agency.h"
#include "node/engine/runtime/state.h"

#define FOREIGN_TEXT_BYTES 200

struct engine;
struct matter_visitor;

struct foreign_record {
    uint32_t index;
    uint64_t heard_ms;
    char text
        [FOREIGN_TEXT_BYTES]; /* what it does: "adds the node 0123abcd at tcp://..."; empty: nothing that a person has to know */
};

struct foreign_records {
    struct foreign_record list[AGENCY_RECORDS_MAX];
    size_t count;
    uint32_t accounted;
    struct buf chain; /* in which they stand: a newer root or charter may take the place of its end */
};
MODULE_STATE(foreign_records);

void foreign_records_free(struct engine *engine);
enum err foreign_records_load(struct engine *engine) MUST_USE; /* once the core knows the own chain */
/* The chain has grown by what the mesh brought, or (`here`) by a command or a renewal of this node. On disk at the return. */
void foreign_records_grown(struct engine *engine, bool here);

/* Those records, and nodes that partners have added since an operator pinned their cards. */
void trust_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
