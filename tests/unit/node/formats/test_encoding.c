/* The same text in every encoding and with every line end that programs save comes out as the same UTF-8, in pieces of any size. */
#include "node/formats/text/encoding.h"

#include "node/formats/table/survey.h"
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

static void check(const char *name, struct bytes input, struct bytes expected) {
    for (size_t piece = 1; piece < 12; piece++) {
        struct encoding encoding = {.name = name};
        struct buf out = {0};
        for (size_t at = 0; at < input.size; at += piece)
            buf_put(&out, encoding_read(&encoding, bytes_of(input.data + at, input.size - at < piece ? input.size - at : piece)));
        buf_put(&out, encoding_end(&encoding));
        if (!bytes_equal(bytes_of_buf(&out), expected)) fail_msg("%s in pieces of %zu", name ? name : "no name", piece);
        buf_free(&out);
        encoding_free(&encoding);
    }
}

/* A byte order mark counts more than a name, and nothing is guessed without either. */
static void test_forms(void **state) {
    (void)state;
    struct bytes text = bytes_of_text(TEXT), bare = bytes_of(text.data + 3, text.size - 3);
    for (int big = 0; big < 2; big++) {
        struct buf marked = {0}, plain = {0};
        utf16_of(&marked, text, big);
        utf16_of(&plain, bare, big);
        check(NULL, bytes_of_buf(&marked), text);
        check("koi8-r", bytes_of_buf(&marked), text);
        check(big ? "utf-16be" : "utf-16le", bytes_of_buf(&plain), bare);
        check(NULL, bytes_of_buf(&plain), bytes_of_buf(&plain));
        buf_free(&marked);
        buf_free(&plain);
    }
    check("koi8-r", text, text);
    check(NULL, bytes_of("\xff\xfe\0\0x\0\0\0", 8), bytes_of_text("\ufeffx"));
    check(NULL, bytes_of_text("\xff"), bytes_of_text("\xff"));
    check("windows-1251", bytes_of_text("\xcf\xe5\xf2\xfa\xf0"), bytes_of_text("Петър"));
    check("Shift_JIS", bytes_of_text("\x93\x8c\x8b\x9e"), bytes_of_text("東京"));
    check("shift_jis", bytes_of_text("/~a\\\x87\x40"), bytes_of_text("/~a\\①"));
    check("ISO-8859-1", bytes_of_text("\x80\x96"), bytes_of_text("€–"));
    check("ks_c_5601-1987", bytes_of_text("\x8c\x63"), bytes_of_text("똠"));
    check("gb2312", bytes_of_text("\xe9\x46"), bytes_of_text("镕"));
    check("csISO2022JP", bytes_of_text("\033$BEl5~\033(B"), bytes_of_text("東京"));
    check("x-unicode20utf8", bytes_of_text("ä"), bytes_of_text("ä"));
    check("windows-1255", bytes_of_text("\xe0"), bytes_of_text("א")); /* iconv holds a letter back, for a point may follow */
}

/* What an encoding does not have stays invalid, and costs no neighbour. */
static void test_no_characters(void **state) {
    (void)state;
    check("utf-16be", bytes_of("\xd8\x34\0x\xdd\x1e\0y\0", 9), bytes_of_text("\xffx\xffy\xff"));
    check("windows-1252", bytes_of_text("x\x81y"), bytes_of_text("x\xffy"));
}

static void test_names(void **state) {
    (void)state;
    char name[ENCODING_NAME_BYTES];
    assert_true(encoding_known("CP1250") && !encoding_known("") && !encoding_known("latin1//IGNORE") && !encoding_known("morse"));
    assert_true(encoding_declared(name, bytes_of_text("text/csv; Charset=\"ISO-8859-7\"; header=present")));
    assert_string_equal(name, "ISO-8859-7");
    assert_false(encoding_declared(name, bytes_of_text("text/csv; charset=binary")));
}

