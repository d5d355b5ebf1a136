/* Keys in a PKCS#11 token: generating, finding and signing, and the error messages. */
#include "crypto/selftest.h"
#include "crypto/verify.h"
#include "node/identity/keyref.h"
#include "node/identity/pkcs11_key.h"

#include "tests/unit/support/fixture_token.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static char problem[PKCS11_PROBLEM_MAX];

static int setup(void **state) {
    (void)state;
    fixture_tokens_open();
    fixture_token_make("agency");
    fixture_token_make("safe");
    return selftest_run(NULL) == OK ? 0 : -1;
}

static int teardown(void **state) {
    (void)state;
    fixture_tokens_close();
    return 0;
}

static void logged_in(struct pkcs11_key *key, const char *url) {
    *key = (struct pkcs11_key){0};
    assert_int_equal(pkcs11_open(&key->token, url, problem), OK);
    assert_int_equal(pkcs11_login(&key->token, bytes_of_text(TOKEN_PIN), problem), OK);
}

static enum err sign(void *holder, const uint8_t string[static SIGN_STRING_BYTES], uint8_t out[static SIGN_BYTES]) {
    return pkcs11_key_sign(holder, string, out, problem);
}

/* A token's signature verifies like one from a seed, and another session finds the same key. */
static void test_made_and_found(void **state) {
    (void)state;
    struct pkcs11_key made, found;
    const struct sign_subject subject = {.purpose = SIGN_AGENCY, .type = 1, .suite = 1, .seq = 7, .hash = {1, 2, 3}};
    uint8_t signature[SIGN_BYTES];
    logged_in(&made, "pkcs11:token=agency;object=root");
    assert_int_equal(pkcs11_key_find(&made, problem), ERR_NOT_FOUND);
    assert_int_equal(pkcs11_key_make(&made, problem), OK);
    assert_false(made.extractable);
    logged_in(&found, "pkcs11:token=agency;object=root");
    assert_int_equal(pkcs11_key_find(&found, problem), OK);
    assert_memory_equal(found.public_key, made.public_key, SIGN_PUBLIC_BYTES);
    assert_int_equal(verify_key_import(found.public_key), OK);
    struct sign_key key = {.elsewhere = sign, .holder = &found};
    assert_int_equal(sign_key_make(signature, &subject, &key), OK);
    assert_int_equal(verify_signature(signature, &subject, made.public_key), OK);
    /* A token that signs with a different key than it shows is rejected. */
    found.public_key[0] ^= 1;
    assert_int_equal(sign_key_make(signature, &subject, &key), ERR_SIGNATURE);
    pkcs11_close(&found.token);
    pkcs11_close(&made.token);
}

/* Two objects with the same name must be selected by id; the program does not guess. */
static void test_several_keys(void **state) {
    (void)state;
    struct pkcs11_key first, second;
    logged_in(&first, "pkcs11:token=safe;object=twin;id=%01");
    assert_int_equal(pkcs11_key_make(&first, problem), OK);
    logged_in(&second, "pkcs11:token=safe;object=twin;id=%02");
    assert_int_equal(pkcs11_key_make(&second, problem), OK);
    assert_memory_not_equal(first.public_key, second.public_key, SIGN_PUBLIC_BYTES);
    pkcs11_close(&second.token);
    logged_in(&second, "pkcs11:token=safe;object=twin");
    assert_int_equal(pkcs11_key_find(&second, problem), ERR_RANGE);
    assert_non_null(strstr(problem, "id="));
    pkcs11_close(&second.token);
    pkcs11_close(&first.token);
}

static void test_messages(void **state) {
    (void)state;
    static const struct {
        const char *url, *says;
        enum err err;
    } cases[] = {
        {"pkcs11:token=lost;object=root", "'agency'", ERR_NOT_FOUND},
        {"pkcs11:object=root", "serial=", ERR_NOT_FOUND}, /* matches both tokens */
        {"pkcs11:token=agency;object=root?module-path=/nowhere.so", "/nowhere.so", ERR_NOT_FOUND},
        {"pkcs11:token=agency;object=root?pin-value=4711", "PIN", ERR_SYNTAX},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        struct pkcs11_token token;
        assert_int_equal(pkcs11_open(&token, cases[i].url, problem), cases[i].err);
        assert_non_null(strstr(problem, cases[i].says));
        assert_null(strstr(problem, "4711"));
        pkcs11_close(&token);
    }
    assert_null(pkcs11_url_problem("pkcs11:token=agency;object=root"));
    assert_non_null(pkcs11_url_problem("pkcs11:token=agency"));
    assert_non_null(pkcs11_url_problem("root.key"));
    assert_non_null(pkcs11_url_problem("pkcs11:token=a b;object=root"));
    assert_non_null(pkcs11_url_problem("pkcs11:token=agency;object=root\nkind ops"));
}

