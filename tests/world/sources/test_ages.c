/* A report is as old as its own dates, sightings and renewals say, whoever holds it and whenever it arrives. */
#include "node/base/moment.h"
#include "node/engine/base/runtime/principal.h"
#include "node/base/dir.h"
#include "tests/world/helpers/blockers.h"

#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define TO_B "--tlp green --to b"
#define UUID "5d0c9a1e-31b7-4f62-8a55-0000000000"

static struct blocker blocker;

/* Asks the export, and a consumer that keeps the list by its changes. Both must agree. */
static bool blocks(struct world *world, size_t node, const char *value) {
    struct asker asker;
    struct principal principal;
    char line[80];
    snprintf(line, sizeof line, "%s\n", value);
    const bool exported = strstr(world_must(world, node, "export list --quiet"), line) != NULL;
    if (node != B) return exported;
    principal_of_login(&principal, 0);
    asker_of_principal(&asker, world, B, &principal);
    blocker_follow(&blocker, &asker);
    asker_close(&asker);
    assert_int_equal(blocker_has(&blocker, value), exported);
    return exported;
}

static struct world *opened(void **state, size_t nodes, uint64_t seed) {
    blocker.told.position = blocker.count = 0;
    return *state = world_open(nodes, seed);
}

/* Valid for four calls. */
static const char *ago(const struct world *world, int days) {
    static char texts[4][MOMENT_TEXT_BYTES];
    static size_t next;
    char *text = texts[next++ % 4];
    moment_text(text, (uint64_t)((int64_t)world_now_ms(world) - days * (int64_t)DAY));
    return text;
}

static const char *publish(struct world *world, size_t node, const char *text, const char *how) {
    static char said[4096];
    snprintf(said, sizeof said, "%s", world_must(world, node, "publish %s %s", world_file(world, "input", text), how));
    world_run(world, 2 * SECOND);
    return said;
}

/* An indicator of 203.0.113.NUMBER. */
static const char *stix(const struct world *world, unsigned number, int modified_days, int from_days, const char *more) {
    static char text[1024];
    snprintf(text, sizeof text,
             "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--" UUID "%u\",\"created\":\"%s\",\"modified\":"
             "\"%s\",\"valid_from\":\"%s\",\"pattern_type\":\"stix\",\"pattern\":\"[ipv4-addr:value = '203.0.113.%u']\"%s}",
             number, ago(world, 5000), ago(world, modified_days), ago(world, from_days), number, more);
    return text;
}

/* An event that was changed today, with an attribute for 203.0.113.NUMBER. */
static const char *event(const struct world *world, unsigned number, unsigned days, const char *more) {
    static char text[1024];
    const uint64_t now_s = world_now_ms(world) / 1000;
    snprintf(text, sizeof text,
             "{\"Event\":{\"uuid\":\"7e0c9a1e-31b7-4f62-8a55-0000000000%u\",\"info\":\"a vendor's report\",\"published\":true,"
             "\"timestamp\":\"%" PRIu64 "\",\"Attribute\":[{\"uuid\":\"" UUID "%u\",\"type\":\"ip-dst\",\"category\":\"Network "
             "activity\",\"to_ids\":true,\"value\":\"203.0.113.%u\",\"timestamp\":\"%" PRIu64 "\"%s}]}}",
             number, now_s, number, number, now_s - days * (uint64_t)(DAY / 1000), more);
    return text;
}

static const char *seen(const struct world *world, int days) {
    static char text[64];
    snprintf(text, sizeof text, ",\"last_seen\":\"%s\"", ago(world, days));
    return text;
}

static void test_detection_off_is_told(void **state) {
    static const char off[] = ",\"x_opencti_detection\":false";
    struct world *world = opened(state, 2, 1);
    char text[1024];
    snprintf(text, sizeof text, "%s", stix(world, 10, 1, 1, off));
    assert_non_null(strstr(publish(world, A, text, TO_B " --dry-run --json"), "\"detection_off\":1"));
    assert_non_null(strstr(publish(world, A, text, TO_B), "1 indicator has detection off"));
    assert_null(strstr(publish(world, A, text, TO_B), "detection off")); /* known already */
    assert_null(strstr(publish(world, A, stix(world, 11, 1, 1, ",\"x_opencti_detection\":true"), TO_B), "detection off"));
    assert_false(blocks(world, B, "203.0.113.10"));
    assert_true(blocks(world, B, "203.0.113.11"));
    world_close(world);
}

