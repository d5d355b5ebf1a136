/* restrictions: what the objects that this node lacks say against sending a value (holding.h).

   An earlier release added nodes without the older objects. Its older nodes put a fact for each value that they held under
   TLP:AMBER or stricter: a keyed hash of the value, and the object's label, author and group. Such a later node goes on refusing
   those values. No node puts these facts any more; each is lifted when its object ends. */
#ifndef NODE_RESTRICTIONS_H
#define NODE_RESTRICTIONS_H

#include "node/control/secrecy.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/runtime/module.h"

#define RESTRICTION_LABELS (1u << TLP_AMBER | 1u << TLP_AMBER_STRICT | 1u << TLP_RED)

struct restriction {
    uint64_t at_ms;         /* first, so that the later fact wins */
    uint64_t arrived_ms;    /* of the object, at the node that has it */
    struct secrecy secrecy; /* of the object; TLP_NONE: it has ended */
    uint8_t author[AGENCY_ID_BYTES], via[AGENCY_ID_BYTES];
};
SCHEMA_FOR(restriction);

void restrictions_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

/* Could a restriction be of an object that this node lacks? */
bool restrictions_apply(const struct engine *engine);
/* Visits those of the value whose objects are older than this node's store, but not those of the own object with the id
   `besides`, which may be empty. */
typedef void restriction_visit(void *context, const struct restriction *restriction);
enum err restrictions_each(struct engine *engine, struct observable value, struct bytes besides, restriction_visit *visit,
                           void *context);

#endif
