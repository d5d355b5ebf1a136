/* A community cannot be taken: not by an admin that was expelled, and not by the thief of a node. */
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static void act(struct world *world, size_t node, const char *line) {
    world_must(world, node, "%s", line);
    world_run(world, 30 * SECOND);
}

static bool admins_are(struct world *world, size_t node, const char *names) {
    char text[64];
    (void)snprintf(text, sizeof text, "\"admins\":[%s]", names);
    return police_says(world, node, "group show ring --json", text);
}

/* Who of a, b and d gets what c sends to the group, as letters. */
static const char *readers(struct world *world, const char *value) {
    static char letters[4];
    size_t count = 0;
    world_publish(world, C, value, "amber", "group:ring");
    world_run(world, MINUTE);
    for (size_t node = A; node <= D; node++)
        if (node != C && world_finds(world, node, value)) letters[count++] = (char)('a' + node);
    letters[count] = 0;
    return letters;
}

/* a is listed first, so its versions win by the order. b expels it while it is cut off, and a then acts on what it knew. */
static struct world *forked(uint64_t seed, const char *const *lines) {
    struct world *world = world_open(4, seed);
    act(world, A, "group create ring --admins b");
    act(world, A, "group add ring c");
    for (size_t other = B; other <= D; other++) world_cut(world, A, other);
    act(world, B, "group remove ring a");
    for (; *lines; lines++) act(world, A, *lines);
    for (size_t other = B; other <= D; other++) world_heal(world, A, other);
    world_run(world, 5 * MINUTE);
    return world;
}

static void test_fork_waits_for_a_person(void **state) {
    struct world *world = *state = forked(321, (const char *[]){"group add ring d", "group remove ring b", NULL});
    world_crash(world, C);
    world_start(world, C);
    world_run(world, MINUTE);
    assert_string_equal(readers(world, "first.example"), "b");
    assert_true(police_says(world, C, "matter list", "comity group choose ring known"));
    act(world, C, "group choose ring fork");
    assert_true(admins_are(world, C, "\"a\""));
    assert_string_equal(readers(world, "second.example"), "ad");
    assert_false(police_says(world, C, "matter list", "group choose"));
    world_close(world);
}

static void test_fork_does_not_stop_the_community(void **state) {
    struct world *world = *state = forked(322, (const char *[]){"group remove ring c", "group close ring", NULL});
    act(world, C, "group choose ring known");
    assert_false(police_says(world, C, "matter list", "group choose"));
    act(world, B, "group add ring d");
    assert_string_equal(readers(world, "first.example"), "bd");
    world_close(world);
}

/* c hears the expelled admin first. It must end where those are who heard the expulsion first. */
static void test_expulsion_wins_in_either_order(void **state) {
    struct world *world = *state = world_open(4, 323);
    act(world, A, "group create ring --admins b");
    act(world, A, "group add ring c");
    for (size_t other = A; other <= D; other++)
        if (other != B) world_cut(world, B, other);
    act(world, A, "group add ring d");
    act(world, B, "group remove ring a");
    for (size_t other = A; other <= D; other++)
        if (other != B) world_heal(world, B, other);
    world_run(world, 5 * MINUTE);
    assert_string_equal(readers(world, "first.example"), "b");
    world_close(world);
}

/* At a's second node, d is added and made the only admin, and expels a. The node is revoked `later_ms` after that. */
static struct world *robbed(uint64_t seed, uint64_t later_ms, const char *how) {
    struct world *world = world_open(4, seed);
    char id[2 * NODE_ID_BYTES + 1];
    act(world, A, "group create ring");
    act(world, A, "group add ring b c");
    const size_t stolen = police_sibling(world, A);
    hex_encode(id, bytes_of(world->nodes[stolen].engine->node_id, NODE_ID_BYTES));
    act(world, stolen, "group add ring d");
    act(world, stolen, "group admins ring d");
    act(world, D, "group remove ring a");
    assert_true(admins_are(world, C, "\"d\""));
    world_stop(world, stolen);
    if (later_ms > 0) world_sleep(world, later_ms);
    world_must(world, A, "node revoke %s %s", id, how);
    world_run(world, 5 * MINUTE);
    return world;
}

static void test_stolen_node_returns_the_group(void **state) {
    struct world *world = *state = robbed(324, 0, "--stolen");
    assert_true(admins_are(world, A, "\"a\"") && admins_are(world, B, "\"a\"") && admins_are(world, C, "\"a\""));
    assert_string_equal(readers(world, "first.example"), "ab");
    world_refused(world, D, "only an admin", "group remove ring b");
    world_crash(world, C);
    world_start(world, C);
    world_run(world, MINUTE);
    assert_string_equal(readers(world, "second.example"), "ab");
    assert_false(police_says(world, C, "matter list", "group choose"));
    act(world, A, "group add ring d");
    assert_string_equal(readers(world, "third.example"), "abd");
    world_close(world);
}

static void test_lost_node_returns_nothing(void **state) {
    struct world *world = *state = robbed(325, 0, "");
    assert_true(admins_are(world, A, "\"d\"") && admins_are(world, C, "\"d\""));
    world_close(world);
}

static void test_old_handover_stays(void **state) {
    struct world *world = *state = robbed(326, 31 * DAY, "--stolen");
    assert_true(admins_are(world, A, "\"d\"") && admins_are(world, C, "\"d\""));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_fork_waits_for_a_person),        world_test(test_fork_does_not_stop_the_community),
        world_test(test_expulsion_wins_in_either_order), world_test(test_stolen_node_returns_the_group),
        world_test(test_lost_node_returns_nothing),      world_test(test_old_handover_stays)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
