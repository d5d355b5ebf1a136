#include "crypto/mlkem.h"

#include "crypto/keccak.h"

#include <sodium.h>
#include <string.h>

/* Names are those of FIPS 203, and "Algorithm N" refers to that standard. */
#define Q         3329
#define N         256
#define K         4 /* number of polynomials in a vector */
#define DU        11
#define DV        5
#define VECTOR    (K * 384)     /* bytes of an encoded vector, at 12 bits per coefficient */
#define U_BYTES   (K * 32 * DU) /* bytes of u, the first part of a ciphertext */
#define NOISE_MAX 128           /* random bytes needed to sample one noise polynomial */

/* Marks data derived from a secret as public, for the test that looks for branches which depend on secrets. */
#ifndef MLKEM_PUBLISHED
#define MLKEM_PUBLISHED(data, size)
#endif

typedef uint16_t poly[N]; /* a polynomial; its coefficients are below Q */

static const struct bytes nothing = {NULL, 0};

/* --- arithmetic modulo Q, without division, whose timing would leak the operands --- */

static uint16_t once(uint32_t value) { /* reduces `value`, which must be below 2 Q, modulo Q */
    uint32_t less = value - Q;
    return (uint16_t)(less + (Q & (0u - (less >> 31))));
}

static uint16_t reduce(uint32_t value) {
    /* Barrett reduction: 1290167 is 2^32 / Q, and the quotient is at most one too low. */
    uint32_t quotient = (uint32_t)((uint64_t)value * 1290167 >> 32);
    return once(value - quotient * Q);
}

static uint16_t times(uint16_t a, uint16_t b) { return reduce((uint32_t)a * b); }
static uint16_t plus(uint16_t a, uint16_t b) { return once((uint32_t)a + b); }
static uint16_t minus(uint16_t a, uint16_t b) { return once((uint32_t)a + Q - b); }

/* Compress and Decompress of FIPS 203: scale a coefficient to the nearest number of `bits` bits, and back. Compress divides by Q
   with a multiplication, which is exact for dividends below 2^25. */
static uint16_t compress(uint16_t value, unsigned bits) {
    uint64_t scaled = ((uint64_t)value << bits) + Q / 2;
    return (uint16_t)((scaled * 20642679 >> 36) & ((1u << bits) - 1));
}
static uint16_t decompress(uint16_t value, unsigned bits) { return (uint16_t)(((uint32_t)value * Q + (1u << (bits - 1))) >> bits); }

/* Algorithms 5 and 6 (ByteEncode, ByteDecode): numbers of `bits` bits, lowest bit first. */
static void numbers_write(uint8_t *out, const poly in, unsigned bits) {
    uint32_t held = 0;
    unsigned count = 0;
    for (size_t i = 0; i < N; i++) {
        held |= (uint32_t)in[i] << count;
        for (count += bits; count >= 8; count -= 8, held >>= 8) *out++ = (uint8_t)held;
    }
}

static void numbers_read(poly out, const uint8_t *in, unsigned bits) {
    uint32_t held = 0;
    unsigned count = 0;
    for (size_t i = 0; i < N; i++) {
        for (; count < bits; count += 8) held |= (uint32_t)*in++ << count;
        out[i] = (uint16_t)(held & ((1u << bits) - 1));
        held >>= bits;
        count -= bits;
    }
}

/* --- polynomials --- */

