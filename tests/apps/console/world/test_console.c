/* The console's data stays correct through any events: the counts of received objects, and users who log in at any node of the
   agency. */
#include "node/control/requests_users.h"
#include "node/control/requests_evidence.h"
#include "node/engine/base/policy/accounts.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

/* Reads one number from `comity today`. */
static uint64_t sum(struct world *world, size_t node, const char *key) {
    char text[32];
    snprintf(text, sizeof text, "\"%s\":", key);
    const char *at = strstr(world_must(world, node, "today --json"), text);
    assert_non_null(at);
    return strtoull(at + strlen(text), NULL, 10);
}

/* Objects are counted by the hour as they arrive and are withdrawn, with the same result after a restart. */
static void test_sums(void **state) {
    (void)state;
    struct world *world = world_open(3, 1);
    char id[64];
    world_publish(world, A, "early.example", "green", "b"); /* published before counting starts */
    world_run(world, 2 * SECOND);
    assert_int_equal(sum(world, B, "now"), 1);
    world_publish(world, A, "one.example", "green", "b");
    world_publish(world, A, "two.example", "amber", "b");
    world_publish(world, B, "own.example", "green", "a");
    world_run(world, 2 * SECOND);
    assert_int_equal(sum(world, B, "now"), 3);
    assert_int_equal(sum(world, B, "own_now"), 1);
    assert_non_null(strstr(world_said(world), "\"agency\":\"a\",\"before\":0,\"kind\":\"domain\",\"now\":3"));

    snprintf(id, sizeof id, "%s", world_id(world, A, "one.example"));
    world_must(world, A, "recall %s --reason 'a mistake'", id);
    world_run(world, 10 * SECOND);
    assert_int_equal(sum(world, B, "now"), 2);
    world_crash(world, B);
    world_start(world, B);
    world_run(world, 10 * SECOND);
    assert_int_equal(sum(world, B, "now"), 2);
    assert_int_equal(sum(world, B, "own_now"), 1);

    /* An object that is sealed again for another reader is not counted again. */
    world_must(world, B, "publish '%s' --tlp green --to c", world_file(world, "own.txt", "own.example\n"));
    world_run(world, 5 * SECOND);
    assert_int_equal(sum(world, B, "own_now"), 1);

    world_sleep(world, DAY);
    assert_int_equal(sum(world, B, "now"), 0);
    assert_int_equal(sum(world, B, "before"), 2);
    world_close(world);
}

/* True if the node's `comity today` contains this text. */
static bool told(struct world *world, size_t node, const char *text) {
    return strstr(world_must(world, node, "today"), text) != NULL;
}

/* An object that names something of this agency, by any kind of value, is listed on arrival and removed on withdrawal. */
static void test_concerns(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    char path[1100];
    snprintf(path, sizeof path, "%s/never-block.txt", world_dir(world, B));
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    fputs("# list: our-services\nministry.example\n203.0.113.0/24\n# list: suppliers\npayroll.example\n", file);
    assert_int_equal(fclose(file), 0);
    world_must(world, B, "never-block reload");
    world_must(world, B, "today");
    world_publish(world, A, "portal.ministry.example", "green", "b");
    world_publish(world, A, "https://payroll.example/login?next=1", "amber", "b");
    world_publish(world, A, "clerk@ministry.example", "green", "b");
    world_publish(world, A, "203.0.113.77", "green", "b");
    world_publish(world, A, "http://203.0.113.78:8080/x", "green", "b");
    world_publish(world, A, "notministry.example", "green", "b");
    world_publish(world, A, "198.51.100.7", "green", "b");
    world_publish(world, B, "own.ministry.example", "green", "a");
    world_run(world, 3 * SECOND);
    assert_true(told(world, B, "portal.ministry.example\ta\ton the list our-services\n"));
    assert_true(told(world, B, "https://payroll.example/login?next=1\ta\ton the list suppliers\n"));
    assert_true(told(world, B, "clerk@ministry.example\ta\t"));
    assert_true(told(world, B, "203.0.113.77\ta\t"));
    assert_true(told(world, B, "http://203.0.113.78:8080/x\ta\t"));
    assert_false(told(world, B, "notministry.example"));
    assert_false(told(world, B, "198.51.100.7"));
    assert_false(told(world, B, "own.ministry.example"));
    assert_false(told(world, A, "own.ministry.example"));

    char id[64];
    snprintf(id, sizeof id, "%s", world_id(world, A, "portal.ministry.example"));
    world_must(world, A, "recall %s --reason 'a mistake'", id);
    world_run(world, 10 * SECOND);
    assert_false(told(world, B, "portal.ministry.example"));

    /* The list survives a restart, and changed never-block lists apply to objects that are already stored. */
    world_crash(world, B);
    world_start(world, B);
    world_run(world, 5 * SECOND);
    assert_true(told(world, B, "clerk@ministry.example"));
    assert_false(told(world, B, "portal.ministry.example"));
    file = fopen(path, "w");
    assert_non_null(file);
    fputs("198.51.100.0/24\n", file);
    assert_int_equal(fclose(file), 0);
    world_must(world, B, "never-block reload");
    world_run(world, 5 * SECOND);
    assert_true(told(world, B, "198.51.100.7\ta\ton the list never-block.txt\n"));
    assert_false(told(world, B, "clerk@ministry.example"));
    world_close(world);
}

