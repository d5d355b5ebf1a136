/* Derived data and side effects respect the label, groups and markings of their source. These are the cases that test_comparison.c
   cannot cover. */
#include "node/apps/console/requests.h"
#include "node/base/dir.h"
#include "node/control/items_body.h"
#include "node/control/requests.h"
#include "tests/world/helpers/askers.h"
#include "node/engine/holdings/objects/sighting_row.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define TEXT(asker, TYPE, T, ...) asker_text(asker, FRAME_ASK_##TYPE, T##_schema(), &(const struct T){__VA_ARGS__})
#define ID_BYTES                  64

static void id_of(char out[static ID_BYTES], struct world *world, size_t node, const char *value) {
    snprintf(out, ID_BYTES, "%s", world_id(world, node, value));
}

/* Publishes a TLP:GREEN version of the object to c. Returns the answer, until the next call. */
static const char *token_posts(struct asker *token, const char *id) {
    static struct buf answer;
    struct buf to = {0}, body = {0};
    const struct item item = {.type = bytes_of_text("indicator"),
                              .id = bytes_of_text(id),
                              .tlp = TLP_GREEN,
                              .modified_ms = world_now_ms(token->world) + MINUTE,
                              .text = bytes_of_text("{}")};
    pack_write_str(&to, bytes_of_text("c"));
    (void)TEXT(token, PUBLISH, ask_publish, .tlp = TLP_GREEN, .recipients = {1, bytes_of_buf(&to)}, .exit = POLICY_TAXII,
               .scope.any = true);
    assert_int_equal(items_body_put(&body, 0, &item, bytes_of(NULL, 0), bytes_of(NULL, 0)), OK);
    buf_clear(&answer);
    assert_true(asker_ask(token, FRAME_ASK_ITEMS, bytes_of_buf(&body), &answer));
    buf_put_u8(&answer, 0);
    (void)TEXT(token, COMMIT, ask_nothing, 0);
    buf_free(&to);
    buf_free(&body);
    return (const char *)answer.data;
}

/* A TAXII token replaces only what it has posted itself, whatever it may read and whomever it may reach. */
static void test_token_displaces_nothing(void **state) {
    (void)state;
    struct world *world = world_open(3, 1);
    static const char *const values[] = {"strict.example", "grouped.example", "open.example"};
    struct asker token;
    char id[ID_BYTES];
    world_must(world, A, "group create nightfall");
    world_must(world, A, "group add nightfall b");
    world_run(world, 2 * SECOND);
    world_publish(world, A, values[0], "amber", "b");
    world_publish(world, A, values[1], "green", "group:nightfall");
    world_publish(world, A, values[2], "green", "b");
    world_must(world, A, "token add tool --max-label green --collections green --write --publish-to b,c");
    asker_of_token(&token, world, A, "tool");
    for (size_t i = 0; i < 3; i++) {
        id_of(id, world, A, values[i]);
        assert_non_null(strstr(token_posts(&token, id), i < 2 ? "id.taken" : "only what it alone has posted"));
        world_run(world, 10 * SECOND);
        assert_true(world_finds(world, A, values[i]) && world_finds(world, B, values[i]));
    }
    asker_close(&token);
    world_close(world);
}

/* The indicator's PAP level bars it from the console, so neither the open matters nor the front page reveal that its value was seen
   in local logs. */
