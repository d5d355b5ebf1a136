/* Spellings of classifications by people and tools: each gives its level, an unknown value of a scheme is reported, and free text
   is ignored. */
#include "node/formats/text/fold.h"
#include "node/formats/markings/scheme.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <cmocka.h>

/* Formats the result as "TLP:RED PAP:AMBER NATO NR", with "?" in front if something is not understood, or "-" for nothing. */
static const char *words(enum scheme_said said, const struct marks *marks, enum tlp tlp) {
    static char text[256];
    struct buf out = {0};
    if (said == SCHEME_UNKNOWN) return "?";
    if (tlp != TLP_NONE) buf_put_format(&out, " %s", tlp_name(tlp));
    if (marks->pap != PAP_NONE) buf_put_format(&out, " %s", pap_name(marks->pap));
    for (size_t i = 0; i < marks->level_count; i++)
        buf_put_format(&out, " %.*s %.*s", (int)marks->levels[i].authority.size, marks->levels[i].authority.data,
                       (int)marks->levels[i].level.size, marks->levels[i].level.data);
    snprintf(text, sizeof text, "%.*s", out.size > 0 ? (int)out.size - 1 : 1, out.size > 0 ? (const char *)out.data + 1 : "-");
    buf_free(&out);
    assert_int_equal(said == SCHEME_GOOD, text[0] != '-');
    return text;
}

struct row {
    const char *text, *expected;
};

static void test_tags(void **state) {
    (void)state;
    static const struct row rows[] = {
        {"tlp:amber", "TLP:AMBER"},
        {"TLP: white", "TLP:CLEAR"},
        {" Tlp : Green ", "TLP:GREEN"},
        {"TLP RED", "TLP:RED"},
        {"tlp_red", "TLP:RED"},
        {"tlp-amber-strict", "TLP:AMBER+STRICT"},
        {"TLP:AMBER+STRICT", "TLP:AMBER+STRICT"},
        {"TLPv2:RED", "TLP:RED"},
        {"TLP 2.0: CLEAR", "TLP:CLEAR"},
        {"TLPRED", "TLP:RED"},
        {"TLP:\xc2\xa0GREEN", "TLP:GREEN"},
        {"tlp:color=\"amber\"", "TLP:AMBER"},
        {"Traffic Light Protocol: Red", "TLP:RED"},
        {"PAP:RED", "PAP:RED"},
        {"pap white", "PAP:CLEAR"},
        {"NATO:Classification=\"NR\"", "NATO NR"},
        {"NATO Restricted", "NATO NR"},
        {"VS-NfD", "DE VS-NfD"},
        {"RESTREINT UE/EU RESTRICTED", "EU R-UE/EU-R"},
        {"tlp", "?"},
        {"tlp:ex:chr", "?"},
        {"TLP:AMBER+", "?"},
        {"TLP:PURPLE", "?"},
        {"pap:amber+strict", "?"},
        {"PAP:PINK", "?"},
        {"Top Secret", "?"},
        {"nato:classification=\"NS-A\"", "?"},
        {"classification:internal", "?"},
        {"classification=\"TLP:GREEN\"", "TLP:GREEN"},
        {"", "-"},
        {"tlpx", "-"},
        {"paper", "-"},
        {"pap smear", "-"},
        {"secret-stealer", "-"},
        {"red", "-"},
        {"osint:source-type=\"blog-post\"", "-"},
        {"malware_classification:malware-category=\"Ransomware\"", "-"},
        {"misp-galaxy:threat-actor=\"Confidential\"", "-"},
    };
    for (size_t i = 0; i < countof(rows); i++) {
        struct marks marks = {0};
        enum tlp tlp = TLP_NONE;
        enum scheme_said said = scheme_tag(bytes_of_text(rows[i].text), &marks, &tlp);
        const char *found = words(said, &marks, tlp);
        if (strcmp(found, rows[i].expected) != 0) fail_msg("\"%s\" -> %s, expected %s", rows[i].text, found, rows[i].expected);
    }
}

