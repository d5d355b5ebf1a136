/* A guard acts on the value or row that it concerns, and not on its neighbours. All persons are invented. */
#include "node/base/moment.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/blockers.h"
#include "tests/world/helpers/police.h"
#include "tests/world/helpers/talking.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SETTLE   (20 * SECOND)
#define PERSONAL "--tlp green --to a --personal " GROUNDS
#define UUID     "--3c9e1b70-64d2-4f8a-a517-00000000000"
#define STIX(type, n, members)                                                                                                     \
    "{\"type\":\"" type "\",\"spec_version\":\"2.1\",\"id\":\"" type UUID #n "\",\"created\":\"2026-01-01T00:00:00Z\","            \
    "\"modified\":\"2026-01-01T00:00:00Z\"," members "}\n"
#define INDICATOR(n, pattern)                                                                                                      \
    STIX("indicator", n, "\"valid_from\":\"2026-01-01T00:00:00Z\",\"pattern_type\":\"stix\",\"pattern\":\"[" pattern "]\"")
#define NAME(name) "domain-name:value = '" name "'"

static void publish(struct world *world, size_t node, const char *name, const char *text, const char *how) {
    world_must(world, node, "publish %s %s", world_file(world, name, text), how);
    world_run(world, SETTLE);
}

static bool exported(struct world *world, const char *value) {
    world_run(world, SETTLE);
    (void)world_ask(world, A, "export list");
    return strstr(world_said(world), value) != NULL;
}

static bool firewall_has(struct world *world, const char *value) {
    static struct blocker blocker;
    struct asker asker;
    asker_of_token(&asker, world, A, "wall");
    blocker = (struct blocker){0};
    blocker_follow(&blocker, &asker);
    asker_close(&asker);
    return blocker_has(&blocker, value);
}

static void only_rows_about_persons_are_personal(void **state) {
    struct world *world = *state = world_open(2, 1);
    world_must(world, A, "token add wall --for firewall");
    publish(world, B, "fraud.txt", "till.example\n+49 151 55501234\n45.80.3.3\nclerk@mail.example\n", PERSONAL);
    publish(world, B, "mixed.csv",
            "name,date of birth,ip,description\nIda Kranich,1971-02-03,45.80.4.4,\n,,45.80.5.5,a proxy\n"
            ",,45.80.6.6,the flat of Kranich Ida\n",
            PERSONAL);
    publish(world, B, "lines.txt", "45.80.7.7\n", PERSONAL);
    publish(world, B, "ring.json",
            INDICATOR(1, NAME("relay.example")) INDICATOR(2, NAME("home.example"))
                STIX("identity", 3, "\"name\":\"Ole Reiher\",\"identity_class\":\"individual\"")
                    STIX("relationship", 4,
                         "\"relationship_type\":\"related-to\",\"source_ref\":\"indicator" UUID "2\",\"target_ref\":\"identity" UUID
                         "3\""),
            PERSONAL);
    static const char *const open[] = {"till.example", "45.80.3.3", "45.80.5.5", "relay.example"};
    static const char *const closed[] = {"clerk@mail.example", "45.80.4.4", "45.80.6.6", "45.80.7.7", "home.example"};
    for (size_t i = 0; i < countof(open); i++) {
        if (!firewall_has(world, open[i])) fail_msg("the firewall lacks %s", open[i]);
        talk_has(world_must(world, A, "search %s --json", open[i]), "retain_until");
        talk_lacks(world_said(world), "verdict_lacking");
    }
    for (size_t i = 0; i < countof(closed); i++) {
        if (firewall_has(world, closed[i])) fail_msg("the firewall has %s", closed[i]);
        talk_has(world_must(world, A, "search %s", closed[i]), "token wall needs --gets personal-data");
    }
    world_close(world);
}

