#include "node/formats/table/survey.h"

#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <cmocka.h>

static struct taking taking;

/* Publishes the text as TLP:GREEN, as every door does. */
static void publish(struct bytes text, enum intake_format format) {
    struct survey survey = {0};
    taking.options.tlp = TLP_GREEN;
    taking.options.format = format;
    assert_int_equal(intake_survey(&survey, &taking.options, intake_input_of(&text)), OK);
    taking_run(&taking, text, 4096);
    survey_free(&survey);
}

/* A label covers all values, unless it stands between two of them as a heading, or in a row. */
static void test_labels(void **state) {
    (void)state;
    static const struct {
        const char *text;
        enum tlp first, second;
    } cases[] = {
        {"one.example\ntwo.example\nTLP:RED\n", TLP_RED, TLP_RED},
        {"one.example\ntwo.example\n# some are TLP:GREEN, others TLP:RED\n", TLP_RED, TLP_RED},
        {"Subject: [TLP:AMBER] today's list\none.example\ntwo.example\n", TLP_AMBER, TLP_AMBER},
        {"one.example\nKeep all of this TLP:RED please\ntwo.example\n", TLP_RED, TLP_RED},
        {"domain,tlp\none.example,\ntwo.example,\nClassification,TLP:RED\n", TLP_RED, TLP_RED},
        {"domain,note\none.example,a\ntwo.example,b\nTLP,AMBER\n", TLP_AMBER, TLP_AMBER},
        {"domain,note (TLP:AMBER)\none.example,\ntwo.example,\n", TLP_AMBER, TLP_AMBER},
        {"| Domain |\n|-|\n| one.example |\n| two.example |\n\n**TLP:RED**\n", TLP_RED, TLP_RED},
        {"one.example\n# TLP:RED\ntwo.example\n# TLP:GREEN\n", TLP_GREEN, TLP_RED},
        {"one.example\ntwo.example # TLP:RED\n", TLP_GREEN, TLP_RED},
        {"one.example # a TLP:CLEAR blog has it\ntwo.example # C2 server (TLP:RED)\n", TLP_GREEN, TLP_RED},
        {"domain,tlp\none.example,\ntwo.example,TLP:AMBER\n,TLP:RED\n", TLP_GREEN, TLP_AMBER},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        publish(bytes_of_text(cases[i].text), INTAKE_AUTO);
        if (taking.item_count != 2 || taking.items[0].tlp != cases[i].first || taking.items[1].tlp != cases[i].second)
            fail_msg("%s", cases[i].text);
    }
}

static void test_a_list_is_as_long_as_it_says(void **state) {
    (void)state;
    static const struct {
        const char *text;
        size_t items;
    } cases[] = {{"# Number of entries: 3\n# of today\n0.0.0.0 one.example\n0.0.0.0 two.example # new\n", 0},
                 {"# Number of entries: 3\n0.0.0.0 one.example two.example\n0.0.0.0 three.example", 3},
                 {"! Entries: 1,002\n||one.example^\n", 0},
                 {"# Entries : 2 subnets, 512 unique IPs\n45.1.0.0/24\n45.2.0.0/24\n", 2},
                 {"# Entries : 512 unique IPs\n45.1.0.0/23\n", 1},
                 {"# Records: 3\ndomain,comment\none.example,seen in a mail\n", 0}};
    for (size_t i = 0; i < countof(cases); i++) {
        publish(bytes_of_text(cases[i].text), i == 0 ? INTAKE_LIST : INTAKE_AUTO);
        if (taking.item_count != cases[i].items || taking_refused(&taking, "cut short") != (cases[i].items == 0))
            fail_msg("%s", cases[i].text);
    }
}

static void test_a_heading_states_the_zone(void **state) {
    (void)state;
    publish(bytes_of_text("domain,valid until (UTC+2)\none.example,2090-06-01 12:00\n"), INTAKE_AUTO);
    assert_int_equal(taking.item_count, 1);
    assert_int_equal(taking.items[0].valid_until_ms % 86400000, 10 * 3600000);
}

static void test_a_legend_in_comments(void **state) {
#define LEGEND "# TLP:RED means named persons\n# TLP:AMBER means your house,\n# and TLP:GREEN peers; TLP:CLEAR means all\n"
    static const struct {
        const char *text;
        enum tlp tlp;
    } cases[] = {{"# TLP:GREEN\n" LEGEND "one.example\n", TLP_GREEN},
                 {"# TLP:GREEN\none.example\n" LEGEND, TLP_GREEN},
                 {"# TLP:RED\n" LEGEND "one.example\n", TLP_RED},
                 {"# TLP:GREEN\none.example\n" LEGEND "# TLP:AMBER\n", TLP_AMBER}};
    (void)state;
    for (size_t i = 0; i < countof(cases); i++) {
        publish(bytes_of_text(cases[i].text), INTAKE_AUTO);
        assert_int_equal(taking.item_count, 1);
        assert_int_equal(taking.items[0].tlp, cases[i].tlp);
    }
}

