/* What stands around a value decides what it is: the heading above it, the label before it, the note behind it. */
#include "node/formats/values/extract.h"
#include "node/formats/values/pasted.h"
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

#define MD5   "0cc175b9c0f1b6a831c399e269772661"
#define SHA1  "86f7e437faa5a7fce15d1ddcb9eaeaea377667b8"
#define PAIRS "86:F7:E4:37:FA:A5:A7:FC:E1:5D:1D:DC:B9:EA:EA:EA:37:76:67:B8"
#define TABLE "| Domain |\n|---|\n| a.example |\n\n"

struct row {
    const char *input;
    const char *values; /* each with a blank behind it; a certificate's fingerprint has "x509 " in front, and a JA3 is a text */
    size_t refused;
};

static void rows_check(const struct row *rows, size_t count) {
    struct taking taking;
    taking_init(&taking);
    for (const struct row *row = rows; row < rows + count; row++) {
        struct buf found = {0};
        taking_run(&taking, bytes_of_text(row->input), 7);
        for (const struct taken *item = taking.items; item < taking.items + taking.item_count; item++)
            buf_put_format(&found, "%s%s ", strstr(item->text, "[x509-certificate:") ? "x509 " : "", item->observables);
        buf_put_u8(&found, 0);
        if (strcmp((const char *)found.data, row->values) != 0 || taking.refusal_count != row->refused)
            fail_msg("%s\n  found: %s\n  refused: %zu %s", row->input, found.data, taking.refusal_count,
                     taking.refusal_count ? taking.refusals[0].text : "");
        buf_free(&found);
    }
    taking_free(&taking);
}

static void test_sections(void **state) {
    (void)state;
    static const struct row rows[] = {
        {"## Domains\na[.]example\n## Files\nbill.zip\n## References\nhttps://b.example/post\n", "domain:a.example ", 2},
        {"# References\nhttps://b.example/post\n# C2\nhttps://a.example/x\n", "url:https://a.example/x ", 1},
        {"# References\n# https://b.example/post\nhttps://a.example/x\n", "url:https://a.example/x ", 0},
        {"# C2\nhxxps://a[.]example/x\n# References\nhxxps://b[.]example/post\n", "url:https://a.example/x ", 1},
        {"# See also\nhxxps://a[.]example/x\n", "url:https://a.example/x ", 0},
        {"a.example\n## Benign\nb[.]example\n192.0.2.1\n", "domain:a.example ", 2},
        {"# False positives removed\na.zip\n## Names that imitate legitimate ones\nb.example\n", "domain:a.zip domain:b.example ",
         0},
        {TABLE "## References\n| Title | URL |\n|---|---|\n| Blog | https://b.example/post |\n", "domain:a.example ", 1},
        {"## Legitimate domains\n| Domain |\n|---|\n| b.example |\n\n## C2\n" TABLE, "domain:a.example ", 1},
        {"## Files\n" TABLE, "domain:a.example ", 0},
        {"| Field | Value |\n|---|---|\n| File name | bill.zip |\n| C2 | a.zip |\n", "domain:a.zip ", 1},
    };
    rows_check(rows, countof(rows));
}

static void test_fingerprints(void **state) {
    (void)state;
    static const struct row rows[] = {
        {"# SSL Certificate Blacklist (SHA1 Fingerprints)\n# Updated daily\n# Date,SHA1,Reason\n2024-01-01," SHA1 ",A server\n",
         "x509 sha1:" SHA1 " ", 0},
        {"# Samples signed with this certificate\nDate,SHA1,Reason\n2024-01-01," SHA1 ",A file\n", "sha1:" SHA1 " ", 0},
        {"## JA3\n| Hash |\n|---|\n| " MD5 " |\n\n## Samples\n| Hash |\n|---|\n| " SHA1 " |\n", "text:" MD5 " sha1:" SHA1 " ", 0},
        {"| Field | Value |\n|---|---|\n| JA3 | " MD5 " |\n", "text:" MD5 " ", 0},
        {MD5 "  # JA3 of the loader\n" SHA1 " (TLS certificate)\n", "text:" MD5 " x509 sha1:" SHA1 " ", 0},
        {MD5 "  # loader with a stolen certificate\n" SHA1 " # imphash " MD5 "\n", "md5:" MD5 " sha1:" SHA1 " ", 0},
        {"SHA1 Fingerprint=" PAIRS "\n", "x509 sha1:" SHA1 " ", 0},
    };
    rows_check(rows, countof(rows));
}

static void test_surroundings(void **state) {
    (void)state;
    static const struct row rows[] = {
        {"| a.example | C2 |\n|---|---|\n| b.example | C2 |\n", "domain:a.example domain:b.example ", 0},
        {"URL https://b.example/x\na.example\n", "domain:a.example ", 1},
        {"\"http://a.b\" + md5(month) + \".net\"\n", "", 1},
        {"box@mail\nbox@mail.con\nbox@mail.com\n", "email:box@mail.com ", 2},
        {MD5 ": bill.exe\n", "md5:" MD5 " ", 0},
        {"C2 Host/IP #1: 192.0.2.1\n192.0.2.2 #2: a note\nVictim IP #1: 192.0.2.3\n", "ipv4:192.0.2.1 ipv4:192.0.2.2 ", 1},
        {"| MD5 |\n|---|\n| [" MD5 "](https://b.example/file/" MD5 ") |\n", "md5:" MD5 " ", 0},
        {"domain,false positive\na.example,\u274c\nb.example,\u2705\n", "domain:a.example ", 1},
        {"domain,active\na.example,\u2705\nb.example,\u274c\n", "domain:a.example ", 1},
        {"192.0.2.0/255.255.255.0\n", "ipv4:192.0.2.0/24 ", 0},
    };
    rows_check(rows, countof(rows));
}

static void test_pasted(void **state) {
    (void)state;
    static const struct {
        const char *text, *last;
        size_t count;
    } rows[] = {{"192.0.2.0/255.255.255.0", "192.0.2.0/24", 1},
                {"http://a.example/x.exe,192.0.2.1", "192.0.2.1", 2},
                {"http://a.example/x?to=a,192.0.2.1", "", 0}};
    for (size_t i = 0; i < countof(rows); i++) {
        struct pasted pasted = {0};
        const size_t size = strlen(rows[i].last) + 1;
        assert_int_equal(pasted_read(&pasted, bytes_of_text(rows[i].text)), OK);
        assert_int_equal(pasted.count, rows[i].count);
        if (pasted.count > 0) assert_string_equal((const char *)pasted.values.data + pasted.values.size - size, rows[i].last);
        buf_free(&pasted.values);
    }
}

static void aside_count(void *context, const struct extract_value *found) { ((size_t *)context)[found->aside]++; }

static void test_broken_address_is_counted(void **state) {
    (void)state;
    size_t counts[EXTRACT_ASIDE_COUNT] = {0};
    assert_int_equal(extract_text(bytes_of_text("box@mail\n\nbox@mail.com\n\nlog in as root@host\n"), aside_count, counts), OK);
    assert_int_equal(counts[EXTRACT_BROKEN], 1);
    assert_int_equal(counts[EXTRACT_INDICATOR], 1);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_sections), cmocka_unit_test(test_fingerprints),
                                       cmocka_unit_test(test_surroundings), cmocka_unit_test(test_pasted),
                                       cmocka_unit_test(test_broken_address_is_counted)};
    return cmocka_run_group_tests_name("context", tests, NULL, NULL);
}
