/* Invisible and bidirectional control characters are made visible wherever untrusted text is shown. */
#include "node/base/log.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

static size_t utf8(char out[static 5], uint32_t code) {
    size_t size = 0;
    if (code >= 0x10000) {
        out[size++] = (char)(0xf0 | code >> 18);
        out[size++] = (char)(0x80 | (code >> 12 & 0x3f));
    } else if (code >= 0x800) {
        out[size++] = (char)(0xe0 | code >> 12);
    }
    out[size] = (char)(size > 0 ? 0x80 | (code >> 6 & 0x3f) : 0xc0 | code >> 6);
    size++;
    out[size++] = (char)(0x80 | (code & 0x3f));
    out[size] = 0;
    return size;
}

static void test_unseen(void **state) {
    (void)state;
    static const uint32_t unseen[] = {0x80,   0x9b,   0xad,   0x61c,  0x180e, 0x200b, 0x200d, 0x200e, 0x200f,  0x2028,
                                      0x202a, 0x202e, 0x2060, 0x2066, 0x2069, 0x206f, 0xfeff, 0xfff9, 0xe0001, 0xe007f};
    static const uint32_t seen[] = {0xa0,   0xe9,   0x416,  0x5d0,  0x627,  0x2010, 0x2014,
                                    0x20ac, 0x4e2d, 0xac00, 0xfe0f, 0xfffd, 0x1f600};
    char text[16], safe[64], shown[32];
    for (size_t i = 0; i < countof(unseen); i++) {
        struct buf out = {0};
        size_t size = 1 + utf8(text + 1, unseen[i]);
        text[0] = 'a';
        text[size] = 'b';
        text[size + 1] = 0;
        log_escape(safe, sizeof safe, bytes_of_text(text));
        assert_memory_equal(safe, "a\\x", 3);
        assert_int_equal(strlen(safe), 2 + 4 * (size - 1));
        assert_true(log_reveal(&out, bytes_of_text(text)));
        if (unseen[i] > 0xffff)
            snprintf(shown, sizeof shown, "a\\u%04x\\u%04xb", (unseen[i] - 0x10000) / 0x400 + 0xd800, unseen[i] % 0x400 + 0xdc00);
        else
            snprintf(shown, sizeof shown, "a\\u%04xb", unseen[i]);
        assert_true(bytes_equal_text(bytes_of_buf(&out), shown));
        buf_free(&out);
    }
    for (size_t i = 0; i < countof(seen); i++) {
        struct buf out = {0};
        utf8(text, seen[i]);
        log_escape(safe, sizeof safe, bytes_of_text(text));
        assert_string_equal(safe, text);
        assert_false(log_reveal(&out, bytes_of_text(text)));
        assert_int_equal(out.size, 0);
    }
}

/* Newlines, tabs and invalid UTF-8 are left unchanged. */
static void test_lines(void **state) {
    (void)state;
    struct buf out = {0};
    assert_false(log_reveal(&out, bytes_of_text("a\tb\n\x1b[K\xff\xc3")));
    assert_true(log_reveal(&out, bytes_of_text("a\tb\n\x7f\xff")));
    assert_true(bytes_equal_text(bytes_of_buf(&out), "a\tb\n\\u007f\xff"));
    buf_free(&out);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_unseen), cmocka_unit_test(test_lines)};
    return cmocka_run_group_tests_name("log_unseen", tests, NULL, NULL);
}