/* Entry i is 17 to the power of i's 7 bits in reverse order, modulo Q. */
static const uint16_t zetas[128] = {1,    1729, 2580, 3289, 2642, 630,  1897, 848,  1062, 1919, 193,  797,  2786, 3260, 569,  1746,
                                    296,  2447, 1339, 1476, 3046, 56,   2240, 1333, 1426, 2094, 535,  2882, 2393, 2879, 1974, 821,
                                    289,  331,  3253, 1756, 1197, 2304, 2277, 2055, 650,  1977, 2513, 632,  2865, 33,   1320, 1915,
                                    2319, 1435, 807,  452,  1438, 2868, 1534, 2402, 2647, 2617, 1481, 648,  2474, 3110, 1227, 910,
                                    17,   2761, 583,  2649, 1637, 723,  2288, 1100, 1409, 2662, 3281, 233,  756,  2156, 3015, 3050,
                                    1703, 1651, 2789, 1789, 1847, 952,  1461, 2687, 939,  2308, 2437, 2388, 733,  2337, 268,  641,
                                    1584, 2298, 2037, 3220, 375,  2549, 2090, 1645, 1063, 319,  2773, 757,  2099, 561,  2466, 2594,
                                    2804, 1092, 403,  1026, 1143, 2150, 2775, 886,  1722, 1212, 1874, 1029, 2110, 2935, 885,  2154};

static void transform(poly f) { /* Algorithm 9: NTT */
    for (size_t half = 128, i = 1; half >= 2; half /= 2)
        for (size_t start = 0; start < N; start += 2 * half, i++)
            for (size_t j = start; j < start + half; j++) {
                uint16_t t = times(zetas[i], f[j + half]);
                f[j + half] = minus(f[j], t);
                f[j] = plus(f[j], t);
            }
}

static void transform_back(poly f) { /* Algorithm 10: inverse NTT */
    for (size_t half = 2, i = 127; half <= 128; half *= 2)
        for (size_t start = 0; start < N; start += 2 * half, i--)
            for (size_t j = start; j < start + half; j++) {
                uint16_t t = f[j];
                f[j] = plus(t, f[j + half]);
                f[j + half] = times(zetas[i], minus(f[j + half], t));
            }
    for (size_t i = 0; i < N; i++) f[i] = times(f[i], 3303);
}

/* Algorithms 11 and 12: out += a * b, in the NTT domain. */
static void multiply_add(poly out, const poly a, const poly b) {
    for (size_t i = 0; i < N / 2; i++) {
        uint16_t gamma = i % 2 ? (uint16_t)(Q - zetas[64 + i / 2]) : zetas[64 + i / 2];
        uint16_t a0 = a[2 * i], a1 = a[2 * i + 1], b0 = b[2 * i], b1 = b[2 * i + 1];
        out[2 * i] = reduce(out[2 * i] + (uint32_t)a0 * b0 + (uint32_t)times(a1, b1) * gamma);
        out[2 * i + 1] = reduce(out[2 * i + 1] + (uint32_t)a0 * b1 + (uint32_t)a1 * b0);
    }
}

static void add(poly out, const poly in) {
    for (size_t i = 0; i < N; i++) out[i] = plus(out[i], in[i]);
}

/* Algorithm 7: samples a polynomial of the public matrix. Its running time depends on public data only. */
static void matrix_poly(poly out, const uint8_t *rho, uint8_t column, uint8_t row) {
    const uint8_t place[2] = {column, row};
    struct keccak keccak;
    keccak_init(&keccak, SHAKE128_RATE);
    keccak_absorb(&keccak, bytes_of(rho, 32));
    keccak_absorb(&keccak, bytes_of(place, sizeof place));
    keccak_finish(&keccak, SHAKE_PADDING);
    for (size_t count = 0; count < N;) {
        uint8_t block[SHAKE128_RATE];
        keccak_squeeze(&keccak, block, sizeof block);
        for (const uint8_t *at = block; at < block + sizeof block; at += 3) {
            uint16_t one = (uint16_t)(at[0] | (at[1] & 15) << 8), two = (uint16_t)(at[1] >> 4 | at[2] << 4);
            if (one < Q && count < N) out[count++] = one;
            if (two < Q && count < N) out[count++] = two;
        }
    }
}