static void test_own_dates_count(void **state) {
    struct world *world = opened(state, 2, 1);
    char text[256];
    assert_non_null(strstr(publish(world, A, stix(world, 10, 3000, 3000, ""), TO_B), "1 indicator is too old to be blocked"));
    assert_non_null(strstr(publish(world, A, event(world, 11, 3000, ""), TO_B " --json"), "\"stale\":1"));
    publish(world, B, event(world, 12, 3000, ""), "--tlp green --to self");
    publish(world, A, event(world, 13, 0, seen(world, 100)), TO_B);
    snprintf(text, sizeof text, "ip,last seen\n203.0.113.14,%s\n203.0.113.26,%s\n", ago(world, 400), ago(world, 40));
    assert_non_null(strstr(publish(world, A, text, TO_B), "1 indicator is too old"));
    snprintf(text, sizeof text, "ip,first_seen,last_online\n203.0.113.15,%s,\n203.0.113.27,%s,%s\n203.0.113.28,%s,today\n",
             ago(world, 400), ago(world, 400), ago(world, 3), ago(world, 400));
    assert_non_null(strstr(publish(world, A, text, TO_B), "1 indicator is too old"));
    snprintf(text, sizeof text, "ip,first_seen\n203.0.113.16,%s\n", ago(world, 400));
    assert_non_null(strstr(publish(world, A, text, TO_B), "1 indicator is too old"));
    snprintf(text, sizeof text, "ip,last seen\n203.0.113.17,%s\n", ago(world, 400));
    publish(world, B, text, "--tlp green --to self");
    snprintf(text, sizeof text, "ip,first_seen\n203.0.113.29,%s\n", ago(world, 400));
    publish(world, A, text, TO_B " --edition hourly");

    assert_null(strstr(publish(world, A, stix(world, 20, 3, 3000, ""), TO_B), "too old"));
    assert_null(strstr(publish(world, A, stix(world, 21, 3000, 3, ""), TO_B), "too old"));
    assert_null(strstr(publish(world, A, event(world, 22, 3000, seen(world, 5)), TO_B), "too old"));
    assert_null(
        strstr(publish(world, A, stix(world, 23, 3000, 3000, ",\"valid_until\":\"2099-01-01T00:00:00Z\""), TO_B), "too old"));
    assert_null(strstr(publish(world, A, stix(world, 24, 3000, 3000, ""), TO_B " --edition daily"), "too old"));
    publish(world, A, stix(world, 25, 3000, 3000, seen(world, -3000)), TO_B);
    for (unsigned number = 10; number <= 29; number += number == 17 ? 3 : 1) {
        snprintf(text, sizeof text, "203.0.113.%u", number);
        if (!world_finds(world, B, text) || blocks(world, B, text) != (number >= 20)) fail_msg("%s", text);
    }
    world_sleep(world, 52 * DAY);
    assert_true(!blocks(world, B, "203.0.113.26") && blocks(world, B, "203.0.113.25"));
    world_sleep(world, 40 * DAY);
    assert_false(blocks(world, B, "203.0.113.25")); /* a date in the future has counted as its arrival */
    assert_true(blocks(world, B, "203.0.113.23") && blocks(world, B, "203.0.113.24"));
    world_close(world);
}

static void test_the_last_day_outlasts_a_stop(void **state) {
    struct world *world = opened(state, 2, 2);
    publish(world, A, stix(world, 10, 89, 89, ""), TO_B);
    assert_true(blocks(world, B, "203.0.113.10"));
    world_run(world, 2 * SECOND);
    world_stop(world, B);
    world_sleep(world, 3 * DAY);
    world_start(world, B);
    world_run(world, 2 * SECOND);
    assert_false(blocks(world, B, "203.0.113.10"));
    world_close(world);
}

static void sighting_publish(struct world *world, unsigned number, int days, const char *how) {
    char text[512];
    snprintf(text, sizeof text,
             "{\"type\":\"sighting\",\"spec_version\":\"2.1\",\"id\":\"sighting--" UUID
             "%u\",\"created\":\"%s\",\"modified\":\"%s\","
             "\"sighting_of_ref\":\"indicator--" UUID "%u\"%s}",
             number, ago(world, 0), ago(world, 0), number, seen(world, days));
    publish(world, C, text, how);
}

