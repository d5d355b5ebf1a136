/* why: whether a stored object may go to an agency, and whether it was sent there. */
#ifndef NODE_QUERY_WHY_H
#define NODE_QUERY_WHY_H

#include "gossip/policy/policy.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/sharing/passing/reshare.h"

/* One object, about which several agencies can be asked. */
struct why {
    struct sharing sharing;
    bool foreign;
    enum err err; /* not OK: it can go to nobody */
};
#define WHY_AUTHOR ((const struct verdict){.allow = true, .rule = "author", .reason = "it wrote the object"})

void why_begin(struct why *why, struct engine *engine, const struct object_view *view); /* views end */
/* The policy's decision on publishing the object to this agency or, if it is another agency's, what `comity share` would do. Valid
   until the next call. Views end. */
const struct verdict *why_decide(struct why *why, struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
void why_end(struct why *why);

/* Whether one of this agency's objects was sent to a given agency, and with which kinds of keys. */
struct sent {
    const char *fetched; /* by a guest to which it was addressed: "yes", "no" or "unknown"; otherwise null */
    const char *state;   /* was the object sent to the agency? "yes", "no", "waits", or "" if this node cannot tell */
    /* the kinds of keys that the object was sealed with, as text; null: report those that a new epoch would use */
    const char *sealed_with;
    uint64_t block; /* the first block of this node's log that carries it to the agency; 0: none */
    char ask[9];    /* if this node cannot tell: the first digits of the node that can */
    /* it was sent there only under other labels than it has now: the strictest of them */
    enum tlp other_label;
};
/* Tells whether the object was sent to this agency. Reads other pages, which invalidates `view`; so `id` must not point into it. */
struct sent why_sent(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], struct bytes id,
                     const struct object_view *view);
/* Has the agency confirmed what was sent, or the guest fetched it? */
bool why_received(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], const struct sent *sent);

#endif