static void test_wrong_pin(void **state) {
    (void)state;
    struct pkcs11_token token;
    assert_int_equal(pkcs11_open(&token, "pkcs11:token=agency;object=root", problem), OK);
    assert_int_equal(pkcs11_pin_state(&token), PKCS11_PIN_WANTED);
    assert_int_equal(pkcs11_login(&token, bytes_of_text("0000"), problem), ERR_PASSPHRASE);
    assert_non_null(strstr(problem, "few tries are left"));
    assert_int_equal(pkcs11_pin_state(&token), PKCS11_PIN_MISSED);
    assert_int_equal(pkcs11_login(&token, bytes_of_text(TOKEN_PIN), problem), OK);
    assert_int_equal(pkcs11_pin_state(&token), PKCS11_PIN_UNNEEDED);
    pkcs11_close(&token);
}

/* Simulates the PIN states that a token reports, because SoftHSM never locks a PIN. */
static CK_FUNCTION_LIST real, told;
static CK_FLAGS pin_flags;

static CK_RV token_info(CK_SLOT_ID slot, CK_TOKEN_INFO *out) {
    CK_RV answer = real.C_GetTokenInfo(slot, out);
    out->flags = (out->flags & ~(CK_FLAGS)CKF_USER_PIN_COUNT_LOW) | pin_flags;
    return answer;
}

static void test_tries_left(void **state) {
    (void)state;
    struct pkcs11_token token;
    assert_int_equal(pkcs11_open(&token, "pkcs11:token=agency;object=root", problem), OK);
    CK_FUNCTION_LIST *own = token.module;
    real = told = *own;
    told.C_GetTokenInfo = token_info;
    token.module = &told;
    pin_flags = CKF_USER_PIN_FINAL_TRY | CKF_USER_PIN_COUNT_LOW;
    assert_int_equal(pkcs11_pin_state(&token), PKCS11_PIN_LAST);
    assert_int_equal(pkcs11_login(&token, bytes_of_text("0000"), problem), ERR_PASSPHRASE);
    assert_non_null(strstr(problem, "ONE try is left"));
    pin_flags = CKF_USER_PIN_LOCKED;
    assert_int_equal(pkcs11_login(&token, bytes_of_text(TOKEN_PIN), problem), ERR_PASSPHRASE); /* the token is not even asked */
    assert_non_null(strstr(problem, "is locked"));
    pin_flags = CKF_PROTECTED_AUTHENTICATION_PATH;
    assert_int_equal(pkcs11_pin_state(&token), PKCS11_PIN_PAD);
    pin_flags = 0;
    assert_int_equal(pkcs11_login(&token, bytes_of_text(TOKEN_PIN), problem), OK);
    token.module = own;
    pkcs11_close(&token);
}

/* A removed token fails the next signature, and a new session works once it is back. */
static void test_pulled_out(void **state) {
    (void)state;
    struct pkcs11_key key;
    const uint8_t string[SIGN_STRING_BYTES] = {1};
    uint8_t signature[SIGN_BYTES];
    logged_in(&key, "pkcs11:token=safe;object=pulled");
    assert_int_equal(pkcs11_key_make(&key, problem), OK);
    fixture_tokens_pull();
    assert_int_equal(pkcs11_key_sign(&key, string, signature, problem), ERR_CLOSED);
    assert_non_null(strstr(problem, "'safe'"));
    pkcs11_close(&key.token);
    assert_int_equal(pkcs11_open(&key.token, "pkcs11:token=safe;object=pulled", problem), ERR_NOT_FOUND);
    pkcs11_close(&key.token);
    fixture_tokens_return();
    logged_in(&key, "pkcs11:token=safe;object=pulled");
    assert_int_equal(pkcs11_key_find(&key, problem), OK);
    assert_int_equal(pkcs11_key_sign(&key, string, signature, problem), OK);
    pkcs11_close(&key.token);
}

/* Creates a key pair as another tool would. `ids` and `labels` give the public key's value first, then the private key's. */
static void pair_make(const struct pkcs11_token *token, const char *ids, const char *labels, CK_BBOOL pin_each, CK_BBOOL signs) {
    uint8_t curve[] = {0x06, 0x03, 0x2b, 0x65, 0x70};
    char names[] = {ids[0], labels[0], ids[1], labels[1]};
    CK_BBOOL yes = CK_TRUE;
    CK_MECHANISM mechanism = {CKM_EC_EDWARDS_KEY_PAIR_GEN, NULL, 0};
    CK_ATTRIBUTE public_half[] = {
        {CKA_TOKEN, &yes, 1}, {CKA_ID, names, 1}, {CKA_LABEL, names + 1, 1}, {CKA_EC_PARAMS, curve, sizeof curve}};
    CK_ATTRIBUTE private_half[] = {{CKA_TOKEN, &yes, 1},   {CKA_ID, names + 2, 1}, {CKA_LABEL, names + 3, 1},
                                   {CKA_PRIVATE, &yes, 1}, {CKA_SIGN, &signs, 1},  {CKA_ALWAYS_AUTHENTICATE, &pin_each, 1}};
    CK_OBJECT_HANDLE made[2];
    assert_int_equal(token->module->C_GenerateKeyPair(token->session, &mechanism, public_half, 4, private_half, 6, made, made + 1),
                     CKR_OK);
}