static void the_node_says_what_a_firewall_lacks(void **state) {
    struct world *world = *state = world_open(2, 2);
    struct asker script;
    world_must(world, A, "token add wall --for firewall --tlp-max green");
    world_must(world, A, "token add script --may query");
    world_must(world, B, "group create dusk --hidden");
    world_must(world, B, "group add dusk a");
    world_run(world, SETTLE);
    world_must(world, A, "group join dusk");
    world_run(world, SETTLE);
    world_publish(world, B, "covert.example\nboth.example", "green", "group:dusk");
    world_publish(world, B, "strict.example", "amber", "a");
    world_publish(world, B, "both.example", "green", "a");
    world_run(world, SETTLE);
    assert_true(firewall_has(world, "both.example") && !firewall_has(world, "covert.example"));
    talk_has(world_must(world, A, "search covert.example"), "needs --gets hidden-groups");
    talk_has(world_must(world, A, "search www.strict.example"), "token wall needs a higher --tlp-max");
    talk_lacks(world_must(world, A, "search both.example"), "needs");
    (void)world_ask(world, A, "status");
    talk_has(world_said(world), "lack 2 of the blocked values: it needs --gets hidden-groups and a higher --tlp-max");
    /* To a token that does not get it, the group does not exist. */
    asker_of_api(&script, world, A, "script");
    assert_int_equal(asker_do(&script, "look newest", "{\"filter\":\"group = dusk\"}"), ERR_RANGE);
    assert_int_equal(asker_do(&script, "look newest", "{\"filter\":\"tlp = green\"}"), OK);
    asker_close(&script);
    world_close(world);
}

static void an_objection_frees_the_value_that_it_calls_harmless(void **state) {
    struct world *world = *state = world_open(2, 3);
    const size_t sibling = police_sibling(world, A);
    publish(world, B, "three.json", INDICATOR(1, NAME("one.example") " OR " NAME("two.example") " OR " NAME("ours.example")),
            "--tlp green --to a");
    world_publish(world, B, "single.example", "green", "a");
    world_run(world, SETTLE);
    world_must(world, A, "objection add single.example --text 'Not that actor' --keep-blocking");
    talk_has(world_must(world, A, "objection add %s --text 'Not that actor'", world_id(world, A, "single.example")),
             "lifts no block");
    world_must(world, A, "sighting single.example --opinion disagree");
    world_must(world, A, "sighting indicator" UUID "1 --false-positive");
    world_refused(world, A, "none of", "objection add indicator" UUID "1 --text Ours --harmless else.example");
    assert_true(exported(world, "single.example") && exported(world, "ours.example"));
    const struct talk_id ours =
        talk_id_in(world_must(world, sibling, "objection add 'OURS[.]example' --text Ours --json"), "unblocked");
    assert_true(!exported(world, "ours.example") && exported(world, "one.example") && exported(world, "two.example"));
    assert_int_not_equal(world_ask(world, B, "objection accept %s", ours.text), 0); /* a recall would take all three */
    world_must(world, A, "sighting two.example --false-positive");
    assert_true(!exported(world, "two.example") && exported(world, "one.example"));
    world_must(world, sibling, "recall %s --reason mistaken", ours.text);
    assert_true(exported(world, "ours.example") && !exported(world, "two.example"));
    world_must(world, A, "objection add indicator" UUID "1 --text 'All fine' --unblock");
    assert_false(exported(world, "one.example"));
    world_close(world);
}

static void shared_services_and_private_addresses_are_no_secrets(void **state) {
    struct world *world = *state = world_open(3, 4);
    world_publish(world, B, "https://www.rentry.co/k3x9\nhttp://10.0.0.0/gate\nhttps://lair.example/a\nhttps://mask.github.io/a",
                  "amber", "a");
    world_run(world, SETTLE);
    publish(world, A, "ours.txt", "https://www.rentry.co/other\nhttp://10.0.0.0/ours\nhttps://else.github.io/a\n",
            "--tlp green --to c");
    static const char *const guarded[] = {"https://www.rentry.co/k3x9", "http://10.0.0.0/gate", "https://lair.example/b",
                                          "mask.github.io"};
    for (size_t i = 0; i < countof(guarded); i++)
        world_refused(world, A, "derived.held", "publish --value %s --tlp green --to c", guarded[i]);
    world_close(world);
}

