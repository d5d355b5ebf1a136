/* The reports of several agencies on one value add up to its score, which `search` explains and filters can test. */
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static unsigned score(struct world *world, size_t node, const char *value) {
    const char *said = strstr(world_must(world, node, "search %s --explain", value), "score ");
    assert_non_null(said);
    return (unsigned)strtoul(said + strlen("score "), NULL, 10);
}

/* Asserts that filters match the value up to exactly its score, and not above. */
static void filters_agree(struct world *world, size_t node, const char *value) {
    unsigned points = score(world, node, value);
    assert_non_null(strstr(world_must(world, node, "feed --filter 'score >= %u'", points), value));
    assert_null(strstr(world_must(world, node, "feed --filter 'score > %u'", points), value));
}

/* Two agencies report a value, one copies it, one calls it false, one saw it; then a report is recalled. */
static void test_five_agencies(void **state) {
    (void)state;
    struct world *world = world_open(5, 1);
    char first[64], second[64];
    world_publish(world, A, "bad.example", "amber", "b,c,d,e");
    world_run(world, 2 * SECOND);
    (void)snprintf(first, sizeof first, "%s", world_id(world, E, "bad.example"));
    assert_int_equal(score(world, E, "bad.example"), 50); /* the report states no confidence */
    filters_agree(world, E, "bad.example");

    world_must(world, B, "publish --value bad.example --tlp amber --to a,c,d,e --own-source sensor");
    world_run(world, 2 * SECOND);
    assert_int_equal(score(world, E, "bad.example"), 75);
    filters_agree(world, E, "bad.example");

    char copy[400]; /* carries the id of the original's creator */
    (void)snprintf(
        copy, sizeof copy,
        "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"2026-01-01T00:00:00Z\",\"modified\":"
        "\"2026-01-01T00:00:00Z\",\"valid_from\":\"2026-01-01T00:00:00Z\",\"pattern_type\":\"stix\",\"pattern\":"
        "\"[domain-name:value = 'bad.example']\"}",
        first);
    world_must(world, C, "publish %s --tlp amber --to a,b,d,e --own-source feed", world_file(world, "copy.json", copy));
    world_run(world, 2 * SECOND);
    assert_int_equal(score(world, E, "bad.example"), 75); /* the copy and its original count as one source */
    assert_non_null(strstr(world_must(world, E, "search bad.example"), "(2 sources"));

    world_must(world, D, "sighting %s --false-positive --from a", first);
    world_must(world, E, "sighting %s --seen --count 3 --from a", first);
    world_run(world, 5 * SECOND);
    assert_int_equal(score(world, A, "bad.example"), 40); /* (1 - 0.25 x 0.8) x 0.5 */
    filters_agree(world, A, "bad.example");

    (void)snprintf(second, sizeof second, "%s", first);
    world_must(world, A, "recall %s --reason 'a mistake'", second);
    world_run(world, 10 * SECOND);
    filters_agree(world, E, "bad.example");
    world_close(world);
}

/* A score does not reveal a report to an agency that may not have it. */
static void test_no_leak(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    world_publish(world, A, "bad.example", "green", "b");
    world_publish(world, C, "bad.example", "red", "b");
    world_run(world, 2 * SECOND);
    assert_int_equal(score(world, B, "bad.example"), 75);
    world_must(world, B, "subscription add open --tlp-max green --filter 'score >= 60' --from start");
    assert_string_equal(world_must(world, B, "feed --subscription open"), "");
    world_must(world, B, "subscription add half --tlp-max green --filter 'score >= 50' --from start");
    assert_non_null(strstr(world_must(world, B, "feed --subscription half"), "bad.example"));
    world_close(world);
}

