/* Whose word is it? A partner's rule, an agency's own name, a correction and a thief's decision get no right that is not theirs. */
#include "node/base/dir.h"
#include "node/client/link.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/keys.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define RULE(action, to, options) action " ip any any -> " to " any (" options ")\n"

static void rules_send(struct world *world, const char *rules) {
    world_must(world, B, "publish %s --tlp green --to a", world_file(world, "their.rules", rules));
    world_run(world, 5 * SECOND);
}

static bool exported(struct world *world, size_t node, const char *sid) {
    return police_says(world, node, "export suricata-rules", sid);
}

static void test_trust_covers_alerts(void **state) {
    struct world *world = *state = world_open(2, 1);
    const struct bytes never = bytes_of_text("198.51.100.53\nministry.example\n");
    assert_int_equal(dir_write(world_dir(world, A), "never-block.txt", never, 0600), OK);
    police_policy(world, A, "trust_rules: [b]\n");
    world_must(world, A, "reload");
    rules_send(world, RULE("alert", "198.51.100.53", "flowbits:set,x; sid:1;") RULE("DROP", "[192.0.2.1,198.51.100.0/24]", "sid:2;")
                          RULE("rejectboth", "any", "content:\"|08|ministry|07|example|00|\"; sid:3;")
                              RULE("alert", "198.51.100.1-198.51.100.99", "FlowBits: unset,x; sid:4;")
                                  RULE("alert", "any", "xbits:toggle,x,track ip_src; sid:5;"));
    assert_true(exported(world, A, "sid:1;"));
    for (char sid[] = "sid:2;"; sid[4] <= '5'; sid[4]++) assert_false(exported(world, A, sid));
    assert_true(police_says(world, A, "rule list --waiting", "198.51.100.0/24"));
    assert_true(police_says(world, A, "rule show sid:3", "never-block") && strstr(world_said(world), "ministry.example"));
    assert_true(police_says(world, A, "rule show sid:4 --json", "\"never_block\":\"198.51.100.1-198.51.100.99\""));
    assert_null(police_offer(world, A, "held"));
    world_must(world, A, "rule release --waiting --from b");
    assert_non_null(strstr(world_blamed(world), "names values on the never-block list: ministry.example"));
    world_run(world, SECOND);
    assert_true(exported(world, A, "sid:3;"));
    assert_null(police_offer(world, A, "held"));
    world_close(world);
}

static void steal(struct world *world, size_t node) {
    char id[2 * NODE_ID_BYTES + 1];
    hex_encode(id, bytes_of(world->nodes[node].engine->node_id, NODE_ID_BYTES));
    world_stop(world, node);
    world_must(world, A, "node revoke %s --stolen", id);
    world_run(world, MINUTE);
}

/* The third node is off, and so gets the thief's decisions from an honest one. */
static void test_a_theft_suspends_decisions(void **state) {
    struct world *world = *state = world_open(2, 5);
    police_policy(world, A, "trust_rules: [b]\n");
    const size_t thief = police_sibling(world, A), third = police_sibling(world, A);
    rules_send(world, RULE("drop", "any", "sid:1;") RULE("drop", "any", "sid:2;") RULE("alert", "any", "sid:3;")
                          RULE("alert", "any", "sid:4;"));
    world_publish(world, A, "kept.example", "green", "b");
    world_must(world, A, "rule release sid:2");
    world_must(world, A, "rule refuse sid:3");
    world_run(world, MINUTE);
    world_stop(world, third);
    world_must(world, thief, "rule release sid:1 sid:3");
    world_must(world, thief, "rule refuse sid:4");
    world_must(world, thief, "evidence hold %s --order 7", world_id(world, thief, "kept.example"));
    world_must(world, thief, "recall kept.example --reason spite");
    world_run(world, MINUTE);
    world_cut(world, thief, third);
    world_start(world, third);
    world_run(world, MINUTE);
    assert_true(exported(world, third, "sid:1;") && exported(world, third, "sid:3;"));
    assert_false(police_says(world, A, "grant list", "to review"));
    world_stop(world, A);
    world_start(world, A);
    steal(world, thief);
    for (size_t node = A; node <= third; node += third) {
        assert_true(exported(world, node, "sid:2;"));
        assert_false(exported(world, node, "sid:1;") || exported(world, node, "sid:3;") || exported(world, node, "sid:4;"));
        assert_true(police_says(world, node, "evidence list", "indicator--"));
    }
    assert_true(police_says(world, A, "grant list --json", "\"count\":2,\"id\":\"\",\"kind\":\"rule\""));
    assert_true(strstr(world_said(world), "\"kind\":\"hold\"") && strstr(world_said(world), "\"kind\":\"end\""));
    assert_true(police_says(world, A, "matter list", "check them, then acknowledge"));
    world_must(world, A, "rule release --waiting --from b");
    assert_false(exported(world, A, "sid:3;"));
    world_must(world, third, "rule release sid:1");
    world_run(world, MINUTE);
    world_must(world, A, "grant list");
    assert_true(exported(world, A, "sid:1;"));
    world_close(world);
}

