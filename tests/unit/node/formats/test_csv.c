#include "node/formats/text/csvrow.h"

#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

static struct taking taking;

static int setup(void **state) {
    (void)state;
    taking_init(&taking);
    taking.options.format = INTAKE_CSV;
    return 0;
}
static int teardown(void **state) {
    (void)state;
    taking_free(&taking);
    return 0;
}

/* All columns, quoted fields with delimiters, quotes and newlines in them, in pieces of any size. */
static void test_table(void **state) {
    (void)state;
    static const char input[] =
        "# made by hand\r\n"
        "Type,Indicator,TLP,valid_until,Comment,Tags,Confidence,Source\r\n"
        "domain,Evil[.]example,amber,2027-01-01T00:00:00Z,\"a \"\"quoted\"\", long\r\ncomment\",\"x, y;z\",80,me\r\n"
        "\r\n"
        "# comment, in between\r\n"
        ",192.0.2.1,,,,,,\r\n";
    for (size_t chunk = 1; chunk <= sizeof input; chunk++) {
        taking_run(&taking, bytes_of_text(input), chunk);
        assert_int_equal(taking.error, OK);
        assert_int_equal(taking.refusal_count, 0);
        assert_int_equal(taking.note_count, 1);
        assert_int_equal(taking.item_count, 2);
        const struct taken *item = &taking.items[0];
        assert_string_equal(item->observables, "domain:evil.example");
        assert_int_equal(item->tlp, TLP_AMBER);
        assert_true(item->valid_until_ms == 1798761600000);
        assert_non_null(strstr(item->text, ",\"valid_until\":\"2027-01-01T00:00:00.000Z\",\"confidence\":80,\"description\":"
                                           "\"a \\\"quoted\\\", long\\u000d\\u000acomment\",\"labels\":[\"x\",\"y\",\"z\"],"));
        assert_int_equal(item->place.line, 3);
        assert_string_equal(taking.items[1].observables, "ipv4:192.0.2.1");
        assert_int_equal(taking.items[1].place.line, 7);
        assert_int_equal(taking.items[1].place.index, 2);
        assert_true(taking.items[1].place.generated);
    }
}

/* The delimiter is told from the header; all names of the value column work. */
static void test_headers(void **state) {
    (void)state;
    static const char *const inputs[] = {
        "value\nevil.example\n",
        "ioc;type\nevil.example;domain\n",
        "observable\ttlp\nevil.example\tgreen\n",
        "x,\"INDICATOR\"\n1,evil.example\n",
        "tlp ; value\n ; evil.example \n",
    };
    for (size_t i = 0; i < sizeof inputs / sizeof *inputs; i++) {
        taking_run_text(&taking, inputs[i]);
        assert_int_equal(taking.error, OK);
        assert_int_equal(taking.item_count, 1);
        assert_string_equal(taking.items[0].observables, "domain:evil.example");
    }
    static const char *const bad[] = {"type,tlp\nx,y\n", "value,indicator\na,b\n", "value,indicator\na.example,b.example\n"};
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        taking_run_text(&taking, bad[i]);
        assert_int_equal(taking.error, ERR_SYNTAX);
        assert_int_equal(taking.refusal_count, 1);
    }
}

