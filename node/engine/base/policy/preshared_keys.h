/* preshared_keys: the pre-shared keys of this node, and which other nodes have proved that they hold them. ownlog/preshared.h
   stores and changes both. PROTOCOL.md 5.17 */
#ifndef NODE_PRESHARED_KEYS_H
#define NODE_PRESHARED_KEYS_H

#include "crypto/pair.h"
#include "node/engine/base/runtime/state.h"

#define PRESHARED_MAX    256  /* most partners with a pre-shared key */
#define PRESHARED_FORMER 3    /* replaced keys that are kept per partner, to decrypt data still in transit */
#define PRESHARED_TOLD   4096 /* most nodes for which we keep a proof that they hold a pre-shared key */

struct engine;

/* The keys pre-shared with one agency. Contains only byte arrays, so that it has the layout of its stored row. */
struct preshared_key {
    uint8_t agency_id[AGENCY_ID_BYTES];
    /* the id that this node had when it told the agency that it holds the pre-shared key; a restored node has another id, and so
       tells the agency again */
    uint8_t told_as[NODE_ID_BYTES];
    uint8_t keys[1 + PRESHARED_FORMER][PRESHARED_BYTES];
};
/* Another node's latest proof that it holds a pre-shared key. */
struct preshared_told {
    uint8_t node_id[NODE_ID_BYTES];
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t proof[HASH_BYTES];
};
struct preshared {
    struct preshared_key *keys; /* the pre-shared keys of each agency, in guarded memory */
    size_t count;
    struct preshared_told *told;
    size_t told_count;
    bool due;
};
MODULE_STATE(preshared);

/* Returns the keys pre-shared with this agency, former ones included; null: it never had one. */
struct preshared_key *preshared_find(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Returns the current key pre-shared with this agency; null: there is none. */
const uint8_t *preshared_with(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Returns the node's latest proof that it holds a pre-shared key; null: it sent none. */
struct preshared_told *preshared_told_by(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* Does the proof in `told` show that its node holds this pre-shared key? */
bool preshared_same(const struct engine *engine, const struct preshared_told *told, const uint8_t key[static PRESHARED_BYTES]);
/* Does that node hold the key that is currently pre-shared with its agency? True for this node itself. */
bool preshared_held(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                    const uint8_t node_id[static NODE_ID_BYTES]);

#endif
