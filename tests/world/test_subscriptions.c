/* A subscription's consumer gets everything that matches its filter, learns of withdrawals, and resumes at its position. */
#include "tests/world/world.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static const char *fed(struct world *world, const char *name) {
    return world_must(world, B, "feed --subscription %s --json", name);
}

static void test_told_once(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    char id[64];
    world_must(world, B, "subscription add all --filter ''");
    world_must(world, B, "subscription add mail --filter 'kind = email'");
    world_publish(world, A, "one.example\ntwo.example", "amber", "b");
    world_run(world, 2 * SECOND);
    (void)snprintf(id, sizeof id, "%s", world_id(world, B, "one.example"));
    const char *said = fed(world, "all");
    assert_true(strstr(said, "one.example") && strstr(said, "two.example"));
    assert_string_equal(fed(world, "all"), "");
    assert_string_equal(fed(world, "mail"), "");
    world_crash(world, B);
    world_start(world, B);
    world_run(world, 2 * SECOND);
    assert_string_equal(fed(world, "all"), "");
    world_must(world, A, "recall %s --reason 'a mistake'", id);
    world_run(world, 10 * SECOND);
    said = fed(world, "all");
    assert_true(strstr(said, "withdrawn") && strstr(said, id));
    assert_null(strstr(said, "two.example"));
    world_close(world);
}

/* Personal data must state a retention limit to be shown at all, also when the node asks who had seen it. */
static void test_personal_data_is_withdrawn(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    world_must(world, B, "subscription add all --filter ''");
    world_must(world, A, "publish %s --tlp amber --to b --personal " GROUNDS, world_file(world, "list.txt", "one.example\n"));
    world_run(world, 2 * SECOND);
    assert_non_null(strstr(fed(world, "all"), "one.example"));
    world_must(world, A, "recall one.example --reason 'a mistake'");
    world_run(world, 10 * SECOND);
    assert_non_null(strstr(fed(world, "all"), "withdrawn"));
    world_close(world);
}

/* The consumer's node dies at each commit of a delivery in turn: nothing is left out. */
static void test_crash_at_each_commit(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    bool crashed = true;
    world_must(world, B, "subscription add all --filter ''");
    for (unsigned commits = 0; crashed; commits++) {
        char value[32];
        (void)snprintf(value, sizeof value, "v%u.example", commits);
        world_crash_at(world, B, commits);
        world_publish(world, A, value, "amber", "b");
        world_run(world, 2 * SECOND);
        bool got = world_ask(world, B, "feed --subscription all --json") == 0 && strstr(world_said(world), value);
        world_run(world, 2 * SECOND);
        crashed = world_crashed(world, B);
        world_start(world, B);
        world_run(world, MINUTE);
        bool again = strstr(fed(world, "all"), value) != NULL;
        assert_true(got || again);
        assert_true(crashed || !again);
        assert_string_equal(fed(world, "all"), "");
        assert_true(commits < 100);
    }
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_told_once),
        world_test(test_personal_data_is_withdrawn),
        world_test(test_crash_at_each_commit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
