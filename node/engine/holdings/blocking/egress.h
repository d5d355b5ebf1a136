/* egress: decides whether a stored object may leave the engine through a given output (an "exit", such as TAXII or a blocklist).
   Every output that shows stored objects calls this module, which asks the policy. An object may not leave if it is past its
   retention, belongs to a group that is out of scope, or has an author that its group has excluded. Exports that block also omit
   the objects of an expelled or removed agency, and everything that waits in the quarantine
   (node/engine/holdings/blocking/quarantine.h). A one-way link omits the indicators among them. */
#ifndef NODE_EGRESS_H
#define NODE_EGRESS_H

#include "gossip/records/item.h"
#include "gossip/records/marks.h"
#include "node/control/scope.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/policy/facts.h"
#include "node/store/store.h"

#define EGRESS_REMOVED_RULE "partner.removed"

struct quarantine_verdict;

struct egress {
    const struct page_head *head; /* header of the page that contains the object */
    const uint8_t *author;        /* agency id of the author, not always the publisher (node/engine/holdings/objects/object.h) */
    const struct item *item;
    const struct scope *scope;  /* the groups whose objects the reader may get; null: all groups */
    uint64_t cursor;            /* the item's position in the store */
    const struct permit *grant; /* the author's permission under which the object was passed on to this agency; null: none */
    bool findings;              /* as in struct sight */
};
struct egress egress_of(const struct object_view *view, const struct scope *scope);

/* The rule by which this author's word blocks nothing any more; null: it does. */
const char *egress_disowned(const struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES]);

/* Calls policy_decide, but reuses the previous decision if the object is like the previous one in all fields that the policy
   reads. */
bool egress_decide(const struct policy_facts *facts, const struct policy_object *object);
/* May the object leave through the exit that `facts` describe? The same `facts` can be used for a whole batch of objects.
   Statements between nodes are never allowed out. */
bool egress_allowed(struct engine *engine, const struct policy_facts *facts, const struct egress *leaving);
/* May the stored object leave through the output that `facts` describe? Checks like egress_allowed, but ignores the quarantine.
   Unless `rule` is null, *rule is set to the name of the rule that refuses the object, or to null. */
bool egress_policy(struct engine *engine, const struct policy_facts *facts, const struct egress *leaving, const char **rule);
/* Why the quarantine keeps the object from this exit; reason 0: it does not. Reads other pages. */
struct quarantine_verdict egress_held(struct engine *engine, enum policy_exit exit, const struct egress *leaving);

#endif
