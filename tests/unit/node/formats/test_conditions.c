/* conditions: what is written for people and other tools parses back to the same conditions. */
#include "node/formats/markings/conditions.h"
#include "node/formats/markings/marklabel.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

static struct marks marks_full(void) {
    struct marks marks = {.handling = MARKS_H1 | MARKS_H3, .handling_text = bytes_of_text("not to be named in court; ask first")};
    marks.levels[marks.level_count++] =
        (struct marks_level){.authority = bytes_of_text("FR"), .level = bytes_of_text("DIFFUSION RESTREINTE")};
    marks.levels[marks.level_count++] = (struct marks_level){.authority = bytes_of_text("EU"), .level = bytes_of_text("R-UE/EU-R")};
    assert_int_equal(marks_names_add(&marks.levels[1].caveats, bytes_of_text("ORCON")), OK);
    assert_int_equal(marks_names_add(&marks.levels[1].releasable_to, bytes_of_text("DE")), OK);
    assert_int_equal(marks_names_add(&marks.levels[1].releasable_to, bytes_of_text("FR")), OK);
    assert_int_equal(marks_names_add(&marks.purposes, bytes_of_text("investigation")), OK);
    assert_int_equal(marks_names_add(&marks.purposes, bytes_of_text("trial")), OK);
    marks.pap = PAP_AMBER;
    marks.personal = marks.police = true;
    marks.legal_basis = bytes_of_text("order 7");
    marks.case_ref = bytes_of_text("K-12");
    marks.retain_until_ms = 2085436800000;
    marks.grades[marks.grade_count++] = (struct marks_grade){bytes_of_text("europol-4x4"), bytes_of_text("A"), bytes_of_text("1")};
    marks.grades[marks.grade_count++] =
        (struct marks_grade){.scheme = bytes_of_text("admiralty"), .information = bytes_of_text("2")};
    return marks;
}

static void same(const struct marks *a, const struct marks *b) {
    struct buf one = {0}, two = {0};
    assert_int_equal(marks_write(&one, a), OK);
    assert_int_equal(marks_write(&two, b), OK);
    assert_int_equal(one.size, two.size);
    assert_memory_equal(one.data, two.data, one.size);
    buf_free(&one);
    buf_free(&two);
}

static void test_line(void **state) {
    struct marks marks = marks_full(), back = {0};
    struct buf line = {0};
    (void)state;
    conditions_line(&line, &marks);
    assert_true(conditions_line_read(&back, bytes_of_buf(&line)));
    marks.handling_text = bytes_of_text("not to be named in court, ask first"); /* a semicolon would separate conditions */
    same(&marks, &back);
    buf_free(&line);
}

struct tagging {
    struct marks back;
    struct buf tags[16]; /* storage for the texts that the parsed markings point into */
    size_t count;
};

static void tag_and_back(void *context, const char *name, struct bytes text) {
    struct tagging *tagging = context;
    struct buf *tag = &tagging->tags[tagging->count++];
    enum tlp tlp = TLP_NONE;
    conditions_tag(tag, name, text);
    assert_true(tag->size <= 255);
    assert_int_equal(marklabel_read(bytes_of_buf(tag), &tagging->back, &tlp), SCHEME_GOOD);
}

static void test_tags(void **state) {
    const struct marks marks = marks_full();
    struct tagging tagging = {0};
    (void)state;
    conditions_each(&marks, tag_and_back, &tagging);
    assert_int_equal(tagging.count, 11);
    same(&marks, &tagging.back);
    for (size_t i = 0; i < tagging.count; i++) buf_free(&tagging.tags[i]);
}

