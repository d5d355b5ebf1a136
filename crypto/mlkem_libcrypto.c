/* Implements mlkem.h with OpenSSL's libcrypto, 3.5 or later. The Makefile builds this file in place of mlkem.c where it finds that
   library. */
#include "crypto/mlkem.h"

#ifdef MLKEM_LIBCRYPTO

#include <assert.h>
#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <sodium.h>
#include <string.h>

#define ALGORITHM "ML-KEM-1024"

const char *mlkem_implementation(void) { return OpenSSL_version(OPENSSL_VERSION); }

/* Makes a key from a seed or from a public key. Null: the library refused it. */
static EVP_PKEY *key_import(const char *name, const uint8_t *data, size_t size, int selection) {
    uint8_t copy[MLKEM_PUBLIC_BYTES]; /* a writable copy, because OpenSSL's parameters are not const */
    EVP_PKEY *key = NULL;
    memcpy(copy, data, size);
    OSSL_PARAM params[] = {OSSL_PARAM_construct_octet_string(name, copy, size), OSSL_PARAM_construct_end()};
    EVP_PKEY_CTX *context = EVP_PKEY_CTX_new_from_name(NULL, ALGORITHM, NULL);
    if (!context || EVP_PKEY_fromdata_init(context) != 1 || EVP_PKEY_fromdata(context, &key, selection, params) != 1)
        ERR_clear_error();
    EVP_PKEY_CTX_free(context);
    sodium_memzero(copy, size);
    return key;
}

/* Derives a key from a seed. Every seed is valid, so OpenSSL fails only when out of memory; that is fatal, because no other result
   would be safe. */
static EVP_PKEY *key_of_seed(const uint8_t *seed) {
    EVP_PKEY *key = key_import(OSSL_PKEY_PARAM_ML_KEM_SEED, seed, MLKEM_SEED_BYTES, EVP_PKEY_KEYPAIR);
    assert(key);
    return key;
}

static void part_of_seed(uint8_t *out, size_t size, const char *name, const uint8_t *seed) {
    EVP_PKEY *key = key_of_seed(seed);
    size_t written = 0;
    const bool done = EVP_PKEY_get_octet_string_param(key, name, out, size, &written) == 1 && written == size;
    EVP_PKEY_free(key);
    assert(done);
}

bool mlkem_available(void) {
    EVP_KEM *kem = EVP_KEM_fetch(NULL, ALGORITHM, NULL);
    const bool found = kem != NULL;
    EVP_KEM_free(kem);
    return found;
}

void mlkem_public_of_seed(uint8_t out[static MLKEM_PUBLIC_BYTES], const uint8_t seed[static MLKEM_SEED_BYTES]) {
    part_of_seed(out, MLKEM_PUBLIC_BYTES, OSSL_PKEY_PARAM_PUB_KEY, seed);
}

void mlkem_secret_of_seed(uint8_t out[static MLKEM_SECRET_BYTES], const uint8_t seed[static MLKEM_SEED_BYTES]) {
    part_of_seed(out, MLKEM_SECRET_BYTES, OSSL_PKEY_PARAM_PRIV_KEY, seed);
}

enum err mlkem_seal(uint8_t ciphertext[static MLKEM_CIPHERTEXT_BYTES], uint8_t shared[static MLKEM_SHARED_BYTES],
                    const uint8_t public_key[static MLKEM_PUBLIC_BYTES], const uint8_t random[static 32]) {
    uint8_t message[32];
    size_t ciphertext_size = MLKEM_CIPHERTEXT_BYTES;
    size_t shared_size = MLKEM_SHARED_BYTES;
    EVP_PKEY *key = key_import(OSSL_PKEY_PARAM_PUB_KEY, public_key, MLKEM_PUBLIC_BYTES, EVP_PKEY_PUBLIC_KEY);
    if (!key) return ERR_KEY;
    memcpy(message, random, sizeof message);
    const OSSL_PARAM params[] = {OSSL_PARAM_construct_octet_string(OSSL_KEM_PARAM_IKME, message, sizeof message),
                                 OSSL_PARAM_construct_end()};
    EVP_PKEY_CTX *context = EVP_PKEY_CTX_new_from_pkey(NULL, key, NULL);
    const bool done = context && EVP_PKEY_encapsulate_init(context, params) == 1 &&
                      EVP_PKEY_encapsulate(context, ciphertext, &ciphertext_size, shared, &shared_size) == 1;
    EVP_PKEY_CTX_free(context);
    EVP_PKEY_free(key);
    sodium_memzero(message, sizeof message);
    return done ? OK : ERR_MEMORY;
}

void mlkem_open(uint8_t shared[static MLKEM_SHARED_BYTES], const uint8_t ciphertext[static MLKEM_CIPHERTEXT_BYTES],
                const uint8_t seed[static MLKEM_SEED_BYTES]) {
    size_t shared_size = MLKEM_SHARED_BYTES;
    EVP_PKEY *key = key_of_seed(seed);
    EVP_PKEY_CTX *context = EVP_PKEY_CTX_new_from_pkey(NULL, key, NULL);
    const bool done = context && EVP_PKEY_decapsulate_init(context, NULL) == 1 &&
                      EVP_PKEY_decapsulate(context, shared, &shared_size, ciphertext, MLKEM_CIPHERTEXT_BYTES) == 1;
    EVP_PKEY_CTX_free(context);
    EVP_PKEY_free(key);
    assert(done);
}

#endif
