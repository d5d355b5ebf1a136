/* An officer's duties go all the way: answers of every form, consent, the citizen's letter, held photographs and tasks. */
#include "tests/world/helpers/police.h"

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

/* Two agencies seldom work under the same order. The record leaves under the answer's basis, or its own if there is none. */
static void test_answer_from_a_case_of_another_basis(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    world_must(world, B, "case open Dipper --purpose investigation --legal-basis 'warrant 52' --retain-until 2027-06-01");
    world_must(world, B, "case add Dipper %s --personal", police_person(world, ANNA, "Anna Beispiel", "1980-03-04", ""));
    world_must(world, B, "case add Dipper %s --personal", police_person(world, PERSON_ID(2), "Bert Muster", "1971-08-09", ""));
    world_must(world, B, "case add Dipper %s --personal", police_person(world, PERSON_ID(3), "Cora Probe", "1964-10-12", ""));
    answer(world, ask(world, "Anna Beispiel"), "--record " ANNA);
    assert_true(police_says(world, A, "get " ANNA " --json", "order 7") && !world_holds(world, A, "warrant 52"));
    answer(world, ask(world, "Bert Muster"), "--record " PERSON_ID(2) " --legal-basis 'treaty 3'");
    assert_true(police_says(world, A, "get " PERSON_ID(2) " --json", "treaty 3"));
    world_must(world, A, "request send --to b --kind context --about probe.example --json");
    const char *id = police_string(world, "id");
    world_run(world, 5 * SECOND);
    answer(world, id, "--record " PERSON_ID(3));
    assert_true(police_says(world, A, "get " PERSON_ID(3) " --json", "warrant 52"));
    world_close(world);
}

