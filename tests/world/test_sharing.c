/* Objects from one agency to others: they reach those who may read them, and nobody else. */
#include "node/base/dir.h"
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static void test_reaches_its_recipients(void **state) {
    (void)state;
    struct world *world = world_open(3, 1);
    world_publish(world, A, "evil.example", "amber", "b");
    assert_true(world_finds(world, A, "evil.example"));
    assert_false(world_finds(world, B, "evil.example"));
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, B, "evil.example"));
    assert_false(world_finds(world, C, "evil.example"));
    world_close(world);
}

/* A second --to is refused, and nothing is published. */
static void test_to_twice(void **state) {
    struct world *world = *state = world_open(3, 63);
    const char *path = world_file(world, "value.txt", "evil.example\n");
    assert_int_equal(world_ask(world, A, "publish %s --format list --tlp green --to b --to c", path), 2);
    assert_non_null(strstr(world_blamed(world), "--to b,c"));
    world_run(world, MINUTE);
    assert_false(world_finds(world, C, "evil.example"));
    assert_false(world_finds(world, B, "evil.example"));
    world_must(world, A, "publish %s --format list --tlp green --to b,c", world_file(world, "value.txt", "more.example\n"));
    assert_null(strstr(world_blamed(world), "--to"));
    world_close(world);
}

/* `comity why` tells whether an object may go to an agency, and whether it did. */
static void test_why_tells_what_went(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    char id[64];
    world_publish(world, A, "evil.example", "green", "b");
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, "evil.example"));
    assert_non_null(strstr(world_must(world, A, "why %s b", id), "\nPublished to b.\n"));
    assert_non_null(strstr(world_must(world, A, "why %s c", id), "\nNot published to c: publish its file again with --to c.\n"));
    assert_non_null(strstr(world_must(world, A, "why %s local --json", id), "\"sent\":\"\""));
    world_run(world, 2 * SECOND);
    assert_non_null(strstr(world_must(world, B, "why %s c --json", id), "\"sent\":\"\""));
    world_publish(world, A, "evil.example", "green", "c");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "evil.example"));
    assert_non_null(strstr(world_must(world, A, "why %s c", id), "\nPublished to c.\n"));
    assert_int_equal(world_ask(world, A, "why absent.example c"), 1);
    assert_non_null(strstr(world_blamed(world), "not an object id"));
    assert_int_equal(world_ask(world, A, "recall absent.example --reason wrong"), 1);
    assert_non_null(strstr(world_blamed(world), "has published no object with the id or value absent.example"));
    assert_int_equal(world_ask(world, A, "get absent.example"), 1);
    assert_non_null(strstr(world_blamed(world), "not an object id"));
    world_close(world);
}

/* An agency that has left is distinguished from one whose node was offline for too long. */
static void test_who_has_left(void **state) {
    (void)state;
    struct world *world = world_open(3, 4);
    world_must(world, B, "node revoke self");
    world_run(world, MINUTE);
    const char *values = world_file(world, "values.txt", "late.example\n");
    assert_non_null(
        strstr(world_must(world, A, "publish %s --tlp green --to-all", values), "b is offline (it has revoked all its nodes)"));
    assert_non_null(strstr(world_must(world, A, "status"), "it has revoked all its nodes"));
    world_close(world);
}

/* Commands that use the policy warn on standard error if the node has not read a changed policy file. */
static void policy_noted(struct world *world, const char *id, bool noted) {
    const char *path = world_file(world, "x", "evil.example");
    assert_int_equal(strstr(world_must(world, A, "status"), "policy.yaml has changed") != NULL, noted);
    assert_non_null(strstr(world_must(world, A, "lint %s --tlp green --to b --json", path), "\"allowed\":1"));
    assert_int_equal(strstr(world_blamed(world), "policy.yaml has changed") != NULL, noted);
    assert_null(strstr(world_said(world), "policy.yaml"));
    assert_non_null(strstr(world_must(world, A, "why %s b", id), "may leave"));
    assert_int_equal(strstr(world_blamed(world), "policy.yaml has changed") != NULL, noted);
}

/* An operator who tightens the policy is told that it is not in force yet. What it forbids is refused all the same. */
static void test_policy_not_in_force(void **state) {
    (void)state;
    static const char policy[] = "version: 1\nexits:\n  publish: {label_max: TLP:GREEN}\n";
    struct world *world = world_open(2, 5);
    char id[64];
    world_publish(world, A, "early.example", "green", "b");
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, "early.example"));
    policy_noted(world, id, false);
    world_must(world, A, "lint %s --tlp amber --to b", world_file(world, "x", "evil.example"));
    assert_int_equal(dir_write(world_dir(world, A), "policy.yaml", bytes_of_text(policy), 0600), OK);
    policy_noted(world, id, true);
    world_refused(world, A, "comity reload", "lint %s --tlp amber --to b", world_file(world, "x", "evil.example"));
    world_crash(world, A);
    world_start(world, A);
    world_run(world, 10 * SECOND);
    assert_null(strstr(world_must(world, A, "status"), "policy.yaml has changed"));
    world_refused(world, A, "", "lint %s --tlp amber --to b", world_file(world, "x", "evil.example"));
    assert_null(strstr(world_blamed(world), "policy.yaml has changed"));
    world_close(world);
}

/* A kind of value given as a type is refused, because it would make an empty blocklist. */
static void test_kind_is_no_type(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    world_publish(world, A, "evil.example", "green", "b");
    world_refused(world, A, "--filter 'kind = domain'", "export list --type domain");
    world_refused(world, A, "--filter 'kind = domain'", "feed --type domain");
    assert_non_null(strstr(world_must(world, A, "export list --filter 'kind = domain'"), "evil.example"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_reaches_its_recipients), world_test(test_to_twice),
        world_test(test_why_tells_what_went),    world_test(test_who_has_left),
        world_test(test_policy_not_in_force),    world_test(test_kind_is_no_type),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
