/* Communities: groups whose roster pins their members, who is who in them, and the truth about partners. */
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/members.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static bool three_admins(size_t by, size_t whom) { return by <= C && whom <= C; }

static void both_sign(struct world *world, size_t one, size_t other, const char *verb, const char *what) {
    world_must(world, one, "group %s net %s", verb, what);
    world_run(world, 5 * SECOND);
    world_must(world, other, "group %s net %s", verb, what);
    world_run(world, 5 * SECOND);
}

/* Twenty agencies, with two of three admins: founding, admission, expulsion, a member founded anew, an admin lost. */
static void test_twenty(void **state) {
    enum { LAST = 18, NEWCOMER, EXPELLED = 9, LOST = 10 };
    char fingerprint[FINGERPRINT_BYTES];
    struct world *world = *state = world_open_where(20, 1, three_admins);
    world_must(world, A, "group create net --admins b,c --threshold 2 --tlp-max amber");
    world_run(world, 5 * SECOND);
    for (size_t admin = A; admin <= C; admin++) world_must(world, admin, "group follow net --tlp-max amber");
    both_sign(world, A, B, "add", members_cards_file(world, D, LAST));
    members_join(world, A, D, LAST);
    world_run(world, 10 * SECOND);
    assert_says(world, C, "matter", "wait for a person: d, e, f"); /* the admin that has not signed */
    world_must(world, C, "group follow net");
    world_run(world, MINUTE);
    world_publish(world, LAST, "founded.example", "amber", "group:net");
    world_publish(world, EXPELLED, "blocked.example", "green", "group:net");
    world_run(world, 20 * SECOND);
    for (size_t node = A; node <= LAST; node++) assert_true(world_finds(world, node, "founded.example"));
    assert_silent(world, D, "group show net", "NOT TRUSTED");
    assert_says(world, D, "export list --tlp-max amber", "blocked.example");

    /* One admin alone admits nobody. */
    world_must(world, A, "group add net %s", members_cards_file(world, NEWCOMER, NEWCOMER));
    world_run(world, 20 * SECOND);
    assert_silent(world, D, "trust list", "\nt\t");
    world_must(world, C, "group add net %s", members_cards_file(world, NEWCOMER, NEWCOMER));
    members_join(world, C, NEWCOMER, NEWCOMER);
    world_run(world, MINUTE);
    assert_says(world, B, "trust list", "\nt\t");
    both_sign(world, A, B, "remove", "j");
    world_run(world, 10 * SECOND);
    world_publish(world, D, "group.example", "amber", "group:net");
    world_must(world, E, "publish %s --tlp green --to-all", world_file(world, "all.txt", "all.example\n"));
    world_refused(world, E, "suspended", "publish %s --tlp green --to j", world_file(world, "j.txt", "named.example\n"));
    world_run(world, 20 * SECOND);
    assert_true(world_finds(world, NEWCOMER, "group.example") && world_finds(world, NEWCOMER, "all.example"));
    assert_false(world_finds(world, EXPELLED, "group.example") || world_finds(world, EXPELLED, "all.example"));
    assert_silent(world, D, "export list --tlp-max amber", "blocked.example");
    assert_says(world, D, "matter", "has removed j");
    world_must(world, D, "trust remove j");
    assert_silent(world, D, "export list --tlp-max amber", "blocked.example");
    assert_silent(world, D, "matter", "introduce j");

    /* k has lost all its keys. Its name passes to the new ones only where a person says so. */
    world_crash(world, LOST);
    const size_t anew = world_agency(world, "k", true);
    world_crash(world, A);
    both_sign(world, B, C, "remove", "k");
    world_refused(world, B, "comity trust remove k", "group add net %s", members_cards_file(world, anew, anew));
    world_must(world, B, "trust remove k");
    world_must(world, C, "trust remove k");
    both_sign(world, B, C, "add", members_cards_file(world, anew, anew));
    members_join(world, B, anew, anew);
    world_run(world, MINUTE);
    assert_says(world, D, "matter", "only a person can trust");
    world_refused(world, D, "founded anew", "trust accept k");
    members_fingerprint_take(fingerprint, world_must(world, anew, "card show %s/card --json", world_dir(world, anew)));
    world_must(world, D, "trust accept %s", fingerprint);
    both_sign(world, B, C, "remove", "a");
    world_run(world, MINUTE);
    world_publish(world, D, "anew.example", "amber", "group:net");
    world_publish(world, E, "unasked.example", "amber", "group:net");
    world_run(world, 30 * SECOND);
    assert_true(world_finds(world, anew, "anew.example") && world_finds(world, NEWCOMER, "unasked.example"));
    assert_false(world_finds(world, anew, "unasked.example"));
    world_close(world);
}

