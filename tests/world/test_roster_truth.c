/* A community over the years: the roster stays the truth, a remedy hits its own group, and a healthy member has no alarm. */
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/restoring.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

/* Runs the first command that the node's matters offer which begins with these words. */
static void remedy_run(struct world *world, size_t node, const char *words) {
    char command[200];
    assert_says(world, node, "matter", words);
    const char *at = strstr(world_said(world), words) + strlen("comity ");
    snprintf(command, sizeof command, "%.*s", (int)strcspn(at, "`\n"), at);
    world_must(world, node, "%s", command);
    world_run(world, MINUTE);
}

static size_t sibling_start(struct world *world, size_t of) {
    const size_t second = world_join(world, "--from %s", world_dir(world, of));
    world_start(world, second);
    world_run(world, 3 * MINUTE);
    return second;
}

/* Both nodes of b let `member` have TLP:AMBER and no more, and cut it off when the admin removes it. */
static void assert_bound(struct world *world, size_t second, size_t member) {
    const size_t nodes[] = {B, second};
    world_publish(world, member, "theirs.example", "amber", "group:net");
    world_publish(world, second, "ours.example", "amber", "c");
    world_run(world, MINUTE);
    assert_true(world_finds(world, member, "ours.example"));
    for (size_t i = 0; i < 2; i++) {
        assert_says(world, nodes[i], "export list --tlp-max amber", "theirs.example");
        assert_silent(world, nodes[i], "matter", "comity trust accept");
        assert_int_equal(
            world_ask(world, nodes[i], "publish %s --tlp amber+strict --to c", world_file(world, "s.txt", "s.example\n")), 3);
    }
    world_must(world, A, "group remove net c");
    world_run(world, MINUTE);
    for (size_t i = 0; i < 2; i++) {
        assert_silent(world, nodes[i], "export list --tlp-max amber", "theirs.example");
        world_refused(world, nodes[i], "suspended", "publish %s --tlp green --to c", world_file(world, "g.txt", "g.example\n"));
    }
}

static void test_refounded(void **state) {
    struct world *world = *state = members_founded(3, C, 21);
    const size_t second = sibling_start(world, B);
    world_crash(world, C);
    const size_t anew = world_agency(world, "c", true);
    world_must(world, A, "group remove net c");
    world_must(world, A, "trust remove c");
    members_admit(world, anew, anew);
    remedy_run(world, B, "comity trust accept ");
    assert_bound(world, second, anew);
    world_close(world);
}

/* The roster does not take away a pin that a person has made. */
static void test_refounded_over_an_own_pin(void **state) {
    struct world *world = *state = members_founded(3, C, 29);
    char fingerprint[FINGERPRINT_BYTES];
    world_must(world, B, "trust accept c");
    world_crash(world, C);
    const size_t anew = world_agency(world, "c", true);
    world_must(world, A, "group remove net c");
    world_must(world, A, "trust remove c");
    members_admit(world, anew, anew);
    members_fingerprint_take(fingerprint, world_must(world, anew, "card show %s/card --json", world_dir(world, anew)));
    world_refused(world, B, "founded anew", "trust accept %s", fingerprint);
    world_must(world, B, "trust remove c");
    world_must(world, B, "trust accept %s", fingerprint);
    assert_silent(world, B, "group show net --json", "\"pinned\":\"person\"");
    world_close(world);
}

static void test_returned(void **state) {
    struct world *world = *state = members_founded(3, C, 22);
    const size_t second = sibling_start(world, B);
    world_must(world, A, "group remove net c");
    world_run(world, MINUTE);
    remedy_run(world, B, "comity trust remove c");
    assert_silent(world, B, "matter", "has admitted");
    world_must(world, A, "group add net c");
    world_run(world, MINUTE);
    assert_says(world, B, "matter", "has admitted c");
    remedy_run(world, B, "comity trust accept ");
    assert_bound(world, second, C);
    world_close(world);
}

static void test_left(void **state) {
    struct world *world = *state = members_founded(3, C, 28);
    world_must(world, C, "group leave net");
    world_run(world, MINUTE);
    world_stop(world, B);
    world_start(world, B);
    assert_says(world, B, "matter", "c left the group net");
    assert_silent(world, B, "matter", "has removed");
    assert_says(world, B, "group show net", "left, SUSPENDED");
    assert_says(world, B, "group show net --json", "\"standing\":\"left\",\"state\":\"removed\"");
    assert_says(world, C, "group list", "\tleft\t");
    world_must(world, A, "group add net c");
    world_run(world, MINUTE);
    world_must(world, A, "group remove net c");
    world_run(world, MINUTE);
    assert_says(world, B, "matter", "has removed c");
    assert_silent(world, C, "group list --json", "\"left\"");
    world_close(world);
}

