/* requests_reach: who has an object, or would get it (node/engine/serving/query/reach.c). Each is answered with a document.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(196, ASK_REACH)
/* The possible recipients: {agencies: [{agency, linked}...], groups: [{label, name}...]}. */
VERB(ASK_REACH, "partners", "reach partners", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS | BY_API, 0, reach_ask_partners)
/* Who would get an object with this label, type and marks: {agencies: [{agency, chosen, linked, may, reason, rule}...], hidden}.
   `hidden`: the admins of a hidden group pass it on to members that this node does not know. */
VERB(ASK_REACH, "planned", "reach planned", TABLE(ask_planned), BY_LOGIN | BY_ANALYSTS, NEEDS_TO_READ(SHARE), reach_ask_planned)
/* Who has the object `name` by the author `note` (empty: any). For a stored object: {agencies: [{agency, linked, may, passed_by,
   reason, received, rule, seen_ms, sent, sightings}...], author, group, label, marks, own}. `sent` is yes, no, waits, unknown,
   author or via (it passed the object on to this agency); `passed_by` names an agency that has the permission to pass it on to
   this one. For an object that this node recalled, also or only: {reason, recalled_ms, receipts: [{agency, erased_ms, state,
   through, withdrawn_ms}...], waiting}. */
VERB(ASK_REACH, "object", "reach object", TABLE(ask_noted), BY_LOGIN | BY_ANALYSTS | BY_API, SHOWS, reach_ask_object)
/* Dials all unlinked partners, so that the next "object" or "publication show" knows what they hold. Counts: the nodes that
   have not answered in time. Those rows have `arrival`: received, not yet, refuses us or unknown. */
VERB(ASK_REACH, "probe", "reach probe", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS, 0, reach_ask_probe)

#elif !defined NODE_REQUESTS_REACH_H
#define NODE_REQUESTS_REACH_H

#include "node/control/bodies.h"

/* `recipients` is a set expression (gossip/policy/setexpr.h); empty: nobody is chosen yet. `marks` are encoded. */
struct ask_planned {
    struct bytes recipients;
    enum tlp tlp;
    struct bytes type, marks;
};
SCHEMA_FOR(ask_planned);

#endif
