/* Full and basic nodes: who gets what, how a node's level becomes known, and what its upgrade makes up for. */
#include "node/base/dir.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/helpers/talking.h"
#include "tests/world/parts.h"
#include "tests/world/helpers/restoring.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define ASK         "request send --kind context --text 'Whose is it?' --to "
#define LEFT_OUT    "did not go to c"
#define OLD_SIBLING "runs an earlier release"

static struct world *ring_with_basic_c(uint64_t seed) {
    struct world *world = world_open(3, seed);
    world_announce(world, C, WORLD_BASIC);
    world_must(world, A, "group create ring");
    world_must(world, A, "group add ring b");
    world_must(world, A, "group add ring c");
    world_run(world, TALK_SETTLE);
    return world;
}

static void basic_partner_gets_objects_rosters_and_endings(void **state) {
    struct world *world = *state = ring_with_basic_c(1);
    assert_says(world, C, "group list", "ring");
    world_publish(world, A, "typo.example", "amber", "group:ring");
    world_publish(world, A, "wrong.example", "amber", "group:ring");
    world_run(world, TALK_SETTLE);
    assert_true(world_finds(world, C, "typo.example") && world_finds(world, C, "wrong.example"));
    world_must(world, A, "correct typo.example --set pattern=[domain-name:value='mended.example'] --reason typo");
    world_must(world, A, "recall wrong.example --reason mistaken");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "mended.example"));
    assert_false(world_finds(world, C, "typo.example") || world_holds(world, C, "wrong.example"));
    assert_silent(world, A, "matter", LEFT_OUT);
    world_close(world);
}

static void basic_partner_is_left_out_of_the_rest(void **state) {
    struct world *world = *state = ring_with_basic_c(2);
    const struct talk_id report = talk_report(world, "--tlp amber --to group:ring");
    talk_say(world, A, "add", report, "--readers --text 'From the author'");
    talk_say(world, B, "add", report, "--readers --text 'From a member'");
    world_run(world, MINUTE);
    assert_true(world_holds(world, B, "From the author") && world_holds(world, A, "From a member"));
    assert_false(world_holds(world, C, "From the author") || world_holds(world, C, "From a member"));
    world_refused(world, A, "ask it to upgrade", ASK "c");
    assert_int_equal(world_ask(world, A, ASK "b --own-source '  '"), 2);
    assert_non_null(strstr(world_blamed(world), "only blanks"));
    world_refused(world, A, "nothing was sent", ASK "b --copy c");
    assert_says(world, A, "request list --json", "\"count\":0");
    assert_says(world, A, "peers", "basic");
    assert_silent(world, C, "peers", "basic");
    world_must(world, A, ASK "b --copy group:ring");
    world_run(world, TALK_SETTLE);
    assert_says(world, B, "feed --type x-comity-request", "Whose is it?");
    assert_false(world_holds(world, C, "Whose is it?"));
    const char *first = strstr(world_must(world, A, "matter"), LEFT_OUT);
    assert_true(first && !strstr(first + 1, LEFT_OUT));

    world_announce(world, C, WORLD_CURRENT);
    assert_silent(world, A, "matter", LEFT_OUT);
    world_must(world, A, ASK "c");
    world_run(world, TALK_SETTLE);
    assert_true(world_holds(world, C, "Whose is it?"));
    world_close(world);
}

static void request_of_basic_partner_is_closed_here(void **state) {
    struct world *world = *state = world_open(3, 9);
    world_announce(world, C, WORLD_BASIC);
    for (int way = 0; way < 3; way++) {
        char id[64];
        world_must(world, C, ASK "a --json");
        snprintf(id, sizeof id, "%s", police_string(world, "id"));
        world_run(world, MINUTE);
        assert_says(world, A, "matter", "c asks for information");
        if (way == 0) world_must(world, A, "request refuse %s --reason Unsaid --json", id);
        if (way == 1) world_must(world, A, "request answer %s --text Unsaid --json", id);
        if (way == 2)
            world_must(world, A, "request answer %s %s --tlp amber --json", id, world_file(world, "found.txt", "found.example\n"));
        assert_non_null(strstr(world_said(world), "your words stay here"));
        world_run(world, MINUTE);
        assert_silent(world, A, "matter", "c asks for information");
    }
    assert_true(world_finds(world, C, "found.example"));
    assert_false(world_holds(world, C, "Unsaid"));
    world_close(world);
}

static void basic_member_gets_no_findings(void **state) {
    struct world *world = *state = members_founded(3, C, 3);
    world_announce(world, C, WORLD_BASIC);
    world_must(world, A, "notify load net %s", world_file(world, "routes.csv", "10.1.0.0/16,b\n10.2.0.0/16,c\n"));
    world_run(world, TALK_SETTLE);
    world_ask(world, A, "notify %s --to group:net --tlp amber --type infected-system --out %s/unsent.csv",
              world_file(world, "scan.csv", "timestamp,ip\n2026-03-01T04:05:06Z,10.1.0.7\n2026-03-01T04:05:06Z,10.2.0.7\n"),
              world->dir);
    talk_has(world_said(world), "ask it to upgrade");
    world_run(world, MINUTE);
    assert_true(world_holds(world, B, "10.1.0.7"));
    assert_false(world_holds(world, C, "10.2.0.7"));
    assert_says(world, A, "matter", LEFT_OUT);
    world_close(world);
}

/* Both only dial out and have no carrier, so they never have a link. */
static struct world *two_behind_a_relay(uint64_t seed, size_t *north, size_t *south) {
    struct world *world = members_founded(2, B, seed);
    members_carry_nothing(world);
    *north = world_agency(world, "north", false);
    *south = world_agency(world, "south", false);
    members_admit(world, *north, *south);
    return world;
}

