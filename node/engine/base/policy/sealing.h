/* sealing: predicts which kinds of keys (X25519, ML-KEM, pre-shared) would protect a new epoch for each recipient node, from the
   keys that nodes have published, and tells which kinds the policy file requires. Policy decisions use this prediction.
   ownlog/slots.h checks the keys that are actually used again. PROTOCOL.md 5.18 */
#ifndef NODE_SEALING_H
#define NODE_SEALING_H

#include "crypto/agency.h"
#include "crypto/prekey.h"
#include "gossip/records/strength.h"
#include "node/engine/base/runtime/state.h"

#define SEALING_NAMES_BYTES 120
/* Names of the policy rules whose refusal is temporary: it lasts only until a recipient has the required key. */
#define SEALING_RULE_ML_KEM    "keys.ml-kem"
#define SEALING_RULE_PRESHARED "keys.pre-shared"

struct engine;

/* Identifies a node's short-lived key (prekey) for which that node has also published an ML-KEM key. */
struct pair_key {
    uint8_t node_id[NODE_ID_BYTES];
    uint32_t prekey_id;
    bool replaced; /* the node has published a newer prekey; prekey_public is then the X25519 key of `prekey_id` */
    uint8_t prekey_public[PREKEY_PUBLIC_BYTES];
};
struct kem_keys {
    struct pair_key *list; /* the known ML-KEM keys, loaded from "kem/NODE" in the store (ownlog/pairs.c) */
    size_t count, capacity;
};
MODULE_STATE(kem_keys);

bool sealing_kem_known(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint32_t prekey_id);
/* Returns the kinds of keys (STRENGTH_ bits) that would protect data encrypted for this node now. */
unsigned sealing_node(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                      const uint8_t node_id[static NODE_ID_BYTES]);
/* Returns the kinds of keys (STRENGTH_ bits) that would protect data encrypted for the agency's least protected node. */
unsigned sealing_agency(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Names the agency's nodes that lack one of the kinds of keys in `needed`: "node 1a2b3c4d, 5e6f7a8b of NAME". False: there are
   none. */
bool sealing_weak_nodes(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], unsigned needed,
                        char out[static SEALING_NAMES_BYTES]);

/* Does the policy file require a pre-shared key for this partner? Given this node's own agency: does it require one for any
   partner? */
bool sealing_needs_key(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* True while the policy requires a pre-shared key for the agency, and an epoch sealed to that agency now would not be protected by
   such a key. */
bool sealing_awaits_key(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* True while the policy file requires ML-KEM for this partner, or for one of these labels (bits of enum tlp), and a node of the
   partner has no ML-KEM key. */
bool sealing_awaits_kem(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], unsigned labels);
/* Returns the kinds of keys (STRENGTH_ bits) that every node of the given agency is expected to use: always ML-KEM, and also a
   pre-shared key once one of that agency's nodes has proved that it holds the key. The secret that this agency's own nodes share
   counts as such a key only if this agency has a pre-shared key with some partner. */
unsigned sealing_expected(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