/* Publishes a STIX object with this type, number and further members, dated now. ` stands for a quotation mark. */
static void object_publish(struct world *world, size_t node, const char *type, unsigned number, const char *members,
                           const char *options) {
    char text[1024], now[40];
    (void)snprintf(now, sizeof now, "%s", world_date(world, 0));
    (void)snprintf(text, sizeof text,
                   "{`type`:`%s`,`spec_version`:`2.1`,`id`:`%s--00000000-0000-4000-8000-%012u`,`created`:`%s`,`modified`:`%s`,%s}",
                   type, type, number, now, now, members);
    for (char *quote; (quote = strchr(text, '`')) != NULL;) *quote = '"';
    world_must(world, node, "publish %s --tlp green --to all %s", world_file(world, "object.json", text), options);
    world_run(world, 2 * SECOND);
}

/* An indicator of "nNUMBER.example", valid from now unless `more` has a `valid_from`. */
static void indicator_publish(struct world *world, size_t node, unsigned number, const char *more, const char *options) {
    char members[512], from[64] = "";
    if (!strstr(more, "valid_from")) (void)snprintf(from, sizeof from, ",`valid_from`:`%s`", world_date(world, 0));
    (void)snprintf(members, sizeof members, "`pattern_type`:`stix`,`pattern`:`[domain-name:value = 'n%u.example']`%s%s",
                   number % 100, from, more);
    object_publish(world, node, "indicator", number, members, options);
}

#define BENIGN ",`indicator_types`:[`benign`]"

/* What one report is worth, by its dates and gradings. */
static void test_one_report(void **state) {
    static const struct {
        const char *more, *options;
        unsigned points;
    } rows[] = {{",`confidence`:80", "", 80},
                {",`confidence`:80,`valid_from`:`2019-01-01T00:00:00Z`", "", 0},
                {",`confidence`:80,`last_seen`:`2019-01-01T00:00:00Z`", "", 0},
                {",`confidence`:80,`valid_from`:`2019-01-01T00:00:00Z`,`last_seen`:`2090-01-01T00:00:00Z`", "", 80},
                {",`confidence`:80,`valid_from`:`2090-01-01T00:00:00Z`", "", 0},
                {"", "--grading A1", 90},
                {"", "--grading E5", 3},
                {"", "--grading F6", 50},
                {",`confidence`:40", "--grading A1", 40},
                {"", "--grading C2", 53},
                {"", "--grading europol-4x4:C2", 25},
                {"", "--grading uk-3x5x2:2AP", 90}};
    (void)state;
    struct world *world = world_open(2, 3);
    for (unsigned i = 0; i < countof(rows); i++) {
        char value[32];
        (void)snprintf(value, sizeof value, "n%u.example", i);
        indicator_publish(world, A, i, rows[i].more, rows[i].options);
        if (score(world, B, value) != rows[i].points) fail_msg("row %u: %s", i, world_said(world));
    }
    object_publish(world, A, "observed-data", 1,
                   "`first_observed`:`2026-01-01T00:00:00Z`,`last_observed`:`2026-01-01T00:00:00Z`,`number_observed`:1,"
                   "`objects`:{`0`:{`type`:`domain-name`,`value`:`mentioned.example`}}",
                   "");
    assert_int_equal(score(world, B, "mentioned.example"), 0);
    world_publish(world, A, "8.8.8.8", "green", "b");
    world_run(world, 2 * SECOND);
    assert_int_equal(score(world, B, "8.8.8.8"), 0);
    world_close(world);
}

/* A partner's benign verdict or opinion halves the score and cancels its own report; this agency's verdict decides. */
static void test_benign(void **state) {
    (void)state;
    struct world *world = world_open(4, 4);
    indicator_publish(world, A, 1, ",`confidence`:80", "");
    indicator_publish(world, B, 101, ",`confidence`:80", "");
    assert_int_equal(score(world, C, "n1.example"), 96);
    indicator_publish(world, B, 201, BENIGN, "");
    assert_int_equal(score(world, C, "n1.example"), 40);
    assert_int_equal(score(world, B, "n1.example"), 0);
    filters_agree(world, C, "n1.example");
    object_publish(world, D, "opinion", 1,
                   "`opinion`:`strongly-disagree`,`object_refs`:[`indicator--00000000-0000-4000-8000-000000000001`]", "");
    world_run(world, 5 * MINUTE);
    assert_int_equal(score(world, C, "n1.example"), 20);
    world_must(world, D, "recall opinion--00000000-0000-4000-8000-000000000001 --reason mistaken");
    world_run(world, 5 * MINUTE);
    assert_int_equal(score(world, C, "n1.example"), 40);
    world_close(world);
}