/* Algorithm 8: samples a noise polynomial, with coefficients from -2 to 2. */
static void noise(poly out, const uint8_t *seed, uint8_t number) {
    uint8_t bytes[NOISE_MAX];
    keccak_hash(bytes, sizeof bytes, SHAKE256_RATE, SHAKE_PADDING, bytes_of(seed, 32), bytes_of(&number, 1));
    for (size_t i = 0; i < N; i++) {
        unsigned four = bytes[i / 2] >> (4 * (i % 2));
        out[i] = minus((uint16_t)((four & 1) + (four >> 1 & 1)), (uint16_t)((four >> 2 & 1) + (four >> 3 & 1)));
    }
    sodium_memzero(bytes, sizeof bytes);
}

/* --- K-PKE: the inner encryption scheme, which does not detect altered ciphertexts --- */

/* FIPS 203, Algorithm 13 (K-PKE.KeyGen): derives the secret vector and the public key from the seed `d`. */
static void key_make(uint8_t *secret, uint8_t *public_key, const uint8_t *d) {
    static const uint8_t k = K;
    uint8_t seeds[64];
    poly s[K], t, a;
    keccak_hash(seeds, sizeof seeds, SHA3_512_RATE, SHA3_PADDING, bytes_of(d, 32), bytes_of(&k, 1));
    MLKEM_PUBLISHED(seeds, 32);
    for (uint8_t i = 0; i < K; i++) {
        noise(s[i], seeds + 32, i);
        transform(s[i]);
        if (secret) numbers_write(secret + i * 384, s[i], 12);
    }
    for (uint8_t i = 0; i < K; i++) {
        noise(t, seeds + 32, K + i);
        transform(t);
        for (uint8_t j = 0; j < K; j++) {
            matrix_poly(a, seeds, j, i);
            multiply_add(t, a, s[j]);
        }
        numbers_write(public_key + i * 384, t, 12);
    }
    memcpy(public_key + VECTOR, seeds, 32);
    sodium_memzero(seeds, sizeof seeds);
    sodium_memzero(s, sizeof s);
}

/* Algorithm 14: K-PKE encryption. */
static void encrypt(uint8_t *out, const uint8_t *public_key, const uint8_t *message, const uint8_t *random) {
    poly y[K], a, sum, e, v = {0};
    for (uint8_t i = 0; i < K; i++) {
        noise(y[i], random, i);
        transform(y[i]);
    }
    for (uint8_t i = 0; i < K; i++) {
        memset(sum, 0, sizeof sum);
        for (uint8_t j = 0; j < K; j++) {
            matrix_poly(a, public_key + VECTOR, i, j);
            multiply_add(sum, a, y[j]);
        }
        transform_back(sum);
        noise(e, random, K + i);
        add(sum, e);
        for (size_t n = 0; n < N; n++) sum[n] = compress(sum[n], DU);
        numbers_write(out + i * 32 * DU, sum, DU);
        numbers_read(a, public_key + i * 384, 12);
        multiply_add(v, a, y[i]);
    }
    transform_back(v);
    noise(e, random, 2 * K);
    add(v, e);
    numbers_read(e, message, 1);
    for (size_t n = 0; n < N; n++) v[n] = compress(plus(v[n], decompress(e[n], 1)), DV);
    numbers_write(out + U_BYTES, v, DV);
    sodium_memzero(y, sizeof y);
    sodium_memzero(e, sizeof e);
    sodium_memzero(v, sizeof v);
}

/* Algorithm 15: K-PKE decryption. */
static void decrypt(uint8_t *message, const uint8_t *ciphertext, const uint8_t *secret) {
    poly u, s, v, sum = {0};
    for (size_t i = 0; i < K; i++) {
        numbers_read(u, ciphertext + i * 32 * DU, DU);
        for (size_t n = 0; n < N; n++) u[n] = decompress(u[n], DU);
        transform(u);
        numbers_read(s, secret + i * 384, 12);
        multiply_add(sum, s, u);
    }
    transform_back(sum);
    numbers_read(v, ciphertext + U_BYTES, DV);
    for (size_t n = 0; n < N; n++) v[n] = compress(minus(decompress(v[n], DV), sum[n]), 1);
    numbers_write(message, v, 1);
    sodium_memzero(s, sizeof s);
    sodium_memzero(sum, sizeof sum);
    sodium_memzero(v, sizeof v);
}

