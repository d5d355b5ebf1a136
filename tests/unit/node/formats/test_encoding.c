/* The same text in every encoding and with every line end that programs save comes out as the same UTF-8, in pieces of any size. */
#include "node/formats/text/encoding.h"

#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

/* U+FEFF, two letters of two bytes, one of three, and one beyond the first plane, which UTF-16 writes as a pair. */
#define TEXT                                                                                                                       \
    "\xef\xbb\xbf"                                                                                                                 \
    "value,note\r\none.example,\xc3\xa4\xc3\x9f \xe2\x82\xac \xf0\x9d\x84\x9e\r\n"

static void put_utf16(struct buf *out, uint32_t unit, bool big) {
    buf_put_u8(out, (uint8_t)(big ? unit >> 8 : unit));
    buf_put_u8(out, (uint8_t)(big ? unit : unit >> 8));
}

static void utf16_of(struct buf *out, struct bytes text, bool big) {
    for (size_t i = 0; i < text.size;) {
        uint8_t first = text.data[i];
        size_t size = first < 0x80 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
        uint32_t character = size == 1 ? first : first & (0x7f >> size);
        for (size_t at = 1; at < size; at++) character = character << 6 | (text.data[i + at] & 0x3f);
        if (character >= 0x10000) put_utf16(out, 0xd800 + ((character - 0x10000) >> 10), big);
        put_utf16(out, character < 0x10000 ? character : 0xdc00 + ((character - 0x10000) & 0x3ff), big);
        i += size;
    }
}

static void check(struct bytes input, struct bytes expected, size_t piece) {
    struct encoding encoding = {0};
    struct buf out = {0};
    assert_true(encoding_find(&encoding, bytes_of(input.data, 4)));
    for (size_t at = 0; at < input.size; at += piece)
        buf_put(&out, encoding_read(&encoding, bytes_of(input.data + at, input.size - at < piece ? input.size - at : piece)));
    assert_true(bytes_equal(bytes_of_buf(&out), expected));
    buf_free(&out);
    encoding_free(&encoding);
}

static void test_forms(void **state) {
    (void)state;
    struct bytes text = bytes_of_text(TEXT), bare = bytes_of(text.data + 3, text.size - 3);
    for (int big = 0; big < 2; big++) {
        struct buf marked = {0}, plain = {0};
        utf16_of(&marked, text, big);
        utf16_of(&plain, bare, big);
        for (size_t piece = 1; piece < 12; piece++) {
            check(bytes_of_buf(&marked), text, piece);
            check(bytes_of_buf(&plain), bare, piece);
            check(text, text, piece);
        }
        buf_free(&marked);
        buf_free(&plain);
    }
}

/* Half of a surrogate pair is not a character. */
static void test_broken_pair(void **state) {
    (void)state;
    struct encoding encoding = {.form = ENCODING_UTF16_BIG};
    static const uint8_t input[] = {0xd8, 0x34, 0, 'a', 0xdd, 0x1e, 0, 'b'};
    for (size_t piece = 1; piece <= sizeof input; piece++) {
        struct buf out = {0};
        for (size_t at = 0; at < sizeof input; at += piece)
            buf_put(&out, encoding_read(&encoding, bytes_of(input + at, sizeof input - at < piece ? sizeof input - at : piece)));
        assert_true(bytes_equal_text(bytes_of_buf(&out), "\xef\xbf\xbd"
                                                         "a"
                                                         "\xef\xbf\xbd"
                                                         "b"));
        buf_free(&out);
    }
    encoding_free(&encoding);
}

