/* The reports of several agencies on one value add up to its score, which `search` explains and filters can test. */
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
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

    world_publish(world, B, "bad.example", "amber", "a,c,d,e");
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
    world_must(world, C, "publish %s --tlp amber --to a,b,d,e", world_file(world, "copy.json", copy));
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

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_five_agencies), world_test(test_no_leak)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
