/* An old version of an object reaches no node or agency without the version that has replaced it. */
#include "tests/world/world.h"
#include "tests/world/helpers/restoring.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define ID(digit) "indicator--6f1d3c52-7f0b-4c57-9d1e-3b6a8c2f4d1" digit
#define VERSION(digit, day, value)                                                                                                 \
    "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"" ID(                                                               \
        digit) "\",\"created\":\"2025-01-01T00:00:00.000Z\","                                                                      \
               "\"modified\":\"2025-01-0" day                                                                                      \
               "T00:00:00.000Z\",\"valid_from\":\"2025-01-01T00:00:00.000Z\",\"pattern_type\":\"stix\","                           \
               "\"pattern\":\"[domain-name:value = '" value "']\"}\n"
#define FIRST          VERSION("0", "1", "old.example") VERSION("1", "1", "other.example") VERSION("2", "1", "kept.example")
#define SECOND_VERSION VERSION("0", "2", "new.example")
#define SAME_VALUE     VERSION("0", "2", "old.example")

static void publish(struct world *world, size_t node, const char *objects, const char *options) {
    world_must(world, node, "publish %s %s", world_file(world, "objects.json", objects), options);
    world_run(world, 5 * SECOND);
}

static size_t sister(struct world *world, size_t first) { return declared_complete(world, first); }

static bool all_but_c_by_a(size_t by, size_t whom) { return by != A || whom != C; }

static void c_pin(struct world *world) {
    world_must(world, A, "trust add %s/../c.card --as c --yes", world_dir(world, A));
    world_run(world, MINUTE);
}

static void test_a_recall_gives_an_added_node_the_newest_version(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    publish(world, A, FIRST, "--tlp green --to b");
    publish(world, A, SECOND_VERSION, "--tlp amber+strict --to b");
    const size_t added[] = {sister(world, A), sister(world, B)};
    world_must(world, A, "recall " ID("1") " --reason mistake");
    world_run(world, MINUTE);
    for (size_t i = 0; i < 2; i++) {
        assert_true(world_finds(world, added[i], "kept.example"));
        assert_false(world_finds(world, added[i], "old.example"));
        assert_true(world_finds(world, added[i], "new.example"));
    }
    world_must(world, A, "recall " ID("0") " --reason mistake");
    world_run(world, MINUTE);
    for (size_t i = 0; i < 2; i++)
        assert_false(world_holds(world, added[i], "new.example") || world_holds(world, added[i], "old.example"));
    world_close(world);
}

/* The same value in a list for another partner is a later version too, but not one for this agency. */
static void test_a_recall_discloses_no_version_for_others(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    publish(world, A, "listed.example\nother.example\n", "--format list --tlp green --to b");
    publish(world, A, "listed.example (for the third alone)\n", "--format list --tlp green --to c");
    assert_true(world_holds(world, C, "for the third alone"));
    const size_t added = sister(world, B);
    world_must(world, A, "recall %s --reason mistake", world_id(world, A, "other.example"));
    world_run(world, MINUTE);
    assert_true(world_finds(world, added, "listed.example"));
    assert_false(world_holds(world, added, "for the third alone") || world_holds(world, B, "for the third alone"));
    world_close(world);
}

static void test_an_old_file_gives_an_added_node_the_newest_version(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    publish(world, A, FIRST, "--tlp green --to b");
    publish(world, A, SECOND_VERSION, "--tlp green --to b");
    const size_t added[] = {sister(world, A), sister(world, B)};
    publish(world, A, FIRST, "--tlp green --to b");
    world_run(world, MINUTE);
    for (size_t i = 0; i < 2; i++) {
        assert_true(world_finds(world, added[i], "kept.example") && world_finds(world, added[i], "new.example"));
        assert_false(world_finds(world, added[i], "old.example"));
    }
    world_close(world);
}