/* An unknown condition must not be dropped silently. */
static void test_bad(void **state) {
    static const char *const lines[] = {"handling",     "handling H9",    "colour blue",  "keep until tomorrow",
                                        "level SECRET", "data of horses", "purpose a; b", "grading B2"};
    static const char *const tags[] = {"comity:x=\"y\"", "comity:handling=\"\"", "comity:handling=\"H1", "comity:case"};
    enum tlp tlp = TLP_NONE;
    (void)state;
    for (size_t i = 0; i < countof(lines); i++) {
        struct marks marks = {0};
        if (conditions_line_read(&marks, bytes_of_text(lines[i]))) fail_msg("%s was understood", lines[i]);
    }
    for (size_t i = 0; i < countof(tags); i++) {
        struct marks marks = {0};
        assert_int_equal(marklabel_read(bytes_of_text(tags[i]), &marks, &tlp), SCHEME_UNKNOWN);
    }
}

static void test_stricter(void **state) {
    static const struct {
        const char *earlier, *later;
        bool stricter;
    } rows[] = {
        {"", "", false},
        {"", "actions PAP:GREEN", true},
        {"actions PAP:GREEN", "actions PAP:RED", true},
        {"actions PAP:RED", "actions PAP:GREEN", false},
        {"actions PAP:RED", "", false},
        {"data personal data", "data police data", true},
        {"handling H1, H2", "handling H2", false},
        {"handling H1", "handling H2", true},
        {"handling H3: ask first", "handling H3: never name us", true},
        {"level EU:R; level FR:DR", "level FR:DR; level EU:R", false},
        {"level EU:R; level FR:DR", "level FR:DR", false},
        {"level EU:R", "level EU:R (ORCON)", true},
        {"level EU:R", "level EU:R, releasable to DE", true},
        {"level EU:R, releasable to DE, FR", "level EU:R, releasable to DE", true},
        {"level EU:R, releasable to DE", "level EU:R, releasable to FR", true},
        {"level EU:R, releasable to DE", "level EU:R, releasable to DE, FR", false},
        {"keep until 2036-01-01T00:00:00Z", "keep until 2035-01-01T00:00:00Z", true},
        {"keep until 2035-01-01T00:00:00Z", "keep until 2036-01-01T00:00:00Z", false},
        {"handling H1", "handling H1; keep until 2036-01-01T00:00:00Z", true},
        {"handling H1; purpose a; basis b; case c; grading A1 (admiralty)",
         "handling H1; purpose d; basis e; case f; grading B2 (admiralty)", false},
    };
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        struct marks earlier = {0}, later = {0};
        assert_true(conditions_line_read(&earlier, bytes_of_text(rows[i].earlier)));
        assert_true(conditions_line_read(&later, bytes_of_text(rows[i].later)));
        if (conditions_stricter(&later, &earlier) != rows[i].stricter) fail_msg("%s after %s", rows[i].later, rows[i].earlier);
    }
}

/* Other tools keep this text, so its keys and their order stay. */
static void test_extension(void **state) {
    const struct marks marks = marks_full(), label = {.pap = PAP_RED};
    struct buf text = {0};
    (void)state;
    assert_false(conditions_extension(&text, &label));
    buf_clear(&text);
    assert_true(conditions_extension(&text, &marks));
    buf_put_u8(&text, 0);
    assert_string_equal(
        (const char *)text.data,
        "{\"extension_type\":\"property-extension\",\"levels\":[{\"authority\":\"FR\",\"level\":\"DIFFUSION RESTREINTE\"},"
        "{\"authority\":\"EU\",\"level\":\"R-UE/EU-R\",\"caveats\":[\"ORCON\"],\"releasable_to\":[\"DE\",\"FR\"]}],"
        "\"handling\":[\"H1\",\"H3\"],\"handling_text\":\"not to be named in court; ask first\","
        "\"grading\":[{\"scheme\":\"europol-4x4\",\"source\":\"A\",\"information\":\"1\"},"
        "{\"scheme\":\"admiralty\",\"information\":\"2\"}],\"purposes\":[\"investigation\",\"trial\"],"
        "\"legal_basis\":\"order 7\",\"case_ref\":\"K-12\",\"retain_until\":\"2036-02-01T00:00:00.000Z\","
        "\"data\":[\"personal\",\"police\"]}");
    buf_free(&text);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_line), cmocka_unit_test(test_tags), cmocka_unit_test(test_bad),
                                       cmocka_unit_test(test_stricter), cmocka_unit_test(test_extension)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
