/* pairs: the author's side of sealing with ML-KEM. This node publishes the ML-KEM key of its newest prekey (short-lived encryption
   key). It shares a secret with each reader whose key it knows, once per prekey. A reader that publishes no key is sealed to with
   X25519 alone. pair_texts.h has the reader's side. PROTOCOL.md 5.15

   Meta keys:
     "kem/NODE": the newest key that a node published. Value: prekey id (4 bytes), key.
     "secret/pair/NODE": the secret shared with a reader. Value: prekey id (4 bytes), secret (32), this node's id (16), and, if
     its ciphertext is in a payload, a byte 1. */
#ifndef NODE_PAIRS_H
#define NODE_PAIRS_H

#include "gossip/core/audience.h"
#include "gossip/records/entry.h"
#include "gossip/records/limits.h"
#include "node/engine/base/runtime/state.h"

#define PAIRS_MAX LIMIT_LOGS /* most recipient nodes with an ML-KEM shared secret: all that can be pinned */

/* How long a payload with ML-KEM ciphertexts is kept: as long as blocks are, so that a reader that catches up with blocks from
   relays gets their ciphertexts there too. No prekey is sealed to for that long, so no new epoch depends on an expired payload. */
#define PAIRS_PAYLOAD_KEPT_MS PREKEY_KEEP_MS

/* Where ML-KEM ciphertexts travel: in a KEM_TEXTS entry, which every node keeps for ever, or in a payload that expires. */
enum pairs_form { PAIRS_IN_ENTRY, PAIRS_IN_PAYLOAD };

struct engine;
struct store_batch;

struct pair_row {
    uint8_t node_id[NODE_ID_BYTES];
    uint32_t prekey_id;
    uint8_t secret[32];
    bool expires; /* the secret's ML-KEM ciphertext was sent in a payload, which expires, and not in a log entry */
};
struct pairs {
    struct pair_row *rows; /* the ML-KEM secrets that this node shares with recipient nodes, in guarded memory */
    size_t count;
    bool asked; /* the key process was asked for this node's ML-KEM public key */
    /* Ids of two of this node's prekeys. `told`: the prekey whose ML-KEM key was published last. `without`: a prekey that the first
       release made, and that therefore has no ML-KEM key. */
    uint32_t told, without;
};
MODULE_STATE(pairs);

enum err pairs_load(struct engine *engine);
void pairs_free(struct engine *engine);

/* Publishes this node's newest ML-KEM public key if necessary. False: the key cannot be published yet. */
bool pairs_look(struct engine *engine);
/* Receives this node's ML-KEM public key from the key process; an empty `body` means that there is none. */
void pairs_key(struct engine *engine, uint32_t prekey_id, struct bytes body);

/* A prekey's ML-KEM key follows it in a later entry. Until that has arrived, pairs_prekey_before gives the reader its previous
   prekey, so that no epoch falls back to X25519. For this, call pairs_prekey_entry for each PREKEY entry that is being stored. */
void pairs_prekey_entry(struct engine *engine, const struct entry *entry);
void pairs_prekey_before(struct engine *engine, struct epoch_reader *reader);

/* Sets reader->pair_secret to the ML-KEM secret shared with that node. False: there is none, and the field is zeroed. */
bool pairs_fill(const struct engine *engine, struct epoch_reader *reader);
/* Does any recipient node with an ML-KEM key need a new shared secret? With PAIRS_IN_ENTRY, a secret whose ciphertext travelled in
   a payload does not count as shared. */
bool pairs_due(const struct engine *engine, const struct audience *audience, enum pairs_form preferred);
/* New ML-KEM secrets. Zero-initialise. */
struct shared_pairs {
    struct buf texts; /* their ciphertexts, as a KEM_TEXTS body, which must precede the EPOCH entry; empty: none was due */
    enum pairs_form form;
    struct buf secrets; /* the new secrets, to be saved with pairs_keep once the log entry with their ciphertexts is stored */
};
/* Makes secrets for some of the recipient nodes that need one, all of the same form. Basic nodes get PAIRS_IN_ENTRY,
   whatever is preferred. */
enum err pairs_share(struct engine *engine, struct audience *audience, enum pairs_form preferred, struct shared_pairs *out);
void pairs_keep(const struct engine *engine, struct store_batch *batch, struct bytes kept);

/* Called when a KEM_KEY entry is stored: keeps the node's ML-KEM public key. */
void pairs_key_entry(struct engine *engine, struct store_batch *batch, const struct entry *entry);
bool pairs_key_heard(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]); /* for any of its prekeys */
void pairs_key_restarted(struct engine *engine);

/* Returns the number of nodes with which we share an ML-KEM secret for their current key. */
size_t pairs_count(const struct engine *engine);

#endif
