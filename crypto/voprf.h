/* voprf: the verifiable oblivious pseudorandom function of RFC 9497 (mode 1, suite ristretto255-SHA512). A client learns the
   function's output for its own input. The server, which has the key, learns neither, and proves that it used the key that it has
   published.

       client: voprf_blind  ->  server: voprf_answer  ->  client: voprf_verify, voprf_finalize   ==   server: voprf_evaluate

   Lists of points are concatenated. Callers supply the random scalars, so that the RFC's vectors can be replayed. */
#ifndef CRYPTO_VOPRF_H
#define CRYPTO_VOPRF_H

#include "crypto/bytes.h"
#include "crypto/random.h"

#define VOPRF_POINT_BYTES     32
#define VOPRF_SCALAR_BYTES    32
#define VOPRF_SEED_BYTES      32
#define VOPRF_PROOF_BYTES     64
#define VOPRF_OUTPUT_BYTES    64
#define VOPRF_INPUT_BYTES_MAX 65535

struct voprf_key {
    uint8_t secret[VOPRF_SCALAR_BYTES];
    uint8_t public_key[VOPRF_POINT_BYTES];
};

/* DeriveKeyPair. ERR_RANGE: `info` is too long. */
enum err voprf_key_derive(struct voprf_key *out, const uint8_t seed[static VOPRF_SEED_BYTES], struct bytes info);
/* A uniformly random scalar other than zero: a blinding factor, or the nonce of one proof. */
void voprf_scalar_random(uint8_t out[static VOPRF_SCALAR_BYTES], struct random *random);
/* Is this a list of one or more canonical points, none of which is the identity? */
bool voprf_points_valid(struct bytes points);

/* Blind. ERR_RANGE: the input is too long. ERR_KEY: the blinding factor is zero. */
enum err voprf_blind(uint8_t out[static VOPRF_POINT_BYTES], struct bytes input, const uint8_t blind[static VOPRF_SCALAR_BYTES]);
/* BlindEvaluate for a batch, with one proof. `evaluated` has the size of `blinded`. Two proofs with the same nonce reveal the key.
   ERR_KEY: a point is not valid. */
enum err voprf_answer(uint8_t *evaluated, uint8_t proof[static VOPRF_PROOF_BYTES], const struct voprf_key *key,
                      struct bytes blinded, const uint8_t nonce[static VOPRF_SCALAR_BYTES]);
/* VerifyProof: OK if every blinded point was multiplied by the secret of `public_key`. ERR_KEY: a point is not valid, or the lists
   differ in size. ERR_SIGNATURE. */
enum err voprf_verify(const uint8_t public_key[static VOPRF_POINT_BYTES], struct bytes blinded, struct bytes evaluated,
                      const uint8_t proof[static VOPRF_PROOF_BYTES]);
/* Finalize, for one point of a batch that voprf_verify has accepted. ERR_RANGE, ERR_KEY. */
enum err voprf_finalize(uint8_t out[static VOPRF_OUTPUT_BYTES], struct bytes input, const uint8_t blind[static VOPRF_SCALAR_BYTES],
                        const uint8_t evaluated[static VOPRF_POINT_BYTES]);
/* Evaluate: the same output, computed by the owner of the key. ERR_RANGE, ERR_KEY. */
enum err voprf_evaluate(uint8_t out[static VOPRF_OUTPUT_BYTES], const struct voprf_key *key, struct bytes input);

#endif
