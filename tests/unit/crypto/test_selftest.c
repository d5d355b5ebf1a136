/* selftest: passes here, and says "libsodium" or the name of a check. */
#include "crypto/selftest.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

/* The function that gives wrong results. The Makefile lets the linker lead each of them through here. */
static enum { NONE, SIGNATURES, HASHES, TAGS, POINTS, MIXED_POINTS, EXCHANGES, ML_KEM } broken;
static unsigned points_seen;

#define WRAPPED(type, name, ...)                                                                                                   \
    type __real_##name(__VA_ARGS__);                                                                                               \
    type __wrap_##name(__VA_ARGS__);                                                                                               \
    type __wrap_##name(__VA_ARGS__)

WRAPPED(int, crypto_sign_verify_detached, const uint8_t *signature, const uint8_t *text, unsigned long long size,
        const uint8_t *key) {
    return broken == SIGNATURES ? 0 : __real_crypto_sign_verify_detached(signature, text, size, key);
}

WRAPPED(int, crypto_generichash, uint8_t *out, size_t out_size, const uint8_t *text, unsigned long long size, const uint8_t *key,
        size_t key_size) {
    return __real_crypto_generichash(out, out_size, text, broken == HASHES ? 0 : size, key, key_size);
}

WRAPPED(int, crypto_aead_xchacha20poly1305_ietf_decrypt, uint8_t *out, unsigned long long *out_size, uint8_t *unused,
        const uint8_t *text, unsigned long long size, const uint8_t *more, unsigned long long more_size, const uint8_t *nonce,
        const uint8_t *key) {
    int result = __real_crypto_aead_xchacha20poly1305_ietf_decrypt(out, out_size, unused, text, size, more, more_size, nonce, key);
    return broken == TAGS ? 0 : result;
}

/* The self-test tries eight bad points first, and then those of mixed order. */
WRAPPED(enum err, verify_key_import, const uint8_t *key) {
    return broken == POINTS || (broken == MIXED_POINTS && ++points_seen > 8) ? OK : __real_verify_key_import(key);
}

WRAPPED(int, crypto_scalarmult, uint8_t *out, const uint8_t *secret, const uint8_t *point) {
    int result = __real_crypto_scalarmult(out, secret, point);
    return broken == EXCHANGES ? 0 : result;
}

WRAPPED(void, mlkem_open, uint8_t *shared, const uint8_t *ciphertext, const uint8_t *seed) {
    __real_mlkem_open(shared, ciphertext, seed);
    shared[0] ^= broken == ML_KEM;
}

/* A library that accepts what it must refuse, or computes wrongly, is found and named. */
static void test_faults_are_named(void **state) {
    (void)state;
    static const char *const names[] = {[SIGNATURES] = "Ed25519",
                                        [HASHES] = "BLAKE2b",
                                        [TAGS] = "XChaCha20-Poly1305",
                                        [POINTS] = "refusal of bad Ed25519 points",
                                        [MIXED_POINTS] = "refusal of mixed-order Ed25519 points",
                                        [EXCHANGES] = "X25519",
                                        [ML_KEM] = "ML-KEM-1024"};
    for (broken = SIGNATURES; broken <= ML_KEM; broken++) {
        const char *what = NULL;
        assert_int_equal(selftest_sealing(&what), ERR_SELFTEST);
        assert_string_equal(what, names[broken]);
    }
    broken = NONE;
}

static void test_passes(void **state) {
    (void)state;
    const char *what = NULL;
    enum err error = selftest_run(&what);
    if (error != OK) print_error("failed: %s\n", what);
    assert_int_equal(error, OK);
    assert_non_null(what);
    assert_int_equal(selftest_run(NULL), OK);
    assert_int_equal(selftest_sealing(&what), OK);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_passes), cmocka_unit_test(test_faults_are_named)};
    return cmocka_run_group_tests_name("selftest", tests, NULL, NULL);
}