/* A bad row is refused by line and column, and the next one taken. */
static void test_bad_rows(void **state) {
    (void)state;
    static const struct {
        const char *row, *reason;
    } cases[] = {
        {"nonsense,,,,,", "column value: \"nonsense\": no address, domain"},
        {",,,,,x", "the row has no value"},
        {"evil.example,ipv4,,,,", "column value: \"evil.example\": no valid IPv4 address"},
        {"evil.example,planet,,,,", "column type: \"planet\": is not one of"},
        {"evil.example,,purple,,,", "column tlp: \"purple\": is not one of"},
        {"evil.example,,grün,,,", "column tlp: \"grün\": is not one of"},
        {"evil.example,,,tomorrow,,", "column valid_until: \"tomorrow\": is not a valid UTC timestamp"},
        {"evil.example,,,47879,,", "column valid_until: \"47879\": is a spreadsheet date serial number"},
        {"evil.example,,,2020-01-01T00:00:00Z,,", "column valid_until: \"2020-01-01T00:00:00Z\": has passed already"},
        {"evil.example,,,,101,", "column confidence: \"101\": is not a whole number from 0 to 100"},
        {"evil.example,,,,-1,", "column confidence"},
        {"evil.example,,,,1000,", "column confidence"},
        {"evil.example", "the row has 1 fields and the header 6"},
        {"evil.example,,,,,,x", "the row has 7 fields and the header 6"},
        {"\"evil.example\"x,,,,,", "text follows a closing quote"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char input[512];
        snprintf(input, sizeof input, "value,type,tlp,valid_until,confidence,labels\n%s\nevil.example,,,,,\n", cases[i].row);
        taking_run_text(&taking, input);
        assert_int_equal(taking.error, OK);
        if (taking.refusal_count != 1 || !taking_refused(&taking, cases[i].reason)) fail_msg("%s", cases[i].row);
        assert_int_equal(taking.refusals[0].place.line, 2);
        assert_int_equal(taking.item_count, 1);
    }
}

/* A quote that nobody closes costs its own row: wherever it stands, and whatever quotes follow. */
static void test_open_quote(void **state) {
    (void)state;
    static const char *const inputs[] = {
        "value,comment\nopen.example,\"open\nnext.example,x\nlast.example,y\n",
        "value,comment\nopen.example,\"open\nnext.example,x\nlast.example,\"whole, \"\"quoted\"\"\"\n",
        "value,comment\nopen.example,\"open\nnext.example,\"x\"\nlast.example,\"\"\n",
        "value,comment\n\"open.example,x\nnext.example,\"a\"\nlast.example,y",
    };
    for (size_t i = 0; i < sizeof inputs / sizeof *inputs; i++)
        for (size_t chunk = 1; chunk < 90; chunk += 11) {
            taking_run(&taking, bytes_of_text(inputs[i]), chunk);
            assert_int_equal(taking.error, OK);
            assert_int_equal(taking.item_count, 2);
            assert_string_equal(taking.items[0].observables, "domain:next.example");
            assert_string_equal(taking.items[1].observables, "domain:last.example");
            assert_int_equal(taking.refusal_count, 1);
            assert_int_equal(taking.refusals[0].place.line, 2);
            assert_true(taking_refused(&taking, "a quote is opened and not closed"));
        }
    struct buf text = {0};
    buf_put_text(&text, "value,comment\nevil.example,\"");
    while (text.size < 2 * CSV_ROW_BYTES_MAX) buf_put_text(&text, "x");
    buf_put_text(&text, "\n192.0.2.1,x\n");
    taking_run(&taking, bytes_of_buf(&text), 5000);
    assert_int_equal(taking.error, OK);
    assert_true(taking_refused(&taking, "the row is longer than 65536 bytes"));
    assert_int_equal(taking.item_count, 1);
    assert_int_equal(taking.items[0].place.line, 3);
    buf_free(&text);
}

/* Types as other tools name them. */
static void test_types(void **state) {
    (void)state;
    static const struct {
        const char *row, *observable;
    } cases[] = {
        {"ip-dst,192.0.2.1", "ipv4:192.0.2.1"},
        {"IPv6-Addr,2001:DB8::1", "ipv6:2001:db8::1"},
        {"ipv6,::ffff:192.0.2.1", "ipv4:192.0.2.1 ipv6:::ffff:192.0.2.1"},
        {"domain,*.evil.example", "domain:evil.example"},
        {"hostname,localhost", "domain:localhost"},
        {"url,hxxp://Evil[.]example/", "url:http://evil.example/"},
        {"email-src,A@Evil.example", "email:A@evil.example"},
        {"SHA-1,DA39A3EE5E6B4B0D3255BFEF95601890AFD80709", "sha1:da39a3ee5e6b4b0d3255bfef95601890afd80709"},
        {"hash,d41d8cd98f00b204e9800998ecf8427e", "md5:d41d8cd98f00b204e9800998ecf8427e"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char input[256];
        snprintf(input, sizeof input, "type,value\n%s", cases[i].row);
        taking_run_text(&taking, input);
        assert_int_equal(taking.item_count, 1);
        assert_string_equal(taking.items[0].observables, cases[i].observable);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_table),      cmocka_unit_test(test_headers), cmocka_unit_test(test_bad_rows),
        cmocka_unit_test(test_open_quote), cmocka_unit_test(test_types),
    };
    return cmocka_run_group_tests(tests, setup, teardown);
}