static void members_without_a_link_use_everything(void **state) {
    size_t north, south;
    struct world *world = *state = two_behind_a_relay(4, &north, &south);
    world_must(world, north, ASK "south --attach %s", world_file(world, "order.txt", "An order of the court.\n"));
    world_publish(world, north, "relayed.example", "amber", "south");
    world_run(world, MINUTE);
    assert_true(world_holds(world, south, "Whose is it?") && world_holds(world, south, "order.txt"));
    const struct talk_id object = talk_id_of(world, south, "relayed.example");
    talk_say(world, south, "add", object, "--text 'Seen here too'");
    world_run(world, MINUTE);
    assert_true(world_holds(world, north, "Seen here too"));

    const size_t second = world_join(world, "--from %s", world_dir(world, north));
    world_cut(world, north, south); /* the new node listens, and would be their carrier */
    world_start(world, second);
    world_run(world, 2 * MINUTE);
    world_publish(world, north, "orphan.example", "amber", "south");
    world_run(world, MINUTE);
    char lost[2 * NODE_ID_BYTES + 1];
    hex_encode(lost, bytes_of(world->nodes[north].engine->node_id, NODE_ID_BYTES));
    assert_false(node_was_met(world->nodes[south].engine, world->nodes[north].engine->node_id));
    assert_true(world_finds(world, south, "orphan.example"));
    world_stop(world, north);
    world_must(world, second, "node revoke %s --key %s/root.key", lost, world_dir(world, north));
    world_must(world, second, "recall orphan.example --reason mistaken");
    world_run(world, 2 * MINUTE);
    assert_false(world_holds(world, south, "orphan.example"));
    world_close(world);
}

static void level_is_known_behind_a_relay(void **state) {
    size_t north, south;
    struct world *world = *state = two_behind_a_relay(5, &north, &south);
    world_announce(world, south, WORLD_BASIC);
    world_stop(world, north);
    world_start(world, north);
    world_run(world, MINUTE);
    world_refused(world, north, "ask it to upgrade", ASK "south");
    world_announce(world, south, WORLD_CURRENT);
    world_must(world, north, ASK "south");
    assert_false(node_was_met(world->nodes[north].engine, world->nodes[south].engine->node_id));
    world_close(world);
}

static void unstarted_node_stops_nothing(void **state) {
    struct world *world = *state = world_open(2, 6);
    const struct talk_id report = talk_report(world, "--tlp amber --to b");
    (void)world_join(world, "--from %s", world_dir(world, B));
    world_run(world, MINUTE);
    talk_say(world, B, "add", report, "--internal --text 'Our source'");
    world_must(world, A, ASK "b --attach %s", world_file(world, "order.txt", "An order of the court.\n"));
    world_run(world, MINUTE);
    assert_true(world_holds(world, B, "order.txt"));
    assert_silent(world, B, "matter", OLD_SIBLING);
    world_close(world);
}

static void basic_sibling_gets_objects_and_endings(void **state) {
    struct world *world = *state = world_open(3, 7);
    const size_t second = declared_complete(world, A); /* a copy would have the secrets of A's open epochs */
    world_publish(world, second, "theirs.example", "amber", "b");
    world_publish(world, A, "ours.example", "amber", "b");
    world_must(world, A, "token add leaving --tlp-max green");
    world_run(world, MINUTE);
    assert_says(world, second, "token list", "leaving");
    world_announce(world, second, WORLD_BASIC);
    assert_says(world, A, "matter --json", "\"urgent\":true");
    assert_says(world, A, "matter", OLD_SIBLING);

    world_publish(world, A, "later.example", "amber", "b");
    world_must(world, A, "token add coming --tlp-max green");
    world_must(world, A, "token remove leaving");
    world_must(world, A, "trust remove c");
    world_must(world, A, "recall theirs.example --reason mistaken");
    world_must(world, A, "recall ours.example --reason mistaken");
    world_run(world, 5 * MINUTE);
    assert_true(world_finds(world, second, "later.example"));
    assert_says(world, second, "token list", "coming");
    assert_silent(world, second, "token list", "leaving");
    assert_silent(world, second, "trust list --json", "\"name\":\"c\"");
    assert_false(world_finds(world, second, "ours.example") || world_finds(world, B, "theirs.example"));

    world_announce(world, second, WORLD_CURRENT);
    assert_silent(world, A, "matter", OLD_SIBLING);
    world_close(world);
}

static void sibling_of_the_last_release_gets_all_and_is_named(void **state) {
    struct world *world = *state = world_open(2, 8);
    const size_t second = police_sibling(world, A);
    world_announce(world, second, WORLD_LEVEL_0);
    world_publish(world, A, "later.example", "amber", "b");
    world_run(world, TALK_SETTLE);
    assert_true(world_finds(world, second, "later.example"));
    assert_says(world, A, "matter", OLD_SIBLING);
    world_must(world, B, ASK "a");
    assert_int_equal(
        dir_write(world_dir(world, A), DIR_POLICY, bytes_of_text("version: 1\nexits:\n  live: {label_max: TLP:GREEN}\n"), 0600),
        OK);
    assert_says(world, A, "reload", "other nodes apply it when it arrives");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(basic_partner_gets_objects_rosters_and_endings),
                                       world_test(basic_partner_is_left_out_of_the_rest),
                                       world_test(request_of_basic_partner_is_closed_here),
                                       world_test(basic_member_gets_no_findings),
                                       world_test(members_without_a_link_use_everything),
                                       world_test(level_is_known_behind_a_relay),
                                       world_test(unstarted_node_stops_nothing),
                                       world_test(basic_sibling_gets_objects_and_endings),
                                       world_test(sibling_of_the_last_release_gets_all_and_is_named)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