/* A wrong fingerprint pins nothing, at either end. */
static void test_fingerprints(void **state) {
    struct world *world = *state = members_founded(4, B, 2);
    const char *options = members_cards_file(world, C, D);
    (void)world_file(world, "fingerprints.txt", "AAAA-AAAA-AAAA-AAAA-AAAA-AAAA-AAAA-AAAA\n");
    world_refused(world, A, "2 of 2 cards are refused", "group add net %s", options);
    assert_silent(world, A, "trust list", "\nc\t");
    world_refused(world, C, "fingerprint differs", "group join %s --tlp-max amber --fingerprint AAAA-AAAA",
                  world_file(world, "net.group", world_must(world, A, "group invite net")));
    assert_string_equal(world_must(world, C, "trust list"), "");
    world_must(world, A, "group add net %s", members_cards_file(world, C, D));
    assert_says(world, A, "group show net", "never");
    world_must(world, A, "group create secret --hidden");
    world_refused(world, A, "hidden", "group follow secret --tlp-max amber");
    world_refused(world, A, "hidden", "group profile secret --country AT");
    world_close(world);
}

/* The ceiling and the policy leave a member out, and stop nothing. A person's removal outlasts the roster. */
static void test_own_decisions(void **state) {
    struct world *world = *state = members_founded(5, E, 3);
    world_must(world, B, "trust accept c");
    members_policy_set(world, B, "version: 1\nagencies:\n  d: {label_max: TLP:GREEN}\n");
    world_publish(world, B, "most.example", "amber", "group:net");
    assert_non_null(strstr(world_said(world), "LEFT OUT: d"));
    world_publish(world, B, "strict.example", "amber+strict", "group:net");
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, E, "most.example") && world_finds(world, C, "strict.example"));
    assert_false(world_finds(world, D, "most.example") || world_finds(world, E, "strict.example"));
    assert_says(world, B, "matter", "out of a publication");
    world_refused(world, B, "TLP:GREEN", "publish %s --tlp amber --to d,e", world_file(world, "named.txt", "named.example\n"));

    assert_says(world, B, "trust remove e", "comity group remove net e");
    world_must(world, A, "group remove net c");
    world_run(world, 3 * MINUTE);
    assert_silent(world, B, "trust list", "\ne\t");
    world_must(world, B, "trust accept c");
    assert_says(world, B, "matter", "trusts it by its own choice");
    world_publish(world, B, "kept.example", "amber", "c");
    world_must(world, A, "trust remove e");
    world_must(world, A, "group remove net e");
    world_must(world, D, "group unfollow net");
    world_refused(world, D, "suspended", "publish %s --tlp green --to b", world_file(world, "b.txt", "b.example\n"));
    world_close(world);
}

static bool is_bound(struct world *world, size_t node) {
    const bool blocked = members_says(world, node, "export list", "of-c.example");
    const bool sent = world_ask(world, node, "lint --value ours.example --tlp green --to c") == 0;
    assert_int_equal(blocked, sent);
    return !sent;
}

/* b has accepted c by hand. Each expulsion still binds c at both of b's nodes, until a person keeps it. */
static void test_expulsion_binds_an_own_pin(void **state) {
    struct world *world = *state = members_founded(4, D, 1226);
    const size_t second = world_join(world, "--from %s", world_dir(world, B));
    char node[2 * NODE_ID_BYTES + 1];
    world_start(world, second);
    world_run(world, 3 * MINUTE);
    hex_encode(node, bytes_of(world->nodes[second].engine->node_id, NODE_ID_BYTES));
    world_must(world, B, "trust accept c d");
    world_publish(world, C, "of-c.example", "green", "b");
    world_run(world, MINUTE);
    assert_false(is_bound(world, B));
    world_must(world, A, "group remove net c");
    world_must(world, D, "group leave net");
    world_run(world, MINUTE);
    assert_true(is_bound(world, B) && is_bound(world, second));
    assert_says(world, C, "group show net", "removed");
    world_publish(world, B, "to-a-leaver.example", "green", "d");
    world_must(world, B, "group follow net --tlp-max green");
    assert_true(is_bound(world, B));
    world_must(world, B, "trust accept c");
    world_run(world, MINUTE);
    assert_false(is_bound(world, B) || is_bound(world, second));

    world_must(world, A, "group add net c");
    world_run(world, MINUTE);
    world_must(world, A, "group remove net c");
    world_run(world, MINUTE);
    world_must(world, B, "trust third-country c");
    world_run(world, MINUTE);
    assert_true(is_bound(world, B));
    world_must(world, second, "trust resume c");
    world_run(world, MINUTE);
    assert_false(is_bound(world, B));
    world_stop(world, second);
    world_must(world, B, "node revoke %s --stolen --key %s/root.key", node, world_dir(world, B));
    world_run(world, MINUTE);
    assert_true(is_bound(world, B));
    world_close(world);
}

