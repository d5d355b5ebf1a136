/* personal: which objects are personal data although no mark says so. Say B sends a person's record, and a photograph with a
   relationship to it. The photograph, its content, the relationship, and a comment on any of them *belong* to the person. An exit
   that lets no personal data leave keeps them back with the record, whoever made them and under whichever release.

   This is judged from the stored objects each time, and changes none of them. Other pages are read, so views end; those of a walk
   stay. A read that fails counts as a person. */
#ifndef NODE_PERSONAL_H
#define NODE_PERSONAL_H

#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/runtime/module.h"
#include "node/formats/stix/sensitive.h"

struct policy_facts;

/* A link may name a record that has ended or has yet to arrive, so nobody knows whether it is a person's or an organisation's. */
enum personal_doubt { UNKNOWN_IS_PERSON, UNKNOWN_IS_NOBODY };

bool personal_may_belong(struct bytes type);    /* false: no object of this type belongs to a person. Reads no page */
bool personal_link_is(const struct item *item); /* could it make a file a person's? Reads no page */
bool personal_belongs(struct engine *engine, const struct item *item, enum personal_doubt doubt);
bool protected_belongs(struct engine *engine, const struct item *item); /* to a witness, a victim or a minor */
static inline bool personal_is(struct engine *engine, const struct item *item) {
    return personal_itself(item) || personal_belongs(engine, item, UNKNOWN_IS_PERSON);
}
/* Call before the policy decides for an agency: it then treats what belongs to a person as it treats an unmarked record. */
void personal_facts(struct policy_facts *facts, struct engine *engine, const struct item *item);
/* Is it a part of a file's content that no stored file lists? The parts are sent first. */
bool personal_part_alone(struct engine *engine, const struct item *item);

/* An erasure takes the link with the record, and may leave the file. The node notes that the file is still a person's. */
void personal_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

/* Visits the stored objects for which the arrival of this one may have changed the answers above. */
typedef void personal_visit(void *context, const struct object_view *view);
void personal_affected(struct engine *engine, const struct item *item, personal_visit *visit, void *context);

#endif