static void test_a_new_partner_gets_no_version_that_was_narrowed(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 4, all_but_c_by_a);
    publish(world, A, FIRST, "--tlp green --to all");
    publish(world, A, SAME_VALUE, "--tlp green --to b");
    c_pin(world);
    world_must(world, A, "publish --again-to c");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "kept.example") && world_finds(world, B, "old.example"));
    assert_false(world_holds(world, C, "old.example"));
    world_close(world);
}

static void test_a_new_partner_gets_no_value_whose_label_was_raised(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 5, all_but_c_by_a);
    publish(world, A, "raised.example\nkept.example\n", "--format list --tlp green --to all");
    publish(world, A, "raised.example\n", "--format list --tlp amber+strict --to b");
    publish(world, A, "kept.example (seen again)\n", "--format list --tlp green --to b");
    c_pin(world);
    world_must(world, A, "publish --again-to c");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "kept.example"));
    assert_false(world_holds(world, C, "raised.example") || world_holds(world, C, "seen again"));
    world_close(world);
}

static void test_a_label_raised_without_a_new_date(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 8, all_but_c_by_a);
    publish(world, A, FIRST, "--tlp green --to all");
    publish(world, A, VERSION("0", "1", "old.example"), "--tlp amber --to b");
    c_pin(world);
    world_must(world, A, "publish --again-to c");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "kept.example"));
    assert_false(world_holds(world, C, "old.example"));
    assert_non_null(strstr(world_must(world, A, "status"), "1 object queued for c may not go"));
    const size_t added = sister(world, B);
    world_must(world, A, "recall " ID("1") " --reason mistake");
    world_run(world, MINUTE);
    assert_true(world_finds(world, added, "kept.example"));
    assert_false(world_finds(world, added, "old.example"));
    assert_non_null(strstr(world_must(world, B, "search old.example"), "TLP:AMBER"));
    world_close(world);
}

static void test_a_new_partner_gets_an_ordinary_update_without_alarm(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 9, all_but_c_by_a);
    publish(world, A, FIRST, "--tlp green --to all");
    publish(world, A, SECOND_VERSION, "--tlp amber --to all");
    c_pin(world);
    world_must(world, A, "publish --again-to c");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "new.example"));
    assert_null(strstr(world_must(world, A, "status"), "may not go"));
    world_close(world);
}

static void test_a_version_of_another_own_node_counts(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 10, all_but_c_by_a);
    const size_t second = sister(world, A);
    publish(world, A, FIRST, "--tlp green --to all");
    publish(world, second, SECOND_VERSION, "--tlp green --to all");
    c_pin(world);
    world_must(world, A, "publish --again-to c");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "kept.example"));
    assert_false(world_holds(world, C, "old.example"));
    world_close(world);
}

static void test_an_old_file_goes_to_no_further_agency(void **state) {
    (void)state;
    struct world *world = world_open(3, 11);
    publish(world, A, FIRST, "--tlp green --to b");
    publish(world, A, SAME_VALUE, "--tlp green --to b");
    publish(world, A, FIRST, "--tlp green --to b,c --json");
    assert_non_null(strstr(world_said(world), "\"replaced\":1"));
    assert_true(world_finds(world, C, "kept.example"));
    assert_false(world_holds(world, C, "old.example"));
    publish(world, A, FIRST SAME_VALUE, "--tlp green --to b,c");
    assert_true(world_finds(world, C, "old.example"));
    world_close(world);
}

static void test_an_old_file_does_not_become_history(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 12, all_but_c_by_a);
    publish(world, A, FIRST, "--tlp green --to b");
    publish(world, A, SAME_VALUE, "--tlp green --to b");
    publish(world, A, FIRST, "--tlp green --to all");
    c_pin(world);
    world_must(world, A, "publish --again-to c");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "kept.example"));
    assert_false(world_holds(world, C, "old.example"));
    world_close(world);
}

