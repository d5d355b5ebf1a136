#include "crypto/voprf.h"

#include "crypto/secret.h"

#include <sodium.h>

#define CONTEXT     "OPRFV1-\x01-ristretto255-SHA512" /* RFC 9497 3.1; the byte 1 is the verifiable mode */
#define WIDE_BYTES  crypto_hash_sha512_BYTES
#define BLOCK_BYTES 128   /* SHA-512's block size */
#define BATCH_MAX   65536 /* a point's index is hashed as two bytes */

typedef crypto_hash_sha512_state transcript;

/* --- hashing --- */

static void put(transcript *state, struct bytes bytes) {
    if (bytes.size > 0) crypto_hash_sha512_update(state, bytes.data, bytes.size);
}

static void put_u8(transcript *state, size_t number) { put(state, bytes_of(&(uint8_t){(uint8_t)number}, 1)); }

static void put_u16(transcript *state, size_t number) {
    put_u8(state, number >> 8);
    put_u8(state, number);
}

static void put_sized(transcript *state, struct bytes bytes) {
    put_u16(state, bytes.size);
    put(state, bytes);
}

static void put_point(transcript *state, const uint8_t *point) { put_sized(state, bytes_of(point, VOPRF_POINT_BYTES)); }

/* expand_message_xmd (RFC 9380 5.3.1) for 64 bytes, which is one output of SHA-512. The message goes between the two calls. */
static void expand_begin(transcript *state) {
    static const uint8_t zeros[BLOCK_BYTES];
    crypto_hash_sha512_init(state);
    put(state, bytes_of(zeros, sizeof zeros));
}

static void expand_end(uint8_t out[static WIDE_BYTES], transcript *state, const char *domain) {
    put_u16(state, WIDE_BYTES);
    for (size_t block = 0; block <= 1; block++) {
        if (block == 1) {
            crypto_hash_sha512_init(state);
            put(state, bytes_of(out, WIDE_BYTES));
        }
        put_u8(state, block);
        put(state, bytes_of_text(domain));
        put_u8(state, strlen(domain));
        crypto_hash_sha512_final(state, out);
    }
}

static void scalar_end(uint8_t out[static VOPRF_SCALAR_BYTES], transcript *state, const char *domain) {
    uint8_t wide[WIDE_BYTES];
    expand_end(wide, state, domain);
    crypto_core_ristretto255_scalar_reduce(out, wide);
    secret_wipe(wide, sizeof wide);
}

/* --- the group --- */

/* libsodium 1.0.18 ignores the highest bit of an encoding, and calls the identity, which is encoded as zeros, a valid point. */
static bool encoding_plain(const uint8_t *point) {
    return point[VOPRF_POINT_BYTES - 1] < 0x80 && !sodium_is_zero(point, VOPRF_POINT_BYTES);
}

/* False for what is no valid point, and if the product is the identity. */
static bool multiply(uint8_t *out, const uint8_t *scalar, const uint8_t *point) {
    return encoding_plain(point) && crypto_scalarmult_ristretto255(out, scalar, point) == 0;
}

static bool multiply_add(uint8_t *sum, const uint8_t *scalar, const uint8_t *point) {
    uint8_t product[VOPRF_POINT_BYTES];
    return multiply(product, scalar, point) && crypto_core_ristretto255_add(sum, sum, product) == 0;
}

/* scalar * HashToGroup(input) */
static enum err input_multiply(uint8_t out[static VOPRF_POINT_BYTES], const uint8_t *scalar, struct bytes input) {
    transcript state;
    uint8_t wide[WIDE_BYTES], point[VOPRF_POINT_BYTES];
    if (input.size > VOPRF_INPUT_BYTES_MAX) return ERR_RANGE;
    expand_begin(&state);
    put(&state, input);
    expand_end(wide, &state, "HashToGroup-" CONTEXT);
    crypto_core_ristretto255_from_hash(point, wide);
    return multiply(out, scalar, point) ? OK : ERR_KEY;
}

static bool scalar_canonical(const uint8_t *scalar) {
    uint8_t wide[WIDE_BYTES] = {0}, reduced[VOPRF_SCALAR_BYTES];
    memcpy(wide, scalar, VOPRF_SCALAR_BYTES);
    crypto_core_ristretto255_scalar_reduce(reduced, wide);
    return memcmp(reduced, scalar, sizeof reduced) == 0;
}