/* A file states its own legal basis and case, and those of the request do not contradict them. An option still may. */
static void test_answer_with_an_exported_case(void **state) {
    char file[300];
    (void)state;
    struct world *world = world_open(2, 3);
    snprintf(file, sizeof file, "%s", world_file(world, "records.json", ""));
    remove(file);
    world_must(world, B, "case open Dipper --purpose investigation --legal-basis 'warrant 52' --retain-until 2027-06-01");
    world_must(world, B, "case add Dipper %s --personal", police_person(world, ANNA, "Anna Beispiel", "1980-03-04", ""));
    world_must(world, B, "case export Dipper %s", file);
    world_must(world, A, "request send --to b --kind context --about 'Anna Beispiel' --case K-7 --personal " GROUNDS " --json");
    const char *id = police_string(world, "id");
    world_run(world, 5 * SECOND);
    world_refused(world, B, "contradict", "request answer %s %s --legal-basis 'treaty 3'", id, file);
    answer(world, id, file);
    assert_true(police_says(world, A, "get " ANNA " --json", "warrant 52"));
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
    assert_true(strstr(police_read(letter), "<h2>1. A record about a person") && strstr(police_read(letter), "order 7"));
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
    world_must(world, A, "publish %s --tlp amber --to group:nightfall", police_person(world, ANNA, "A. B.", "", ""));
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

/* --- standing holds, and requests to preserve and to produce data --- */

#define WHY "--purpose investigation --legal-basis 'order 7'"

static bool exported(struct world *world, size_t node, const char *id) {
    (void)world_ask(world, node, "evidence export %s", id);
    return strstr(world_said(world), "\"versions\"") != NULL;
}

static void id_keep(char out[static 100], const char *id) { snprintf(out, 100, "%s", id); }

static void days_pass(struct world *world, unsigned days) {
    world_run(world, 10 * SECOND);
    world_sleep(world, days * DAY);
    world_run(world, 10 * MINUTE);
}

static void test_hold_covers_what_comes_later(void **state) {
    struct world *world = world_open(2, 61);
    char later[100], other[100], both[100];
    (void)state;
    const size_t sibling = police_sibling(world, B);
    world_must(world, A, "group create heath");
    world_must(world, A, "group add heath b");
    world_run(world, 10 * SECOND);
    world_must(world, B, "evidence hold --group heath --order 'court 4/26'");
    world_must(world, B, "evidence hold --filter 'value = both.example' --order 'court 5/26'");
    world_run(world, 10 * SECOND);
    world_publish(world, A, "later.example", "amber", "group:heath");
    world_publish(world, A, "both.example", "amber", "group:heath");
    world_publish(world, A, "other.example", "amber", "b");
    world_run(world, 10 * SECOND);
    id_keep(later, world_id(world, B, "later.example"));
    id_keep(both, world_id(world, B, "both.example"));
    id_keep(other, world_id(world, B, "other.example"));
    world_stop(world, B);
    world_start(world, B);
    world_must(world, A, "recall %s --reason mistake", other);
    world_must(world, A, "group close heath");
    world_run(world, 2 * MINUTE);
    assert_true(!world_finds(world, B, "later.example") && !exported(world, B, other));
    assert_true(exported(world, B, later) && exported(world, sibling, later) && !police_offer(world, B, "hold"));

    world_must(world, sibling, "evidence release --group heath --reason acquitted");
    world_run(world, MINUTE);
    assert_true(!exported(world, B, later) && !exported(world, sibling, later) && exported(world, B, both));
    world_must(world, B, "evidence release %s --reason 'not needed'", both);
    world_run(world, MINUTE);
    assert_true(!exported(world, B, both) && !exported(world, sibling, both));
    world_close(world);
}

static void test_hold_covers_other_forms_of_its_subject(void **state) {
    static const char *const subjects[] = {"198.51.100.0/24", "shop.example", "+43 660 555 0177", "Babis Digmas 1980-03-04"};
    static const char *const values[] = {"198.51.100.9", "pay.shop.example", "0660 555 0177", "Μπάμπης Δείγμας 1980-03-04",
                                         "198.51.101.9", "myshop.example",   "0660 555 0178", "Μπάμπης Δείγμας 1981-03-04"};
    struct world *world = world_open(1, 66);
    (void)state;
    world_must(world, A, "case open Wren " GROUNDS);
    for (size_t i = 0; i < 4; i++) world_must(world, A, "evidence hold --about '%s' --order 'court 6/26'", subjects[i]);
    for (size_t i = 0; i < 8; i++) {
        size_t held = 0;
        world_must(world, A, "case add Wren --value '%s'", values[i]);
        world_run(world, 10 * SECOND);
        for (const char *at = world_must(world, A, "evidence list"); (at = strstr(at + 1, "--"));) held++;
        assert_int_equal(held, i < 4 ? i + 1 : 4);
    }
    world_close(world);
}

static void test_own_records_stay_for_the_court(void **state) {
    struct world *world = world_open(2, 62);
    char photo[300], copy[300];
    (void)state;
    snprintf(photo, sizeof photo, "%s", police_photograph(world, 200000));
    snprintf(copy, sizeof copy, "%s", world_file(world, "copy.jpg", ""));
    world_must(world, A, "case open Wren " GROUNDS);
    world_must(world, A, "evidence hold --case Wren --order 'court 6/26'");
    world_must(world, A, "case add Wren %s --file --about 'Mila Musterkind'", photo);
    world_must(world, A, "case find Musterkind --json");
    const char *file = police_string(world, "id");
    world_must(world, A, "case open Teal " GROUNDS);
    world_must(world, A, "case add Teal --value 'Jonas Probemann 1979-06-21'");
    world_must(world, A, "case find Probemann --json");
    const char *person = police_string(world, "id");
    world_must(world, A, "evidence hold %s --order 'court 7/26'", person);

    world_must(world, A, "case erase Wren --reason done");
    assert_non_null(strstr(world_must(world, A, "ledger erase 'Jonas Probemann 1979-06-21' --reason asked"), "1 stay as evidence"));
    assert_true(!police_says(world, A, "case find Probemann", person) && exported(world, A, person));
    assert_int_equal(world_ask(world, A, "evidence export %s", file), 3);
    assert_non_null(strstr(world_blamed(world), "of the versions and their parts could not be proved"));
    world_must(world, A, "evidence export %s --out %s", file, copy);
    assert_true(police_same_files(photo, copy));
    assert_true(police_says(world, A, "ledger subject 'Mila Musterkind'", "KEPT BY A COURT'S ORDER"));
    world_must(world, A, "evidence release --case Wren --reason acquitted");
    assert_true(!exported(world, A, file) && exported(world, A, person));
    world_close(world);
}

static struct world *police_open(uint64_t seed, const char *more) {
    struct world *world = world_open(2, seed);
    char policy[300];
    snprintf(policy, sizeof policy, "own: {police: yes}\nagencies: {b: {police: yes}}\n%s", more);
    police_policy(world, A, policy);
    police_policy(world, B, "own: {police: yes}\nagencies: {a: {police: yes}}\n");
    return world;
}

static void request_send(struct world *world, char id[static 100], const char *how) {
    world_must(world, A, "request send --to b " WHY " --json %s", how);
    id_keep(id, police_string(world, "id"));
    world_run(world, 10 * SECOND);
}

static void test_preservation_and_production(void **state) {
    struct world *world = police_open(63, "");
    char id[100], production[100], data[100], how[600], order[300];
    (void)state;
    world_publish(world, B, "198.51.100.77", "amber", "a");
    id_keep(data, world_id(world, B, "198.51.100.77"));
    world_refused(world, A, "--text", "request send --to b --kind preservation --about 198.51.100.77 " WHY);
    snprintf(order, sizeof order, "%s", world_file(world, "order.txt", "By order of the court"));
    snprintf(how, sizeof how, "--kind preservation --about 198.51.100.77 --text Fraud --attach %s", order);
    request_send(world, id, how);
    const char *shown = strstr(world_must(world, B, "request show %s", id), "file--");
    assert_non_null(shown);
    snprintf(how, sizeof how, "get %.42s --out %s", shown, world_file(world, "got.txt", ""));
    world_must(world, B, "%s", how);
    assert_true(police_same_files(order, strrchr(how, ' ') + 1));
    world_refused(world, B, "request preserve", "request take %s", id);
    assert_false(police_says(world, B, "evidence list", data));

    world_must(world, B, "%s", police_offer(world, B, "request"));
    world_must(world, B, "recall %s --reason 'too old'", data);
    world_run(world, 10 * SECOND);
    assert_true(exported(world, B, data) && police_says(world, A, "request list", "preserved"));
    assert_true(!police_offer(world, A, "request") && !police_offer(world, B, "request"));

    days_pass(world, 50);
    assert_true(police_says(world, A, "matter", "preserves data only until"));
    world_must(world, A, "request extend %s --by 60d --reason 'the court is slow'", id);
    world_run(world, 10 * SECOND);
    world_must(world, B, "%s", police_offer(world, B, "request"));
    days_pass(world, 65);
    assert_true(police_says(world, B, "request list", "preserved") && !police_offer(world, B, "hold"));

    snprintf(how, sizeof how, "--kind production --follows %.12s --text Fraud", id);
    request_send(world, production, how);
    assert_false(police_says(world, A, "matter", "preserves data only until"));
    days_pass(world, 8);
    assert_null(police_offer(world, B, "hold"));
    assert_non_null(strstr(world_must(world, B, "request show %s", production), "198.51.100.77"));
    world_must(world, B, "request answer %s --text 'Sent by courier.'", production);
    assert_true(exported(world, B, data));
    world_must(world, B, "%s", police_offer(world, B, "hold"));
    assert_false(exported(world, B, data));
    world_close(world);
}

static void test_extension_moves_the_retention(void **state) {
    struct world *world = police_open(64, "labels: {'TLP:GREEN': {retention_max: 50 days}}\n");
    char moved[100], chosen[100], capped[100];
    (void)state;
    request_send(world, moved, "--kind subscriber --about moved.example");
    request_send(world, chosen, "--kind subscriber --about chosen.example --retain-until 40d");
    request_send(world, capped, "--kind subscriber --about capped.example --tlp green");
    assert_null(strstr(world_must(world, B, "request extend %s --by 60d --reason slow", moved), "erased"));
    assert_non_null(strstr(world_must(world, B, "request extend %s --by 60d --reason slow", chosen), "erased"));
    world_must(world, B, "request extend %s --by 60d --reason slow", capped);
    days_pass(world, 45);
    for (size_t node = A; node <= B; node++) {
        assert_true(police_says(world, node, "request list", "moved.example") && strstr(world_said(world), "capped.example"));
        assert_null(strstr(world_said(world), "chosen.example"));
        assert_true(police_says(world, node, "matter", "before its extended deadline"));
    }
    days_pass(world, 10);
    assert_true(police_says(world, B, "request list", "moved.example") && !strstr(world_said(world), "capped.example"));
    days_pass(world, 45);
    assert_true(!police_says(world, A, "request list", "moved.example") && !world_holds(world, B, "moved.example"));
    world_close(world);
}

/* --- the letter to a citizen --- */

static size_t times_in(const char *text, const char *part) {
    size_t count = 0;
    for (const char *at = text; (at = strstr(at, part)); at++) count++;
    return count;
}

static void test_letter_is_plain_and_whole(void **state) {
    struct world *world = world_open(3, 65);
    char letter[300], known[4000];
    (void)state;
    snprintf(letter, sizeof letter, "%s", world_file(world, "letter.html", ""));
    world_must(world, A, "group create heath --history all");
    world_must(world, A, "group add heath b");
    world_must(world, A, "publish %s --tlp amber --to group:heath --personal " GROUNDS,
               world_file(world, "list.csv", "full name,date of birth,identity card\nJonas Probemann,1979-06-21,L01X00T47\n"));
    world_run(world, 5 * SECOND);
    world_must(world, A, "group add heath c");
    world_must(world, A, "request send --to b --kind context --about L01X00T47 --text 'Whose card is it?'");
    world_must(world, A, "search L01X00T47 --json");
    world_must(world, A, "alert send --kind missing --about %s --text 'Last seen in May {letter.gone}' --tlp amber --to b",
               police_string(world, "id"));
    world_must(world, A, "group task heath --text 'Visit Jonas Probemann 1979-06-21' --for b --personal " GROUNDS);
    world_run(world, MINUTE);
    world_must(world, A, "ledger subject 'Jonas Probemann 1979-06-21' --answer %s", letter);
    const char *text = police_read(letter);
    assert_true(times_in(text, "<th>date of birth") == 1 && times_in(text, "Whose card is it?") == 1 &&
                strstr(text, "Last seen in May"));
    /* A task says "open" for ever, because other objects tell that it is done. */
    assert_true(strstr(text, "Visit Jonas") && !strstr(text, "<th>state"));
    assert_null(strstr(text, "{letter."));                        /* the template is filled */
    assert_non_null(strstr(text, "May &#123;letter.gone&#125;")); /* and stored text names none of its texts */
    assert_true(!strstr(text, "identity_class") && !strstr(text, "x-comity") && !strstr(text, "identity--"));
    assert_true(strstr(text, "<th>given to<td>b, c") || strstr(text, "<th>given to<td>c, b"));

    world_must(world, A, "ledger subject 'Jonas Probemann' --answer %s --neutral", letter);
    snprintf(known, sizeof known, "%s", police_read(letter));
    assert_true(strstr(known, "neither confirm nor deny") && !strstr(known, "1979"));
    assert_int_equal(world_ask(world, A, "ledger subject 'Jonas Niemandes' --answer %s --neutral", letter), 1);
    char *name = strstr(known, "Probemann");
    for (size_t i = 0; i < strlen("Niemandes"); i++) name[i] = "Niemandes"[i];
    assert_string_equal(known, police_read(letter));
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {
        world_test(test_hold_covers_what_comes_later), world_test(test_own_records_stay_for_the_court),
        world_test(test_preservation_and_production),  world_test(test_extension_moves_the_retention),
        world_test(test_letter_is_plain_and_whole),    world_test(test_answers),
        world_test(test_answer_from_a_case),           world_test(test_answer_from_a_case_of_another_basis),
        world_test(test_consent_and_letters),          world_test(test_held_photograph),
        world_test(test_tasks_under_an_agreement),     world_test(test_hold_covers_other_forms_of_its_subject),
        world_test(test_answer_with_an_exported_case)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
