/* keccak: SHA-3 and SHAKE (FIPS 202), for ML-KEM, which is made of them. Everything else here hashes with BLAKE2b
   (crypto/hash.h). */
#ifndef CRYPTO_KECCAK_H
#define CRYPTO_KECCAK_H

#include "crypto/bytes.h"

/* Parameters of the Keccak sponge. The rate, the number of bytes absorbed per permutation, sets a hash function's strength; the
   padding byte selects SHA-3 or SHAKE. */
#define SHA3_256_RATE 136
#define SHA3_512_RATE 72
#define SHAKE128_RATE 168
#define SHAKE256_RATE 136
#define SHA3_PADDING  0x06
#define SHAKE_PADDING 0x1f

struct keccak {
    uint64_t lanes[25];
    /* rate: the sponge's block size in bytes. at: the position in the block of the next byte to absorb or squeeze. */
    size_t rate, at;
};

void keccak_init(struct keccak *keccak, size_t rate);
void keccak_absorb(struct keccak *keccak, struct bytes bytes);
/* Pads the input and prepares the state for output. Call it once, after the last input is absorbed. */
void keccak_finish(struct keccak *keccak, uint8_t padding);
void keccak_squeeze(struct keccak *keccak, void *out, size_t size);

/* Hashes `a` followed by `b` in one call. */
void keccak_hash(void *out, size_t size, size_t rate, uint8_t padding, struct bytes a, struct bytes b);

#endif