/* The names from nFROM.example up to nTO.example, as a file. */
static const char *list(struct world *world, unsigned from, unsigned to) {
    char text[8 * 1024];
    size_t size = 0;
    for (unsigned i = from; i < to; i++) size += (size_t)snprintf(text + size, sizeof text - size, "n%u.example\n", i);
    return world_file(world, "list.txt", text);
}

/* A list that is passed on adds nothing, unless the reader may not see the original. */
static void test_passed_on(void **state) {
    (void)state;
    struct world *world = world_open(4, 5);
    world_must(world, A, "publish %s --tlp amber --to d", list(world, 0, 100));
    world_run(world, MINUTE);
    world_must(world, B, "publish %s --tlp green --to all", list(world, 60, 130));
    world_must(world, C, "publish %s --tlp green --to all", list(world, 70, 73));
    world_run(world, 5 * MINUTE);
    assert_int_equal(score(world, D, "n65.example"), 50);
    assert_int_equal(score(world, D, "n120.example"), 50);
    assert_int_equal(score(world, D, "n71.example"), 75);
    assert_non_null(strstr(world_must(world, D, "source b"), "confirmed   0 "));
    world_must(world, D, "subscription add open --tlp-max green --filter 'score >= 75' --from start");
    assert_non_null(strstr(world_must(world, D, "feed --subscription open"), "n71.example"));
    world_close(world);
}

/* Publishing a list again renews the values that are still on it, for those who get it again, and changes no object. */
static void test_renewal(void **state) {
    (void)state;
    struct world *world = world_open(3, 6);
    world_must(world, A, "publish %s --tlp green --to b,c", list(world, 0, 20));
    world_run(world, 2 * SECOND);
    char *before = strdup(world_must(world, B, "feed"));
    for (int days = 0; days < 20; days += 5) world_sleep(world, 5 * DAY);
    assert_int_equal(score(world, B, "n15.example"), 40);
    world_must(world, A, "publish %s --tlp green --to b", list(world, 9, 20));
    world_run(world, MINUTE);
    world_stop(world, B);
    world_start(world, B);
    assert_int_equal(score(world, A, "n9.example"), 50);
    assert_int_equal(score(world, B, "n9.example"), 50);
    assert_int_equal(score(world, B, "n8.example"), 40);
    assert_int_equal(score(world, C, "n9.example"), 40);
    filters_agree(world, B, "n9.example");
    assert_string_equal(world_must(world, B, "feed"), before);
    free(before);
    world_close(world);
}

/* The author accepts a false-positive report with one command. The readers learn why the object is gone, but not from whom. */
static void test_accepted(void **state) {
    static const char id[] = "indicator--00000000-0000-4000-8000-000000000001";
    (void)state;
    struct world *world = world_open(3, 7);
    indicator_publish(world, A, 1, "", "");
    assert_int_equal(world_ask(world, A, "sighting %s --accept", id), 1);
    world_must(world, B, "sighting %s --false-positive", id);
    world_run(world, 5 * SECOND);
    assert_int_equal(world_ask(world, B, "sighting %s --accept", id), 1);
    assert_non_null(strstr(world_must(world, C, "export list"), "n1.example"));
    world_must(world, A, "sighting %s --accept", id);
    world_run(world, 10 * SECOND);
    world_ask(world, C, "export list");
    assert_null(strstr(world_said(world), "n1.example"));
    assert_int_equal(world_ask(world, C, "get %s", id), 1);
    assert_non_null(strstr(world_blamed(world), "a false positive"));
    assert_false(world_holds(world, C, "comity-sighting"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_five_agencies), world_test(test_no_leak),   world_test(test_one_report),
                                       world_test(test_benign),        world_test(test_passed_on), world_test(test_renewal),
                                       world_test(test_accepted)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
