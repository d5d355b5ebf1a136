/* Tests nodes with wrong clocks: valid objects are kept, and published objects still arrive. */
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

/* A node whose clock is ahead erases nothing, locally or at its partners, and continues to publish. */
static void test_ahead_erases_nothing(void **state) {
    (void)state;
    struct world *world = world_open(4, 1);
    char path[600];
    char text[200];
    snprintf(text, sizeof text, "value,valid_until\nsoon.example,%s\n", world_date(world, 20 * DAY));
    strcpy(path, world_file(world, "soon.csv", text));
    world_must(world, A, "publish %s --tlp green --to-all", path);
    world_run(world, 5 * SECOND);
    world_crash(world, A);
    world_clock_set(world, A, 30 * DAY);
    world_start(world, A);
    world_run(world, 10 * MINUTE);
    assert_non_null(strstr(world_must(world, A, "status"), "clock"));
    world_publish(world, A, "meanwhile.example", "green", "b,c,d");
    world_run(world, MINUTE);
    for (size_t node = B; node <= D; node++) {
        assert_true(world_finds(world, node, "meanwhile.example"));
        assert_true(world_finds(world, node, "soon.example"));
    }
    world_clock_set(world, A, 0);
    world_run(world, 10 * MINUTE);
    assert_true(world_finds(world, A, "soon.example"));
    world_close(world);
}

/* Nothing is lost even if the clock is so far ahead that the node's keys seem expired, including objects queued on disk during the
   node's start. */
static void test_far_ahead_publishes(void **state) {
    (void)state;
    struct world *world = world_open(4, 2);
    world_run(world, MINUTE);
    world_crash(world, A);
    world_clock_set(world, A, 60 * DAY);
    world_start(world, A);
    world_publish(world, A, "early.example", "green", "b,c,d");
    world_run(world, 10 * MINUTE);
    assert_true(world_finds(world, B, "early.example"));
    world_publish(world, A, "meanwhile.example", "green", "b,c,d");
    world_must(world, A, "group create nightfall");
    world_must(world, A, "group add nightfall b");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "meanwhile.example"));
    assert_non_null(strstr(world_must(world, B, "group list"), "nightfall"));
    world_close(world);
}

/* One partner with a wrong clock neither shifts nor blocks the others. Its time is before all certificates, so it receives nothing
   until its clock is set. */
static void test_one_wrong_partner(void **state) {
    (void)state;
    struct world *world = world_open(4, 3);
    world_clock_set(world, D, -400 * DAY);
    world_run(world, 10 * MINUTE);
    world_publish(world, A, "here.example", "green", "b,c,d");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "here.example") && world_finds(world, C, "here.example"));
    world_clock_set(world, D, 0);
    world_run(world, 10 * MINUTE);
    assert_true(world_finds(world, D, "here.example"));
    world_close(world);
}

/* An operator confirms a clock that is a month ahead, so the node recalls what has expired by it. A partner that was offline, and
   returns with a clock two months ahead, still discards nothing valid. */
static void test_recalled_by_wrong_clock(void **state) {
    (void)state;
    struct world *world = world_open(4, 4);
    char text[200];
    snprintf(text, sizeof text, "value,valid_until\nsoon.example,%s\nlong.example,\n", world_date(world, 20 * DAY));
    world_must(world, A, "publish %s --tlp green --to-all", world_file(world, "soon.csv", text));
    world_run(world, 5 * SECOND);
    world_stop(world, B);
    world_clock_set(world, A, 30 * DAY);
    world_must(world, A, "node clock --confirm");
    world_sleep(world, HOUR);
    assert_false(world_holds(world, A, "soon.example"));
    world_clock_set(world, B, 60 * DAY);
    world_start(world, B);
    world_run(world, 10 * MINUTE);
    world_clock_set(world, B, 0);
    world_run(world, 10 * MINUTE);
    assert_true(world_finds(world, C, "soon.example"));
    assert_true(world_finds(world, B, "soon.example"));
    world_close(world);
}

/* An author recalls an object by a wrong clock, corrects the clock, and recalls another object of the same block. Valid objects
   stay, and the recalled one reaches nobody through the payload that partners kept for the valid ones. */
static void test_recalled_after_that(void **state) {
    (void)state;
    struct world *world = world_open(4, 5);
    char text[200];
    snprintf(text, sizeof text, "value,valid_until\nsoon.example,%s\nwrong.example,\nlong.example,\n", world_date(world, 20 * DAY));
    world_stop(world, D);
    world_must(world, A, "publish %s --tlp green --to-all", world_file(world, "soon.csv", text));
    world_run(world, 5 * SECOND);
    world_clock_set(world, A, 30 * DAY);
    world_must(world, A, "node clock --confirm");
    world_sleep(world, HOUR);
    assert_false(world_holds(world, A, "soon.example"));
    world_clock_set(world, A, 0);
    world_run(world, MINUTE);
    world_must(world, A, "recall %s --reason 'a mistake'", world_id(world, A, "wrong.example"));
    world_run(world, MINUTE);
    world_crash(world, C);
    world_start(world, C);
    world_start(world, D);
    world_run(world, 10 * MINUTE);
    assert_true(world_finds(world, B, "soon.example") && world_finds(world, C, "soon.example"));
    for (size_t node = A; node <= D; node++) {
        assert_false(world_finds(world, node, "wrong.example"));
        assert_true(world_finds(world, node, "long.example"));
    }
    world_close(world);
}

