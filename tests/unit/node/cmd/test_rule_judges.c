/* YARA judges the joined file. The texts are set as a mistake of our own parser would leave them. */
#include "node/cmd/query/rule_judges.h"

#include <setjmp.h>
#include <sodium.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static void test_each_fault_costs_one_entry(void **state) {
    static const struct {
        const char *text, *names, *why;
    } rows[] = {
        {"rule own { strings: $a = \"a global word\" condition: $a } // global\n", "own\n", NULL},
        {"global private rule g { condition: filesize == 0 }\n", "g\n", "a global rule"},
        {"private/**/global\trule h { condition: true }\n", "h\n", "a global rule"},
        {"rule one { condition: true } private rule more { condition: true }\n", "one\n", "other rules"},
        {"rule other { condition: true }\n", "named\n", "undefined identifier"},
        {"rule leans { condition: own }\n", "leans\n", "undefined identifier"},
        {"rule open { condition: true } /*\n", "open\n", "YARA"},
        {"rule global_1 { condition: true }\n", "global_1\n", NULL},
        {"rule own { condition: false }\n", "own\n", "among the other rules"},
        {"rule fine { condition: true }\n", "fine\n", NULL},
        {"rule fine { condition: false }\n", "fine\n", "among the other rules"},
    };
    struct ruleset set = {.language = RULE_YARA};
    char why[RULE_WHY_BYTES];
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        assert_int_equal(ruleset_add(&set, &(struct ruleset_entry){.label.tlp = TLP_GREEN}), OK);
        buf_put_text(&set.entries[i].text, rows[i].text);
        buf_put_text(&set.entries[i].names, rows[i].names);
    }
    const enum err err = rule_judge_yara(&set, why);
    for (size_t i = 0; err == OK && i < set.count; i++) {
        const struct rule_fault *fault = &set.entries[i].fault;
        if (rows[i].why ? !strstr(fault->why, rows[i].why) : fault->kind != RULE_FITS) fail_msg("row %zu: %s", i, fault->why);
    }
    ruleset_free(&set);
    if (err == ERR_NOT_FOUND) {
        print_message("%s\n", why);
        skip();
    }
    assert_int_equal(err, OK);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_each_fault_costs_one_entry)};
    return sodium_init() < 0 ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
}
