/* preshared: a key that two agencies handed to each other by other means goes into what seals epochs between their nodes, beside X25519 and ML-KEM. Each
   node tells the other agency that it holds the key: only then is anything sealed to it with that key. PROTOCOL.md 5.17

   Meta: "secret/preshared/AGENCY" (16 bytes of its id), of a partner: its id 32, own node 16, the key in use 32 (zeros: none), former ones 32 each, the newest
   first: they open what was on its way. "secret/preshared-told/NODE", of a partner's node: its agency 32, proof 32. */
#ifndef NODE_PRESHARED_H
#define NODE_PRESHARED_H

#include "crypto/pair.h"
#include "gossip/preshared.h"
#include "node/engine/ownlog/statement.h"
#include "node/engine/runtime/state.h"

#define PRESHARED_MAX    256  /* partners with one */
#define PRESHARED_FORMER 3    /* keys that are kept besides */
#define PRESHARED_TOLD   4096 /* nodes that said something */

struct engine;

/* Bytes alone, as its row has them. */
struct preshared_key {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t told_as[NODE_ID_BYTES]; /* the own node that said so: a restored one has another id */
    uint8_t keys[1 + PRESHARED_FORMER][PRESHARED_BYTES];
};
/* What a partner's node said last. */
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

/* Into the secret of a reader whose node holds the same key. */
void preshared_mix(const struct engine *engine, struct epoch_reader *reader);
/* Count 1 and the keys for this author's agency, as FRAME_KEY_OPEN takes them. */
void preshared_give(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], struct buf *out);

/* The key in use with this agency; null: there is none. */
const uint8_t *preshared_with(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* An empty key takes the place of the one in use. ERR_NOT_FOUND: there was none either. ERR_FULL, ERR_MEMORY, and what statement_publish says. */
enum err preshared_set(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], struct bytes wanted) MUST_USE;
/* Null: the node said nothing. */
struct preshared_told *preshared_told_by(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* Does that node hold this key? */
bool preshared_same(const struct engine *engine, const struct preshared_told *told, const uint8_t key[static PRESHARED_BYTES]);

#endif