static void test_values(void **state) {
    (void)state;
    static const struct {
        const char *name, *value, *expected;
    } rows[] = {
        {"TLP Marking", "amber", "TLP:AMBER"},
        {"tlpMarking", "Red", "TLP:RED"},
        {"x_acme_tlp", "AMBER STRICT", "TLP:AMBER+STRICT"},
        {"tlp", "", "-"},
        {"tlp", "company", "?"},
        {"pap", "RED", "PAP:RED"},
        {"PAP level", "beige", "?"},
        {"attribute_tag", "osint,tlp:green;TLP:RED", "TLP:RED"},
        {"event_tag", "osint,tlp:mauve", "?"},
        {"event_tag", "red", "-"},
        {"label", "TLP:AMBER", "TLP:AMBER"},
        {"label", "amber", "TLP:AMBER"},
        {"Label", "phishing", "-"},
        {"Label", "secret", "?"},
        {"Classification", "SECRET", "?"},
        {"classification", "Stufe 3", "?"},
        {"classification", "malicious", "-"},
        {"classification", "unclassified", "-"},
        {"x_acme_classification", "GREEN", "TLP:GREEN"},
        {"malware_classification", "secret", "-"},
        {"objectMarking", "TLP:GREEN, PAP:AMBER", "TLP:GREEN PAP:AMBER"},
        {"object_marking_refs", "['marking-definition--f88d31f6-486f-44da-b317-01333bde0b82']", "TLP:AMBER"},
        {"object_marking_refs", "marking-definition--6a7f1b5e-0d0a-4b42-8f0c-1c9f4c1d2e3f", "?"},
        {"description", "TLP:RED", "-"},
    };
    for (size_t i = 0; i < countof(rows); i++) {
        struct marks marks = {0};
        enum tlp tlp = TLP_NONE;
        enum scheme_said said =
            scheme_value(scheme_name_of(bytes_of_text(rows[i].name)), bytes_of_text(rows[i].value), &marks, &tlp);
        const char *found = words(said, &marks, tlp);
        if (strcmp(found, rows[i].expected) != 0)
            fail_msg("%s=\"%s\" -> %s, expected %s", rows[i].name, rows[i].value, found, rows[i].expected);
    }
}

static void test_statements(void **state) {
    (void)state;
    static const struct row rows[] = {
        {"Copyright 2031, Example Institute. EXAMPLE is a registered trademark.", "-"},
        {"You may not distribute copies without our written permission. Confidential treatment is not implied.", "-"},
        {"TLP:GREEN", "TLP:GREEN"},
        {"AMBER", "TLP:AMBER"},
        {"Shared under TLP:AMBER+STRICT, see https://www.first.org/tlp", "TLP:AMBER+STRICT"},
        {"Traffic Light Protocol: red. Recipients may not pass it on.", "TLP:RED"},
        {"This is PAP:AMBER.", "PAP:AMBER"},
        {"This document is classified NATO RESTRICTED.", "NATO NR"},
        {"TLP:GREEN for members, TLP:AMBER for others", "?"},
        {"Handle according to TLP", "?"},
        {"SECRET", "?"},
        {"This page is CONFIDENTIAL until it is released", "?"},
        {"For internal use only", "?"},
        {"custom", "?"},
    };
    for (size_t i = 0; i < countof(rows); i++) {
        struct marks marks = {0};
        enum tlp tlp = TLP_NONE;
        enum scheme_said said = scheme_statement(bytes_of_text(rows[i].text), &marks, &tlp);
        const char *found = words(said, &marks, tlp);
        if (strcmp(found, rows[i].expected) != 0) fail_msg("\"%s\" -> %s, expected %s", rows[i].text, found, rows[i].expected);
    }
}

static void test_folding(void **state) {
    (void)state;
    char out[16];
    assert_true(fold(out, sizeof out, bytes_of_text("  \xc3\x89tat--UE "), false));
    assert_string_equal(out, "\xc3\xa9tat ue");
    assert_true(fold(out, sizeof out, bytes_of_text("tlpMarking"), true));
    assert_string_equal(out, "tlp marking");
    assert_false(fold(out, sizeof out, bytes_of_text("longer than there is room"), false));
    assert_true(strlen(out) < sizeof out);
    assert_non_null(fold_find("a top secret", "secret"));
    assert_null(fold_find("a secrets", "secret"));
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_tags), cmocka_unit_test(test_values),
                                       cmocka_unit_test(test_statements), cmocka_unit_test(test_folding)};
    return cmocka_run_group_tests_name("scheme", tests, NULL, NULL);
}
