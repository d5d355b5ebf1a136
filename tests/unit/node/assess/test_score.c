/* The score: the manual's worked examples, and which reports count. */
#include "node/assess/score.h"

#include "crypto/units.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static struct score score;

static void report(const char *author, const char *origin, unsigned confidence, unsigned days, enum score_count counts) {
    struct score_report one = {.confidence = confidence, .said = true, .age_ms = days * DAY_MS, .counts = counts};
    snprintf(one.author, sizeof one.author, "%s", author);
    snprintf(one.origin, sizeof one.origin, "%s", origin);
    score_add(&score, &one);
}

static enum observable_kind kind_of(const char *name) {
    for (int kind = 1; kind < OBSERVABLE_KIND_COUNT; kind++)
        if (strcmp(observable_kind_name((enum observable_kind)kind), name) == 0) return (enum observable_kind)kind;
    fail_msg("there is no kind '%s'", name);
    return OBSERVABLE_TEXT;
}

static void test_manual(void **state) {
    (void)state;
    char line[256];
    unsigned rows = 0;
    FILE *manual = fopen("deploy/manual/search/score.md", "r");
    assert_non_null(manual);
    while (fgets(line, sizeof line, manual)) {
        char *cells[6] = {NULL}, *rest = line;
        size_t count = 0;
        for (char *cell; count < 6 && (cell = strtok_r(rest, "|\n", &rest)) != NULL;) cells[count++] = cell;
        if (count != 5 || !strstr(cells[1], " d")) continue;
        cells[0][strlen(cells[0]) - 1] = 0; /* trim the spaces around the word */
        score = (struct score){
            .kind = kind_of(cells[0] + 1), .seen = strtoul(cells[2], NULL, 10), .harmless = strtoul(cells[3], NULL, 10)};
        for (char *one; (one = strtok_r(cells[1], ";", &cells[1])) != NULL;) {
            char name[32], *days;
            unsigned confidence = (unsigned)strtoul(one, &days, 10);
            snprintf(name, sizeof name, "agency.%zu", score.count);
            report(name, name, confidence, (unsigned)strtoul(days + 1, NULL, 10), SCORE_COUNTS);
        }
        score_end(&score);
        if (score.points != strtoul(cells[4], NULL, 10)) fail_msg("%s: %u, not%s", cells[0], score.points, cells[4]);
        rows++;
    }
    fclose(manual);
    assert_int_equal(rows, 10);
}

static void test_sources(void **state) {
    (void)state;
    score = (struct score){.kind = OBSERVABLE_DOMAIN, .seen = 9};
    report("a", "x", 40, 0, SCORE_EXPIRED);
    report("b", "y", 40, 0, SCORE_HARMLESS);
    score_end(&score);
    assert_int_equal(score.points, 0); /* sightings alone give no score */
    score = (struct score){.kind = OBSERVABLE_DOMAIN};
    report("a", "first", 40, 0, SCORE_COUNTS);
    report("a", "second", 60, 0, SCORE_COUNTS); /* a second report from the same agency */
    report("b", "second", 50, 0, SCORE_COUNTS); /* b only passes on the second report */
    report("c", "", 0, 0, SCORE_COUNTS);
    score_end(&score);
    assert_int_equal(score.points, 60);
    assert_string_equal(score.reports[0].origin, "second");
    assert_int_equal(score.reports[1].counts, SCORE_COPY);
    assert_int_equal(score.reports[2].counts, SCORE_COPY);
    struct buf text = {0};
    score_explain(&text, &score);
    buf_put_u8(&text, 0);
    assert_non_null(strstr((const char *)text.data, "score 60 of 100"));
    buf_free(&text);
    for (int i = 0; i < 2 * SCORE_REPORTS_MAX; i++) report("d", "", 1, 0, SCORE_COUNTS);
    assert_int_equal(score.count, SCORE_REPORTS_MAX);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_manual), cmocka_unit_test(test_sources)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