/* The third node has the release from a, which is away at the revocation. */
static void test_a_release_from_hearsay_is_listed(void **state) {
    struct world *world = *state = world_open(2, 7);
    const size_t thief = police_sibling(world, A), third = police_sibling(world, A);
    char id[2 * NODE_ID_BYTES + 1];
    hex_encode(id, bytes_of(world->nodes[thief].engine->node_id, NODE_ID_BYTES));
    rules_send(world, RULE("drop", "any", "sid:1;"));
    world_stop(world, third);
    world_must(world, thief, "rule release sid:1");
    world_run(world, MINUTE);
    world_stop(world, thief);
    world_start(world, third);
    world_run(world, MINUTE);
    world_stop(world, A);
    world_must(world, third, "node revoke %s --stolen --key %s/root.key", id, world_dir(world, A));
    world_run(world, MINUTE);
    assert_true(police_says(world, third, "grant list --json", "\"count\":1,\"id\":\"\",\"kind\":\"rule\""));
    assert_true(police_says(world, third, "matter list", "check them, then acknowledge"));
    world_close(world);
}

static void test_a_theft_suspends_a_release_from_quarantine(void **state) {
    struct world *world = *state = world_open(3, 6);
    police_policy(world, A, "min_sources: 2\n");
    const size_t thief = police_sibling(world, A);
    world_publish(world, B, "doubtful.example", "green", "a");
    world_run(world, 10 * MINUTE);
    world_must(world, thief, "held release 1 --always");
    world_run(world, MINUTE);
    assert_true(police_says(world, A, "export list", "doubtful.example"));
    steal(world, thief);
    assert_false(police_says(world, A, "export list", "doubtful.example"));
    assert_true(police_says(world, A, "grant list", "waits again"));
    world_close(world);
}

static bool through_a(size_t by, size_t whom) { return by == A || whom == A; }

static void test_a_name_of_the_policy_waits(void **state) {
    struct world *world = *state = world_open_where(5, 2, through_a);
    police_policy(world, B, "introductions: {accept: 1 of [a]} # not e\ntrust_rules: [c]\nagencies: {d: {police: yes}}\n");
    world_must(world, A, "introduce c --to b");
    world_must(world, A, "introduce e --to b");
    world_run(world, 5 * SECOND);
    /* The policy in force has d, though the file no longer does. */
    const struct bytes edited = bytes_of_text("version: 1\ntrust_rules: [c]\n");
    assert_int_equal(dir_write(world_dir(world, B), "policy.yaml", edited, 0600), OK);
    world_must(world, A, "introduce d --to b");
    world_run(world, 5 * SECOND);
    assert_true(police_says(world, B, "trust list --json", "\"name\":\"e\""));
    assert_false(strstr(world_said(world), "\"name\":\"c\"") || strstr(world_said(world), "\"name\":\"d\""));
    assert_true(police_says(world, B, "matter list", "would be trusted as c, but the policy file mentions"));
    world_must(world, B, "trust accept --named");
    assert_true(police_says(world, B, "trust list --json", "\"name\":\"c\"") && strstr(world_said(world), "\"name\":\"d\""));
    assert_false(police_says(world, B, "matter list", "would be trusted"));
    world_close(world);
}

