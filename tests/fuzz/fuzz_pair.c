/* Fuzzes the handling of a partner's ML-KEM public key, and of the log entry that carries ML-KEM ciphertexts. */
#include "crypto/mlkem.h"
#include "crypto/pair.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static const uint8_t seed[MLKEM_SEED_BYTES] = {1}, random[32] = {2};
    uint8_t public_key[MLKEM_PUBLIC_BYTES] = {0}, ciphertext[MLKEM_CIPHERTEXT_BYTES] = {0}, shared[MLKEM_SHARED_BYTES];
    if (size == 0) return 0;
    if (pair_check(bytes_of(data, size)) == OK) assert(size >= MLKEM_CIPHERTEXT_BYTES);
    memcpy(public_key, data, size < sizeof public_key ? size : sizeof public_key);
    enum err err = mlkem_seal(ciphertext, shared, public_key, random);
    assert(err == OK || err == ERR_KEY);
    memcpy(ciphertext, data, size < sizeof ciphertext ? size : sizeof ciphertext);
    mlkem_open(shared, ciphertext, seed);
    return 0;
}
