/* pairs: the ML-KEM half of sealing. This node publishes the ML-KEM key of its newest prekey (short-lived encryption key). It
   shares a secret with each reader whose key it knows, once per prekey, and finds the ciphertexts that other nodes made for it. A
   reader that publishes no key is sealed to with X25519 alone. PROTOCOL.md 5.15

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

#define PAIRS_MAX 2048 /* most recipient nodes with an ML-KEM shared secret; for further ones we encrypt with X25519 alone */

struct engine;
struct store_batch;

struct pair_row {
    uint8_t node_id[NODE_ID_BYTES];
    uint32_t prekey_id;
    uint8_t secret[32];
};
struct pairs {
    struct pair_row *rows; /* the ML-KEM secrets that this node shares with recipient nodes, in guarded memory */
    size_t count;
    bool asked; /* the key process was asked for this node's ML-KEM public key */
    /* Ids of two of this node's prekeys. `told`: the prekey whose ML-KEM key was published last. `without`: a prekey that the first
       release made, and that therefore has no ML-KEM key. */
    uint32_t told, without;
    uint64_t forget_ms;
};
MODULE_STATE(pairs);

enum err pairs_load(struct engine *engine) MUST_USE;
void pairs_free(struct engine *engine);

/* Publishes this node's newest ML-KEM public key if necessary, and deletes old ML-KEM ciphertexts. False: the key cannot be
   published yet. */
bool pairs_look(struct engine *engine, uint64_t now_ms);
/* Receives this node's ML-KEM public key from the key process; an empty `body` means that there is none. */
void pairs_key(struct engine *engine, uint32_t prekey_id, struct bytes body);

/* Sets reader->pair_secret to the ML-KEM secret shared with that node. False: there is none, and the field is zeroed. */
bool pairs_fill(const struct engine *engine, struct epoch_reader *reader);
/* Has any recipient node published an ML-KEM key for which we have not yet made a shared secret? */
bool pairs_due(const struct engine *engine, const struct audience *audience);
/* Makes an ML-KEM shared secret for some of the recipient nodes with which this node shares none yet. `body` receives the
   ciphertexts, as the body of a log entry that must precede the EPOCH entry. `kept` receives the secrets; pass it to pairs_keep
   when the entry with the ciphertexts is stored. */
enum err pairs_share(struct engine *engine, struct audience *audience, struct buf *body, struct buf *kept) MUST_USE;
void pairs_keep(const struct engine *engine, struct store_batch *batch, struct bytes kept);

/* Called when a log entry of another node is stored: picks up the ML-KEM key or ciphertexts that it may carry. */
void pairs_entry(struct engine *engine, struct store_batch *batch, const struct entry *entry);
/* Receives the ML-KEM ciphertext for this node that the key process found in log entry `seq`; an empty `body` means none. */
void pairs_found(struct engine *engine, uint64_t seq, struct bytes body);
void pairs_key_restarted(struct engine *engine);
/* Appends a count (1 byte) and the ML-KEM ciphertexts that node `node_id` made for this node, in the format of FRAME_KEY_OPEN. */
void pairs_give(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], struct buf *out);

/* Returns the number of nodes with which we share an ML-KEM secret for their current key. */
size_t pairs_count(const struct engine *engine);

#endif
