/* Groups: members read the group's objects, a removed member gets nothing new, and when the group ends its objects are deleted
   everywhere. */
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

/* Creates a group of a, b and c, known to all of them; d is not a member. */
static struct world *group_open(uint64_t seed) {
    struct world *world = world_open(4, seed);
    world_must(world, A, "group create nightfall --tlp-max amber");
    world_must(world, A, "group add nightfall b");
    world_must(world, A, "group add nightfall c");
    world_run(world, 2 * SECOND);
    return world;
}

static void test_members_read(void **state) {
    (void)state;
    struct world *world = group_open(1);
    world_publish(world, B, "all.example", "green", "group:nightfall");
    world_publish(world, B, "some.example", "green", "group:nightfall - c");
    world_refused(world, B, "group.label", "publish %s --format list --tlp red --to group:nightfall",
                  world_file(world, "x", "hot.example"));
    world_refused(world, D, "is not known here", "publish %s --format list --tlp green --to group:nightfall",
                  world_file(world, "x", "d.example"));
    world_refused(world, B, "admin", "group add nightfall d");
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, A, "all.example") && world_finds(world, C, "all.example"));
    assert_true(world_finds(world, A, "some.example"));
    assert_false(world_finds(world, C, "some.example") || world_finds(world, D, "all.example"));
    world_close(world);
}

static void test_removed_while_away(void **state) {
    (void)state;
    struct world *world = group_open(2);
    world_crash(world, C);
    world_publish(world, A, "before.example", "green", "group:nightfall");
    world_must(world, A, "group remove nightfall c --yes");
    world_run(world, 2 * SECOND);
    world_publish(world, B, "after.example", "green", "group:nightfall");
    world_refused(world, B, "group.removed", "publish %s --format list --tlp green --to 'group:nightfall + c'",
                  world_file(world, "x", "by.example"));
    world_publish(world, B, "own.example", "green", "c");
    world_start(world, C);
    world_run(world, MINUTE);
    assert_true(world_finds(world, A, "after.example") && world_finds(world, C, "own.example"));
    assert_false(world_finds(world, C, "after.example"));
    world_close(world);
}

/* A group's end also removes its objects at a member that was offline, and those of an author that never returns. */
static void test_over(void **state) {
    (void)state;
    struct world *world = group_open(3);
    world_publish(world, B, "joint.example", "green", "group:nightfall");
    world_publish(world, B, "apart.example", "green", "c");
    world_run(world, 2 * SECOND);
    world_crash(world, B);
    world_crash(world, C);
    world_must(world, A, "group close nightfall");
    world_run(world, MINUTE);
    assert_false(world_holds(world, A, "joint.example"));
    world_start(world, C);
    world_run(world, MINUTE);
    assert_false(world_holds(world, C, "joint.example"));
    assert_true(world_finds(world, C, "apart.example"));
    world_close(world);
}

/* A group's end reaches former members: their copies are deleted, and they learn of no member who joined after them. */
static void test_end_reaches_former_members(void **state) {
    (void)state;
    struct world *world = group_open(6);
    world_publish(world, C, "joint.example", "green", "group:nightfall");
    world_publish(world, C, "apart.example", "green", "b");
    world_run(world, 2 * SECOND);
    world_must(world, A, "group remove nightfall c");
    world_must(world, B, "group leave nightfall");
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, B, "joint.example"));
    world_must(world, A, "group add nightfall d");
    world_run(world, 2 * SECOND);
    world_crash(world, C); /* so that the author recalls nothing itself */
    assert_non_null(strstr(world_must(world, A, "group close nightfall --dry-run"), "joint.example"));
    assert_true(world_finds(world, A, "joint.example"));
    world_must(world, A, "group close nightfall");
    world_run(world, MINUTE);
    assert_false(world_holds(world, A, "joint.example") || world_holds(world, B, "joint.example"));
    assert_true(world_finds(world, B, "apart.example"));
    assert_null(strstr(world_must(world, B, "group show nightfall --json"), "\"agency\":\"d\""));
    assert_non_null(strstr(world_must(world, B, "group show nightfall --json"), "\"state\":\"over\""));
    world_crash(world, B);
    world_start(world, B);
    assert_non_null(strstr(world_must(world, B, "group show nightfall --json"), "\"state\":\"over\""));
    world_start(world, C);
    world_run(world, MINUTE);
    assert_false(world_holds(world, C, "joint.example"));
    world_close(world);
}