/* A file of another kind publishes nothing, and the reason says what it seems to be; --format still reads it. */
static void test_other_kinds(void **state) {
    (void)state;
    static const char *const cases[][2] = {
        {"[resolver]\nport = 53\nmode=strict\n192.0.2.53\n", "configuration"},
        {"upstream app {\n  keepalive 8;\n  192.0.2.8\n}\n", "program or a configuration"},
        {"mode: strict\nport: 53\nforward:\n  - 192.0.2.1\n  - 192.0.2.2\n  - 192.0.2.3\n  - 192.0.2.4\n", "configuration"},
        {"#!/bin/sh\nhelper.example\n", "program"},
        {"--- old\n+++ new\n@@ -1,2 +1 @@\n-gone.example\n kept.example\n", "patch"},
        {"\r\nReceived: by a\nFrom: b\n\nlure.example\n", "mail"},
        {"403 Forbidden\n192.0.2.77\n", "error page"},
        {"Received: by a\nFrom: b\n\nlure.example\n", "mail"},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        publish(bytes_of_text(cases[i][0]), INTAKE_AUTO);
        if (taking.item_count > 0 || taking.refusal_count != 1 || !taking_refused(&taking, cases[i][1]))
            fail_msg("%s", cases[i][0]);
        publish(bytes_of_text(cases[i][0]), INTAKE_LIST);
        assert_true(taking.item_count > 0);
    }
}

/* A service's error in JSON is no row, although it has an address. A row may have a column for errors. */
static void test_error_in_json(void **state) {
    (void)state;
    static const struct {
        const char *text;
        size_t taken;
    } cases[] = {{"{\"error\" : \"no key\", \"ip\": \"192.0.2.9\"}", 0},
                 {"{\"message\":\"too many\",\"documentation_url\":\"https://docs.example/limits\"}\n", 0},
                 {"{\"ip\":\"192.0.2.9\",\"error\": null,\"note\":\"error\"}\n", 1},
                 {"{\"ip\":\"192.0.2.9\",\"error\":\"slow\"}\n{\"ip\":\"192.0.2.10\",\"error\":\"\"}\n", 2}};
    for (size_t i = 0; i < countof(cases); i++) {
        publish(bytes_of_text(cases[i].text), INTAKE_AUTO);
        if (taking.item_count != cases[i].taken || taking_refused(&taking, "error page") != (cases[i].taken == 0))
            fail_msg("%s", cases[i].text);
        publish(bytes_of_text(cases[i].text), INTAKE_CSV);
        assert_true(taking.item_count > 0);
    }
}

/* Nothing is published if more than half of the lines, and at least ten, are unreadable, wherever in the file they are. */
static void test_mostly_unreadable(void **state) {
    (void)state;
    static const struct {
        const char *head, *other;
        unsigned good, others;
        bool published;
    } cases[] = {{"", "no value", 1, 9, true},
                 {"", "no value", 10, 10, true},
                 {"", "no value", 9, 10, false},
                 {"", "mutex:Quiet2031", 1, 20, true},
                 {"", "\tdetail: of the entry", 1, 20, true},
                 {"", "||a.example^$csp=x", 1, 20, true},
                 {"", "??", 4000, 4001, false},
                 {"value,type\n", "no value,", 3, 10, false},
                 {"value,type\n", "abc,mutex", 1, 20, true}};
    for (size_t i = 0; i < countof(cases); i++) {
        struct buf text = {0};
        buf_put_text(&text, cases[i].head);
        for (unsigned n = 0; n < cases[i].good; n++)
            buf_put_format(&text, "host-number-%u.example%s\n", n, cases[i].head[0] ? ",domain" : "");
        for (unsigned n = 0; n < cases[i].others; n++) buf_put_format(&text, "%s\n", cases[i].other);
        publish(bytes_of_buf(&text), INTAKE_AUTO);
        if (taking.item_count != (cases[i].published ? cases[i].good : 0)) fail_msg("case %zu", i);
        buf_free(&text);
    }
}

/* A rule that a later one cancels blocks nothing. */
static void test_cancelled(void **state) {
    (void)state;
    publish(bytes_of_text("||a.example^\n||b.example^\n||c.example^\n||a.example^$badfilter\n@@||b.example^\n"), INTAKE_AUTO);
    assert_int_equal(taking.item_count, 1);
    assert_string_equal(taking.items[0].observables, "domain:c.example");
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_labels),
                                       cmocka_unit_test(test_a_list_is_as_long_as_it_says),
                                       cmocka_unit_test(test_a_heading_states_the_zone),
                                       cmocka_unit_test(test_a_legend_in_comments),
                                       cmocka_unit_test(test_other_kinds),
                                       cmocka_unit_test(test_error_in_json),
                                       cmocka_unit_test(test_mostly_unreadable),
                                       cmocka_unit_test(test_cancelled)};
    taking_init(&taking);
    const int failed = cmocka_run_group_tests_name("survey", tests, NULL, NULL);
    taking_free(&taking);
    return failed;
}
