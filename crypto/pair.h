/* pair: the ML-KEM secret that an author shares with one reader, in addition to the X25519 key of an epoch's slot. It is made once
   for each prekey, and sent in an entry that hides its recipient. PROTOCOL.md 5.15 */
#ifndef CRYPTO_PAIR_H
#define CRYPTO_PAIR_H

#include "crypto/epoch.h"
#include "crypto/mlkem.h"

#define PAIR_TEXTS_MAX 36 /* the most ML-KEM ciphertexts in one log entry */
/* header size: one byte each for version, suite, count and a zero, then a 32-byte ephemeral X25519 key */
#define PAIR_HEAD_BYTES  36
#define PAIR_TEXT_BYTES  (8 + MLKEM_CIPHERTEXT_BYTES)
#define PRESHARED_BYTES  32
#define PAIR_GIVEN_BYTES (4 + MLKEM_CIPHERTEXT_BYTES) /* size of a stored ciphertext, preceded by the 4-byte id of its prekey */

struct pair {
    struct epoch_reader *reader; /* the recipient; pair_seal fills in its pair_secret */
    const uint8_t *kem_public;   /* the ML-KEM public key of the reader's prekey */
};

/* Appends the body of an entry for 1 to PAIR_TEXTS_MAX pairs. ERR_KEY: a reader's key is invalid, and nothing was appended. */
enum err pair_seal(struct buf *body, const struct epoch_author *author, const struct pair *pairs, size_t count,
                   struct random *random) MUST_USE;

/* Checks only the format of the body. */
enum err pair_check(struct bytes body) MUST_USE;
/* Returns the ciphertext for this prekey of the reader, or null. The body must have passed pair_check. */
const uint8_t *pair_find(struct bytes body, const struct epoch_author *author, const struct epoch_reader *reader,
                         const uint8_t prekey_secret[static PREKEY_SECRET_BYTES]);
/* Decapsulates a ciphertext into reader->pair_secret. */
void pair_open(struct epoch_reader *reader, const struct epoch_author *author,
               const uint8_t ciphertext[static MLKEM_CIPHERTEXT_BYTES], const uint8_t kem_seed[static MLKEM_SEED_BYTES]);
/* Sets reader->pair_secret for a node that seals to itself. The secret is derived from the prekey's ML-KEM seed and needs no
   ciphertext. */
void pair_own(struct epoch_reader *reader, const uint8_t kem_seed[static MLKEM_SEED_BYTES]);
/* If the two agencies also have a pre-shared key: replaces the pair's secret with one derived from both. PROTOCOL.md 5.17 */
void pair_mix(struct epoch_reader *reader, const uint8_t preshared[static PRESHARED_BYTES]);
/* Computes the proof by which a node shows the other agency, `to`, that it has the pre-shared key. */
void pair_proof(uint8_t out[static HASH_BYTES], const uint8_t preshared[static PRESHARED_BYTES],
                const uint8_t agency_id[static AGENCY_ID_BYTES], const uint8_t node_id[static NODE_ID_BYTES],
                const uint8_t to[static AGENCY_ID_BYTES]);

#endif
