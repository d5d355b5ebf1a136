/* Several admins of one group: changes made during a partition, or needing two signatures, apply when the admins reconnect. */
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static void apart(struct world *world, size_t one, size_t nodes, bool cut) {
    for (size_t i = 0; i < nodes; i++)
        if (i != one) (cut ? world_cut : world_heal)(world, one, i);
}

static bool says(struct world *world, size_t node, const char *line, const char *text) {
    return strstr(world_must(world, node, "%s", line), text) != NULL;
}

/* Two admins each remove a member during a partition. Both members stay out, also after the next change, until one is added
   again. */
static void test_removals_hold(void **state) {
    (void)state;
    struct world *world = world_open(5, 1);
    world_must(world, A, "group create op --admins b");
    world_must(world, A, "group add op c d");
    world_run(world, 2 * SECOND);
    apart(world, A, 5, true);
    world_must(world, A, "group remove op d");
    world_must(world, B, "group remove op c");
    world_run(world, 2 * SECOND);
    apart(world, A, 5, false);
    world_run(world, MINUTE);
    world_publish(world, A, "at-once.example", "amber", "group:op");
    world_must(world, A, "group add op e");
    assert_non_null(strstr(world_blamed(world), "contradicted each other: one of them removed c"));
    world_run(world, 2 * SECOND);
    world_publish(world, A, "later.example", "amber", "group:op");
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, B, "at-once.example") && world_finds(world, E, "later.example"));
    for (size_t node = C; node <= D; node++)
        assert_false(world_finds(world, node, "at-once.example") || world_finds(world, node, "later.example"));
    world_must(world, B, "group add op c");
    world_run(world, 2 * SECOND);
    world_publish(world, A, "again.example", "amber", "group:op");
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, C, "again.example"));
    assert_false(world_finds(world, D, "again.example"));
    world_close(world);
}

/* A removal counts from its own time, also if its roster lost: what the member sent before stays. */
static void test_contested_from_its_time(void **state) {
    (void)state;
    struct world *world = world_open(5, 4);
    world_must(world, A, "group create op --admins b");
    world_must(world, A, "group add op c d");
    world_must(world, A, "subscription add tool --filter '' --tlp-max amber --exit live --from start");
    world_run(world, 2 * SECOND);
    world_publish(world, C, "before.example", "amber", "group:op");
    world_run(world, 2 * SECOND);
    apart(world, B, 5, true);
    world_must(world, B, "group remove op c");
    world_must(world, A, "group add op e");
    world_run(world, 2 * SECOND);
    world_publish(world, C, "after.example", "amber", "group:op");
    world_run(world, 2 * SECOND);
    assert_true(says(world, A, "feed --subscription tool --json", "after.example"));
    apart(world, B, 5, false);
    world_run(world, MINUTE);
    assert_true(says(world, A, "group show op", "contested"));
    assert_true(world_finds(world, A, "before.example") && world_finds(world, D, "before.example"));
    assert_false(world_finds(world, A, "after.example") || world_finds(world, D, "after.example"));
    assert_true(says(world, A, "feed --subscription tool --json", "\"reset\""));
    assert_true(says(world, C, "status", "did not get 1 object"));
    world_close(world);
}

/* A member that one of two concurrent changes removed returns only if an admin adds it explicitly. */
static void test_added_again(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    world_must(world, A, "group create op --admins b");
    world_must(world, A, "group add op c");
    world_run(world, 2 * SECOND);
    world_cut(world, A, B);
    world_cut(world, B, C);
    world_must(world, A, "group remove op c");
    world_must(world, A, "group add op c"); /* a adds the member while its clock is behind */
    world_run(world, MINUTE);
    world_must(world, B, "group remove op c");
    world_heal(world, A, B);
    world_heal(world, B, C);
    world_run(world, MINUTE);
    assert_true(says(world, A, "group show op", "contested"));
    world_clock_set(world, A, -5 * (int64_t)MINUTE);
    world_must(world, A, "group add op c");
    world_run(world, 2 * SECOND);
    assert_false(says(world, B, "group show op", "contested"));
    world_publish(world, B, "back.example", "amber", "group:op");
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, C, "back.example"));
    world_close(world);
}

