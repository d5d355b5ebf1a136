/* One-time codes: the vectors of RFC 6238, no second use, limited guessing. */
#include "node/access/totp.h"

#include "crypto/units.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#define NOW_MS 1800000000000ull
#define NOW    (NOW_MS / TOTP_STEP_MS)

static const uint8_t secret[] = "12345678901234567890";

/* RFC 6238, appendix B, the rows for SHA-1. */
static void vectors(void **state) {
    static const struct {
        uint64_t seconds;
        uint32_t code;
    } rows[] = {{59, 94287082},         {1111111109, 7081804},  {1111111111, 14050471},
                {1234567890, 89005924}, {2000000000, 69279037}, {20000000000, 65353130}};
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        assert_int_equal(totp_code(secret, rows[i].seconds / 30, 8), rows[i].code);
        assert_int_equal(totp_code(secret, rows[i].seconds / 30, 6), rows[i].code % 1000000);
    }
}

static enum err shown(struct totp_guard *guard, uint64_t step, uint64_t now_ms) {
    char text[16];
    snprintf(text, sizeof text, "%06u", totp_code(secret, step, TOTP_DIGITS));
    return totp_check(guard, secret, bytes_of_text(text), now_ms);
}

static void each_code_counts_once(void **state) {
    struct totp_guard guard = {0};
    (void)state;
    assert_int_equal(shown(&guard, NOW - 2, NOW_MS), ERR_SIGNATURE);
    assert_int_equal(shown(&guard, NOW + 2, NOW_MS), ERR_SIGNATURE);
    assert_int_equal(shown(&guard, NOW, NOW_MS), OK);
    assert_int_equal(shown(&guard, NOW, NOW_MS), ERR_EXISTS);
    assert_int_equal(shown(&guard, NOW - 1, NOW_MS), ERR_EXISTS);
    assert_int_equal(shown(&guard, NOW + 1, NOW_MS), OK);
    assert_int_equal(shown(&guard, NOW + 1, NOW_MS + 2 * TOTP_STEP_MS), ERR_EXISTS);
    assert_int_equal(shown(&guard, NOW + 2, NOW_MS + 3 * TOTP_STEP_MS), OK);
    /* A clock that was a year ahead leaves no lock behind. */
    assert_int_equal(shown(&guard, NOW + 365 * DAY_MS / TOTP_STEP_MS, NOW_MS + 365 * DAY_MS), OK);
    assert_int_equal(shown(&guard, NOW + 9, NOW_MS + 9 * TOTP_STEP_MS), OK);
}

static void spelling(void **state) {
    static const char *const wrong[] = {"", "81804", "0081804", "08180x", "+81804", "081804\n"};
    (void)state;
    for (size_t i = 0; i < countof(wrong); i++)
        assert_int_equal(totp_check(&(struct totp_guard){0}, secret, bytes_of_text(wrong[i]), 1111111109000), ERR_SIGNATURE);
    assert_int_equal(totp_check(&(struct totp_guard){0}, secret, bytes_of_text(" 081 804"), 1111111109000), OK);
}

/* Whoever guesses as fast as allowed has fewer than 400 attempts in a year. During a pause even the right code is not judged. */
static void guessing(void **state) {
    struct totp_guard guard = {0};
    uint64_t now_ms = NOW_MS;
    (void)state;
    for (; now_ms < NOW_MS + 365 * DAY_MS; now_ms += totp_wait_ms(&guard, now_ms)) {
        assert_int_equal(totp_check(&guard, secret, bytes_of_text("guess"), now_ms), ERR_SIGNATURE);
        if (guard.wrong >= TOTP_WRONG_FREE) assert_int_equal(shown(&guard, now_ms / TOTP_STEP_MS, now_ms), ERR_LIMIT);
        assert_in_range(guard.wrong, 1, 400);
    }
    assert_int_equal(shown(&guard, now_ms / TOTP_STEP_MS, now_ms), OK);
    assert_int_equal(guard.wrong, 0);
}

static void address_for_apps(void **state) {
    struct buf uri = {0};
    (void)state;
    totp_uri(&uri, secret, "A&B: Köln", bytes_of_text("anna.b"));
    buf_put_u8(&uri, 0);
    assert_string_equal((const char *)uri.data,
                        "otpauth://totp/Comity%20A%26B%20%20K%C3%B6ln:anna.b?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ"
                        "&issuer=Comity%20A%26B%20%20K%C3%B6ln");
    buf_free(&uri);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(vectors), cmocka_unit_test(each_code_counts_once),
                                       cmocka_unit_test(spelling), cmocka_unit_test(guessing), cmocka_unit_test(address_for_apps)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