/* Many additions in a day wait for a person, and so does a name that the policy mentions. */
static void test_waits_for_a_person(void **state) {
    struct world *world = *state = members_founded(9, B, 4);
    members_policy_set(world, B, "version: 1\nagencies:\n  c: {label_max: TLP:RED}\n");
    world_run(world, 11 * MINUTE);
    members_admit(world, C, 8);
    assert_says(world, B, "matter", "more than 5 members in a day");
    assert_silent(world, B, "trust list", "\nd\t");
    world_publish(world, B, "early.example", "amber", "group:net");
    world_must(world, B, "group follow net");
    world_run(world, MINUTE);
    assert_true(world_finds(world, D, "early.example"));
    assert_false(world_finds(world, C, "early.example"));
    world_must(world, B, "trust accept --named");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "early.example"));
    world_close(world);
}

static bool hub(size_t by, size_t whom) { return by == A || whom == A || (by > B && whom == B); }

/* b has pinned neither c nor d. At the first pin c gets what it missed, and d not what a suspension withheld later. */
static void test_history_at_first_pin(void **state) {
    struct world *world = *state = world_open_where(4, 5, hub);
    world_must(world, A, "group create net --history all");
    world_must(world, A, "group add net c d");
    world_must(world, A, "group add net b");
    world_run(world, 10 * SECOND);
    world_publish(world, B, "missed.example", "amber", "group:net");
    world_must(world, B, "trust add %s/card --as c --yes", world_dir(world, C));
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "missed.example"));
    world_must(world, B, "trust add %s/card --as d --yes", world_dir(world, D));
    world_run(world, MINUTE);
    world_must(world, B, "trust suspend d");
    world_publish(world, B, "withheld.example", "amber", "group:net");
    world_must(world, B, "trust remove d");
    world_run(world, 10 * SECOND);
    world_must(world, B, "trust add %s/card --as d --yes", world_dir(world, D));
    world_must(world, B, "trust resume d");
    world_run(world, MINUTE);
    assert_true(world_finds(world, D, "missed.example"));
    assert_false(world_finds(world, D, "withheld.example"));
    world_close(world);
}

static void test_profiles(void **state) {
    struct world *world = *state = members_founded(4, C, 6);
    world_must(world, A, "group profile net --country at --networks 192.0.2.0/24,2001:db8::/32 --domains *.at --asns AS64496");
    world_must(world, B, "group profile net --email duty@b.example --phone '+43 1 5550100' --networks 192.0.2.0/28");
    world_refused(world, B, "192.0.2.0/40", "group profile net --networks 192.0.2.0/40");
    members_admit(world, D, D);
    assert_says(world, D, "who 192.0.2.7", "overlap");
    assert_true(strstr(world_said(world), "192.0.2.0/28") < strstr(world_said(world), "192.0.2.0/24"));
    assert_silent(world, D, "who 192.0.2.77", "duty@b.example");
    assert_says(world, C, "who https://www.gv.at/login", "\na ");
    assert_says(world, C, "who as64496", "\na ");
    assert_says(world, C, "who 2001:db8::1", "\na ");
    assert_int_equal(world_ask(world, C, "who www.cat"), 1);
    assert_says(world, C, "group show net", "+43 1 5550100");
    assert_silent(world, C, "group profile net b", "no profile");
    assert_silent(world, C, "group show net", "never");
    world_must(world, A, "group profile net --remove");
    world_must(world, A, "group remove net b");
    world_run(world, 10 * SECOND);
    assert_int_equal(world_ask(world, C, "who 192.0.2.7"), 1);
    world_close(world);
}