/* A user created at one node is known at the other, and is changed and removed at both. */
static void test_users_are_the_agencys(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    size_t second = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, second);
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, A, "user add anna --role analyst --groups nightfall"), "/console/#welcome/"));
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, second, "user list --json"), "\"name\":\"anna\""));
    assert_non_null(strstr(world_said(world), "all,group:nightfall"));
    assert_int_equal(world_ask(world, second, "user add anna --role reader"), 3);
    world_must(world, second, "user change anna --role officer");
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, A, "user list --json"), "\"role\":\"officer\""));
    world_must(world, second, "user remove anna");
    world_run(world, MINUTE);
    assert_null(strstr(world_must(world, A, "user list --json"), "anna"));
    world_close(world);
}

/* A page asks what is new behind its newest object. All that came since was erased: the answer is "nothing". */
static void test_only_erased_is_new(void **state) {
    (void)state;
    struct world *world = world_open(2, 9);
    struct asker asker;
    struct principal login;
    world_publish(world, A, "kept.example", "green", "b");
    world_publish(world, A, "gone.example", "green", "b");
    world_run(world, 2 * SECOND);
    world_must(world, A, "recall %s --reason 'a mistake'", world_id(world, A, "gone.example"));
    world_run(world, MINUTE);
    assert_false(world_holds(world, A, "gone.example"));
    principal_of_login(&login, 0);
    asker_of_principal(&asker, world, A, &login);
    for (uint64_t after = 0; after < 4; after++) {
        const char *said = asker_text(&asker, FRAME_ASK_LOOK, ask_newest_schema(), &(struct ask_newest){.after = after});
        assert_int_equal(strstr(said, "kept.example") != NULL, after == 0);
        assert_null(strstr(said, "gone.example"));
    }
    asker_close(&asker);
    world_close(world);
}

static struct principal anna_logs_in(struct world *world) {
    struct asker asker;
    asker_of_user(&asker, world, A, "anna");
    asker_close(&asker);
    return asker.principal;
}

