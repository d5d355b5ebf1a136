/* reading_facts: the facts, beyond this agency's own declarations in the policy file, that let it read another agency's object:
   classification levels that are equivalent under an agreement with the author, and the author's permission under which the object
   was passed on. With these facts, an object that the sender's policy allowed can also be read on arrival. */
#ifndef NODE_READING_FACTS_H
#define NODE_READING_FACTS_H

#include "gossip/statements/permit.h"
#include "node/engine/base/policy/facts.h"

/* Returns the policy inputs `facts`, extended by the agreements and the permission that let us read this object, or `facts` itself
   if its markings need neither. A null `grant` means that the author published the object to this agency. Valid until the next
   call. */
const struct policy_facts *reading_facts(struct engine *engine, const struct policy_facts *facts, const struct marks *marks,
                                         const uint8_t author[static AGENCY_ID_BYTES], const struct permit *grant);

/* True if an object with these markings may be readable only under an agreement or its author's permission (reading_facts). */
static inline bool reading_facts_needed(const struct marks *marks) {
    return marks->level_count > 0 || (marks->handling & MARKS_H1) != 0;
}

#endif
