/* keccak: SHA-3 and SHAKE (FIPS 202), for ML-KEM, which is made of them. Everything else here hashes with BLAKE2b
   (crypto/hash.h). */
#ifndef CRYPTO_KECCAK_H
#define CRYPTO_KECCAK_H

#include "crypto/bytes.h"

/* The rate in bytes sets a function's strength; the padding selects SHA-3 or SHAKE. */
#define SHA3_256_RATE 136
#define SHA3_512_RATE 72
#define SHAKE128_RATE 168
#define SHAKE256_RATE 136
#define SHA3_PADDING  0x06
#define SHAKE_PADDING 0x1f

struct keccak {
    uint64_t lanes[25];
    size_t rate, at; /* block size in bytes, and position of the next byte to absorb or squeeze */
};

void keccak_init(struct keccak *keccak, size_t rate);
void keccak_absorb(struct keccak *keccak, struct bytes bytes);
void keccak_finish(struct keccak *keccak, uint8_t padding); /* call once, after the last input is absorbed */
void keccak_squeeze(struct keccak *keccak, void *out, size_t size);

/* Hashes `a` followed by `b` in one call. */
void keccak_hash(void *out, size_t size, size_t rate, uint8_t padding, struct bytes a, struct bytes b);

#endif
