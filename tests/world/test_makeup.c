/* What a partner has missed is made up: rosters, history, and what remains of recalled blocks. */
#include "tests/world/parts.h"

#include "node/engine/runtime/runtime.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define ID "indicator--0b7c1e64-52d9-4a3f-8e17-c94d2a6f7b30"
#define VERSION(day, value)                                                                                                        \
    "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"" ID "\",\"created\":\"2025-03-01T00:00:00.000Z\","                 \
    "\"modified\":\"2025-03-0" day "T00:00:00.000Z\",\"valid_from\":\"2025-03-01T00:00:00.000Z\",\"pattern_type\":\"stix\","       \
    "\"pattern\":\"[domain-name:value = '" value "']\"}\n"

static void must(struct world *world, size_t node, const char *line) {
    world_must(world, node, "%s", line);
    world_run(world, 5 * SECOND);
}

static void publish(struct world *world, size_t node, const char *objects, const char *options) {
    world_must(world, node, "publish %s %s", world_file(world, "objects.json", objects), options);
    world_run(world, 5 * SECOND);
}

static void pin(struct world *world, size_t node, char whom) {
    world_must(world, node, "trust add %s/../%c.card --as %c --yes", world_dir(world, A), whom, whom);
    world_run(world, 2 * MINUTE);
}

static void test_a_partner_that_is_pinned_again_gets_the_rosters(void **state) {
    (void)state;
    struct world *world = world_open(4, 1);
    must(world, A, "group create dune");
    must(world, A, "group add dune b c");
    must(world, A, "trust remove c");
    must(world, A, "group remove dune b");
    must(world, A, "group add dune d");
    pin(world, A, 'c');
    publish(world, C, "sand.example\n", "--format list --tlp amber --to group:dune");
    assert_true(world_finds(world, D, "sand.example"));
    assert_false(world_holds(world, B, "sand.example"));
    world_close(world);
}

static void test_a_removed_member_learns_of_its_removal_and_no_more(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    must(world, A, "group create dune");
    must(world, A, "group create reef --hidden");
    must(world, A, "group add dune b");
    must(world, A, "group add reef b");
    char remove[2 * AGENCY_ID_BYTES + 1];
    hex_encode(remove, bytes_of(world->nodes[B].engine->agency_id, AGENCY_ID_BYTES));
    must(world, A, "trust remove b");
    world_must(world, A, "group remove dune %s", remove);
    world_must(world, A, "group remove reef %s", remove);
    must(world, A, "group add dune c");
    must(world, A, "group add reef c");
    pin(world, A, 'b');
    const char *file = world_file(world, "values.txt", "sand.example\n");
    world_refused(world, B, "group.removed", "publish %s --tlp amber --to group:dune", file);
    world_refused(world, B, "group.removed", "publish %s --tlp amber --to group:reef", file);
    assert_non_null(strstr(world_must(world, B, "group show dune --json"), "\"version\":3"));
    assert_non_null(strstr(world_must(world, B, "group show reef --json"), "\"version\":3"));
    world_close(world);
}

static void test_an_admin_that_is_pinned_again_learns_who_has_left(void **state) {
    (void)state;
    struct world *world = world_open(3, 3);
    must(world, A, "group create dune");
    must(world, A, "group add dune b c");
    must(world, B, "trust remove a");
    must(world, B, "group leave dune");
    pin(world, B, 'a');
    publish(world, C, "sand.example\n", "--format list --tlp amber --to group:dune");
    assert_false(world_holds(world, B, "sand.example"));
    world_close(world);
}

static void test_a_removed_member_keeps_what_was_passed_on_until_it_is_replaced(void **state) {
    (void)state;
    struct world *world = world_open(4, 4);
    must(world, A, "group create reef --hidden");
    must(world, A, "group add reef b c d");
    publish(world, B, VERSION("1", "coral.example"), "--tlp amber --to group:reef");
    must(world, A, "group remove reef c");
    assert_true(world_finds(world, C, "coral.example"));
    publish(world, B, VERSION("2", "shoal.example"), "--tlp amber --to group:reef");
    world_run(world, 5 * SECOND);
    assert_false(world_holds(world, C, "shoal.example") || world_finds(world, C, "coral.example"));
    assert_true(world_finds(world, D, "shoal.example"));
    world_close(world);
}

static void test_history_waits_until_the_new_member_is_pinned(void **state) {
    (void)state;
    struct world *world = world_open(3, 5);
    must(world, A, "group create dune --history all");
    must(world, A, "group add dune b");
    publish(world, B, "sand.example\n", "--format list --tlp amber --to group:dune");
    publish(world, B, "withheld.example\n", "--format list --tlp amber --to 'group:dune - c'");
    must(world, B, "trust remove c");
    must(world, A, "group add dune c");
    assert_null(strstr(world_must(world, B, "matter list --json"), "delivery"));
    world_crash(world, B);
    world_start(world, B);
    pin(world, B, 'c');
    assert_true(world_finds(world, C, "sand.example"));
    assert_false(world_holds(world, C, "withheld.example"));
    world_close(world);
}

static void test_a_partner_that_is_pinned_again_gets_what_remains_of_a_block(void **state) {
    (void)state;
    struct world *world = world_open(3, 6);
    world_stop(world, C);
    publish(world, A, "sand.example\nwrong.example\n", "--format list --tlp amber --to b,c");
    must(world, A, "trust remove c");
    world_must(world, A, "recall %s --reason mistake", world_id(world, A, "wrong.example"));
    world_run(world, 5 * SECOND);
    assert_null(strstr(world_must(world, A, "matter list --json"), "delivery"));
    world_start(world, C);
    pin(world, A, 'c');
    assert_true(world_finds(world, C, "sand.example"));
    assert_false(world_holds(world, C, "wrong.example"));
    world_close(world);
}

static void test_an_erasure_at_a_reader_is_no_difference(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    publish(world, A, "sand.example\nother.example\n", "--format list --tlp amber --to b");
    world_ask(world, B, "ledger erase sand.example --reason request");
    world_run(world, MINUTE);
    assert_false(world_holds(world, B, "sand.example"));
    assert_non_null(strstr(world_must(world, B, "verify --with a"), "before their author's date"));
    assert_non_null(strstr(world_must(world, A, "verify --with b"), "same: yes"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_a_partner_that_is_pinned_again_gets_the_rosters),
        world_test(test_a_removed_member_learns_of_its_removal_and_no_more),
        world_test(test_an_admin_that_is_pinned_again_learns_who_has_left),
        world_test(test_a_removed_member_keeps_what_was_passed_on_until_it_is_replaced),
        world_test(test_history_waits_until_the_new_member_is_pinned),
        world_test(test_a_partner_that_is_pinned_again_gets_what_remains_of_a_block),
        world_test(test_an_erasure_at_a_reader_is_no_difference),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