/* The decision holds at all of an agency's nodes. One that a stolen node made is taken back. */
static void test_siblings(void **state) {
    struct world *world = *state = members_founded(4, C, 8);
    const size_t second = world_join(world, "--from %s", world_dir(world, B));
    char id[40];
    world_start(world, second);
    world_run(world, 3 * MINUTE);
    members_admit(world, D, D);
    world_must(world, A, "group remove net c");
    world_run(world, MINUTE);
    world_must(world, second, "publish %s --tlp green --to-all", world_file(world, "all.txt", "all.example\n"));
    world_run(world, 20 * SECOND);
    assert_true(world_finds(world, D, "all.example"));
    assert_false(world_finds(world, C, "all.example"));
    world_must(world, second, "group follow net --tlp-max amber+strict");
    world_run(world, MINUTE);
    world_publish(world, B, "strict.example", "amber+strict", "d");
    assert_int_equal(sscanf(strstr(world_must(world, second, "status"), "node "), "node %32s", id), 1);
    world_stop(world, second);
    world_must(world, B, "node revoke %s --stolen --key %s/root.key", id, world_dir(world, B));
    world_run(world, MINUTE);
    assert_int_equal(world_ask(world, B, "publish %s --tlp amber+strict --to d", world_file(world, "d.txt", "d.example\n")), 3);
    world_close(world);
}

/* Two members only dial out. TLP:AMBER passes between them, and `publish` says what does not. */
static void test_dial_out(void **state) {
    struct world *world = *state = members_founded(2, B, 9);
    members_carry_nothing(world);
    const size_t north = world_agency(world, "north", false), south = world_agency(world, "south", false);
    members_admit(world, north, south);
    world_publish(world, north, "amber.example", "amber", "south");
    assert_null(strstr(world_said(world), "warning"));
    world_must(world, north, "trust accept south");
    world_publish(world, north, "strict.example", "amber+strict", "south");
    assert_non_null(strstr(world_said(world), "cannot reach south"));
    world_run(world, 20 * SECOND);
    assert_true(world_finds(world, south, "amber.example"));
    assert_says(world, south, "group show net", "never direct");
    assert_silent(world, south, "status", "no link with");
    world_close(world);
}

static bool but_one(size_t by, size_t whom) { return by != 15 || whom != A; }

/* Sixteen agencies are too many to link with all. p has not pinned a. */
static void test_truth(void **state) {
    struct world *world = *state = world_open_where(16, 7, but_one);
    char line[200], id[100];
    world_run(world, 3 * MINUTE);
    assert_says(world, A, "status", "does not admit this node");
    assert_silent(world, B, "status", "not heard");
    world_crash(world, C);
    assert_int_equal(sscanf(strstr(world_must(world, A, "publish %s --tlp green --to-all --json",
                                              world_file(world, "two.txt", "one.example\ntwo.example\n")),
                                   "\"publication\""),
                            "\"publication\" : \"%99[^\"]", id),
                     1);
    world_run(world, 5 * SECOND);
    snprintf(line, sizeof line, "publication show %s --ask --json", id);
    assert_says(world, A, line, "refuses us");
    size_t received = 0;
    for (const char *at = world_said(world); (at = strstr(at, "\"arrival\":\"received\"")) != NULL; at++) received++;
    assert_int_equal(received, 13);
    /* Two of fifteen are no problem at first, but after an hour. */
    world_crash(world, D);
    world_run(world, 10 * MINUTE);
    assert_silent(world, B, "status", "cannot be dialled and are not heard");
    world_sleep(world, HOUR);
    world_run(world, MINUTE);
    assert_says(world, B, "status", "2 of the 15 partners with an address cannot be dialled");
    for (size_t node = D + 1; node < 16; node++) world_crash(world, node);
    world_run(world, 2 * MINUTE);
    assert_says(world, A, "status", "cannot be dialled and are not heard");
    assert_says(world, B, "status --json", "\"partners_cut_off\":true");
    world_publish(world, B, "alone.example", "green", "a");
    assert_non_null(strstr(world_said(world), "cannot be dialled"));
    world_close(world);
}

int main(int argc, char **argv) {
    if (argc > 1) cmocka_set_test_filter(argv[1]);
    const struct CMUnitTest tests[] = {world_test(test_fingerprints),
                                       world_test(test_own_decisions),
                                       world_test(test_expulsion_binds_an_own_pin),
                                       world_test(test_waits_for_a_person),
                                       world_test(test_history_at_first_pin),
                                       world_test(test_profiles),
                                       world_test(test_truth),
                                       world_test(test_twenty),
                                       world_test(test_siblings),
                                       world_test(test_dial_out)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
