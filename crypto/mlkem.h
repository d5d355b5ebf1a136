/* mlkem: ML-KEM-1024 (FIPS 203), the post-quantum half of the key exchange between author and reader. PROTOCOL.md 5.15

   The build uses OpenSSL's libcrypto where it finds version 3.5 or later (mlkem_libcrypto.c). Debian 12 has no library with ML-KEM.
   For such systems mlkem.c implements this one parameter set, in the standard's own steps and without a branch or an index that
   depends on a secret. tests/unit/crypto/test_mlkem runs the published vectors against whichever is built. */
#ifndef CRYPTO_MLKEM_H
#define CRYPTO_MLKEM_H

#include "crypto/bytes.h"

#define MLKEM_SEED_BYTES       64 /* the seeds d and z of FIPS 203, from which the whole key pair can be derived */
#define MLKEM_PUBLIC_BYTES     1568
#define MLKEM_CIPHERTEXT_BYTES 1568
#define MLKEM_SHARED_BYTES     32
#define MLKEM_SECRET_BYTES     3168 /* a decapsulation key in the standard's encoding */

/* Returns the name of the ML-KEM implementation in use, for display. */
const char *mlkem_implementation(void);
/* False if OpenSSL's configuration does not offer ML-KEM; the functions that make or use ML-KEM keys must then not be called. */
bool mlkem_available(void);

void mlkem_public_of_seed(uint8_t out[static MLKEM_PUBLIC_BYTES], const uint8_t seed[static MLKEM_SEED_BYTES]);

/* Encapsulates: makes a shared secret and its ciphertext for a public key. `random` is 32 fresh random bytes. ERR_KEY: a
   coefficient of the key is out of range (FIPS 203, 7.2). */
enum err mlkem_seal(uint8_t ciphertext[static MLKEM_CIPHERTEXT_BYTES], uint8_t shared[static MLKEM_SHARED_BYTES],
                    const uint8_t public_key[static MLKEM_PUBLIC_BYTES], const uint8_t random[static 32]);

/* Decapsulates, and never fails: a ciphertext that was altered or made for another key yields a secret that nobody else has
   (implicit rejection). */
void mlkem_open(uint8_t shared[static MLKEM_SHARED_BYTES], const uint8_t ciphertext[static MLKEM_CIPHERTEXT_BYTES],
                const uint8_t seed[static MLKEM_SEED_BYTES]);

/* Expands a seed to the decapsulation key in the form that other programs store. */
void mlkem_secret_of_seed(uint8_t out[static MLKEM_SECRET_BYTES], const uint8_t seed[static MLKEM_SEED_BYTES]);

#endif
