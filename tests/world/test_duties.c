/* An officer's duties go all the way: answers of every form, consent, the citizen's letter, held photographs and tasks. */
#include "tests/world/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define ANNA PERSON_ID(1)

/* a asks b. Returns the request's id. */
static const char *ask(struct world *world, const char *about) {
    world_must(world, A, "request send --to b --kind context --about '%s' --personal " GROUNDS " --json", about);
    const char *id = police_string(world, "id");
    world_run(world, 5 * SECOND);
    return id;
}

static const char *answer(struct world *world, const char *id, const char *how) {
    world_must(world, B, "request answer %s %s", id, how);
    world_run(world, 5 * SECOND);
    assert_non_null(strstr(world_must(world, A, "request show %s --json", id), "\"state\":\"answered\""));
    return world_said(world);
}

static const char *first_object(struct world *world, const char *type) {
    static char id[80];
    const char *at = strstr(world_said(world), type);
    assert_non_null(at);
    snprintf(id, sizeof id, "%.*s", (int)strcspn(at, "\""), at);
    return id;
}

static void test_answers(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    char how[1200], copy[300];
    const char *id = ask(world, "Bert Beispiel");
    assert_int_equal(world_ask(world, B, "request answer %s", id), 2);
    assert_int_equal(world_ask(world, B, "request answer %s --none --text yes", id), 2);
    assert_non_null(strstr(answer(world, id, "--none"), "\"no_record\":true"));
    assert_non_null(strstr(answer(world, ask(world, "Carl"), "--text 'He has moved.'"), "\"reason\":\"He has moved.\""));
    assert_null(strstr(world_said(world), "no_record"));

    /* Words that need a stricter label than the request's, or more room, arrive as an object. */
    assert_null(strstr(answer(world, ask(world, "Dora"), "--text 'Our informant.' --tlp red"), "informant"));
    assert_non_null(strstr(world_must(world, A, "get %s", first_object(world, "x-comity-note--")), "TLP:RED"));
    snprintf(how, sizeof how, "--text %0600d", 7);
    answer(world, ask(world, "Emil"), how);
    assert_non_null(strstr(world_must(world, A, "get %s --json", first_object(world, "x-comity-note--")), "order 7"));

    const char *photograph = police_photograph(world, 200000);
    snprintf(how, sizeof how, "%s --file", photograph);
    snprintf(copy, sizeof copy, "%s/../copy.jpg", world_dir(world, A));
    answer(world, ask(world, "Fritz"), how);
    world_must(world, A, "get %s --out %s", first_object(world, "file--"), copy);
    assert_true(police_same_files(photograph, copy));
    world_close(world);
}

/* The asked agency sees what it holds, and the asker gets the chosen record without the case's name. */
static void test_answer_from_a_case(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    char how[200];
    world_must(world, B, "case open Nightjar " GROUNDS);
    world_must(world, B, "case add Nightjar %s --personal --handling H1",
               police_person(world, ANNA, "Anna Beispiel", "1980-03-04", ""));
    world_must(world, B, "case add Nightjar --value other.example");
    world_publish(world, A, "known.example", "amber", "b");
    assert_non_null(
        strstr(world_must(world, B, "request show %s --json", ask(world, "known.example")), "\"stored\":[{\"author\":\"a\""));
    const char *id = ask(world, "BEISPIEL Anna");
    assert_non_null(strstr(world_must(world, B, "request show %s --json", id), "\"own_records\":[{\"case\":\"Nightjar\""));
    assert_null(strstr(world_must(world, A, "request show %s --json", id), "Nightjar"));
    assert_int_equal(world_ask(world, B, "request answer %s --record " PERSON_ID(2), id), 1);
    snprintf(how, sizeof how, "--record " ANNA " --text 'Known to us.'");
    assert_non_null(strstr(answer(world, id, how), ANNA));
    assert_true(police_says(world, A, "get " ANNA " --json", "H1") && !world_holds(world, A, "Nightjar"));
    assert_false(world_finds(world, A, "other.example"));
    world_close(world);
}

/* The offered command grants the one request that the matter names, with the handling code. The letters name who got the record. */
static void test_consent_and_letters(void **state) {
    (void)state;
    struct world *world = world_open(4, 3);
    char letter[300];
    snprintf(letter, sizeof letter, "%s/../letter.html", world_dir(world, A));
    world_must(world, A, "publish %s --tlp amber --to b --personal --handling H2 " GROUNDS,
               police_person(world, ANNA, "Anna Beispiel", "1980-03-04", ""));
    world_run(world, 5 * SECOND);
    world_must(world, B, "permission ask " ANNA " --to c,d");
    world_run(world, 5 * SECOND);
    world_must(world, A, "%s", police_offer(world, A, "permission"));
    world_run(world, 5 * SECOND);
    world_must(world, B, "share " ANNA " --to c");
    world_refused(world, B, "no permission", "share " ANNA " --to d");
    world_run(world, 5 * SECOND);
    world_must(world, A, "ledger subject 'Anna Beispiel' --answer %s", letter);
    assert_non_null(strstr(police_read(letter), "<th>given to<td>b\n<tr><th>passed on to<td>c (by b, with our permission)\n"));
    world_must(world, B, "ledger subject 'Anna Beispiel' --answer %s", letter);
    assert_true(strstr(police_read(letter), "<th>given to<td><mark>c<") && !strstr(police_read(letter), "<h2>2."));
    world_must(world, C, "ledger subject 'Anna Beispiel' --answer %s", letter);
    assert_true(strstr(police_read(letter), "<h2>1. identity") && strstr(police_read(letter), "order 7"));
    assert_true(police_says(world, A, "permission grant " ANNA " --json", "\"codes_in_force\":\"H2\""));
    world_close(world);
}