static bool batch_sized(struct bytes points) {
    return points.size > 0 && points.size % VOPRF_POINT_BYTES == 0 && points.size / VOPRF_POINT_BYTES <= BATCH_MAX;
}

bool voprf_points_valid(struct bytes points) {
    if (!batch_sized(points)) return false;
    for (const uint8_t *point = points.data; point < points.data + points.size; point += VOPRF_POINT_BYTES)
        if (!encoding_plain(point) || !crypto_core_ristretto255_is_valid_point(point)) return false;
    return true;
}

void voprf_scalar_random(uint8_t out[static VOPRF_SCALAR_BYTES], struct random *random) {
    uint8_t wide[WIDE_BYTES];
    do {
        random_bytes(random, wide, sizeof wide);
        crypto_core_ristretto255_scalar_reduce(out, wide);
    } while (sodium_is_zero(out, VOPRF_SCALAR_BYTES));
    secret_wipe(wide, sizeof wide);
}

enum err voprf_key_derive(struct voprf_key *out, const uint8_t seed[static VOPRF_SEED_BYTES], struct bytes info) {
    transcript state;
    if (info.size > VOPRF_INPUT_BYTES_MAX) return ERR_RANGE;
    for (size_t counter = 0; counter <= UINT8_MAX; counter++) {
        expand_begin(&state);
        put(&state, bytes_of(seed, VOPRF_SEED_BYTES));
        put_sized(&state, info);
        put_u8(&state, counter);
        scalar_end(out->secret, &state, "DeriveKeyPair" CONTEXT);
        if (crypto_scalarmult_ristretto255_base(out->public_key, out->secret) == 0) return OK;
    }
    return ERR_KEY;
}

/* --- the proof that two discrete logarithms are equal (RFC 9497 2.2) --- */

/* Weighted sums of a batch's points, and the commitments to the nonce: M, Z, t2 and t3 of the RFC. */
struct proof_points {
    uint8_t blinded[VOPRF_POINT_BYTES], evaluated[VOPRF_POINT_BYTES];
    uint8_t of_generator[VOPRF_POINT_BYTES], of_blinded[VOPRF_POINT_BYTES];
};

/* ComputeComposites of RFC 9497: the weighted sums of the blinded points and of the evaluated points. The key's owner gets the
   second sum more cheaply by one multiplication, and passes `both` as false. */
static bool sums_make(struct proof_points *out, const uint8_t *public_key, struct bytes blinded, const uint8_t *evaluated,
                      bool both) {
    transcript state;
    uint8_t seed[WIDE_BYTES], weight[VOPRF_SCALAR_BYTES];
    *out = (struct proof_points){0};
    crypto_hash_sha512_init(&state);
    put_point(&state, public_key);
    put_sized(&state, bytes_of_text("Seed-" CONTEXT));
    crypto_hash_sha512_final(&state, seed);
    for (size_t at = 0; at < blinded.size; at += VOPRF_POINT_BYTES) {
        expand_begin(&state);
        put_sized(&state, bytes_of(seed, sizeof seed));
        put_u16(&state, at / VOPRF_POINT_BYTES);
        put_point(&state, blinded.data + at);
        put_point(&state, evaluated + at);
        put(&state, bytes_of_text("Composite"));
        scalar_end(weight, &state, "HashToScalar-" CONTEXT);
        if (!multiply_add(out->blinded, weight, blinded.data + at)) return false;
        if (both && !multiply_add(out->evaluated, weight, evaluated + at)) return false;
    }
    return true;
}

static void challenge_of(uint8_t out[static VOPRF_SCALAR_BYTES], const uint8_t *public_key, const struct proof_points *points) {
    transcript state;
    expand_begin(&state);
    put_point(&state, public_key);
    put_point(&state, points->blinded);
    put_point(&state, points->evaluated);
    put_point(&state, points->of_generator);
    put_point(&state, points->of_blinded);
    put(&state, bytes_of_text("Challenge"));
    scalar_end(out, &state, "HashToScalar-" CONTEXT);
}

