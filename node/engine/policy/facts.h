/* facts: what this node knows, as the facts that policy_decide looks at. The one place where the engine's state (pinned
   names, the policy file, groups, agreements, permissions) turns into them; every exit fills its facts here. */
#ifndef NODE_FACTS_H
#define NODE_FACTS_H

#include "gossip/item.h"
#include "gossip/policy.h"
#include "node/engine/runtime/state.h"

struct engine;

/* Facts for one decision. The pointers in them are borrowed from the engine, until it changes or the next fill of the same facts. */
struct policy_facts {
    struct policy_reader reader;
    struct policy_context context;
    uint64_t serial; /* of this filling: what was decided by the same facts about the same kind of object holds */
};

/* Fills in all that is known of one reader. With an agency's id (exits POLICY_PUBLISH and POLICY_RESHARE): its name here, what the
   policy file declares about it, its place in groups, the agreements with it. Without (null; all other exits): the own agency's, whose
   users they serve. Recipients: one, named; the caller corrects that where it knows better. Of a foreign object its author's agreements
   follow by policy_context_author. */
void policy_context_fill(struct policy_facts *out, struct engine *engine, enum policy_exit exit, const uint8_t *agency_id);

/* Adds what is agreed with the author of a foreign object, and what that author permits: for POLICY_RESHARE. */
void policy_context_author(struct policy_facts *facts, struct engine *engine, const uint8_t author_id[static AGENCY_ID_BYTES]);

/* An item as policy_decide looks at it, with its marks read into `marks`, which must live as long. False: they cannot be read, and it goes
   nowhere. What its author is to this node (foreign, author_removed) is the caller's. */
bool policy_object_of(struct policy_object *out, struct marks *marks, const struct item *item) MUST_USE;
/* The permissions that this author gave to this agency for that reader, as facts of the policy: of one version, or (null) of all its
   objects. Views are borrowed until a record changes. Returns how many. */
size_t permission_facts(const struct engine *engine, struct policy_permission *out, size_t max, const uint8_t *leaf,
                        const uint8_t author[static AGENCY_ID_BYTES], const uint8_t reader[static AGENCY_ID_BYTES]);

/* A node told an ML-KEM key for this prekey of its. */
struct pair_key {
    uint8_t node_id[NODE_ID_BYTES];
    uint32_t prekey_id;
};
struct kem_keys {
    struct pair_key *list; /* what "kem/NODE" in the store says (ownlog/pairs.c) */
    size_t count, capacity;
};
MODULE_STATE(kem_keys);

#endif