/* A held photograph outlasts the operation whole, is found by the person's name, and goes whole. */
static void test_held_photograph(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    char id[80], copy[300];
    const char *photograph = police_photograph(world, 300000);
    snprintf(copy, sizeof copy, "%s/../copy.jpg", world_dir(world, A));
    world_must(world, A, "group create nightfall");
    world_must(world, A, "group add nightfall b");
    world_must(world, A, "publish %s --tlp amber --to group:nightfall", police_person(world, ANNA, "A. B.", "1980-03-04", ""));
    world_must(world, A, "publish %s --file --about 'Anna Beispiel' --linked-to " ANNA " --tlp amber --to group:nightfall " GROUNDS,
               photograph);
    world_run(world, 5 * SECOND);
    world_must(world, B, "feed --type file");
    snprintf(id, sizeof id, "%s", first_object(world, "file--"));
    assert_true(police_says(world, B, "feed --type relationship", id));
    world_must(world, B, "evidence hold --filter 'type = file' --order 'order 12'");
    world_must(world, A, "group close nightfall");
    world_run(world, MINUTE);
    assert_int_equal(world_ask(world, B, "get %s --out %s", id, copy), 1);
    assert_non_null(strstr(world_blamed(world), "evidence export"));
    world_must(world, B, "evidence export %s --out %s", id, copy);
    assert_true(police_same_files(photograph, copy));
    world_must(world, B, "evidence export %s %s", id, copy);
    assert_true(strlen(police_read(copy)) > 600000);
    assert_true(police_says(world, B, "ledger subject 'Anna Beispiel' --json", id));
    world_must(world, B, "case open K-1 " GROUNDS);
    world_must(world, B, "case add K-1 --linked-to %s --about 'Bert Beispiel'", id);
    assert_true(police_says(world, B, "case find 'Bert Beispiel' --json", id));
    world_must(world, B, "evidence release %s --reason 'the trial is over'", id);
    assert_true(police_says(world, B, "evidence list --json", "\"count\":0"));

    world_must(world, A, "publish %s --file --about 'Carl Beispiel' --tlp amber --to b " GROUNDS, photograph);
    world_run(world, 5 * SECOND);
    world_must(world, A, "ledger erase 'Carl Beispiel' --reason 'court order'");
    world_run(world, MINUTE);
    assert_true(!world_holds(world, A, "payload_bin") && !world_holds(world, B, "payload_bin"));
    world_close(world);
}

/* Tasks and reports take purpose and retention from the members' agreement, or from the options. */
static void test_tasks_under_an_agreement(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    world_must(
        world, A, "agreement propose %s",
        world_file(world, "treaty.yaml",
                   "agreement: Joint team\nparties: [self, b]\nclauses:\n"
                   "  - {from: any, to: any, label_max: 'TLP:AMBER', purposes: [investigation, rescue], retention: 90 days}\n"));
    world_run(world, 5 * SECOND);
    world_must(world, B, "%s", police_offer(world, B, "signature"));
    world_run(world, 5 * SECOND);
    world_must(world, A, "group create tundra --purpose investigation");
    world_must(world, A, "group add tundra b");
    world_must(world, A, "group create taiga --purpose 'arrests in two cities'");
    world_must(world, A, "group add taiga b");
    world_must(world, A, "group task tundra --text 'Watch the hotel' --for b");
    const char *task = first_object(world, "x-comity-task--");
    world_run(world, 5 * SECOND);
    world_must(world, B, "group done tundra %.*s", (int)strcspn(task, "\n"), task);
    assert_int_equal(world_ask(world, A, "group task taiga --text Search"), 3); /* which of the two purposes? */
    assert_int_equal(world_ask(world, A, "group task taiga --text Search --purpose marketing"), 3);
    world_must(world, A, "group task taiga --text Search --purpose rescue --personal --legal-basis 'order 7'");
    world_run(world, 5 * SECOND);
    assert_true(police_says(world, A, "group plan tundra", "done") && police_says(world, B, "group plan taiga", "Search"));
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(test_answers), world_test(test_answer_from_a_case),
                                       world_test(test_consent_and_letters), world_test(test_held_photograph),
                                       world_test(test_tasks_under_an_agreement)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
