/* pair: the secret that an author shares with one reader beside the X25519 key of an epoch's slot, by ML-KEM: made once for each
   prekey, and told in an entry that hides for whom it is. PROTOCOL.md 5.15 */
#ifndef CRYPTO_PAIR_H
#define CRYPTO_PAIR_H

#include "crypto/epoch.h"
#include "crypto/mlkem.h"

#define PAIR_TEXTS_MAX   36 /* of one entry */
#define PAIR_HEAD_BYTES  36 /* version 1, suite 1, count 1, zero 1, ephemeral X25519 key 32 */
#define PAIR_TEXT_BYTES  (8 + MLKEM_CIPHERTEXT_BYTES)
#define PRESHARED_BYTES  32
#define PAIR_GIVEN_BYTES (4 + MLKEM_CIPHERTEXT_BYTES) /* a ciphertext that was found, behind the id of its prekey */

struct pair {
    struct epoch_reader *reader; /* its pair_secret is filled in */
    const uint8_t *kem_public;   /* of the same prekey */
};

/* Appends the body of an entry for 1 to PAIR_TEXTS_MAX pairs. ERR_KEY: a reader's key is none, and nothing was appended. */
enum err pair_seal(struct buf *body, const struct epoch_author *author, const struct pair *pairs, size_t count,
                   struct random *random) MUST_USE;

/* The form alone. */
enum err pair_check(struct bytes body) MUST_USE;
/* The ciphertext for this prekey of the reader, in a body of good form; null: there is none. */
const uint8_t *pair_find(struct bytes body, const struct epoch_author *author, const struct epoch_reader *reader,
                         const uint8_t prekey_secret[static PREKEY_SECRET_BYTES]);
/* The secret of a ciphertext, into reader->pair_secret. */
void pair_open(struct epoch_reader *reader, const struct epoch_author *author,
               const uint8_t ciphertext[static MLKEM_CIPHERTEXT_BYTES], const uint8_t kem_seed[static MLKEM_SEED_BYTES]);
/* The secret of a node with itself, into reader->pair_secret. It is derived from the prekey's ML-KEM seed and needs no ciphertext. */
void pair_own(struct epoch_reader *reader, const uint8_t kem_seed[static MLKEM_SEED_BYTES]);
/* Where the two agencies hold a pre-shared key besides: the secret of both, in place of the pair's. PROTOCOL.md 5.17 */
void pair_mix(struct epoch_reader *reader, const uint8_t preshared[static PRESHARED_BYTES]);
/* By which a node of one agency shows another one, `to`, that it holds the key. */
void pair_proof(uint8_t out[static HASH_BYTES], const uint8_t preshared[static PRESHARED_BYTES],
                const uint8_t agency_id[static AGENCY_ID_BYTES], const uint8_t node_id[static NODE_ID_BYTES],
                const uint8_t to[static AGENCY_ID_BYTES]);

#endif