/* After a recall made by a wrong clock, an offline partner first gets the block's remaining objects from the author, and then the
   older payload, which the author no longer has, from other partners. The remaining objects are stored only once, so the next
   recall removes them completely, in either order of arrival. `restarts`: that partner crashes between the steps. */
static void replacement_first(uint64_t seed, bool recall_first, bool restarts) {
    struct world *world = world_open(4, seed);
    char text[200], wrong[64];
    (void)snprintf(text, sizeof text, "value,valid_until\nsoon.example,%s\nwrong.example,\nlong.example,\n",
                   world_date(world, 20 * DAY));
    world_stop(world, D);
    world_must(world, A, "publish %s --tlp green --to-all", world_file(world, "soon.csv", text));
    world_run(world, 5 * SECOND);
    world_clock_set(world, A, 30 * DAY);
    world_must(world, A, "node clock --confirm");
    world_run(world, HOUR);
    world_clock_set(world, A, 0);
    (void)snprintf(wrong, sizeof wrong, "%s", world_id(world, A, "wrong.example"));
    world_cut(world, B, D);
    world_cut(world, C, D);
    world_start(world, D);
    world_run(world, 10 * MINUTE);
    assert_true(world_finds(world, D, "wrong.example"));
    assert_false(world_finds(world, D, "soon.example"));
    for (unsigned step = 0; step < 2; step++) {
        if (restarts) {
            world_crash(world, D);
            world_start(world, D);
        }
        if (recall_first == (step == 0)) world_must(world, A, "recall %s --reason 'a mistake'", wrong);
        if (recall_first != (step == 0)) {
            world_heal(world, B, D);
            world_heal(world, C, D);
        }
        world_run(world, 10 * MINUTE);
    }
    assert_int_equal(world_finds(world, D, "soon.example"), !recall_first);
    for (size_t node = A; node <= D; node++) {
        assert_false(world_holds(world, node, "wrong.example"));
        assert_true(world_finds(world, node, "long.example"));
    }
    world_close(world);
}
static void test_replacement_first(void **state) {
    (void)state;
    for (unsigned i = 0; i < 3; i++) replacement_first(6 + i, i & 1, i & 2);
}

/* Publishes this version of an object, together with another object that stays. */
static void version_publish(struct world *world, const char *value, int day, const char *until) {
    char text[1500];
    int size =
        snprintf(text, sizeof text, "{\"type\":\"bundle\",\"id\":\"bundle--00000000-0000-4000-8000-000000000000\",\"objects\":[");
    for (int number = 1; number <= 2; number++)
        size += snprintf(text + size, sizeof text - (size_t)size,
                         "%s{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--00000000-0000-4000-8000-%012d\","
                         "\"created\":\"2026-09-01T00:00:00.000Z\",\"modified\":\"2026-09-%02dT00:00:00.000Z\","
                         "\"pattern\":\"[domain-name:value = '%s']\",\"pattern_type\":\"stix\","
                         "\"valid_from\":\"2026-09-01T00:00:00.000Z\"%s}%s",
                         number == 1 ? "" : ",", number, day, number == 1 ? value : "long.example", number == 1 ? until : "",
                         number == 1 ? "" : "]}");
    world_must(world, A, "publish %s --tlp green --to-all", world_file(world, "one.json", text));
    world_run(world, 5 * SECOND);
}

/* An object has expired only by its author's wrong clock, which partners do not trust, and is published again with another value.
   When its author then recalls it, no version is shown anywhere, even at a partner that was offline. */
static void test_recalled_with_older_version(void **state) {
    (void)state;
    struct world *world = world_open(4, 10);
    char until[64];
    (void)snprintf(until, sizeof until, ",\"valid_until\":\"%s\"", world_date(world, 20 * DAY));
    version_publish(world, "before.example", 1, until);
    world_clock_set(world, A, 30 * DAY);
    world_must(world, A, "node clock --confirm");
    world_run(world, HOUR);
    world_clock_set(world, A, 0);
    world_stop(world, D);
    version_publish(world, "after.example", 2, "");
    world_run(world, MINUTE);
    assert_true(world_holds(world, B, "before.example") && world_finds(world, B, "after.example"));
    world_must(world, A, "recall indicator--00000000-0000-4000-8000-000000000001 --reason 'a mistake'");
    world_crash(world, C);
    world_start(world, C);
    world_run(world, MINUTE);
    world_start(world, D);
    world_run(world, 10 * MINUTE);
    world_crash(world, B);
    world_start(world, B);
    world_run(world, MINUTE);
    for (size_t node = A; node <= D; node++) {
        assert_false(world_holds(world, node, "before.example") || world_holds(world, node, "after.example"));
        assert_true(world_finds(world, node, "long.example"));
    }
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_ahead_erases_nothing),        world_test(test_far_ahead_publishes), world_test(test_one_wrong_partner),
        world_test(test_recalled_by_wrong_clock),     world_test(test_recalled_after_that), world_test(test_replacement_first),
        world_test(test_recalled_with_older_version),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