/* Old line ends are read, and so is any code page in what is not stored. */
static void test_files(void **state) {
    (void)state;
    struct taking taking;
    taking_init(&taking);
    static const char *const inputs[] = {"one.example\r192.0.2.71\r", "value,type\rone.example,domain\r192.0.2.71,ip\r",
                                         "value,note\rone.example,a\r192.0.2.71,\"b\nc\"\r",
                                         "value;Gr\366\337e\r\none.example;gro\xdf\r\n192.0.2.71;\x80\x81\r\n",
                                         "# f\xfcr alle\none.example # \xcf\xe5\xf2\xfa\xf0\n192.0.2.71\n"};
    for (size_t i = 0; i < countof(inputs); i++)
        for (size_t piece = 1; piece < 40; piece += 3) {
            taking_run(&taking, bytes_of_text(inputs[i]), piece);
            assert_int_equal(taking.refusal_count, 0);
            assert_int_equal(taking.item_count, 2);
            assert_string_equal(taking.items[0].observables, "domain:one.example");
            assert_string_equal(taking.items[1].observables, "ipv4:192.0.2.71");
            assert_int_equal(taking.items[1].place.line, i == 0 ? 2 : 3);
        }
    taking_free(&taking);
}

/* One such line refuses all others too, also if the operator has named the format. */
static void test_stored_bytes_refuse(void **state) {
    (void)state;
    static const char *const inputs[] = {"value;note\none.example;x\ntwo.example;gr\xfcn\n",
                                         "one.example\ntwo.example\ngr\xfcn.example\n",
                                         "value;labels\none.example;x\ntwo.example;\x81\n"};
    struct taking taking;
    taking_init(&taking);
    for (size_t i = 0; i < 2 * sizeof inputs / sizeof *inputs; i++) {
        const struct bytes text = bytes_of_text(inputs[i / 2]);
        struct survey survey = {0};
        taking.options.format = i % 2 ? INTAKE_AUTO : i == 2 ? INTAKE_LIST : INTAKE_CSV;
        assert_int_equal(intake_survey(&survey, &taking.options, intake_input_of(&text)), OK);
        taking_run(&taking, text, 7);
        assert_true(taking.error == ERR_SYNTAX && taking.item_count == 0 && taking_refused(&taking, "--encoding"));
        assert_int_equal(taking.refusals[0].place.line, 3);
        survey_free(&survey);
    }
    taking_free(&taking);
}

/* Headers, titles and comments in a code page work as in UTF-8: they decide what may be shared, and until when it is valid. */
static void test_windows_names(void **state) {
    (void)state;
    struct taking taking;
    taking_init(&taking);
    static const char *const dated[] = {
        "Lage;;\r\nDom\xe4ne;G\xfcltig bis;Nr\r\none.example;31.12.2020;1\r\ntwo.example;31.12.2031;2\r\n",
        "value;Wa\xbfny do\none.example;31.12.2020\ntwo.example;31.12.2031\n"};
    for (size_t i = 0; i < countof(dated); i++) {
        taking_run_text(&taking, dated[i]);
        assert_true(taking.refusal_count == 1 && taking.item_count == 1);
        assert_non_null(strstr(taking.items[0].text, "\"valid_until\":\"2032-01-01"));
    }
    taking_run_text(&taking, "value;Nr\none.example;r\xe9voqu\xe9\ntwo.example;\xe9t\xe9\n");
    assert_true(taking.refusal_count == 1 && taking.item_count == 1 && taking.items[0].place.line == 3);
    static const char *const red[] = {"value;Clasificaci\xf3n\none.example;TLP:RED\n",
                                      "# value;Clasificaci\xf3n\none.example;TLP:RED\n", "one.example # TLP:\xa0RED\n",
                                      "value;Nr\none.example;TLP:RED - f\xfcr uns\n"};
    for (size_t i = 0; i < countof(red); i++) {
        taking_run_text(&taking, red[i]);
        if (taking.item_count != 1 || taking.items[0].tlp != TLP_RED) fail_msg("%s", red[i]);
    }
    static const char *const headed[] = {"VS-NUR F\xdcR DEN DIENSTGEBRAUCH;\nvalue;note\none.example;x\n",
                                         "# VS-NUR F\xdcR DEN DIENSTGEBRAUCH\none.example\ntwo.example\n",
                                         "# Zastrze\xbfone\none.example\ntwo.example\n"};
    for (size_t i = 0; i < countof(headed); i++) {
        taking_run_text(&taking, headed[i]);
        if (taking.item_count == 0 || taking.items[0].marks.size == 0) fail_msg("%s", headed[i]);
    }
    taking_free(&taking);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_forms), cmocka_unit_test(test_no_characters),
                                       cmocka_unit_test(test_names), cmocka_unit_test(test_stored_bytes_refuse),
                                       cmocka_unit_test(test_files), cmocka_unit_test(test_windows_names)};
    return cmocka_run_group_tests_name("encoding", tests, NULL, NULL);
}
