/* egress: decides whether a stored object may leave the engine through a given output (an "exit", such as TAXII or a blocklist).
   Every output that shows stored objects calls this module, which asks the policy. An object may not leave if it is past its
   retention, belongs to a group that is out of scope, or has an author that its group has excluded. Exports that block also omit
   everything that waits in the quarantine (node/engine/blocking/quarantine.h). */
#ifndef NODE_EGRESS_H
#define NODE_EGRESS_H

#include "gossip/records/item.h"
#include "gossip/records/marks.h"
#include "node/control/scope.h"
#include "node/engine/objects/object.h"
#include "node/engine/policy/facts.h"
#include "node/store/store.h"

struct egress {
    const struct page_head *head; /* header of the page that contains the object */
    const uint8_t *author;        /* agency id of the author, not always the publisher (node/engine/objects/object.h) */
    const struct item *item;
    const struct scope *scope;  /* the groups in scope; null: all groups */
    uint64_t cursor;            /* the item's position in the store */
    const struct permit *grant; /* the author's permission under which the object was passed on to this agency; null: none */
};
struct egress egress_of(const struct object_view *view, const struct scope *scope);

/* Calls policy_decide, but only once for a series of similar objects. */
bool egress_decide(const struct policy_facts *facts, const struct policy_object *object);
/* May the object leave through the output that `facts` describe? One `facts` serves a whole batch of objects. Control messages
   between nodes are never allowed out. */
bool egress_allowed(struct engine *engine, const struct policy_facts *facts, const struct egress *leaving);
/* Like egress_allowed, without the quarantine. Unless `rule` is null, *rule is the name of the rule that refuses, or null. */
bool egress_policy(struct engine *engine, const struct policy_facts *facts, const struct egress *leaving, const char **rule);

#endif
