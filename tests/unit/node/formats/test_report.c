#include "node/formats/table/report.h"

#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <cmocka.h>

#define STORY "The loader called gate[.]harbour[.]example and 198.51.100[.]9 each hour.\n"

/* Publishes the table of a report as TLP:GREEN. */
static void publish(struct taking *taking, const char *text, bool sentences) {
    struct report report = {0};
    struct buf table = {0};
    assert_int_equal(report_read(&report, bytes_of_text(text)), OK);
    report_table(&table, &report, sentences);
    taking->options.tlp = TLP_GREEN;
    taking->options.format = INTAKE_CSV;
    taking_run(taking, bytes_of_buf(&table), 4096);
    buf_free(&table);
    report_free(&report);
}

/* Wherever a text names its label, the label covers each of its values, with and without their sentences. */
static void test_label_covers_all(void **state) {
    (void)state;
    static const struct {
        const char *text;
        enum tlp tlp;
    } cases[] = {
        {STORY, TLP_GREEN},
        {"TLP:RED\n\n" STORY, TLP_RED},
        {STORY "\nPage 1 of 1 | tlp: amber\n", TLP_AMBER},
        {"Subject: [TLP:AMBER+STRICT] harbour\n" STORY, TLP_AMBER_STRICT},
        {"TLP:CLEAR\n" STORY "Please treat all of this as TLP\u00a0Red, as agreed.\n", TLP_RED},
        {"Traffic Light Protocol (TLP): Amber\n" STORY, TLP_AMBER},
        {"F\xfcr alle gilt TLP:\xa0RED\n" STORY, TLP_RED},
        {"TLP:CLEAR\n" STORY, TLP_GREEN},
        {"Red\n" STORY "It kept a secret. We use the TLP: see our terms.\n", TLP_GREEN},
    };
    struct taking taking;
    taking_init(&taking);
    for (size_t i = 0; i < 2 * sizeof cases / sizeof *cases; i++) {
        publish(&taking, cases[i / 2].text, i % 2);
        if (taking.item_count != 2 || taking.items[0].tlp != cases[i / 2].tlp || taking.items[1].tlp != cases[i / 2].tlp)
            fail_msg("%s", cases[i / 2].text);
        assert_int_equal(taking.items[0].marks.size, 0);
    }
    taking_free(&taking);
}

/* A code page would garble a value or its sentence. Only the confined child reads a page. */
static void test_refused_texts(void **state) {
    (void)state;
    static const char *const cases[][2] = {{STORY "Sie nutzten gr\xfcn[.]example.\n", "line 2: this is not UTF-8"},
                                           {"\n\n\xc8\xe2\xe0\xed: 203.0.113[.]5\n", "line 3: this is not UTF-8"},
                                           {"<html><body>" STORY, "web page"}};
    for (size_t i = 0; i < countof(cases); i++) {
        struct report report = {0};
        assert_int_equal(report_read(&report, bytes_of_text(cases[i][0])), ERR_FORMAT);
        assert_non_null(strstr(report.reason, cases[i][1]));
        report_free(&report);
    }
}

/* Other markings travel too, and so do those that are not understood. */
static void test_other_markings(void **state) {
    (void)state;
    static const char *const texts[] = {"PAP:RED\n" STORY, STORY "This paper is NATO RESTRICTED.\n", "[SECRET] harbour\n" STORY,
                                        "TLP:PURPLE\n" STORY};
    struct taking taking;
    taking_init(&taking);
    for (size_t i = 0; i < countof(texts); i++) {
        publish(&taking, texts[i], false);
        if (taking.item_count != 2 || taking.items[1].marks.size == 0) fail_msg("%s", texts[i]);
    }
    taking_free(&taking);
}

/* Each value of the text is taken or counted. */
static void test_account(void **state) {
    (void)state;
    struct report report = {0};
    assert_int_equal(report_read(&report, bytes_of_text(STORY "It came as bill.zip, says vendor.example today.\n")), OK);
    assert_int_equal(report.count, 4);
    assert_int_equal(report.taken, 2);
    assert_int_equal(report.aside[EXTRACT_CODE], 1);
    assert_int_equal(report.aside[EXTRACT_PLAIN], 1);
    report_free(&report);
}

/* Each kind that is not taken is named, and ordinary words and numbers are none. */
static void test_untaken(void **state) {
    (void)state;
    static const struct {
        const char *text, *value;
        enum untaken_kind kind;
    } rows[] = {
        {"Pay to bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4.", "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", UNTAKEN_WALLET},
        {"Pay to GB82 WEST 1234 5698 7654 32 today.", "GB82 WEST 1234 5698 7654 32", UNTAKEN_IBAN},
        {"They called from +43 660 5550123 twice.", "+43 660 5550123", UNTAKEN_PHONE},
        {"They called from +44 20 7946 0123.", "+44 20 7946 0123", UNTAKEN_PHONE},
        {"Pay to DE89 3704 0044 0532 0130 00.", "DE89 3704 0044 0532 0130 00", UNTAKEN_IBAN},
        {"Pay to DE89 3704 0044 0532 0130 01.", NULL, UNTAKEN_KINDS},
        {"In 2026 0044 20 7946 0123 called.", "0044 20 7946 0123", UNTAKEN_PHONE},
        {"Technique:T1566.001.", "T1566.001", UNTAKEN_TECHNIQUE},
        {"It is hosted in AS64500.", "AS64500", UNTAKEN_NETWORK_NUMBER},
        {"Write to \u201c@harbour_help\u201d.", "@harbour_help", UNTAKEN_HANDLE},
        {"It sets HKCU\\Software\\Run.", "HKCU\\Software\\Run", UNTAKEN_REGISTRY_KEY},
        {"It drops C:\\Temp\\a.exe, then ends.", "C:\\Temp\\a.exe", UNTAKEN_PATH},
        {"It starts /opt/harbour/run.sh.", "/opt/harbour/run.sh", UNTAKEN_PATH},
        {"As of 2026-01-04, 14 clinics and 12345678901 files; see hxxp://a[.]example/files/x and b@c.example", NULL, UNTAKEN_KINDS},
    };
    for (size_t i = 0; i < countof(rows); i++) {
        struct report report = {0};
        assert_int_equal(report_read(&report, bytes_of_text(rows[i].text)), OK);
        for (enum untaken_kind kind = 0; kind < UNTAKEN_KINDS; kind++)
            assert_int_equal(report.untaken.kinds[kind].count, kind == rows[i].kind);
        if (rows[i].value) assert_string_equal(report.untaken.kinds[rows[i].kind].list[0], rows[i].value);
        report_free(&report);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_label_covers_all), cmocka_unit_test(test_refused_texts),
                                       cmocka_unit_test(test_other_markings), cmocka_unit_test(test_account),
                                       cmocka_unit_test(test_untaken)};
    return cmocka_run_group_tests_name("report", tests, NULL, NULL);
}