/* --- ML-KEM: key encapsulation --- */

/* Derives 64 bytes from the message and the public key: 32 bytes of shared secret, then the 32 bytes of randomness with which the
   message is encrypted. */
static void halves_of(uint8_t out[static 64], const uint8_t *message, const uint8_t *public_key) {
    uint8_t hash[32];
    keccak_hash(hash, sizeof hash, SHA3_256_RATE, SHA3_PADDING, bytes_of(public_key, MLKEM_PUBLIC_BYTES), nothing);
    keccak_hash(out, 64, SHA3_512_RATE, SHA3_PADDING, bytes_of(message, 32), bytes_of(hash, sizeof hash));
}

const char *mlkem_implementation(void) { return "built-in"; }

bool mlkem_available(void) { return true; }

void mlkem_public_of_seed(uint8_t out[static MLKEM_PUBLIC_BYTES], const uint8_t seed[static MLKEM_SEED_BYTES]) {
    key_make(NULL, out, seed);
}

/* FIPS 203, Algorithm 16 */
void mlkem_secret_of_seed(uint8_t out[static MLKEM_SECRET_BYTES], const uint8_t seed[static MLKEM_SEED_BYTES]) {
    uint8_t *public_key = out + VECTOR, *hash = public_key + MLKEM_PUBLIC_BYTES;
    key_make(out, public_key, seed);
    keccak_hash(hash, 32, SHA3_256_RATE, SHA3_PADDING, bytes_of(public_key, MLKEM_PUBLIC_BYTES), nothing);
    memcpy(hash + 32, seed + 32, 32);
}

enum err mlkem_seal(uint8_t ciphertext[static MLKEM_CIPHERTEXT_BYTES], uint8_t shared[static MLKEM_SHARED_BYTES],
                    /* FIPS 203, Algorithm 17 */
                    const uint8_t public_key[static MLKEM_PUBLIC_BYTES], const uint8_t random[static 32]) {
    uint8_t halves[64];
    poly t;
    for (size_t i = 0; i < K; i++) {
        numbers_read(t, public_key + i * 384, 12);
        for (size_t n = 0; n < N; n++)
            if (t[n] >= Q) return ERR_KEY;
    }
    halves_of(halves, random, public_key);
    encrypt(ciphertext, public_key, random, halves + 32);
    memcpy(shared, halves, MLKEM_SHARED_BYTES);
    sodium_memzero(halves, sizeof halves);
    return OK;
}

void mlkem_open(uint8_t shared[static MLKEM_SHARED_BYTES], const uint8_t ciphertext[static MLKEM_CIPHERTEXT_BYTES],
                /* decapsulation: recovers the shared secret from a ciphertext (FIPS 203, Algorithm 18) */
                const uint8_t seed[static MLKEM_SEED_BYTES]) {
    uint8_t secret[VECTOR], public_key[MLKEM_PUBLIC_BYTES], message[32], halves[64], again[MLKEM_CIPHERTEXT_BYTES];
    key_make(secret, public_key, seed);
    decrypt(message, ciphertext, secret);
    halves_of(halves, message, public_key);
    encrypt(again, public_key, message, halves + 32);
    keccak_hash(shared, MLKEM_SHARED_BYTES, SHAKE256_RATE, SHAKE_PADDING, bytes_of(seed + 32, 32),
                bytes_of(ciphertext, MLKEM_CIPHERTEXT_BYTES));
    /* All bits are set if the two ciphertexts are equal, and none otherwise. */
    uint8_t same = (uint8_t)~sodium_memcmp(again, ciphertext, sizeof again);
    for (size_t i = 0; i < MLKEM_SHARED_BYTES; i++) shared[i] ^= same & (shared[i] ^ halves[i]);
    sodium_memzero(secret, sizeof secret);
    sodium_memzero(message, sizeof message);
    sodium_memzero(halves, sizeof halves);
}
