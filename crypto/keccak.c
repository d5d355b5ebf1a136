#include "crypto/keccak.h"

#include <sodium.h>
#include <string.h>

#define ROUNDS 24

static const uint64_t round_constants[ROUNDS] = {
    0x0000000000000001, 0x0000000000008082, 0x800000000000808a, 0x8000000080008000, 0x000000000000808b, 0x0000000080000001,
    0x8000000080008081, 0x8000000000008009, 0x000000000000008a, 0x0000000000000088, 0x0000000080008009, 0x000000008000000a,
    0x000000008000808b, 0x800000000000008b, 0x8000000000008089, 0x8000000000008003, 0x8000000000008002, 0x8000000000000080,
    0x000000000000800a, 0x800000008000000a, 0x8000000080008081, 0x8000000000008080, 0x0000000080000001, 0x8000000080008008};

/* The steps rho and pi (FIPS 202, 3.2.2 and 3.2.3) in one pass over all lanes but the first: each lane's destination and
   rotation. */
static const uint8_t lane_next[24] = {10, 7, 11, 17, 18, 3, 5, 16, 8, 21, 24, 4, 15, 23, 19, 13, 12, 2, 20, 14, 22, 9, 6, 1};
static const uint8_t lane_turn[24] = {1, 3, 6, 10, 15, 21, 28, 36, 45, 55, 2, 14, 27, 41, 56, 8, 25, 43, 62, 18, 39, 61, 20, 44};

static uint64_t turn(uint64_t value, unsigned bits) { return value << bits | value >> (64 - bits); }

/* The Keccak-f[1600] permutation: FIPS 202, 3.2.1 to 3.2.5. */
static void permute(uint64_t a[static 25]) {
    for (int round = 0; round < ROUNDS; round++) {
        const uint64_t c0 = a[0] ^ a[5] ^ a[10] ^ a[15] ^ a[20], c1 = a[1] ^ a[6] ^ a[11] ^ a[16] ^ a[21];
        const uint64_t c2 = a[2] ^ a[7] ^ a[12] ^ a[17] ^ a[22], c3 = a[3] ^ a[8] ^ a[13] ^ a[18] ^ a[23];
        const uint64_t c4 = a[4] ^ a[9] ^ a[14] ^ a[19] ^ a[24];
        const uint64_t d0 = c4 ^ turn(c1, 1), d1 = c0 ^ turn(c2, 1), d2 = c1 ^ turn(c3, 1), d3 = c2 ^ turn(c4, 1);
        const uint64_t d4 = c3 ^ turn(c0, 1);
        for (uint64_t *row = a; row < a + 25; row += 5) {
            row[0] ^= d0;
            row[1] ^= d1;
            row[2] ^= d2;
            row[3] ^= d3;
            row[4] ^= d4;
        }
        uint64_t moving = a[1];
        for (int i = 0; i < 24; i++) {
            uint64_t next = a[lane_next[i]];
            a[lane_next[i]] = turn(moving, lane_turn[i]);
            moving = next;
        }
        for (uint64_t *row = a; row < a + 25; row += 5) {
            const uint64_t r0 = row[0], r1 = row[1], r2 = row[2], r3 = row[3], r4 = row[4];
            row[0] = r0 ^ (~r1 & r2);
            row[1] = r1 ^ (~r2 & r3);
            row[2] = r2 ^ (~r3 & r4);
            row[3] = r3 ^ (~r4 & r0);
            row[4] = r4 ^ (~r0 & r1);
        }
        a[0] ^= round_constants[round];
    }
}

void keccak_init(struct keccak *keccak, size_t rate) {
    memset(keccak, 0, sizeof *keccak);
    keccak->rate = rate;
}

static void byte_mix(struct keccak *keccak, size_t at, uint8_t byte) { keccak->lanes[at / 8] ^= (uint64_t)byte << (8 * (at % 8)); }

void keccak_absorb(struct keccak *keccak, struct bytes bytes) {
    for (size_t i = 0; i < bytes.size; i++) {
        byte_mix(keccak, keccak->at++, bytes.data[i]);
        if (keccak->at < keccak->rate) continue;
        permute(keccak->lanes);
        keccak->at = 0;
    }
}

void keccak_finish(struct keccak *keccak, uint8_t padding) {
    byte_mix(keccak, keccak->at, padding);
    byte_mix(keccak, keccak->rate - 1, 0x80);
    keccak->at = keccak->rate;
}

void keccak_squeeze(struct keccak *keccak, void *out, size_t size) {
    uint8_t *byte = out;
    for (size_t i = 0; i < size; i++) {
        if (keccak->at == keccak->rate) {
            permute(keccak->lanes);
            keccak->at = 0;
        }
        byte[i] = (uint8_t)(keccak->lanes[keccak->at / 8] >> (8 * (keccak->at % 8)));
        keccak->at++;
    }
}

void keccak_hash(void *out, size_t size, size_t rate, uint8_t padding, struct bytes a, struct bytes b) {
    struct keccak keccak;
    keccak_init(&keccak, rate);
    keccak_absorb(&keccak, a);
    keccak_absorb(&keccak, b);
    keccak_finish(&keccak, padding);
    keccak_squeeze(&keccak, out, size);
    sodium_memzero(&keccak, sizeof keccak);
}
