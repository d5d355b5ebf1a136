/* pairs: the ML-KEM half of sealing. This node publishes the ML-KEM key of its newest prekey. It shares a secret with each reader
   whose key it knows, once per prekey, and finds the ciphertexts that other nodes made for it. A reader that publishes no key is
   sealed to with X25519 alone. PROTOCOL.md 5.15

   Meta keys:
     "kem/NODE": the newest key that a node published. Value: prekey id (4 bytes), key.
     "secret/pair/NODE": the secret shared with a reader. Value: prekey id (4 bytes), secret (32), this node's id (16).
     "pair/NODE/NUMBER": the ciphertext in an author's entry NUMBER. Value: arrival time (8 bytes), prekey id (4), ciphertext.
     "pair-asked/NODE/NUMBER": the key process is searching that entry for a ciphertext. */
#ifndef NODE_PAIRS_H
#define NODE_PAIRS_H

#include "gossip/core/audience.h"
#include "gossip/records/entry.h"
#include "node/engine/runtime/state.h"

#define PAIRS_MAX 2048 /* readers with a shared secret; further readers are sealed to with X25519 alone */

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
    bool asked; /* the key process was asked for this node's key */
    /* Ids of this node's prekeys: the one whose key was published; one from a released version, which has no key. */
    uint32_t told, without;
    uint64_t forget_ms;
};
MODULE_STATE(pairs);

enum err pairs_load(struct engine *engine) MUST_USE;
void pairs_free(struct engine *engine);

/* Publishes the key of this node's newest prekey if necessary, and deletes old ciphertexts. False: the key has to wait. */
bool pairs_look(struct engine *engine, uint64_t now_ms);
void pairs_key(struct engine *engine, uint32_t prekey_id, struct bytes body); /* the key process replied; empty: no key */

/* Sets the reader's pair secret to the secret that is shared with it. False: there is none, and the pair secret is zeros. */
bool pairs_fill(const struct engine *engine, struct epoch_reader *reader);
/* Has a reader announced an ML-KEM key for which no secret is shared yet? */
bool pairs_due(const struct engine *engine, const struct audience *audience);
/* Shares secrets with some of those readers. Their ciphertexts go into `body`, for an entry before the EPOCH entry. The secrets go
   into `kept`; pass it to pairs_keep when that entry is stored. */
enum err pairs_share(struct engine *engine, struct audience *audience, struct buf *body, struct buf *kept) MUST_USE;
void pairs_keep(const struct engine *engine, struct store_batch *batch, struct bytes kept);

/* Called when an entry of another node is stored. */
void pairs_entry(struct engine *engine, struct store_batch *batch, const struct entry *entry);
/* The key process found a ciphertext in the entry with this number; empty: none. */
void pairs_found(struct engine *engine, uint64_t seq, struct bytes body);
void pairs_key_restarted(struct engine *engine);
/* Appends a count (1 byte) and this author's ciphertexts, in the format of FRAME_KEY_OPEN. */
void pairs_give(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], struct buf *out);

/* Returns the number of readers with a shared secret for their current prekey. */
size_t pairs_count(const struct engine *engine);

#endif