/* Public and private keys are paired by id, by label, or by both where two pairs share an id. A key that may not sign is
   refused. */
static void test_made_by_another_tool(void **state) {
    (void)state;
    static const struct {
        const char *url, *ids, *labels;
        bool signs;
    } pairs[] = {{"pkcs11:token=safe;object=b", "11", "ab", true},
                 {"pkcs11:token=safe;object=c", "23", "cc", true},
                 {"pkcs11:token=safe;object=d", "11", "dd", true},
                 {"pkcs11:token=safe;object=e", "44", "ee", false}};
    const uint8_t string[SIGN_STRING_BYTES] = {2};
    uint8_t signature[SIGN_BYTES];
    for (size_t i = 0; i < countof(pairs); i++) {
        struct pkcs11_key key;
        logged_in(&key, pairs[i].url);
        pair_make(&key.token, pairs[i].ids, pairs[i].labels, CK_FALSE, pairs[i].signs);
        assert_int_equal(pkcs11_key_find(&key, problem), pairs[i].signs ? OK : ERR_RANGE);
        if (pairs[i].signs) {
            assert_null(key.token.pin); /* the PIN is not kept for a key that does not want it */
            assert_int_equal(pkcs11_key_sign(&key, string, signature, problem), OK);
        }
        pkcs11_close(&key.token);
    }
}

/* A key that needs the PIN for each signature can sign repeatedly. A PIN that the token refuses is not tried again. */
static void test_pin_for_each_signature(void **state) {
    (void)state;
    const uint8_t string[SIGN_STRING_BYTES] = {3};
    uint8_t signature[SIGN_BYTES];
    struct pkcs11_key key;
    logged_in(&key, "pkcs11:token=safe;object=p");
    pair_make(&key.token, "99", "pp", CK_TRUE, CK_TRUE);
    assert_int_equal(pkcs11_key_find(&key, problem), OK);
    for (int i = 0; i < 2; i++) assert_int_equal(pkcs11_key_sign(&key, string, signature, problem), OK);
    /* the session is already logged in, so the wrong PIN is only stored */
    assert_int_equal(pkcs11_login(&key.token, bytes_of_text("0000"), problem), OK);
    assert_int_equal(pkcs11_key_sign(&key, string, signature, problem), ERR_PASSPHRASE);
    assert_false(pkcs11_pin_at_hand(&key.token));
    assert_int_equal(pkcs11_key_sign(&key, string, signature, problem), ERR_PASSPHRASE);
    pkcs11_close(&key.token);
}

/* A key reference survives a round trip. With any byte damaged it is refused or reads differently, but nothing worse happens. */
static void test_keyref(void **state) {
    (void)state;
    struct keyref ref = {.kind = KEYFILE_ROOT, .agency_id = {1}, .public_key = {2}, .url = "pkcs11:token=agency;object=root"},
                  again;
    struct buf file = {0}, same = {0};
    assert_int_equal(keyref_write(&file, &ref), OK);
    assert_int_equal(keyref_read(&again, bytes_of_buf(&file)), OK);
    assert_int_equal(keyref_write(&same, &again), OK);
    assert_true(bytes_equal(bytes_of_buf(&file), bytes_of_buf(&same)));
    for (size_t i = 0; i < file.size; i++) {
        assert_int_not_equal(keyref_read(&again, bytes_of(file.data, i)), OK);
        file.data[i] ^= 0x80;
        assert_int_not_equal(keyref_read(&again, bytes_of_buf(&file)), OK);
        file.data[i] ^= 0x80;
    }
    buf_put_text(&file, "url pkcs11:token=other;object=root\n");
    assert_int_equal(keyref_read(&again, bytes_of_buf(&file)), ERR_FORMAT);
    buf_free(&file);
    buf_free(&same);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_made_and_found),
        cmocka_unit_test(test_several_keys),
        cmocka_unit_test(test_messages),
        cmocka_unit_test(test_wrong_pin),
        cmocka_unit_test(test_tries_left),
        cmocka_unit_test(test_pulled_out),
        cmocka_unit_test(test_made_by_another_tool),
        cmocka_unit_test(test_pin_for_each_signature),
        cmocka_unit_test(test_keyref),
    };
    return cmocka_run_group_tests(tests, setup, teardown);
}
