/* pairs: the ML-KEM half of sealing: this node tells the key of its newest prekey, shares a secret with each reader whose key it knows, once for each
   prekey, and finds the ciphertexts that others made for it. Beside X25519 alone there is nothing to do: who tells no key is sealed to as before.
   PROTOCOL.md 5.15

   Meta: "kem/NODE", the newest key that a node told: prekey id 4, key. "secret/pair/NODE", of a reader: prekey id 4, secret 32, own node 16. "pair/NODE/NUMBER", of an
   author: time of arrival 8, prekey id 4, ciphertext; NUMBER is that of its entry. "pair-asked/NODE/NUMBER": the key process is looking for one. */
#ifndef NODE_PAIRS_H
#define NODE_PAIRS_H

#include "gossip/audience.h"
#include "gossip/entry.h"
#include "node/engine/runtime/state.h"

#define PAIRS_MAX 2048 /* readers with whom a secret is shared; of more, the rest is sealed to with X25519 alone */

struct engine;
struct store_batch;

struct pair_row {
    uint8_t node_id[NODE_ID_BYTES];
    uint32_t prekey_id;
    uint8_t secret[32];
};
struct pairs {
    struct pair_row *rows; /* guarded */
    size_t count;
    bool asked;             /* the key process, for the own key */
    uint32_t told, without; /* the own prekey whose key was told; one that has none: a released version made it */
    uint64_t forget_ms;
};
MODULE_STATE(pairs);

enum err pairs_load(struct engine *engine) MUST_USE;
void pairs_free(struct engine *engine);

/* The key of the own newest prekey is told, if it was not; old ciphertexts go. False: it has to wait. */
bool pairs_look(struct engine *engine, uint64_t now_ms);
void pairs_key(struct engine *engine, uint32_t prekey_id, struct bytes body); /* the key process gave it; empty: there is none */

/* Gives each reader of an audience the secret that is shared with it. What is new goes into `body`, of an entry in front of the epoch's, and into `kept`, for
   pairs_keep when that entry is stored. */
enum err pairs_share(struct engine *engine, struct audience *audience, struct buf *body, struct buf *kept) MUST_USE;
void pairs_keep(const struct engine *engine, struct store_batch *batch, struct bytes kept);

/* An entry of another node that is being stored. */
void pairs_entry(struct engine *engine, struct store_batch *batch, const struct entry *entry);
/* The key process found a ciphertext in the entry with this number; empty: none. */
void pairs_found(struct engine *engine, uint64_t seq, struct bytes body);
void pairs_key_restarted(struct engine *engine);
/* Count 1 and ciphertexts of this author, as FRAME_KEY_OPEN takes them. */
void pairs_give(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], struct buf *out);

/* With how many readers is a secret shared, for the prekeys that they are sealed to now? */
size_t pairs_count(const struct engine *engine);

#endif