static void test_a_correction_waits_at_the_own_record(void **state) {
    struct world *world = *state = world_open(2, 3);
    police_policy(world, A, "two_persons: [erase]\n");
    world_user(world, 1000);
    const char *person = police_person(world, PERSON_ID(1), "Anna Example", "1980-03-04", "");
    world_must(world, A, "case open K-1 " GROUNDS);
    world_must(world, A, "case add K-1 %s", person);
    world_must(world, A, "publish %s --tlp amber --to b --personal " GROUNDS, person);
    world_must(world, A, "correct " PERSON_ID(1) " --set 'name=Nora Nobody' --reason 'a typing error'");
    assert_non_null(strstr(world_said(world), "A second person has to agree"));
    assert_null(strstr(world_said(world), "differed"));
    world_run(world, 5 * SECOND);
    assert_true(police_says(world, B, "get " PERSON_ID(1), "Nora Nobody"));
    assert_true(police_says(world, A, "case show K-1", "Anna Example"));
    const char *confirm = police_offer(world, A, "signature");
    assert_int_not_equal(world_ask(world, A, "%s", confirm), 0);
    world_user(world, 1001);
    world_must(world, A, "%s", confirm);
    assert_true(police_says(world, A, "case show K-1", "Nora Nobody"));
    world_must(world, A, "correct " PERSON_ID(1) " --set 'name=Nora Other' --reason 'another error'");
    world_must(world, A, "correct " PERSON_ID(1) " --set 'name=Nora Third' --reason 'a third error'");
    assert_non_null(strstr(world_said(world), "differed"));
    world_close(world);
}

/* Any option that marks the answer makes its text a note. The note is no freer than the request, whatever the options say. */
static void test_a_note_has_the_restrictions_of_its_request(void **state) {
    struct world *world = *state = world_open(3, 5);
    char id[64];
    world_must(world, A,
               "request send --to b --kind context --text Whose --tlp amber --pap red --handling H2 --retain-until %s --json",
               world_date(world, 2 * DAY));
    (void)snprintf(id, sizeof id, "%s", police_string(world, "id"));
    world_run(world, 10 * SECOND);
    world_must(world, B, "request answer %s --text 'The harbour office' --tlp green --pap green", id);
    world_run(world, 10 * SECOND);
    assert_true(police_says(world, A, "feed --json", "The harbour office"));
    assert_non_null(strstr(world_said(world), "TLP:AMBER"));
    assert_non_null(strstr(world_said(world), "PAP:RED"));
    assert_non_null(strstr(world_said(world), "H2"));
    world_sleep(world, 3 * DAY);
    world_run(world, MINUTE);
    assert_false(police_says(world, A, "feed --json", "The harbour office"));
    world_close(world);
}

static void test_a_name_in_a_reason(void **state) {
    struct world *world = *state = world_open(1, 4);
    const size_t sibling = police_sibling(world, A);
    world_ask(world, A, "search 198.51.100.7 --reason 'complaint against Zora Beispiel'");
    world_ask(world, sibling, "search 198.51.100.8 --reason 'call from BEISPIEL, Zora'");
    world_ask(world, A, "search 198.51.100.9 --reason 'routine'");
    assert_true(
        police_says(world, A, "ledger erase 'Zora Beispiel' --reason request", "1 rows of this ledger have it in a reason"));
    assert_true(police_says(world, A, "ledger subject 'Zora Beispiel'", "stays on record"));
    assert_true(strstr(world_said(world), "complaint against") && strstr(world_said(world), "call from"));
    assert_null(strstr(world_said(world), "routine"));
    world_must(world, A, "ledger verify");
    world_close(world);
}

static void test_an_erasure_elsewhere_shows_its_value(void **state) {
    struct world *world = *state = world_open(1, 9);
    struct link_end end;
    police_policy(world, A, "two_persons: [erase]\n");
    assert_int_equal(link_once(world_dir(world, A),
                               QUESTION(NODES, ask_noted, asked_text("erase"), asked_text("far.example"), asked_text("wish")),
                               &end),
                     OK);
    assert_int_equal(end.err, ERR_DENIED);
    assert_true(police_says(world, A, "matter list", "\"far.example\": wish"));
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(test_trust_covers_alerts),
                                       world_test(test_an_erasure_elsewhere_shows_its_value),
                                       world_test(test_a_name_of_the_policy_waits),
                                       world_test(test_a_correction_waits_at_the_own_record),
                                       world_test(test_a_note_has_the_restrictions_of_its_request),
                                       world_test(test_a_name_in_a_reason),
                                       world_test(test_a_theft_suspends_decisions),
                                       world_test(test_a_release_from_hearsay_is_listed),
                                       world_test(test_a_theft_suspends_a_release_from_quarantine)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
