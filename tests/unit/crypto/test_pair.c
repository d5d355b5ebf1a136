/* ML-KEM secrets between an author and its readers: each reader finds only its own ciphertext, and the epoch opens only with the
   secret. */
#include "crypto/keyfile.h"
#include "crypto/pair.h"
#include "tests/unit/support/fixture_crypto.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

#define READERS 5

static struct random draw;
static struct keyfile keys[READERS];
static struct epoch_reader readers[READERS];
static uint8_t kem_seeds[READERS][MLKEM_SEED_BYTES], kem_keys[READERS][MLKEM_PUBLIC_BYTES];
static const struct epoch_author author = {.agency_id = {1}, .node_id = {2}};

static int setup(void **state) {
    (void)state;
    static const uint8_t seed[RANDOM_SEED_BYTES] = {3};
    random_init_seed(&draw, seed);
    for (size_t i = 0; i < READERS; i++) {
        keyfile_prekey_draw(&keys[i], FIXTURE_NOW_MS, &draw);
        const struct keyfile_prekey *prekey = &keys[i].prekeys[0];
        readers[i] = (struct epoch_reader){.prekey_id = prekey->public_half.id, .node_id = {(uint8_t)(10 + i)}};
        memcpy(readers[i].prekey_public, prekey->public_half.public_key, PREKEY_PUBLIC_BYTES);
        assert_int_equal(keyfile_kem_seed(kem_seeds[i], prekey), OK);
        mlkem_public_of_seed(kem_keys[i], kem_seeds[i]);
    }
    return 0;
}

static void test_shared(void **state) {
    (void)state;
    struct pair pairs[READERS];
    struct epoch_reader sealed[READERS];
    struct buf body = {0}, epoch = {0};
    uint8_t secret[EPOCH_SECRET_BYTES], opened[EPOCH_SECRET_BYTES];
    size_t bad = 0;
    memcpy(sealed, readers, sizeof sealed);
    /* Make pairs for all readers but the last, which has no ML-KEM key. */
    for (size_t i = 0; i < READERS - 1; i++) pairs[i] = (struct pair){&sealed[i], kem_keys[i]};
    assert_int_equal(pair_seal(&body, &author, pairs, READERS - 1, &draw), OK);
    assert_int_equal(pair_check(bytes_of_buf(&body)), OK);
    assert_int_equal(epoch_seal(&epoch, secret, &author, sealed, READERS, &draw, &bad), OK);
    for (size_t i = 0; i < READERS; i++) {
        struct epoch_reader reader = readers[i];
        const struct keyfile_prekey *prekey = &keys[i].prekeys[0];
        const uint8_t *text = pair_find(bytes_of_buf(&body), &author, &reader, prekey->secret);
        assert_int_equal(text != NULL, i < READERS - 1);
        /* Without the ML-KEM secret, only the last reader, which has no ML-KEM key, can open the epoch. */
        enum err alone = epoch_open(opened, bytes_of_buf(&epoch), &author, &reader, prekey->secret);
        assert_int_equal(alone, i < READERS - 1 ? ERR_NOT_READER : OK);
        if (!text) continue;
        pair_open(&reader, &author, text, kem_seeds[i]);
        assert_int_equal(epoch_open(opened, bytes_of_buf(&epoch), &author, &reader, prekey->secret), OK);
        assert_memory_equal(opened, secret, sizeof secret);
        pair_open(&reader, &author, text, kem_seeds[(i + 1) % READERS]);
        assert_int_equal(epoch_open(opened, bytes_of_buf(&epoch), &author, &reader, prekey->secret), ERR_NOT_READER);
    }
    buf_free(&body);
    buf_free(&epoch);
}

/* A damaged body fails the format check, and an invalid key is refused without leaving anything in the body. */
static void test_refused(void **state) {
    (void)state;
    struct epoch_reader reader = readers[0];
    struct buf body = {0};
    uint8_t wrong[MLKEM_PUBLIC_BYTES];
    struct pair pair = {&reader, kem_keys[0]};
    assert_int_equal(pair_seal(&body, &author, &pair, 0, &draw), ERR_LIMIT);
    assert_int_equal(pair_seal(&body, &author, &pair, 1, &draw), OK);
    for (size_t size = 0; size < body.size; size += 100) assert_int_not_equal(pair_check(bytes_of(body.data, size)), OK);
    for (size_t at = 0; at < 4; at++) {
        body.data[at] ^= 2;
        assert_int_not_equal(pair_check(bytes_of_buf(&body)), OK);
        body.data[at] ^= 2;
    }
    memset(wrong, 0xff, sizeof wrong);
    pair.kem_public = wrong;
    size_t before = body.size;
    assert_int_equal(pair_seal(&body, &author, &pair, 1, &draw), ERR_KEY);
    assert_int_equal(body.size, before);
    buf_free(&body);
}

/* A key file stores both keys of a new prekey. It also opens with a prekey of a released version, which has only an X25519 key. */
static void test_key_file(void **state) {
    (void)state;
    struct keyfile file = {.kind = KEYFILE_NODE, .prekey_next_id = 1}, back;
    struct buf sealed = {0};
    uint8_t before[MLKEM_SEED_BYTES], after[MLKEM_SEED_BYTES];
    keyfile_prekey_draw(&file, FIXTURE_NOW_MS, &draw);
    memset(file.prekeys[0].seed, 0, sizeof file.prekeys[0].seed);
    keyfile_prekey_draw(&file, FIXTURE_NOW_MS + 1, &draw);
    assert_int_equal(keyfile_kem_seed(before, &file.prekeys[1]), OK);
    assert_int_equal(keyfile_seal(&sealed, &file, bytes_of(NULL, 0), &draw), OK);
    assert_int_equal(keyfile_open(&back, bytes_of_buf(&sealed), bytes_of(NULL, 0)), OK);
    assert_int_equal(back.prekey_count, 2);
    assert_int_equal(keyfile_kem_seed(after, &back.prekeys[0]), ERR_NOT_FOUND);
    assert_int_equal(keyfile_kem_seed(after, &back.prekeys[1]), OK);
    assert_memory_equal(after, before, sizeof after);
    for (size_t i = 0; i < 2; i++) assert_memory_equal(back.prekeys[i].secret, file.prekeys[i].secret, PREKEY_SECRET_BYTES);
    for (size_t i = 0; i < KEYFILE_PREKEYS_MAX; i++) keyfile_prekey_draw(&back, FIXTURE_NOW_MS + 2 + i, &draw);
    assert_int_equal(back.prekey_count, KEYFILE_PREKEYS_MAX);
    assert_int_equal(back.prekeys[0].public_half.created_ms, FIXTURE_NOW_MS + 2); /* the oldest prekey was dropped */
    buf_free(&sealed);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_shared), cmocka_unit_test(test_refused),
                                       cmocka_unit_test(test_key_file)};
    return cmocka_run_group_tests(tests, setup, NULL);
}
