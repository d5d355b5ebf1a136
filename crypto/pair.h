/* pair: the ML-KEM secret that an author shares with one reader, in addition to the X25519 key of an epoch's slot. It is made once
   for each prekey, and sent in an entry that hides its recipient. PROTOCOL.md 5.15 */
#ifndef CRYPTO_PAIR_H
#define CRYPTO_PAIR_H

#include "crypto/epoch.h"
#include "crypto/mlkem.h"

#define PAIR_TEXTS_MAX 36 /* the most ML-KEM ciphertexts in one log entry */
/* header size: one byte each for version, suite, count and a zero, then a 32-byte ephemeral X25519 key */
#define PAIR_HEAD_BYTES 36
#define PAIR_TEXT_BYTES (8 + MLKEM_CIPHERTEXT_BYTES)
#define PRESHARED_BYTES 32
/* size of a stored ML-KEM ciphertext, including the 4-byte id before it, which names the prekey that the ciphertext was made for */
#define PAIR_GIVEN_BYTES (4 + MLKEM_CIPHERTEXT_BYTES)

struct pair {
    /* the reader for which an ML-KEM ciphertext is made; pair_seal stores the shared secret in its pair_secret */
    struct epoch_reader *reader;
    const uint8_t *kem_public; /* the ML-KEM public key of the reader's prekey */
};

/* Makes an ML-KEM secret for each of 1 to PAIR_TEXTS_MAX readers, and appends the body of the log entry that carries their
   ciphertexts. ERR_KEY: a reader's key is invalid, and nothing was appended. */
enum err pair_seal(struct buf *body, const struct epoch_author *author, const struct pair *pairs, size_t count,
                   struct random *random);

/* Is a payload of this size ML-KEM ciphertexts? A sealed payload's size is a multiple of 32, and theirs never is. */
static inline bool pair_sized(size_t bytes) { return bytes > PAIR_HEAD_BYTES && (bytes - PAIR_HEAD_BYTES) % PAIR_TEXT_BYTES == 0; }
static_assert(PAIR_HEAD_BYTES % 8 != 0 && PAIR_TEXT_BYTES % 8 == 0, "ciphertexts and sealed payloads differ in size");

/* Checks the format of the body of a log entry with ML-KEM ciphertexts, without decrypting anything. */
enum err pair_check(struct bytes body);
/* Finds the ML-KEM ciphertext for this prekey of the reader in a log entry's body; null if there is none. The body must have passed
   pair_check. */
const uint8_t *pair_find(struct bytes body, const struct epoch_author *author, const struct epoch_reader *reader,
                         const uint8_t prekey_secret[static PREKEY_SECRET_BYTES]);
/* Decapsulates an ML-KEM ciphertext, and sets reader->pair_secret to the secret that the reader thereby shares with the author. */
void pair_open(struct epoch_reader *reader, const struct epoch_author *author,
               const uint8_t ciphertext[static MLKEM_CIPHERTEXT_BYTES], const uint8_t kem_seed[static MLKEM_SEED_BYTES]);
/* Sets reader->pair_secret for a node that seals to itself. The secret is derived from the prekey's ML-KEM seed and needs no
   ciphertext. */
void pair_own(struct epoch_reader *reader, const uint8_t kem_seed[static MLKEM_SEED_BYTES]);
/* For two agencies that also have a pre-shared key: replaces reader->pair_secret, the ML-KEM secret of author and reader, with a
   secret derived from it and the pre-shared key. PROTOCOL.md 5.17 */
void pair_mix(struct epoch_reader *reader, const uint8_t preshared[static PRESHARED_BYTES]);
/* Computes the proof by which a node shows the other agency, `to`, that it has the pre-shared key. */
void pair_proof(uint8_t out[static HASH_BYTES], const uint8_t preshared[static PRESHARED_BYTES],
                const uint8_t agency_id[static AGENCY_ID_BYTES], const uint8_t node_id[static NODE_ID_BYTES],
                const uint8_t to[static AGENCY_ID_BYTES]);

#endif