static void test_seen_here_heeds_marks(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    struct asker user;
    world_stop(world, A);
    assert_int_equal(dir_write(world_dir(world, A), "policy.yaml",
                               bytes_of_text("version: 1\nexits:\n  console: {open: yes, pap_max: PAP:GREEN}\n"), 0600),
                     OK);
    world_start(world, A);
    world_run(world, 10 * SECOND);
    world_must(world, A, "observed start --purpose 'find break-ins' --days 30");
    (void)world_ask(world, A, "match --remember %s", world_file(world, "log", "GET loud.example\nGET quiet.example\n"));
    world_must(world, B, "publish %s --tlp green --pap red --to a", world_file(world, "list.txt", "quiet.example\n"));
    world_must(world, B, "publish %s --tlp green --pap green --to a", world_file(world, "list.txt", "loud.example\n"));
    world_run(world, 10 * SECOND);
    assert_non_null(strstr(world_must(world, A, "matter --kind seen"), "quiet.example"));
    world_must(world, A, "user add anna --role reader");
    asker_of_user(&user, world, A, "anna");
    for (int page = 0; page < 2; page++) {
        const char *text = page ? TEXT(&user, TODAY, ask_number, 24) : TEXT(&user, MATTER, ask_matters, .limit = 10);
        assert_non_null(strstr(text, "loud.example"));
        assert_null(strstr(text, "quiet.example"));
    }
    asker_close(&user);
    world_close(world);
}

/* Under an agreement that lets data go from a to b only, b may report on a's object and ask to pass it on, and send nothing
   else. */
static void test_replies_pass_a_one_way_agreement(void **state) {
    (void)state;
    struct world *world = world_open(3, 3);
    char id[ID_BYTES];
    const char *file = world_file(world, "feed.yaml",
                                  "agreement: Feed\nparties: [self, b]\nfrom: 2020-01-01T00:00:00Z\nclauses:\n"
                                  "  - {from: self, to: b, label_max: TLP:AMBER, reshare: with-permission}\n");
    snprintf(id, sizeof id, "%.8s", strstr(world_must(world, A, "agreement propose %s --json", file), "\"id\":\"") + 6);
    world_run(world, 2 * SECOND);
    world_must(world, B, "agreement sign %s", id);
    world_run(world, 2 * SECOND);
    world_publish(world, A, "fed.example", "amber", "b");
    world_run(world, 2 * SECOND);
    id_of(id, world, B, "fed.example");
    world_must(world, B, "sighting %s --seen --count 4", id);
    world_must(world, B, "permission ask %s --to c", id);
    world_refused(world, B, "agreement.direction", "request send --to a --kind context --text 'More?'");
    world_run(world, 2 * SECOND);
    assert_non_null(strstr(world_must(world, A, "search fed.example --json"), "\"seen\":4"));
    assert_non_null(strstr(world_must(world, A, "permission list --json"), id));
    world_close(world);
}

static bool names_d(struct world *world, size_t node, const char *value) {
    const char *said = world_must(world, node, "search %s --json", value);
    assert_non_null(strstr(said, "\"seen\":3"));
    return strstr(said, "\"agency\":\"d\"") != NULL;
}

/* Does a stored sighting of the object have the id of d, or of its node? */
static bool stores_d(struct world *world, size_t node, const char *id) {
    const struct engine *engine = world->nodes[node].engine, *d = world->nodes[D].engine;
    struct sighting_told row;
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_sightings, i, NULL, 0, &row)) != SIZE_MAX; i++)
        if (bytes_equal_text(row.sighting.object_id, id) &&
            (memcmp(row.agency_id, d->agency_id, AGENCY_ID_BYTES) == 0 || memcmp(row.node_id, d->node_id, NODE_ID_BYTES) == 0))
            return true;
    return false;
}

