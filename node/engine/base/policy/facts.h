/* facts: one object must be judged alike on every way out of the node. So a pure function decides (gossip/policy/policy.h), and
   this folder keeps what it needs. Say a user at A1 publishes a TLP:AMBER report for B: the facts are that B is pinned, its
   standing, its groups and its agreements with A.

   This file: converts this node's state (pinned names, the policy file, groups, agreements, permissions) into the facts that
   policy_decide uses. This is the only place that does so; every output channel (exit) fills its facts here. */
#ifndef NODE_FACTS_H
#define NODE_FACTS_H

#include "gossip/records/item.h"
#include "gossip/policy/policy.h"
#include "node/engine/base/policy/sealing.h"

struct engine;

/* The inputs of one policy decision. Their pointers are borrowed from the engine, until the engine changes or the facts are filled
   again. */
struct policy_facts {
    struct policy_reader reader;
    struct policy_context context;
    char keyless[SEALING_NAMES_BYTES]; /* storage for reader.keyless: names of nodes that lack a required key */
    /* a number that changes each time this struct of inputs to the policy is filled; a cached policy decision can be reused while
       this number and the kind of object stay the same */
    uint64_t serial;
};

/* Gathers the policy's inputs about one reader for the output channel `exit`. With an agency's id (exits POLICY_PUBLISH and
   POLICY_RESHARE), these are the agency's local name, its declarations in the policy file, its status in groups, and the agreements
   with it. With null (all other exits), they are the facts of this agency, whose users those exits serve. The facts assume a single
   recipient that the publisher named; the caller corrects that if needed. For another agency's object, policy_context_author adds
   the agreements with its author. */
void policy_context_fill(struct policy_facts *out, struct engine *engine, enum policy_exit exit, const uint8_t *agency_id);

/* Gathers the inputs for a guest that reads what was addressed to it. They leave out its suspension, while which its key is
   refused, a policy file that is not in force yet, and the kinds of data that its scope withholds anyway. */
void policy_context_guest(struct policy_facts *out, struct engine *engine, enum policy_exit exit,
                          const uint8_t guest[static AGENCY_ID_BYTES]);

/* Gathers the inputs for deciding about hits (policy_object.hit) at a partner. They leave out what may change while a list stays
   as it is, and is checked for each answer instead: the partner's keys, its suspension, and whether an agreement has begun. */
void policy_context_hits(struct policy_facts *out, struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

/* Adds the agreements with the author of a foreign object. */
void policy_context_author(struct policy_facts *facts, struct engine *engine, const uint8_t author_id[static AGENCY_ID_BYTES]);

/* At the author of `item`: could `grantee` pass it on to `reader` with a permission? The grantee's own policy may still refuse. */
void policy_grantee_decide(struct verdict *out, struct engine *engine, const struct item *item,
                           const uint8_t grantee[static AGENCY_ID_BYTES], const uint8_t reader[static AGENCY_ID_BYTES]);

/* Converts an item for policy_decide. Its marks are decoded into `marks`, which must live as long as `out`. False: the marks cannot
   be read, and the item must not be sent anywhere. The caller sets the fields about the author (foreign, author_removed). */
bool policy_object_of(struct policy_object *out, struct marks *marks, const struct item *item) MUST_USE;
/* Lists the permissions that `author` gave this agency to forward objects to `reader`: for the version with hash `leaf`, or (null)
   for all the author's objects. The results point into stored records, and are valid until one changes. Returns the count. */
size_t permission_facts(const struct engine *engine, struct policy_permission *out, size_t max, const uint8_t *leaf,
                        const uint8_t author[static AGENCY_ID_BYTES], const uint8_t reader[static AGENCY_ID_BYTES]);

#endif