/* One admin closes the group while the first admin adds a member. The group is closed for all, including the new member, and its
   objects are recalled. `lost`: the closing admin is gone when the others learn of it, so they notify the new member. */
static void closing_wins(bool hidden, bool lost) {
    struct world *world = world_open(4, 3);
    world_must(world, A, "group create op --admins b%s", hidden ? " --hidden" : "");
    world_must(world, A, "group add op c");
    world_run(world, 2 * SECOND);
    world_publish(world, A, "plan.example", "amber", "group:op");
    world_run(world, 2 * SECOND);
    apart(world, A, 4, true);
    world_must(world, A, "group add op d");
    world_must(world, B, "group close op");
    world_run(world, 2 * SECOND);
    if (lost) world_crash(world, B);
    apart(world, A, 4, false);
    world_run(world, 2 * MINUTE);
    for (size_t node = A; node <= D; node++) {
        if (world_crashed(world, node)) continue;
        assert_true(says(world, node, "group show op --json", "\"state\":\"over\""));
        assert_false(world_holds(world, node, "plan.example"));
    }
    world_close(world);
}
static void test_closing_wins(void **state) {
    (void)state;
    closing_wins(false, false);
    closing_wins(false, true);
}
static void test_hidden_closing_wins(void **state) {
    (void)state;
    closing_wins(true, false);
    closing_wins(true, true);
}

/* A hidden group needs two of three admins' signatures. The first admin leaves: members learn it from the remaining admins, and
   seal nothing more to it. */
static void test_hidden_admin_leaves(void **state) {
    (void)state;
    struct world *world = world_open(4, 4);
    world_must(world, A, "group create op --hidden --admins b,c --threshold 2");
    world_run(world, SECOND);
    world_must(world, A, "group add op d");
    world_run(world, SECOND);
    world_must(world, B, "group add op d");
    world_run(world, SECOND);
    world_must(world, A, "group remove op a");
    world_run(world, SECOND);
    world_crash(world, A); /* it has signed, but can no longer notify anybody */
    world_must(world, C, "group remove op a");
    world_run(world, MINUTE);
    world_publish(world, D, "secret.example", "amber", "group:op");
    world_run(world, 2 * SECOND);
    world_start(world, A);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "secret.example") && world_finds(world, C, "secret.example"));
    assert_false(world_finds(world, A, "secret.example"));
    world_refused(world, A, "", "publish %s --format list --tlp amber --to group:op", world_file(world, "x", "more.example"));
    world_close(world);
}

/* The second admin sees the pending change, who proposed it and the command to sign it. A change that another one overtook is still
   reported. */
static void test_second_signature(void **state) {
    (void)state;
    struct world *world = world_open(5, 5);
    world_must(world, A, "group create op --admins b,c --threshold 2");
    world_run(world, SECOND);
    world_must(world, A, "group add op d");
    world_run(world, SECOND);
    assert_true(says(world, B, "group show op", "comity group add op d"));
    assert_true(says(world, B, "matter list", "a proposes to add d to op"));
    world_must(world, B, "group add op d");
    world_run(world, SECOND);
    world_must(world, A, "group add op e");
    world_run(world, SECOND);
    world_must(world, B, "group add op e");
    world_run(world, SECOND);
    assert_true(says(world, D, "group list", "member") && says(world, E, "group list", "member"));
    assert_false(says(world, C, "matter list", "lapsed"));
    world_must(world, C, "group remove op e");
    world_must(world, A, "group remove op d");
    world_run(world, SECOND);
    world_must(world, B, "group remove op d");
    world_run(world, SECOND);
    assert_true(says(world, C, "matter list", "lapsed") && says(world, C, "matter list", "comity group remove op e"));
    world_refused(world, A, "e is a member of op already; nothing was changed", "group add op d e");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_removals_hold),    world_test(test_contested_from_its_time), world_test(test_added_again),
        world_test(test_closing_wins),     world_test(test_hidden_closing_wins),     world_test(test_hidden_admin_leaves),
        world_test(test_second_signature),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