static void an_own_source_names_what_it_frees(void **state) {
    struct world *world = *state = world_open(3, 5);
    world_publish(world, B, "warm.example", "amber", "a");
    world_publish(world, B, "hot.example\nglow.example", "red", "a");
    world_run(world, SETTLE);
    const char *file = world_file(world, "finds.txt", "warm.example\nhot.example\n");
    world_refused(world, A, "hot.example is stored", "publish %s --tlp clear --to c --own-source 'trap at shot.example'", file);
    talk_has(world_blamed(world), "frees warm.example (TLP:AMBER of b)");
    world_run(world, SETTLE);
    assert_true(world_finds(world, C, "warm.example") && !world_holds(world, C, "hot.example"));
    world_must(world, A, "publish %s --tlp clear --to c --own-source 'the trap saw hot[.]example'", file);
    talk_has(world_blamed(world), "frees hot.example (TLP:RED of b)");
    world_must(world, A, "publish --value glow.example --tlp clear --to c --own-source trap");
    world_close(world);
}

static void a_witness_keeps_her_role(void **state) {
    struct world *world = *state = world_open(2, 6);
    publish(world, B, "persons.csv", "name,date of birth,role\nIda Kranich,1971-02-03,suspect\nOla Reiher,1988-04-05,witness\n",
            PERSONAL);
    talk_has(world_must(world, A, "search 'Ola Reiher' --json"), "\"x_comity_roles\":[\"witness\"]");
    talk_lacks(world_must(world, A, "search 'Ida Kranich' --json"), "x_comity_roles");
    world_close(world);
}

static void a_search_for_a_person_is_personal_data(void **state) {
    struct world *world = *state = world_open(2, 7);
    world_refused(world, B, "purpose", "alert send --kind wanted --about 'Ida Kranich' --text Armed --tlp amber --to a");
    world_refused(
        world, B, "--personal", "publish %s --tlp amber --to a",
        world_file(world, "alert.json", STIX("x-comity-alert", 1, "\"alert_kind\":\"missing\",\"description\":\"Gone\"")));
    assert_int_equal(world_ask(world, B, "alert send --kind wanted --no-person --text Armed --tlp amber --to a"), 2);
    world_must(world, B, "publish %s " PERSONAL, police_person(world, PERSON_ID(1), "Ida Kranich", "1971-02-03", ""));
    world_must(world, B, "alert send --kind wanted --about " PERSON_ID(1) " --text Armed --tlp amber --to a");
    world_run(world, SETTLE);
    const char *alerts = world_must(world, A, "alert list --json");
    talk_has(alerts, "\"personal\":true");
    talk_has(alerts, "investigation");
    talk_has(alerts, "retain_until");
    world_close(world);
}

static void alert_with_file(struct world *world, char digit, const char *file, uint64_t lasts_ms) {
    char until[MOMENT_TEXT_BYTES], text[600];
    moment_text(until, world_now_ms(world) + lasts_ms);
    snprintf(text, sizeof text,
             STIX("x-comity-alert", 0,
                  "\"alert_kind\":\"assets\",\"description\":\"Seen?\",\"valid_until\":\"%s\",\"file_refs\":[\"%s\"]"),
             until, file);
    strstr(text, UUID)[strlen(UUID)] = digit;
    publish(world, B, "alert.json", text, "--tlp green --to a");
}

static void a_photograph_ends_with_its_last_alert(void **state) {
    struct world *world = *state = world_open(2, 8);
    world_must(world, B, "publish %s --file --tlp green --to a", world_file(world, "van.txt", "picturedvan"));
    world_run(world, SETTLE);
    const struct talk_id file = talk_id_in(world_must(world, A, "feed --filter 'type = file' --json"), "id");
    alert_with_file(world, '1', file.text, HOUR);
    alert_with_file(world, '2', file.text, 5 * HOUR);
    world_sleep(world, 3 * HOUR);
    assert_true(world_finds(world, A, file.text) && world_holds(world, A, "cGljdHVyZWR2YW4"));
    world_sleep(world, 3 * HOUR);
    world_run(world, MINUTE);
    for (size_t node = A; node <= B; node++)
        assert_false(world_finds(world, node, file.text) || world_holds(world, node, "cGljdHVyZWR2YW4"));
    world_close(world);
}

