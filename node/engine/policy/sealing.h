/* sealing: how strong the slots of a new epoch would be, from the keys that nodes have announced, and what the policy file requires
   of them. Decisions use this forecast. ownlog/slots.h computes the strength of the slots that are written, and checks it again.
   PROTOCOL.md 5.18 */
#ifndef NODE_SEALING_H
#define NODE_SEALING_H

#include "crypto/agency.h"
#include "gossip/records/strength.h"
#include "node/engine/runtime/state.h"

#define SEALING_NAMES_BYTES 120

struct engine;
struct policy_settings;

/* A prekey for which its node announced an ML-KEM key. */
struct pair_key {
    uint8_t node_id[NODE_ID_BYTES];
    uint32_t prekey_id;
};
struct kem_keys {
    struct pair_key *list; /* loaded from "kem/NODE" in the store (ownlog/pairs.c) */
    size_t count, capacity;
};
MODULE_STATE(kem_keys);

bool sealing_kem_known(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint32_t prekey_id);
/* The strength of a slot for the node's current prekey. */
unsigned sealing_node(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                      const uint8_t node_id[static NODE_ID_BYTES]);
/* The strength of the weakest slot among the agency's nodes. */
unsigned sealing_agency(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Names the agency's nodes whose slots would lack something of `needed`: "node 1a2b3c4d, 5e6f7a8b of NAME". False: there are
   none. */
bool sealing_weak_nodes(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], unsigned needed,
                        char out[static SEALING_NAMES_BYTES]);

/* Does the policy file require a pre-shared key for this partner? For the own agency: for any partner. */
bool sealing_needs_key(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* True while a pre-shared key is required for the agency and an epoch for it would lack that key. */
bool sealing_awaits_key(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Does the policy file mention `pre_shared_key`? Earlier releases refuse such a file. */
bool sealing_policy_is_new(const struct policy_settings *settings);
/* The strength that every node of the agency is expected to reach: ML-KEM, and the pre-shared key once one of its nodes has proved
   it. The agency's own secret counts only if there is a key with some partner. */
unsigned sealing_expected(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
