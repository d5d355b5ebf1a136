#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

/* Decides who has pinned whom: the newcomer d and a have pinned only each other, and the rest all know each other. */
static bool known(size_t by, size_t whom) { return (by != D || whom == A) && (whom != D || by == A); }

static struct world *newcomer_world(size_t nodes, uint64_t seed) { return world_open_where(nodes, seed, known); }

static void policy_set(struct world *world, size_t node, const char *text) {
    char path[600];
    snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, node));
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
    world_stop(world, node);
    world_start(world, node);
}

/* a introduces d to b and c. Each sees who vouches for d, and d shares only with those that accept it. */
static void test_accepted(void **state) {
    struct world *world = *state = newcomer_world(4, 1);
    world_must(world, A, "introduce d --to b,c --note 'the new CERT'");
    world_run(world, 5 * SECOND);
    assert_non_null(strstr(world_must(world, B, "matter"), "a introduces d: the new CERT"));
    assert_null(strstr(world_must(world, A, "status"), "has not announced support for introductions"));
    assert_null(strstr(world_must(world, B, "trust list"), "introduced by"));
    world_must(world, B, "trust accept d");
    assert_non_null(strstr(world_must(world, B, "trust list"), "introduced by a;"));
    assert_non_null(strstr(world_must(world, B, "ledger show"), "d, introduced by a"));
    assert_null(strstr(world_must(world, B, "matter"), "introduces d"));
    assert_non_null(strstr(world_must(world, D, "trust accept"), "b "));
    world_must(world, D, "trust accept b --as partner-b");
    world_run(world, MINUTE);
    world_publish(world, D, "evil.example", "amber", "partner-b");
    world_run(world, 5 * SECOND);
    assert_true(world_finds(world, B, "evil.example"));
    assert_non_null(strstr(world_must(world, C, "matter"), "a introduces d"));
    assert_null(strstr(world_must(world, C, "trust list"), "\nd\t"));
    world_refused(world, C, "d", "publish %s --tlp green --to d", world_file(world, "one.txt", "other.example\n"));
    world_close(world);
}

/* The policy file requires two of three introducers. One partner alone, however often it repeats, and partners that are not listed
   cannot get anybody pinned. */
static void test_policy(void **state) {
    struct world *world = *state = newcomer_world(5, 2);
    policy_set(world, E, "version: 1\nintroductions: {accept: 2 of [a, b], label_max: TLP:GREEN}\n");
    world_must(world, B, "trust accept");
    world_must(world, A, "introduce d --to b,c,e");
    world_must(world, A, "introduce d --to e");
    world_run(world, 5 * SECOND);
    world_must(world, C, "trust accept d");
    world_must(world, C, "introduce d --to e");
    world_run(world, 5 * SECOND);
    assert_null(strstr(world_must(world, E, "trust list"), "introduced by"));
    assert_non_null(strstr(world_must(world, E, "matter"), "a, c introduce d"));
    world_must(world, B, "trust accept d");
    world_must(world, B, "introduce d --to e");
    world_run(world, 5 * SECOND);
    assert_non_null(strstr(world_must(world, E, "trust list"), "introduced by a, c, b, accepted by the policy file"));
    world_must(world, D, "trust accept e");
    world_run(world, MINUTE);
    world_refused(world, E, "labels up to TLP:GREEN", "publish %s --tlp amber --to d",
                  world_file(world, "one.txt", "amber.example\n"));
    world_publish(world, E, "green.example", "green", "d");
    world_must(world, E, "trust accept d");
    world_publish(world, E, "amber.example", "amber", "d");
    world_run(world, 5 * SECOND);
    assert_true(world_finds(world, D, "green.example") && world_finds(world, D, "amber.example"));
    world_close(world);
}

/* Nobody can vouch for itself or change an existing pin. Introductions survive a crash, and those of a removed partner do not
   count. */
static void test_no_force(void **state) {
    struct world *world = *state = newcomer_world(5, 3);
    policy_set(world, E, "version: 1\nintroductions:\n  accept: 1 of [a]\n");
    policy_set(world, B, "version: 1\nintroductions:\n  accept: 2 of [a, c]\n");
    world_refused(world, A, "no recipient", "introduce d --to d,a");
    world_must(world, A, "introduce c --to b");
    world_must(world, A, "introduce d --to b");
    world_run(world, 5 * SECOND);
    world_crash(world, B);
    world_start(world, B);
    world_run(world, 5 * SECOND);
    assert_non_null(strstr(world_must(world, B, "matter"), "a introduces d"));
    assert_null(strstr(world_said(world), "introduces c"));
    world_must(world, B, "trust remove a");
    assert_null(strstr(world_must(world, B, "matter"), "introduces d"));
    world_must(world, A, "introduce d --to e");
    world_run(world, 5 * SECOND);
    assert_non_null(strstr(world_must(world, E, "trust list"), "accepted by the policy file"));
    world_must(world, E, "trust remove d");
    world_run(world, MINUTE);
    assert_null(strstr(world_must(world, E, "trust list"), "accepted by the policy file"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_accepted), world_test(test_policy), world_test(test_no_force)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