enum err voprf_answer(uint8_t *evaluated, uint8_t proof[static VOPRF_PROOF_BYTES], const struct voprf_key *key,
                      struct bytes blinded, const uint8_t nonce[static VOPRF_SCALAR_BYTES]) {
    struct proof_points points;
    uint8_t product[VOPRF_SCALAR_BYTES];
    if (!batch_sized(blinded)) return ERR_KEY;
    for (size_t at = 0; at < blinded.size; at += VOPRF_POINT_BYTES)
        if (!multiply(evaluated + at, key->secret, blinded.data + at)) return ERR_KEY;
    if (!sums_make(&points, key->public_key, blinded, evaluated, false)) return ERR_KEY;
    if (!multiply(points.evaluated, key->secret, points.blinded)) return ERR_KEY;
    if (crypto_scalarmult_ristretto255_base(points.of_generator, nonce) != 0) return ERR_KEY;
    if (!multiply(points.of_blinded, nonce, points.blinded)) return ERR_KEY;
    challenge_of(proof, key->public_key, &points);
    crypto_core_ristretto255_scalar_mul(product, proof, key->secret);
    crypto_core_ristretto255_scalar_sub(proof + VOPRF_SCALAR_BYTES, nonce, product);
    secret_wipe(product, sizeof product);
    return OK;
}

enum err voprf_verify(const uint8_t public_key[static VOPRF_POINT_BYTES], struct bytes blinded, struct bytes evaluated,
                      const uint8_t proof[static VOPRF_PROOF_BYTES]) {
    struct proof_points points;
    const uint8_t *challenge = proof, *response = proof + VOPRF_SCALAR_BYTES;
    uint8_t expected[VOPRF_SCALAR_BYTES];
    if (!batch_sized(blinded) || evaluated.size != blinded.size) return ERR_KEY;
    if (!voprf_points_valid(bytes_of(public_key, VOPRF_POINT_BYTES))) return ERR_KEY;
    if (!sums_make(&points, public_key, blinded, evaluated.data, true)) return ERR_KEY;
    const bool computed = scalar_canonical(challenge) && scalar_canonical(response) &&
                          crypto_scalarmult_ristretto255_base(points.of_generator, response) == 0 &&
                          multiply_add(points.of_generator, challenge, public_key) &&
                          multiply(points.of_blinded, response, points.blinded) &&
                          multiply_add(points.of_blinded, challenge, points.evaluated);
    if (!computed) return ERR_SIGNATURE;
    challenge_of(expected, public_key, &points);
    return sodium_memcmp(expected, challenge, sizeof expected) == 0 ? OK : ERR_SIGNATURE;
}

/* --- inputs and outputs --- */

static void output_of(uint8_t out[static VOPRF_OUTPUT_BYTES], struct bytes input, const uint8_t *point) {
    transcript state;
    crypto_hash_sha512_init(&state);
    put_sized(&state, input);
    put_point(&state, point);
    put(&state, bytes_of_text("Finalize"));
    crypto_hash_sha512_final(&state, out);
}

enum err voprf_blind(uint8_t out[static VOPRF_POINT_BYTES], struct bytes input, const uint8_t blind[static VOPRF_SCALAR_BYTES]) {
    return input_multiply(out, blind, input);
}

enum err voprf_finalize(uint8_t out[static VOPRF_OUTPUT_BYTES], struct bytes input, const uint8_t blind[static VOPRF_SCALAR_BYTES],
                        const uint8_t evaluated[static VOPRF_POINT_BYTES]) {
    uint8_t inverse[VOPRF_SCALAR_BYTES], point[VOPRF_POINT_BYTES];
    if (input.size > VOPRF_INPUT_BYTES_MAX) return ERR_RANGE;
    const bool unblinded = crypto_core_ristretto255_scalar_invert(inverse, blind) == 0 && multiply(point, inverse, evaluated);
    secret_wipe(inverse, sizeof inverse);
    if (!unblinded) return ERR_KEY;
    output_of(out, input, point);
    return OK;
}

enum err voprf_evaluate(uint8_t out[static VOPRF_OUTPUT_BYTES], const struct voprf_key *key, struct bytes input) {
    uint8_t point[VOPRF_POINT_BYTES];
    enum err err = input_multiply(point, key->secret, input);
    if (err == OK) output_of(out, input, point);
    return err;
}