/* A restart keeps a user's session, and the group that her rights mean: a later group of the same name is not hers. */
static void test_rights_outlive_a_restart(void **state) {
    (void)state;
    struct world *world = world_open(2, 11);
    world_must(world, A, "group create nightfall");
    world_must(world, A, "user add anna --role analyst --groups nightfall");
    const struct principal before = anna_logs_in(world);
    assert_int_equal(before.scope.count, 1);
    world_must(world, A, "group close nightfall");
    world_run(world, MINUTE);
    world_stop(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    size_t kept = 0;
    for (size_t i = 0; i < ACCOUNTS_SESSIONS_MAX; i++)
        kept += accounts_sessions(world->nodes[A].engine)[i].number == before.session;
    assert_int_equal(kept, 1);
    world_must(world, A, "group create nightfall");
    assert_int_equal(anna_logs_in(world).scope.count, 0);
    world_close(world);
}

#define SUM(agency, count, figure, week) "{agency=" agency ",count=" count ",figure=" figure ",week=" week ","

static bool week_says(struct asker *asker, const char *fields, const char *text) {
    assert_int_equal(asker_do(asker, "week", "{\"weeks\": 3%s}", fields), OK);
    return strstr(asker_said(), text) != NULL;
}

/* Each figure counts what arrived or was seen in its week, as far as the reader may see it, and lists the same. */
static void test_week(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    struct asker anna, gina;
    world_publish(world, B, "earlier.example", "green", "a");
    world_run(world, 2 * SECOND);
    world_sleep(world, 8 * 24 * 60 * MINUTE);
    world_run(world, MINUTE);
    world_publish(world, B, "green.example", "green", "a");
    world_publish(world, B, "amber.example", "amber", "a");
    world_publish(world, A, "ours.example", "amber", "b");
    world_run(world, MINUTE);
    world_must(world, A, "sighting %s --seen", world_id(world, A, "earlier.example"));
    world_must(world, B, "sighting %s --seen", world_id(world, B, "ours.example"));
    world_run(world, MINUTE);
    world_must(world, A, "user add anna --role analyst");
    world_must(world, A, "user add gina --role reader --max-label green");
    asker_of_user(&anna, world, A, "anna");
    asker_of_user(&gina, world, A, "gina");
    assert_true(week_says(&anna, "", SUM("b", "2", "blocked", "0")) && week_says(&anna, "", SUM("b", "1", "blocked", "1")));
    assert_true(week_says(&anna, "", SUM("a", "1", "published", "0")));
    assert_true(week_says(&gina, "", SUM("b", "1", "blocked", "0")) && !week_says(&gina, "", "published"));
    const char *const sightings = ", \"sightings\": true", *const listed = ", \"figure\": \"blocked\", \"agency\": \"b\"";
    assert_true(week_says(&anna, sightings, SUM("b", "1", "seen-here", "0")));
    assert_true(week_says(&anna, sightings, SUM("b", "1", "seen-there", "0")) && !week_says(&gina, sightings, "seen-there"));
    assert_true(week_says(&anna, listed, "amber.example") && !week_says(&anna, listed, "ours.example"));
    assert_true(week_says(&gina, listed, "green.example") && !week_says(&gina, listed, "amber.example"));
    asker_close(&anna);
    asker_close(&gina);
    world_close(world);
}

/* The rights for police work end at the user's label, and no earlier right gives them. */
static void test_police_acts(void **state) {
    (void)state;
    struct world *world = world_open(3, 6);
    struct asker olga, anna;
    char path[512], amber[64], green[64];
    snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, A));
    FILE *policy = fopen(path, "w");
    assert_true(policy && fputs("version: 1\nexits: {console: {own_records: yes}}\n", policy) >= 0 && fclose(policy) == 0);
    world_stop(world, A);
    world_start(world, A);
    world_publish(world, B, "amber.example", "amber", "a");
    world_publish(world, B, "green.example", "green", "a");
    world_run(world, MINUTE);
    snprintf(amber, sizeof amber, "%s", world_id(world, A, "amber.example"));
    snprintf(green, sizeof green, "%s", world_id(world, A, "green.example"));
    world_must(world, A, "case open hidden --tlp amber");
    world_must(world, A, "user add anna --role operator --may act,records,evidence");
    world_must(world, A, "user add olga --role analyst --max-label green --may records,cases,hold,pass-on");
    asker_of_user(&anna, world, A, "anna");
    asker_of_user(&olga, world, A, "olga");
    assert_int_equal(asker_do(&anna, "case open", "{\"name\": \"lark\"}"), ERR_DENIED);
    assert_int_equal(asker_do(&olga, "case open", "{\"name\": \"lark\", \"tlp\": %d}", TLP_AMBER), ERR_DENIED);
    assert_int_equal(asker_do(&olga, "case open", "{\"name\": \"hidden\", \"tlp\": %d}", TLP_GREEN), ERR_EXISTS);
    assert_int_equal(asker_do(&olga, "case close", "{\"name\": \"hidden\"}"), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&olga, "case open", "{\"name\": \"lark\", \"tlp\": %d}", TLP_GREEN), OK);
    assert_int_equal(asker_do(&olga, "case open", "{\"name\": \"lark\", \"tlp\": %d}", TLP_CLEAR), ERR_EXISTS);
    world_must(world, A, "case add lark --value stricter.example --tlp amber");
    assert_int_equal(asker_do(&olga, "hit list", "{\"case_name\": \"lark\", \"mode\": 1, \"partners\": [\"b\"]}"), ERR_DENIED);
    assert_non_null(strstr(asker_said(), "may not see"));
    assert_int_equal(asker_do(&olga, "evidence hold", "{\"name\": \"%s\", \"note\": \"order 7\"}", amber), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&olga, "evidence hold", "{\"name\": \"%s\", \"note\": \"order 7\"}", green), OK);
    assert_int_equal(asker_do(&olga, "permission ask", "{\"object\": \"%s\", \"readers\": [\"c\"]}", amber), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&olga, "share", "{\"object\": \"%s\", \"readers\": [\"c\"]}", amber), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&olga, "share", "{\"object\": \"%s\", \"readers\": [\"c\"]}", green), OK);
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "green.example") && !world_finds(world, C, "amber.example"));
    asker_close(&anna);
    asker_close(&olga);
    world_close(world);
}

#define LARK     "{\"name\": \"lark\", "
#define STANDING "{\"scope\": %d, \"what\": \"%s\", \"order\": \"order 8\"}"

/* A user gives a case what it lacks. Replacing its grounds takes `grounds`, and all its records in sight. A hold reaches no further
   than its user sees. */