static void test_sightings_and_renewals_make_it_young(void **state) {
    struct world *world = opened(state, 3, 3);
    char renewed[1024], sighted[256];
    for (unsigned number = 10; number < 15; number++) {
        snprintf(renewed, sizeof renewed, "%s", stix(world, number, 3000, 3000, ""));
        publish(world, A, renewed, "--tlp green --to b,c");
    }
    snprintf(sighted, sizeof sighted, ",\"Sighting\":[{\"uuid\":\"" UUID "99\",\"type\":\"0\",\"date_sighting\":\"%" PRIu64 "\"}]",
             (uint64_t)(world_now_ms(world) - DAY) / 1000);
    publish(world, A, event(world, 15, 3000, sighted), TO_B);
    assert_false(blocks(world, B, "203.0.113.10") || blocks(world, B, "203.0.113.13"));
    sighting_publish(world, 10, 2, TO_B);
    sighting_publish(world, 11, 200, TO_B);
    sighting_publish(world, 12, 2, "--tlp red --to b");
    world_must(world, B, "sighting indicator--" UUID "13 --seen");
    world_run(world, 5 * MINUTE);
    assert_true(blocks(world, B, "203.0.113.10") && blocks(world, B, "203.0.113.13") && blocks(world, B, "203.0.113.15"));
    assert_false(blocks(world, B, "203.0.113.11") || blocks(world, B, "203.0.113.12"));
    world_sleep(world, 2 * HOUR);
    assert_false(blocks(world, B, "203.0.113.14"));
    publish(world, A, renewed, TO_B);
    world_run(world, 2 * MINUTE);
    assert_true(blocks(world, B, "203.0.113.14"));
    world_close(world);
}

/* A late reader gets copies with the dates of the first publication. */
static void test_a_copy_is_as_old_as_its_original(void **state) {
    struct world *world = opened(state, 3, 4);
    world_must(world, A, "group create net --history all");
    world_must(world, A, "group add net c");
    world_run(world, MINUTE);
    world_publish(world, A, "203.0.113.10\n203.0.113.11", "green", "group:net");
    world_publish(world, A, "203.0.113.12", "green", "c");
    world_run(world, MINUTE);
    for (int step = 0; step < 4; step++) world_sleep(world, 25 * DAY);
    world_publish(world, A, "203.0.113.11", "green", "group:net");
    world_publish(world, A, "203.0.113.12", "green", "b");
    world_must(world, A, "group add net b");
    world_run(world, 5 * MINUTE);
    assert_true(world_finds(world, B, "203.0.113.10"));
    assert_false(blocks(world, B, "203.0.113.10"));
    assert_true(blocks(world, B, "203.0.113.11"));
    assert_true(blocks(world, B, "203.0.113.12"));
    world_close(world);
}

static void test_a_late_reader_blocks_an_edition(void **state) {
    struct world *world = opened(state, 3, 5);
    char list[1024];
    snprintf(list, sizeof list, "%s", event(world, 10, 3000, ""));
    publish(world, A, list, "--tlp green --to c --edition daily");
    publish(world, A, list, "--tlp green --to b,c --edition daily");
    world_run(world, 2 * MINUTE);
    assert_true(blocks(world, B, "203.0.113.10") && blocks(world, C, "203.0.113.10"));
    world_close(world);
}

/* The first node sends the list, and the second goes on with it. A reader of level 0 is sent the values once more. */
static void test_a_sibling_renews_an_edition(void **state) {
    for (int old = 0; old <= 1; old++) {
        struct world *world = opened(state, 2, 6);
        const size_t second = world_join(world, "--from %s", world_dir(world, A));
        world_start(world, second);
        assert_int_equal(
            dir_write(world_dir(world, B), DIR_POLICY, bytes_of_text("version: 1\nstale_after: {address: 3d}\n"), 0600), OK);
        world_must(world, B, "reload");
        if (old) world_announce(world, B, WORLD_LEVEL_0);
        world_run(world, MINUTE);
        publish(world, A, "203.0.113.10\n", TO_B " --edition daily");
        world_sleep(world, 5 * DAY);
        assert_false(blocks(world, B, "203.0.113.10"));
        assert_non_null(strstr(publish(world, second, "203.0.113.10\n", TO_B " --edition daily"), old ? "1 accepted" : "1 known"));
        world_run(world, 2 * MINUTE);
        assert_true(blocks(world, B, "203.0.113.10"));
        world_close(world);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_own_dates_count),
                                       world_test(test_detection_off_is_told),
                                       world_test(test_the_last_day_outlasts_a_stop),
                                       world_test(test_sightings_and_renewals_make_it_young),
                                       world_test(test_a_copy_is_as_old_as_its_original),
                                       world_test(test_a_late_reader_blocks_an_edition),
                                       world_test(test_a_sibling_renews_an_edition)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
