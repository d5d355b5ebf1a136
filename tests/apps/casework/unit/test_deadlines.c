/* The deadlines of an incident: the shipped regimes against a table, and files that cannot be used. */
#include "node/apps/casework/engine/incidents/deadlines.h"
#include "node/base/moment.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static uint64_t ms_of(const char *text) {
    uint64_t ms = 0;
    assert_true(moment_parse(&ms, bytes_of_text(text)));
    return ms;
}

/* The context is "STEP=TIME STEP=TIME". */
static uint64_t first(const void *context, struct bytes step) {
    char key[STEP_NAME_BYTES_MAX + 2], time[40];
    snprintf(key, sizeof key, "%.*s=", (int)step.size, (const char *)step.data);
    const char *at = strstr(context, key);
    return at && sscanf(at + strlen(key), "%39s", time) == 1 ? ms_of(time) : 0;
}

static const struct {
    const char *regime, *steps, *now, *step;
    enum duty_state state;
    const char *due;
} table[] = {
    {"nis2", "aware=2027-01-08T07:00:00Z", "2027-01-09T07:00:00Z", "early-warning", DUTY_OWED, "2027-01-09T07:00:00Z"},
    {"nis2", "aware=2027-01-08T07:00:00Z", "2027-01-09T07:00:01Z", "early-warning", DUTY_OVERDUE, "2027-01-09T07:00:00Z"},
    {"nis2", "aware=2027-01-08T07:00:00Z", "2027-01-09T07:00:00Z", "notification", DUTY_OWED, "2027-01-11T07:00:00Z"},
    {"nis2-trust", "aware=2027-01-08T07:00:00Z", "2027-01-08T08:00:00Z", "notification", DUTY_OWED, "2027-01-09T07:00:00Z"},
    {"nis2", "aware=2027-01-08T07:00:00Z", "2027-06-01T00:00:00Z", "final", DUTY_WAITING, nullptr},
    {"nis2", "aware=2027-01-08T07:00:00Z", "2027-06-01T00:00:00Z", "notice", DUTY_WAITING, nullptr},
    {"nis2", "abroad=2027-01-08T07:00:00Z", "2027-06-01T00:00:00Z", "notice", DUTY_OWED, "2027-01-08T07:00:00Z"},
    /* Summer time begins on 28 March and ends on 31 October: 24 hours are 24 hours. */
    {"nis2", "aware=2027-03-27T11:00:00Z", "2027-03-28T10:30:00Z", "early-warning", DUTY_OWED, "2027-03-28T11:00:00Z"},
    {"nis2", "aware=2027-10-30T10:00:00Z", "2027-10-31T10:30:00Z", "early-warning", DUTY_OVERDUE, "2027-10-31T10:00:00Z"},
    /* Month ends. */
    {"nis2", "notification=2027-01-31T09:30:00Z", "2027-02-01T00:00:00Z", "final", DUTY_OWED, "2027-02-28T09:30:00Z"},
    {"nis2", "notification=2028-01-30T09:30:00Z", "2028-02-01T00:00:00Z", "final", DUTY_OWED, "2028-02-29T09:30:00Z"},
    {"nis2", "notification=2027-02-28T09:30:00Z", "2027-03-01T00:00:00Z", "final", DUTY_OWED, "2027-03-28T09:30:00Z"},
    {"nis2", "notification=2027-03-31T23:59:59Z", "2027-05-01T00:00:00Z", "final", DUTY_OVERDUE, "2027-04-30T23:59:59Z"},
    {"nis2", "notification=2027-12-31T00:00:00Z", "2028-01-01T00:00:00Z", "final", DUTY_OWED, "2028-01-31T00:00:00Z"},
    /* A late report stays late, and the next clock starts when it came. */
    {"nis2", "aware=2027-01-08T07:00:00Z notification=2027-01-12T07:00:00Z", "2027-01-13T00:00:00Z", "notification", DUTY_LATE,
     "2027-01-11T07:00:00Z"},
    {"nis2", "aware=2027-01-08T07:00:00Z notification=2027-01-12T07:00:00Z", "2027-01-13T00:00:00Z", "final", DUTY_OWED,
     "2027-02-12T07:00:00Z"},
    /* An incident that lasts. */
    {"nis2", "notification=2027-01-10T07:00:00Z progress=2027-02-09T07:00:00Z", "2027-06-01T00:00:00Z", "final", DUTY_DONE,
     "2027-02-10T07:00:00Z"},
    {"nis2", "progress=2027-02-09T07:00:00Z", "2027-06-01T00:00:00Z", "last-report", DUTY_WAITING, nullptr},
    {"nis2", "progress=2027-02-09T07:00:00Z handled=2027-05-31T07:00:00Z", "2027-06-01T00:00:00Z", "last-report", DUTY_OWED,
     "2027-06-30T07:00:00Z"},
};

static void test_table(void **) {
    for (size_t row = 0; row < countof(table); row++) {
        char message[YAML_TREE_ERROR_MAX];
        SCOPED struct buf encoded = {};
        struct deadline_rules rules;
        struct bytes yaml;
        size_t at = 0;
        while (strcmp(deadlines_shipped(at, &yaml), table[row].regime) != 0) at++;
        assert_int_equal(deadlines_parse(&encoded, yaml, "shipped", message), OK);
        assert_true(deadline_rules_read(&rules, bytes_of_buf(&encoded)));
        for (at = 0; !bytes_equal_text(rules.list[at].step, table[row].step);) assert_true(++at < rules.count);
        const struct duty duty = duty_of(&rules.list[at], first, table[row].steps, ms_of(table[row].now));
        if (duty.state != table[row].state || duty.due_ms != (table[row].due ? ms_of(table[row].due) : 0))
            fail_msg("row %zu: %s, due %llu", row, duty_state_name(duty.state), (unsigned long long)duty.due_ms);
    }
}

static void test_bad_files(void **) {
    static const char *const second_lines[] = {
        "b: {within: 6h}",           "b: {after: aware, within: soon}", "b: {after: aware, witin: 6h}",
        "b: {after: b, within: 6h}", "B!: {after: aware, within: 6h}",  "b: 6h",
        "a: {after: aware}",         "b: {after: aware, ours: maybe}"};
    for (size_t i = 0; i < countof(second_lines); i++) {
        char message[YAML_TREE_ERROR_MAX] = "", text[100];
        SCOPED struct buf encoded = {};
        snprintf(text, sizeof text, "a: {after: aware, within: 6h}\n%s\n", second_lines[i]);
        if (deadlines_parse(&encoded, bytes_of_text(text), "cy.yaml", message) == OK || !strstr(message, "cy.yaml:2"))
            fail_msg("'%s': %s", second_lines[i], message);
    }
}

int main() {
    setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3", 1);
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_table), cmocka_unit_test(test_bad_files)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
