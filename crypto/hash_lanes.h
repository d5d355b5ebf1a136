/* hash_lanes: BLAKE2b-256 (RFC 7693) of four texts at a time. Of each object published two processes hash a leaf of the block's Merkle tree, which was
   a quarter of all their work; the registers of today's processors hold four such hashes, and libsodium fills one. The results are the same, and
   tests/unit/crypto/test_hash.c compares them. Where the processor or the compiler cannot do it, hash.c asks libsodium. */
#ifndef CRYPTO_HASH_LANES_H
#define CRYPTO_HASH_LANES_H

#include "crypto/hash.h"

#define HASH_LANES 4

bool hash_lanes_usable(void);

/* out: four hashes, one behind the other. `keys`: as many keys of 32 bytes, which the hashes may overwrite; null: none. Texts are not empty. Only where
   hash_lanes_usable. */
void hash_lanes(uint8_t *out, const uint8_t *keys, const struct bytes texts[static HASH_LANES]);

#endif