/* a and b lead a hidden group with the members c and d. c learns how often d saw an object and that it erased one, not who did. */
static void test_hidden_members_stay_nameless(void **state) {
    (void)state;
    struct world *world = world_open(4, 4);
    char led[ID_BYTES], given[ID_BYTES];
    world_must(world, A, "group create op --hidden --admins b");
    world_must(world, A, "group add op c");
    world_must(world, A, "group add op d");
    world_run(world, 5 * SECOND);
    world_must(world, A, "publish %s --tlp amber --to group:op --sightings audience",
               world_file(world, "list.txt", "led.example\n"));
    world_publish(world, C, "given.example", "amber", "group:op");
    world_run(world, 10 * SECOND);
    id_of(led, world, D, "led.example");
    id_of(given, world, D, "given.example");
    world_must(world, D, "sighting %s --seen --count 3", led);
    world_must(world, D, "sighting %s --seen --count 3", given);
    world_run(world, 30 * SECOND);
    assert_true(names_d(world, A, "led.example"));
    assert_true(names_d(world, B, "led.example"));
    assert_false(names_d(world, C, "led.example"));
    assert_false(names_d(world, C, "given.example"));
    assert_null(strstr(world_must(world, C, "source --json"), "\"d\""));

    /* The name of d is not in what a forwarded to c. */
    assert_true(stores_d(world, B, led));
    assert_false(stores_d(world, C, led));

    world_must(world, D, "sighting %s --seen --take-back", led);
    world_must(world, C, "recall %s --reason mistaken", given);
    world_run(world, MINUTE);
    assert_null(strstr(world_must(world, C, "search led.example --json"), "\"seen\":3"));
    const char *status = world_must(world, C, "recall status %s --json", given);
    assert_non_null(strstr(status, GROUP_MEMBER_NAMELESS));
    assert_null(strstr(status, "\"agency\":\"d\""));
    world_close(world);
}

static bool user_sees_recall(struct world *world, size_t node, const char *user, const char *reason) {
    struct asker asker;
    asker_of_user(&asker, world, node, user);
    const bool seen = strstr(TEXT(&asker, OFFICE, ask_verb, bytes_of_text("work")), reason) != NULL;
    asker_close(&asker);
    return seen;
}

/* One reason is given for a TLP:RED object of one node and a TLP:GREEN object of another, which sees only its own part. */
static void test_reason_of_a_recall_order(void **state) {
    (void)state;
    struct world *world = world_open(2, 6);
    char green[ID_BYTES];
    const size_t second = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, second);
    world_run(world, MINUTE);
    world_must(world, A, "user add anna --role analyst --max-label green");
    world_publish(world, A, "secret.example", "red", "b");
    world_publish(world, A, "typo.example", "green", "b");
    world_publish(world, second, "plain.example", "green", "b");
    world_run(world, 10 * SECOND);
    id_of(green, world, A, "plain.example");
    world_must(world, A, "recall --filter 'value=secret.example or value=plain.example' --reason informant");
    world_run(world, MINUTE);
    world_must(world, A, "recall %s --reason mistyped", world_id(world, A, "typo.example"));
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, second, "recall status %s --json", green), "informant"));
    assert_false(user_sees_recall(world, second, "anna", "informant"));
    assert_false(user_sees_recall(world, A, "anna", "informant"));
    assert_true(user_sees_recall(world, A, "anna", "mistyped"));
    world_close(world);
}

/* A wrong passphrase gets the same reply for an existing user as for an unknown name. */
static void test_logins_tell_no_names(void **state) {
    (void)state;
    struct world *world = world_open(1, 5);
    static const uint8_t key[USERS_SECRET_BYTES];
    struct asker web;
    size_t limited = 0;
    world_must(world, A, "user add anna --role reader");
    asker_of_principal(&web, world, A, &(struct principal){.role = BY_WEB});
    for (int i = 0; i < 15; i++) {
        char answers[2][200];
        for (int known = 0; known < 2; known++)
            snprintf(answers[known], sizeof *answers, "%s",
                     TEXT(&web, USER, ask_login, bytes_of_text("login"), bytes_of_text(known ? "anna" : "arno"),
                          bytes_of_text(known ? "192.0.2.1" : "192.0.2.2"), bytes_of(NULL, 0), bytes_of(key, sizeof key),
                          bytes_of(NULL, 0)));
        assert_string_equal(answers[0], answers[1]);
        limited += strtoul(answers[0] + 1, NULL, 10) == ERR_LIMIT;
    }
    assert_in_range(limited, 1, 14);
    asker_close(&web);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_token_displaces_nothing),          world_test(test_seen_here_heeds_marks),
        world_test(test_replies_pass_a_one_way_agreement), world_test(test_hidden_members_stay_nameless),
        world_test(test_reason_of_a_recall_order),         world_test(test_logins_tell_no_names)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
