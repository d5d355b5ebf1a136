/* preshared: a key that two agencies exchanged out of band is mixed into the sealing of epochs between their nodes, in addition to
   X25519 and ML-KEM. Each node tells the other agency that it holds the key. Only then is the key used to seal to that node.
   The key with the node's own agency is the agency's secret (node/identity/agency_secret.h). PROTOCOL.md 5.17

   Meta keys:
     "secret/preshared/AGENCY" (16 bytes of a partner's id): the partner's id (32 bytes), this node's id (16), the key in use (32;
       zeros: none), former keys (32 each, the newest first). Former keys open epochs that were still in transit.
     "secret/preshared-told/NODE" (a partner's node): its agency (32 bytes), its proof (32). */
#ifndef NODE_PRESHARED_H
#define NODE_PRESHARED_H

#include "crypto/pair.h"
#include "gossip/statements/preshared.h"
#include "node/engine/ownlog/statement.h"
#include "node/engine/runtime/state.h"

#define PRESHARED_MAX    256  /* partners with a pre-shared key */
#define PRESHARED_FORMER 3    /* former keys that are kept */
#define PRESHARED_TOLD   4096 /* nodes whose announcement is kept */

struct engine;

/* Contains only bytes, so that it has the layout of its stored row. */
struct preshared_key {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t told_as[NODE_ID_BYTES]; /* this node's id when it announced the key; a restored node has another id */
    uint8_t keys[1 + PRESHARED_FORMER][PRESHARED_BYTES];
};
/* The last announcement of a partner's node. */
struct preshared_told {
    uint8_t node_id[NODE_ID_BYTES];
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t proof[HASH_BYTES];
};
struct preshared {
    struct preshared_key *keys; /* guarded */
    size_t count;
    struct preshared_told *told;
    size_t told_count;
    bool due;
};
MODULE_STATE(preshared);

enum err preshared_load(struct engine *engine) MUST_USE;
void preshared_free(struct engine *engine);
void preshared_work(struct engine *engine);
statement_handler preshared_take;

/* Does that node hold the key that is in use with its agency? True for this node itself. */
bool preshared_held(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                    const uint8_t node_id[static NODE_ID_BYTES]);
/* Mixes the pre-shared key into a reader's secret, if the reader's node holds the same key. */
void preshared_mix(const struct engine *engine, struct epoch_reader *reader);
/* Appends a count (1 byte) and the keys for this author's agency, in the format of FRAME_KEY_OPEN. */
void preshared_give(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], struct buf *out);

/* The key in use with this agency; null: there is none. */
const uint8_t *preshared_with(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Replaces the key in use; an empty `wanted` leaves none in use. ERR_NOT_FOUND: `wanted` is empty and the agency had no key.
   ERR_DENIED: the agency's secret cannot be removed. ERR_FULL, ERR_MEMORY, and the errors of statement_publish. */
enum err preshared_set(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], struct bytes wanted) MUST_USE;
/* Returns the node's last announcement; null: it sent none. */
struct preshared_told *preshared_told_by(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* Does that node hold this key? */
bool preshared_same(const struct engine *engine, const struct preshared_told *told, const uint8_t key[static PRESHARED_BYTES]);

#endif
