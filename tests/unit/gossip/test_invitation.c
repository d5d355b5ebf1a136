#include "gossip/statements/invitation.h"

#include <ctype.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

static struct invitation_code sample(uint8_t first) {
    struct invitation_code code = {.host = "node.cert.example", .port = INVITATION_PORT};
    for (unsigned i = 0; i < sizeof code.secret; i++) code.secret[i] = (uint8_t)(first + 37 * i);
    return code;
}

static enum err read_text(struct invitation_code *out, const char *text) {
    char problem[INVITATION_PROBLEM_BYTES] = "";
    enum err err = invitation_code_read(out, bytes_of_text(text), problem);
    assert_int_equal(err == OK, problem[0] == 0); /* every error has a message */
    return err;
}

/* A code is read as it was written, with and without a port, for every value of a byte. */
static void test_code(void **state) {
    (void)state;
    char text[INVITATION_CODE_BYTES];
    struct invitation_code back;
    for (unsigned first = 0; first < 256; first++) {
        struct invitation_code code = sample((uint8_t)first);
        if (first % 2) code.port = (uint16_t)(first * 250);
        if (first % 3 == 0) snprintf(code.host, sizeof code.host, "[2001:db8::%x]", first);
        invitation_code_write(text, &code);
        assert_int_equal(strlen(strrchr(text, '/') + 1), INVITATION_SECRET_CHARS + 6);
        assert_int_equal(read_text(&back, text), OK);
        assert_string_equal(back.host, code.host);
        assert_int_equal(back.port, code.port);
        assert_memory_equal(back.secret, code.secret, sizeof code.secret);
    }
}

/* Codes are accepted as people type and paste them: lower case, O for 0, I and L for 1, spaces, line breaks, other dashes, the
   whole command. */
static void test_code_by_hand(void **state) {
    (void)state;
    struct invitation_code code = sample(3), back;
    memset(code.secret, 0, 8);
    code.secret[0] = 0x08; /* a 1 followed by zeros */
    char text[INVITATION_CODE_BYTES], heard[4 * INVITATION_CODE_BYTES] = "comity join \"";
    invitation_code_write(text, &code);
    assert_non_null(strchr(strrchr(text, '/'), '0'));
    assert_non_null(strchr(strrchr(text, '/'), '1'));
    bool secret = false;
    size_t size = strlen(heard);
    for (const char *at = text; *at; at++) {
        char c = *at;
        if (secret && c == '0') c = 'o';
        if (secret && c == '1') c = at[1] % 2 ? 'l' : 'I';
        if (c == '/') secret = true;
        if (c == '-')
            size += (size_t)sprintf(heard + size, " \u2013\r\n\u00a0");
        else
            heard[size++] = (char)tolower(c);
    }
    snprintf(heard + size, sizeof heard - size, "\" \n");
    assert_int_equal(read_text(&back, heard), OK);
    assert_string_equal(back.host, "node.cert.example");
    assert_memory_equal(back.secret, code.secret, sizeof code.secret);
}

/* An invalid code is refused with a message, and three of four changed characters are detected at once. */
static void test_code_bad(void **state) {
    (void)state;
    static const char *const bad[] = {"",
                                      "/",
                                      "node.example",
                                      "node.example/",
                                      "/0000-0000-0000-0000-0000-0000-00",
                                      "node.example:0/0000000000000000000000000",
                                      "node.example/0000000000000000000000000!",
                                      "node.example/000000000000000000000000000"};
    struct invitation_code code = sample(9), back;
    char text[INVITATION_CODE_BYTES];
    unsigned found = 0, tried = 0;
    for (size_t i = 0; i < countof(bad); i++) assert_int_not_equal(read_text(&back, bad[i]), OK);
    invitation_code_write(text, &code);
    for (char *at = strrchr(text, '/') + 1; *at; at++) {
        const char was = *at;
        if (was == '-') continue;
        for (const char *other = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"; *other; other++) {
            if (*other == was) continue;
            *at = *other;
            tried++;
            found += read_text(&back, text) != OK;
        }
        *at = was;
    }
    assert_true(found * 100 > tried * 60);
}

/* A card is accepted only from the side that sent it, with the same kind and code, and unaltered. */
static void test_cards(void **state) {
    (void)state;
    struct invitation_keys keys, others;
    struct invitation_message message = {.kind = INVITATION_CARD, .card = bytes_of_text("a card")}, back;
    struct buf body = {0};
    invitation_keys_make(&keys, sample(1).secret);
    invitation_keys_make(&others, sample(2).secret);
    assert_memory_not_equal(keys.host_public, keys.guest_public, 32);
    assert_int_equal(invitation_write(&body, &keys, true, &message), OK);
    assert_int_equal(invitation_read(&back, &keys, true, bytes_of_buf(&body)), OK);
    assert_true(bytes_equal(back.card, message.card));
    assert_int_equal(invitation_read(&back, &keys, false, bytes_of_buf(&body)), ERR_HASH);
    assert_int_equal(invitation_read(&back, &others, true, bytes_of_buf(&body)), ERR_HASH);
    for (size_t i = 0; i < body.size; i++) {
        body.data[i] ^= 1;
        assert_int_not_equal(invitation_read(&back, &keys, true, bytes_of_buf(&body)), OK);
        body.data[i] ^= 1;
    }
    buf_clear(&body);
    message = (struct invitation_message){.kind = INVITATION_AGREED, .card = bytes_of_text("a card")};
    assert_int_not_equal(invitation_write(&body, &keys, true, &message), OK);
    buf_free(&body);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_code), cmocka_unit_test(test_code_by_hand),
                                       cmocka_unit_test(test_code_bad), cmocka_unit_test(test_cards)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