/* c is off, so b's lost node is not revoked yet. */
static void test_restored(void **state) {
    struct world *world = *state = members_founded(4, C, 23);
    const char *backup = backed_up(world);
    world_stop(world, C);
    const size_t heir = lost_since(world, backup, A);
    world_run(world, 10 * MINUTE);
    members_admit(world, D, D);
    assert_says(world, heir, "trust list", "\nd\t");
    assert_silent(world, heir, "matter", "pins nobody");
    world_close(world);
}

/* c makes a second group "net", and adds b. */
static void test_two_groups_of_one_name(void **state) {
    struct world *world = *state = members_founded(3, B, 24);
    world_must(world, B, "trust add %s/card --as c --yes", world_dir(world, C));
    world_must(world, C, "trust add %s/card --as b --yes", world_dir(world, B));
    world_run(world, MINUTE);
    world_must(world, C, "group create net");
    world_must(world, C, "group add net b");
    world_run(world, MINUTE);
    world_refused(world, B, "several groups", "group leave net");
    world_refused(world, B, "several groups", "group join net");
    world_refused(world, B, "several groups", "group follow net --tlp-max red");
    world_must(world, B, "group follow net"); /* only one is followed */
    remedy_run(world, B, "comity group leave ");
    assert_says(world, C, "group show net", " left ");
    assert_silent(world, B, "matter", "made this agency a member");
    world_publish(world, B, "still.example", "amber", "group:net");
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, A, "still.example"));
    world_must(world, B, "group leave net");
    world_close(world);
}

static void test_new_node(void **state) {
    struct world *world = *state = members_founded(4, D, 25);
    members_policy_set(world, C, "version: 1\nconfirm_new_nodes: yes\n");
    world_must(world, D, "trust accept b");
    (void)sibling_start(world, B);
    assert_silent(world, A, "matter", "new node");
    assert_says(world, A, "news", "new-node");
    world_must(world, A, "news read --all");
    assert_silent(world, A, "news", "new-node");
    for (size_t node = C; node <= D; node++) {
        assert_says(world, node, "matter", "b has a new node");
        assert_silent(world, node, "news", "new-node");
    }
    world_close(world);
}

static void test_certificate_of_the_removed(void **state) {
    struct world *world = *state = members_founded(3, C, 26);
    world_crash(world, C);
    world_sleep(world, 100 * DAY);
    assert_says(world, B, "status", "certificate expired");
    world_must(world, A, "group remove net c");
    world_run(world, MINUTE);
    assert_silent(world, B, "status", "no link with c");
    world_close(world);
}

static void test_two_that_dial_out(void **state) {
    struct world *world = *state = members_founded(2, B, 27);
    members_carry_nothing(world);
    const size_t north = world_agency(world, "north", false), south = world_agency(world, "south", false);
    members_admit(world, north, world_agency(world, "west", false));
    world_publish(world, north, "wrong.example", "amber", "south");
    world_run(world, MINUTE);
    world_stop(world, south);
    world_must(world, north, "recall %s --reason 'a mistake'", world_id(world, north, "wrong.example"));
    world_sleep(world, 12 * HOUR);
    for (unsigned round = 0; round < 4; round++) {
        world_start(world, south);
        world_run(world, MINUTE);
        world_sleep(world, 7 * HOUR);
        assert_silent(world, north, "matter --json", "problem-recalls");
        world_stop(world, south);
    }
    world_start(world, south);
    world_run(world, 2 * MINUTE);
    assert_says(world, north, "recall status --json", "\"complete\":true");

    world_must(world, north, "trust accept south");
    world_publish(world, north, "strict.example", "amber+strict", "south");
    world_run(world, MINUTE);
    assert_says(world, north, "status", "this node and south only dial out");
    assert_says(world, north, "matter --json", "problem-no-path-");
    world_close(world);
}

int main(int argc, char **argv) {
    if (argc > 1) cmocka_set_test_filter(argv[1]);
    const struct CMUnitTest tests[] = {world_test(test_refounded),        world_test(test_refounded_over_an_own_pin),
                                       world_test(test_returned),         world_test(test_left),
                                       world_test(test_restored),         world_test(test_two_groups_of_one_name),
                                       world_test(test_new_node),         world_test(test_certificate_of_the_removed),
                                       world_test(test_two_that_dial_out)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