/* Closing a group needs two admins' signatures, also in the notice to former members. */
static void test_one_admin_ends_nothing(void **state) {
    (void)state;
    struct world *world = world_open(3, 7);
    world_must(world, A, "group create murk --admins b --threshold 2");
    world_run(world, 2 * SECOND);
    world_must(world, A, "group add murk c");
    world_run(world, 2 * SECOND);
    world_must(world, B, "group add murk c");
    world_run(world, 2 * SECOND);
    world_publish(world, A, "joint.example", "green", "group:murk");
    world_run(world, 2 * SECOND);
    world_must(world, C, "group leave murk"); /* both admins' nodes sign the removal automatically */
    world_run(world, 5 * SECOND);
    assert_non_null(strstr(world_must(world, A, "group show murk --json"), "\"state\":\"removed\""));
    world_must(world, A, "group close murk");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "joint.example"));
    world_must(world, B, "group close murk");
    world_run(world, MINUTE);
    assert_false(world_holds(world, C, "joint.example"));
    world_close(world);
}

/* A new member is asked to agree, does so, and may leave at once, even if no admin is online. */
static void test_members_speak(void **state) {
    (void)state;
    struct world *world = group_open(8);
    assert_non_null(strstr(world_must(world, B, "matter list"), "comity group join nightfall"));
    world_must(world, B, "group join nightfall");
    assert_null(strstr(world_must(world, B, "matter list"), "group join"));
    world_run(world, 2 * SECOND);
    assert_non_null(strstr(world_must(world, C, "group show nightfall"), "agreed (UTC)"));
    world_refused(world, A, "last admin", "group leave nightfall");
    assert_int_equal(world_ask(world, D, "group leave nightfall"), 1);
    world_crash(world, A);
    world_must(world, B, "group leave nightfall");
    world_refused(world, B, "removed", "publish %s --format list --tlp green --to group:nightfall",
                  world_file(world, "x", "late.example"));
    world_start(world, A);
    world_run(world, MINUTE);
    world_publish(world, C, "after.example", "green", "group:nightfall");
    world_run(world, 2 * SECOND);
    assert_false(world_finds(world, B, "after.example"));
    world_must(world, A, "group add nightfall b");
    world_run(world, 2 * SECOND);
    world_publish(world, B, "again.example", "green", "group:nightfall");
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, C, "again.example"));
    world_close(world);
}

/* Objects that a disconnected member sent to the group after its end reach nobody, even if the author dies before it can recall
   them. */
static void test_after_the_end(void **state) {
    (void)state;
    struct world *world = group_open(5);
    world_cut(world, A, B);
    world_cut(world, A, D);
    world_cut(world, C, B);
    world_cut(world, C, D);
    world_must(world, A, "group close nightfall");
    world_publish(world, B, "late.example", "green", "group:nightfall");
    world_publish(world, B, "apart.example", "green", "a");
    world_run(world, 30 * SECOND);
    world_crash(world, B);
    world_heal(world, A, D);
    world_heal(world, C, D); /* d now relays the object */
    for (int i = 0; i < 60 && !world_finds(world, A, "apart.example"); i++) world_run(world, SECOND);
    world_run(world, 30 * SECOND);
    assert_true(world_finds(world, A, "apart.example"));
    assert_false(world_holds(world, A, "late.example") || world_holds(world, C, "late.example"));
    world_close(world);
}

/* A group ends at its end date, without any message. */
static void test_ends_by_itself(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    world_must(world, A, "group create brief --until %s", world_date(world, HOUR));
    world_must(world, A, "group add brief b");
    world_run(world, 2 * SECOND);
    world_publish(world, A, "brief.example", "green", "group:brief");
    world_run(world, 50 * MINUTE);
    assert_true(world_finds(world, B, "brief.example") && world_holds(world, B, "brief.example"));
    world_cut(world, A, B);
    world_run(world, 15 * MINUTE);
    assert_false(world_holds(world, A, "brief.example") || world_holds(world, B, "brief.example"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_members_read),           world_test(test_removed_while_away), world_test(test_over),
        world_test(test_after_the_end),          world_test(test_ends_by_itself),     world_test(test_end_reaches_former_members),
        world_test(test_one_admin_ends_nothing), world_test(test_members_speak),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
