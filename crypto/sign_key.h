/* sign_key: a signing key wherever it lives: its seed is here, or a function has the string signed elsewhere, as in a hardware
   token. */
#ifndef CRYPTO_SIGN_KEY_H
#define CRYPTO_SIGN_KEY_H

#include "crypto/sign.h"

/* ERR_SIGNATURE, or what kept the other place from signing. */
typedef enum err sign_elsewhere(void *holder, const uint8_t string[static SIGN_STRING_BYTES], uint8_t out[static SIGN_BYTES]);

/* Borrows what it points at. */
struct sign_key {
    uint8_t public_key[SIGN_PUBLIC_BYTES];
    const uint8_t *seed; /* null: `elsewhere` signs */
    sign_elsewhere *elsewhere;
    void *holder;
};

struct sign_key sign_key_of_seed(const uint8_t seed[static SIGN_SEED_BYTES]);

/* A key that lives elsewhere may fail to sign. */
enum err sign_key_make(uint8_t out[static SIGN_BYTES], const struct sign_subject *subject, const struct sign_key *key) MUST_USE;

#endif