static void a_constituents_domain_is_judged_like_its_address(void **state) {
    struct world *world = *state = world_open(2, 9);
    char seen[MOMENT_TEXT_BYTES], rows[100];
    world_must(world, A, "constituent add clinic --networks 45.80.8.0/24 --domains clinic.example");
    world_must(world, A, "constituent add school --networks 45.80.9.0/24 --domains school.example");
    moment_text(seen, world_now_ms(world) - HOUR);
    snprintf(rows, sizeof rows, "ip,timestamp\n45.80.8.8,%s\n", seen);
    world_must(world, A, "notify %s --to self --type infected-system", world_file(world, "hosts.csv", rows));
    world_run(world, SETTLE);
    world_refused(world, A, "is a victim", "publish --value worm.example --title 'Worm at www.clinic.example' --tlp green --to b");
    world_must(world, A, "publish --value worm.example --title 'A worm that copies school.example' --tlp green --to b");
    world_close(world);
}

static bool shows_hold(struct asker *asker, const char *name, const char *text) {
    assert_int_equal(asker_do(asker, "whole holds", "{\"id\":\"%s\",\"objects\":[\"" PERSON_ID(1) "\"]}", name), OK);
    return strstr(asker_said(), text) != NULL;
}

static void a_hold_belongs_to_its_case(void **state) {
    struct world *world = *state = world_open(1, 10);
    struct asker high, low;
    police_policy(world, A, "exits:\n  console: {own_records: yes}\n");
    world_must(world, A, "user add high --role analyst --may records,cases,hold --tlp-max amber");
    world_must(world, A, "user add low --role analyst --may records,cases,hold --tlp-max green");
    world_must(world, A, "case open K-1 --tlp amber " GROUNDS);
    world_must(world, A, "case open K-2 --tlp green " GROUNDS);
    for (int i = 1; i <= 2; i++)
        world_must(world, A, "case add K-%d %s", i,
                   police_person(world, PERSON_ID(1), i == 1 ? "Ida Kranich" : "Ida Reiher", "1971-02-03", ""));
    asker_of_user(&high, world, A, "high");
    asker_of_user(&low, world, A, "low");
    assert_int_equal(asker_do(&high, "evidence hold", "{\"name\":\"" PERSON_ID(1) "@K-1\",\"note\":\"sealed order\"}"), OK);
    world_must(world, A, "evidence hold --case K-1 --order 'whole case'");
    assert_true(shows_hold(&high, "K-1", "sealed order"));
    assert_false(shows_hold(&low, "K-2", "since_ms"));
    assert_int_not_equal(asker_do(&low, "evidence hold", "{\"name\":\"" PERSON_ID(1) "@K-1\",\"note\":\"probe\"}"), OK);
    assert_int_equal(asker_do(&low, "evidence hold", "{\"name\":\"" PERSON_ID(1) "\",\"note\":\"own order\"}"), OK);
    assert_true(shows_hold(&low, "K-2", "own order"));
    world_refused(world, A, "several cases", "evidence release " PERSON_ID(1) " --reason over");
    world_must(world, A, "evidence release " PERSON_ID(1) "@K-2 --reason over");
    /* An order for all cases is shown to those who see all of them. */
    world_must(world, A, "evidence hold " PERSON_ID(1) " --order 'general order'");
    assert_true(shows_hold(&low, "K-2", "since_ms") && !shows_hold(&low, "K-2", "general order"));
    world_must(world, A, "evidence release " PERSON_ID(1) " --reason over");
    asker_close(&high);
    asker_close(&low);
    for (int i = 1; i <= 2; i++) world_must(world, A, "case erase K-%d --reason done", i);
    world_run(world, SETTLE);
    talk_has(world_must(world, A, "ledger subject 'Ida Kranich' --reason asked --json"), "Kranich");
    assert_int_not_equal(world_ask(world, A, "ledger subject 'Ida Reiher' --reason asked"), 0);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(only_rows_about_persons_are_personal),
        world_test(the_node_says_what_a_firewall_lacks),
        world_test(an_objection_frees_the_value_that_it_calls_harmless),
        world_test(shared_services_and_private_addresses_are_no_secrets),
        world_test(an_own_source_names_what_it_frees),
        world_test(a_witness_keeps_her_role),
        world_test(a_search_for_a_person_is_personal_data),
        world_test(a_photograph_ends_with_its_last_alert),
        world_test(a_constituents_domain_is_judged_like_its_address),
        world_test(a_hold_belongs_to_its_case),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