static void test_grounds_and_holds(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    struct asker olga, anna;
    char path[512], hidden[64];
    snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, A));
    FILE *policy = fopen(path, "w");
    assert_true(policy && fputs("version: 1\nexits: {console: {own_records: yes}}\n", policy) >= 0 && fclose(policy) == 0);
    world_stop(world, A);
    world_start(world, A);
    world_must(world, A, "case open lark --tlp green");
    world_must(world, A, "case open wren --tlp amber");
    world_must(world, A, "user add olga --role analyst --max-label green --may records,cases,hold");
    world_must(world, A, "user add anna --role analyst --max-label green --may records,cases,amend,grounds");
    asker_of_user(&olga, world, A, "olga");
    asker_of_user(&anna, world, A, "anna");
    assert_int_equal(asker_do(&olga, "case open", LARK "\"purpose\": \"fraud\"}"), OK);
    assert_int_equal(asker_do(&olga, "case open", LARK "\"purpose\": \"theft\"}"), ERR_DENIED);
    assert_int_equal(asker_do(&anna, "case open", LARK "\"purpose\": \"theft\"}"), OK);
    world_must(world, A, "case add lark --value seen.example");
    assert_int_equal(asker_do(&olga, "case open", LARK "\"retain_until_ms\": 4000000000000}"), ERR_DENIED);
    assert_int_equal(asker_do(&anna, "case erase", LARK "\"note\": \"a slip\"}"), ERR_DENIED);
    world_must(world, A, "case add lark --value stricter.example --tlp amber");
    assert_int_equal(asker_do(&anna, "case open", LARK "\"purpose\": \"fraud\"}"), ERR_DENIED);
    assert_non_null(strstr(world_must(world, A, "case show lark"), "theft"));

    const char *id = strstr(world_must(world, A, "case find stricter.example --json"), "\"id\":\"");
    assert_true(id && sscanf(id, "\"id\":\"%63[^\"]", hidden) == 1);
    assert_int_equal(asker_do(&olga, "evidence hold", "{\"name\": \"%s\", \"note\": \"order 7\"}", hidden), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&olga, "evidence hold standing", STANDING, HOLD_SUBJECT, "stricter.example"), ERR_DENIED);
    assert_int_equal(asker_do(&olga, "evidence hold standing", STANDING, HOLD_CASE, "wren"), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&olga, "evidence hold standing", STANDING, HOLD_CASE, "lark"), OK);
    world_run(world, SECOND);
    assert_int_equal(asker_do(&olga, "whole holds", "{\"id\": \"lark\", \"objects\": [\"%s\"]}", hidden), OK);
    assert_true(strstr(asker_said(), "order 8") && !strstr(asker_said(), hidden));
    assert_int_equal(asker_do(&anna, "whole holds", "{\"id\": \"lark\"}"), OK);
    assert_null(strstr(asker_said(), "lark"));
    asker_close(&anna);
    asker_close(&olga);
    world_close(world);
}

/* An open page learns of the recalls that its user could see. */
static void test_just_ended(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    struct asker gerd;
    char amber[64], green[64];
    world_publish(world, B, "amber.example", "amber", "a");
    world_publish(world, B, "green.example", "green", "a");
    world_run(world, 2 * SECOND);
    snprintf(amber, sizeof amber, "%s", world_id(world, A, "amber.example"));
    snprintf(green, sizeof green, "%s", world_id(world, A, "green.example"));
    world_must(world, A, "user add gerd --role reader --max-label green");
    asker_of_user(&gerd, world, A, "gerd");
    assert_int_equal(asker_do(&gerd, "news ended", "{}"), OK);
    world_must(world, B, "recall %s --reason wrong", amber);
    world_must(world, B, "recall %s --reason wrong", green);
    world_run(world, 5 * SECOND);
    assert_int_equal(asker_do(&gerd, "news ended", "{\"number\": 1}"), OK);
    assert_non_null(strstr(asker_said(), strrchr(green, '-') + 1));
    assert_null(strstr(asker_said(), strrchr(amber, '-') + 1));
    assert_int_equal(asker_do(&gerd, "news ended", "{\"number\": 4000000000000}"), OK);
    assert_null(strstr(asker_said(), strrchr(green, '-') + 1));
    asker_close(&gerd);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_sums),
                                       world_test(test_concerns),
                                       world_test(test_users_are_the_agencys),
                                       world_test(test_only_erased_is_new),
                                       world_test(test_rights_outlive_a_restart),
                                       world_test(test_week),
                                       world_test(test_police_acts),
                                       world_test(test_grounds_and_holds),
                                       world_test(test_just_ended)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