/* Text with broken pairs anywhere, also just before its end, gives the same characters wherever it is cut. */
static void test_any_cut(void **state) {
    (void)state;
    static const uint32_t units[] = {'"', 0xd834, 0xdd1e};
    for (unsigned choice = 0; choice < 3 * 3 * 3 * 3; choice++) {
        struct encoding encoding = {.form = ENCODING_UTF16_LITTLE};
        struct buf input = {0}, whole = {0};
        buf_put_raw(&input, "\xff\xfe", 2);
        for (unsigned i = 0, rest = choice; i < 4; i++, rest /= 3) put_utf16(&input, units[rest % 3], false);
        buf_put(&whole, encoding_read(&encoding, bytes_of_buf(&input)));
        for (size_t piece = 1; piece < input.size; piece++) check(bytes_of_buf(&input), bytes_of_buf(&whole), piece);
        encoding_free(&encoding);
        buf_free(&input);
        buf_free(&whole);
    }
}

/* Runs through the intake a list and a table with old line ends, and a table that a spreadsheet saved as Windows-1252. */
static void test_files(void **state) {
    (void)state;
    struct taking taking;
    taking_init(&taking);
    static const char *const inputs[] = {"one.example\r192.0.2.71\r", "value,type\rone.example,domain\r192.0.2.71,ip\r",
                                         "value;note\r\none.example;Gr\xfc\xdf"
                                         "e\r\n192.0.2.71;\x80 5\r\n"};
    for (size_t i = 0; i < sizeof inputs / sizeof *inputs; i++)
        for (size_t piece = 1; piece < 40; piece += 3) {
            taking_run(&taking, bytes_of_text(inputs[i]), piece);
            assert_int_equal(taking.refusal_count, 0);
            assert_int_equal(taking.item_count, 2);
            assert_string_equal(taking.items[0].observables, "domain:one.example");
            assert_string_equal(taking.items[1].observables, "ipv4:192.0.2.71");
            assert_int_equal(taking.items[1].place.line, i == 0 ? 2 : 3);
            assert_int_equal(taking.note_count, i == 2);
        }
    assert_non_null(strstr(taking.items[0].text, "Gr\xc3\xbc\xc3\x9f"
                                                 "e"));
    assert_non_null(strstr(taking.items[1].text, "\xe2\x82\xac 5"));
    taking_free(&taking);
}

/* Headers, titles and comments in Windows-1252 tables work as in UTF-8: they decide what may be shared, and until when it is
   valid. */
static void test_windows_names(void **state) {
    (void)state;
    struct taking taking;
    taking_init(&taking);
    taking_run_text(&taking, "Lage;;\r\nDom\xe4ne;G\xfcltig bis;Nr\r\none.example;31.12.2020;1\r\ntwo.example;31.12.2031;2\r\n");
    assert_int_equal(taking.refusal_count, 1);
    assert_int_equal(taking.item_count, 1);
    assert_string_equal(taking.items[0].observables, "domain:two.example");
    assert_non_null(strstr(taking.items[0].text, "\"valid_until\":\"2032-01-01"));
    taking_run_text(&taking, "value;Clasificaci\xf3n\none.example;TLP:RED\n");
    assert_int_equal(taking.items[0].tlp, TLP_RED);
    taking_run_text(&taking, "# value;Clasificaci\xf3n\none.example;TLP:RED\n");
    assert_int_equal(taking.items[0].tlp, TLP_RED);
    static const char *const headed[] = {"VS-NUR F\xdcR DEN DIENSTGEBRAUCH;\nvalue;note\none.example;x\n",
                                         "# VS-NUR F\xdcR DEN DIENSTGEBRAUCH\none.example\ntwo.example\n"};
    for (size_t i = 0; i < sizeof headed / sizeof *headed; i++) {
        taking_run_text(&taking, headed[i]);
        assert_true(taking.item_count > 0 && taking.items[0].marks.size > 0);
    }
    taking_free(&taking);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_forms), cmocka_unit_test(test_broken_pair),
                                       cmocka_unit_test(test_any_cut), cmocka_unit_test(test_files),
                                       cmocka_unit_test(test_windows_names)};
    return cmocka_run_group_tests_name("encoding", tests, NULL, NULL);
}
