/* sign_key: a signing key that is either a seed in memory, or a callback that signs elsewhere, such as in a hardware token. */
#ifndef CRYPTO_SIGN_KEY_H
#define CRYPTO_SIGN_KEY_H

#include "crypto/sign.h"

/* A callback that signs `string` with an external key, such as one in a hardware token. On failure it returns ERR_SIGNATURE, or the
   error that kept the external signer from signing. */
typedef enum err sign_elsewhere(void *holder, const uint8_t string[static SIGN_STRING_BYTES], uint8_t out[static SIGN_BYTES]);

/* A signing key: a seed, or an external signer. It does not own the memory that it points to. */
struct sign_key {
    uint8_t public_key[SIGN_PUBLIC_BYTES];
    const uint8_t *seed; /* the private key's seed; null: the callback `elsewhere` signs instead */
    sign_elsewhere *elsewhere;
    void *holder;
};

struct sign_key sign_key_of_seed(const uint8_t seed[static SIGN_SEED_BYTES]);

/* Signs the data described by `subject` with the key. This can fail if the key is external, such as in a hardware token. */
enum err sign_key_make(uint8_t out[static SIGN_BYTES], const struct sign_subject *subject, const struct sign_key *key);

#endif