static void test_a_shorter_retention_holds_the_older_version_back(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 14, all_but_c_by_a);
    publish(world, A, "shorter.example\nlonger.example\n", "--format list --tlp green --retain-until 60d --to all");
    world_run(world, MINUTE);
    publish(world, A, "shorter.example\n", "--format list --tlp green --retain-until 30d --to b");
    publish(world, A, "longer.example\n", "--format list --tlp green --retain-until 90d --to b");
    c_pin(world);
    world_must(world, A, "publish --again-to c");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "longer.example"));
    assert_false(world_holds(world, C, "shorter.example"));
    world_close(world);
}

static void test_a_list_goes_to_whom_it_is_published(void **state) {
    (void)state;
    struct world *world = world_open(3, 13);
    publish(world, A, "listed.example\n", "--format list --tlp green --to b");
    publish(world, A, "listed.example\n", "--format list --tlp green --pap amber --to b");
    publish(world, A, "listed.example\n", "--format list --tlp green --to c");
    assert_true(world_finds(world, C, "listed.example"));
    world_close(world);
}

static void test_an_agency_that_is_away_loses_a_narrowed_version_too(void **state) {
    (void)state;
    struct world *world = world_open(3, 6);
    world_stop(world, C);
    world_sleep(world, 80 * DAY);
    world_run(world, MINUTE);
    publish(world, A, FIRST, "--tlp green --to b,c");
    assert_non_null(strstr(world_must(world, A, "matter list"), "3 objects"));
    publish(world, A, SAME_VALUE, "--tlp green --to b");
    world_start(world, C);
    world_run(world, 5 * MINUTE);
    assert_true(world_finds(world, C, "kept.example"));
    assert_false(world_holds(world, C, "old.example"));
    world_close(world);
}

static void test_a_new_member_gets_no_version_that_has_left_the_group(void **state) {
    (void)state;
    struct world *world = world_open(3, 7);
    world_must(world, A, "group create nightfall --history all");
    world_must(world, A, "group add nightfall b");
    world_run(world, 5 * SECOND);
    publish(world, A, FIRST, "--tlp green --to group:nightfall");
    publish(world, A, SAME_VALUE, "--tlp green --to b");
    publish(world, A, "raised.example\n", "--format list --tlp green --to group:nightfall");
    publish(world, A, "raised.example\n", "--format list --tlp amber+strict --to b");
    world_must(world, A, "group add nightfall c");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "kept.example"));
    assert_false(world_holds(world, C, "old.example"));
    assert_false(world_holds(world, C, "raised.example"));
    assert_non_null(strstr(world_must(world, A, "status"), "new members do not get"));
    world_close(world);
}

static void test_the_node_that_published_a_list_last_sends_it(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 15, all_but_c_by_a);
    const size_t second = sister(world, A);
    publish(world, A, "listed.example\n", "--format list --tlp green --to all");
    publish(world, second, "listed.example\n", "--format list --tlp green --to all");
    c_pin(world);
    assert_non_null(strstr(world_must(world, A, "publish --again-to c"), "`comity publish --again-to c` at each of them"));
    world_run(world, MINUTE);
    assert_false(world_holds(world, C, "listed.example"));
    world_must(world, second, "publish --again-to c");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "listed.example"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_a_recall_gives_an_added_node_the_newest_version),
        world_test(test_a_recall_discloses_no_version_for_others),
        world_test(test_an_old_file_gives_an_added_node_the_newest_version),
        world_test(test_a_new_partner_gets_no_version_that_was_narrowed),
        world_test(test_a_new_partner_gets_no_value_whose_label_was_raised),
        world_test(test_a_label_raised_without_a_new_date),
        world_test(test_a_new_partner_gets_an_ordinary_update_without_alarm),
        world_test(test_a_version_of_another_own_node_counts),
        world_test(test_an_old_file_goes_to_no_further_agency),
        world_test(test_an_old_file_does_not_become_history),
        world_test(test_a_shorter_retention_holds_the_older_version_back),
        world_test(test_a_list_goes_to_whom_it_is_published),
        world_test(test_an_agency_that_is_away_loses_a_narrowed_version_too),
        world_test(test_a_new_member_gets_no_version_that_has_left_the_group),
        world_test(test_the_node_that_published_a_list_last_sends_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
