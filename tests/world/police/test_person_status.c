/* A person's status: what every check shows, what a correction leaves behind, and the persons whom the policy protects. All persons
   are invented. */
#include "node/base/dir.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define RECORD   PERSON_ID(1)
#define NAME     "Jonas Probemann"
#define PASSPORT ",\"x_passport_number\":\"C7720415\""
#define TO_B     "--tlp amber --to b --personal " GROUNDS

static void record_publish(struct world *world, const char *how) {
    world_must(world, A, "publish %s %s", police_person(world, RECORD, NAME, "1979-06-21", PASSPORT), how);
    world_run(world, 5 * SECOND);
}

/* The id that the last command printed after these words. */
static const char *id_after(const struct world *world, const char *words) {
    static char ids[4][80];
    static size_t next;
    char *id = ids[next++ % 4];
    const char *at = strstr(world_said(world), words);
    assert_true(at && sscanf(at + strlen(words), "%79s", id) == 1);
    return id;
}

static const char *alert_send(struct world *world, const char *about, const char *how) {
    world_must(world, A, "alert send --kind wanted --about '%s' --text 'Carries a knife' %s", about, how);
    const char *id = id_after(world, "Alert ");
    world_run(world, 5 * SECOND);
    return id;
}

static bool passenger_shows(struct world *world, size_t node, const char *row, const char *text) {
    char line[400];
    snprintf(line, sizeof line, "match %s", world_file(world, "passengers.csv", row));
    return police_says(world, node, line, text);
}

static void test_every_check_shows_the_alert(void **state) {
    struct world *world = world_open(3, 51);
    (void)state;
    record_publish(world, "--tlp amber --to b,c --personal " GROUNDS);
    const char *alert = alert_send(world, RECORD, TO_B);
    assert_true(police_says(world, B, "search C7720415", "ALERT     WANTED: Carries a knife"));
    assert_false(police_says(world, B, "get " RECORD, "WANTED"));
    assert_non_null(strstr(world_blamed(world), "ALERT     WANTED: Carries a knife"));
    assert_true(police_says(world, B, "search '" NAME "' --json", "\"possibly\":false") && strstr(world_said(world), alert));
    assert_true(passenger_shows(world, B, "7C," NAME ",1979-06-21\n", ", WANTED: Carries a knife (a, TLP:AMBER)"));
    assert_non_null(strstr(world_must(world, B, "alert show %s", alert), "about " NAME ", 1979-06-21"));
    assert_true(police_says(world, C, "search C7720415", RECORD) && !strstr(world_said(world), "WANTED"));

    /* An own record has only data in common with the partner's, and a namesake not even that. */
    world_must(world, B, "case open Wren " GROUNDS);
    world_must(world, B, "case add Wren --value '" NAME " 1979-06-21' --value '" NAME " 1966-01-30'");
    world_run(world, 5 * SECOND);
    assert_true(police_says(world, B, "case find '" NAME " 1979-06-21'", "possibly WANTED"));
    assert_true(police_says(world, B, "case show Wren --json", "\"status\":\"WANTED"));
    const char *first = strstr(world_said(world), "possibly WANTED");
    assert_true(first && !strstr(first + 1, "possibly WANTED"));

    world_must(world, A, "recall %s --reason arrested", alert);
    world_run(world, 5 * SECOND);
    assert_true(police_says(world, B, "search C7720415", RECORD) && !strstr(world_said(world), "WANTED"));
    world_close(world);
}

static void test_alert_about_an_abbreviated_id(void **state) {
    struct world *world = world_open(2, 59);
    (void)state;
    record_publish(world, TO_B);
    alert_send(world, "5d0c1e7a", TO_B);
    assert_true(police_says(world, B, "search C7720415", "ALERT     WANTED: Carries a knife"));
    world_must(world, A, "publish %s " TO_B,
               police_person(world, "identity--55501234-92b4-4c3e-8f61-000000000002", "Bert Muster", "1971-08-09", ""));
    world_run(world, 5 * SECOND);
    world_refused(world, A, "a number or an id", "alert send --kind wanted --about 55501234 --text Armed " TO_B);
    alert_send(world, "55501235", TO_B);
    world_close(world);
}

static void test_lines_of_a_passport(void **state) {
    static const char lines[] = "P<UTOPROBEMANN<<JONAS<<<<<<<<<<<<<<<<<<<<<<<\nK5550172<1UTO7906215M3101012<<<<<<<<<<<<<<06";
    struct world *world = world_open(2, 60);
    (void)state;
    record_publish(world, TO_B);
    assert_non_null(strstr(world_must(world, B, "search '%s'", lines), RECORD));
    alert_send(world, "document:K5550172", TO_B);
    assert_non_null(strstr(world_must(world, B, "search '%s'", strchr(lines, '\n') + 1), "Carries a knife"));
    world_must(world, B, "case open Wren " GROUNDS);
    world_must(world, B, "case add Wren --value '%s'", lines);
    assert_true(police_says(world, B, "case find document:K5550172", "PROBEMANN JONAS"));
    world_close(world);
}

static void test_alert_without_a_record(void **state) {
    struct world *world = world_open(2, 52);
    (void)state;
    alert_send(world, NAME " 1979-06-21", "--until 1h " TO_B);
    assert_true(passenger_shows(world, B, "7C," NAME ",1979-06-21\n", "WANTED"));
    assert_false(passenger_shows(world, B, "7C," NAME ",1979-06-22\n", "7C"));
    world_sleep(world, 2 * HOUR);
    assert_false(passenger_shows(world, B, "7C," NAME ",1979-06-21\n", "7C"));

    alert_send(world, "Probemann, Jonas", TO_B);
    alert_send(world, RECORD, TO_B);
    assert_true(police_says(world, A, "matter", "is not published, or has ended"));
    record_publish(world, TO_B);
    assert_false(police_says(world, A, "matter", "is not published"));
    assert_true(police_says(world, B, "search C7720415", "possibly WANTED") && strstr(world_said(world), "only the name agrees"));
    world_close(world);
}

/* A changed record goes to c alone, and so ends at b, which has an alert about it. */
static void test_recipient_loses_the_record(void **state) {
    struct world *world = world_open(3, 62);
    char later[400];
    (void)state;
    record_publish(world, TO_B);
    alert_send(world, RECORD, TO_B);
    assert_false(police_says(world, A, "matter", "is not published"));
    const char *changed = world_file(world, "later.json",
                                     "{\"type\":\"identity\",\"spec_version\":\"2.1\",\"id\":\"" RECORD "\",\"name\":\"" NAME "\","
                                     "\"created\":\"2025-01-01T00:00:00.000Z\",\"modified\":\"2025-06-01T00:00:00.000Z\","
                                     "\"identity_class\":\"individual\",\"x_passport_number\":\"K5550172\"}");
    snprintf(later, sizeof later, "publish %s --tlp amber --personal " GROUNDS, changed);
    assert_non_null(strstr(world_must(world, A, "%s --to c --dry-run --json", later), "\"recalled_named\":[\"" NAME));
    world_must(world, A, "%s --to c", later);
    world_run(world, MINUTE);
    assert_true(police_says(world, A, "matter", "for one of its recipients"));
    world_must(world, A, "%s --to b,c", later);
    world_run(world, MINUTE);
    assert_false(police_says(world, A, "matter", "is not published"));
    assert_true(police_says(world, B, "search K5550172", "WANTED"));
    world_close(world);
}

static void test_tasks_and_requests(void **state) {
    struct world *world = world_open(3, 53);
    (void)state;
    world_must(world, A, "group create heath");
    world_must(world, A, "group add heath b c");
    record_publish(world, "--tlp amber --to group:heath --personal " GROUNDS);
    world_must(world, A, "group task heath --text 'Search the flat' --about " RECORD " --for b --deadline 1h");
    const char *task = id_after(world, "Task ");
    world_must(world, A, "request send --to b --kind context --about " RECORD " --text 'Where is he?'");
    world_run(world, 10 * SECOND);
    assert_true(police_says(world, B, "search C7720415", "open: Search the flat") && strstr(world_said(world), "Where is he?"));
    assert_true(police_says(world, B, "get " RECORD, NAME) && strstr(world_blamed(world), "open: Search the flat"));
    assert_null(police_offer(world, A, "task"));

    world_sleep(world, 2 * HOUR);
    world_must(world, C, "group done heath %s", task);
    world_run(world, 10 * SECOND);
    assert_true(police_says(world, A, police_offer(world, A, "task"), "OVERDUE"));
    assert_true(police_offer(world, B, "task") && !police_offer(world, C, "task"));
    world_must(world, B, "group done heath %s", task);
    world_run(world, 10 * SECOND);
    assert_true(!police_offer(world, A, "task") && !police_says(world, A, "group plan heath", "OVERDUE"));
    assert_false(police_says(world, B, "search C7720415", "Search the flat"));
    world_close(world);
}

static void test_correction_names_and_mends_the_rest(void **state) {
    struct world *world = world_open(2, 55);
    (void)state;
    record_publish(world, TO_B);
    const char *alert = alert_send(world, NAME " 1979-06-21", TO_B);
    world_must(world, A, "alert send --kind warning --text 'Arrest " NAME ", born 21.06.1979, at dawn' " TO_B);
    assert_int_equal(world_ask(world, A, "alert send --kind wanted --text Arrest --about '" NAME " 03/04/1979' " TO_B), 2);
    assert_non_null(strstr(world_blamed(world), "two ways"));
    world_must(world, A, "alert send --kind missing --text '" NAME ", born 1966-01-30' " TO_B);
    world_must(world, A, "request send --to b --kind context --about '" NAME " 1979-06-21'");
    world_must(world, A, "case open Wren " GROUNDS);
    world_must(world, A, "case add Wren --value '" NAME " 1979-06-21'");
    world_run(world, 5 * SECOND);
    world_must(world, A, "correct " RECORD " --set x_date_of_birth=1984-10-02 --reason 'not the one of 1979-06-21' --json");
    assert_true(strstr(world_said(world), alert) && strstr(world_said(world), "comity-request--") &&
                strstr(world_said(world), "Wren"));
    const char *command = police_string(world, "command") + strlen("comity ");
    assert_non_null(strstr(police_offer(world, A, "correction"), alert));

    world_must(world, A, "%s", command);
    world_run(world, 10 * SECOND);
    assert_null(police_offer(world, A, "correction"));
    assert_true(police_says(world, B, "alert list", "born 1984-10-02, at dawn") && strstr(world_said(world), "born 1966-01-30"));
    assert_false(police_says(world, B, "request list", NAME));
    assert_false(passenger_shows(world, B, "7C," NAME ",1979-06-21\n", "7C"));
    assert_true(passenger_shows(world, B, "7C," NAME ",1984-10-02\n", "WANTED"));
    assert_true(police_says(world, A, "case export Wren", "1984-10-02"));
    assert_non_null(strstr(world_must(world, A, "%s", command), "Nothing else"));
    world_close(world);
}

static void test_correction_names_its_fields(void **state) {
    struct world *world = world_open(2, 56);
    (void)state;
    world_must(world, A, "group create heath --history all");
    world_must(world, A, "group add heath b");
    world_must(world, A, "publish %s --tlp amber --to group:heath --personal " GROUNDS,
               world_file(world, "list.csv", "full name,date of birth,passport\n" NAME ",1979-06-21,C7720415\n"));
    world_run(world, 5 * SECOND);
    world_must(world, A, "search C7720415 --json");
    const char *id = police_string(world, "id");
    world_must(world, A, "correct %s --set passport=C7720451 --reason swapped", id);
    world_run(world, MINUTE);
    world_must(world, B, "%s --json", police_offer(world, B, "correction"));
    assert_true(strstr(world_said(world), "\"property\":\"passport\"") && strstr(world_said(world), "\"after\":\"C7720451\""));
    world_close(world);
}

static void test_namesake_does_not_replace_a_corrected_record(void **state) {
    struct world *world = world_open(2, 61);
    char id[80];
    (void)state;
    world_must(world, A, "publish %s " TO_B,
               world_file(world, "a.csv", "full name,date of birth,passport\n" NAME ",1979-06-21,C7720415\n"));
    world_run(world, 5 * SECOND);
    world_must(world, A, "search C7720415 --json");
    snprintf(id, sizeof id, "%s", police_string(world, "id"));
    alert_send(world, id, TO_B);
    world_must(world, A, "correct %s --set passport=C7720451 --reason swapped", id);
    world_run(world, MINUTE);
    world_must(world, A, "publish %s " TO_B,
               world_file(world, "b.csv", "full name,date of birth,passport\n" NAME ",1979-06-21,C7720452\n"));
    world_run(world, MINUTE);
    world_must(world, A, "correct %s --set date_of_birth=1981-02-14 --reason namesake", id);
    world_run(world, MINUTE);
    world_refused(world, A, "person.corrected", "publish %s " TO_B,
                  world_file(world, "c.csv", "full name,date of birth,passport\n" NAME ",1979-06-21,K5550172\n"));
    world_run(world, MINUTE);
    assert_true(police_says(world, B, "search C7720452", "WANTED") && strstr(world_said(world), "1981-02-14"));
    world_close(world);
}

static void test_witnesses_stay_in_their_case(void **state) {
    struct world *world = world_open(3, 57);
    char path[300];
    (void)state;
    police_policy(world, A, "protected_persons: [witness]\nagencies: {c: {protected_persons: [witness]}}\n");
    world_must(world, A, "case open Wren " GROUNDS);
    const char *table =
        "full name,date of birth,Rolle\n" NAME ",1979-06-21,suspect\nMila Musterkind,2014-02-03,\"Zeugin, minor\"\n";
    world_must(world, A, "case add Wren %s --personal", world_file(world, "list.csv", table));
    world_must(world, A, "case find Musterkind --json");
    const char *witness = police_string(world, "id");
    assert_string_equal(police_string(world, "role"), "witness, minor");
    assert_true(police_says(world, A, "case export Wren", NAME) && !strstr(world_said(world), "Musterkind"));
    assert_non_null(strstr(world_blamed(world), witness));

    snprintf(path, sizeof path, "%s", world_file(world, "records.json", ""));
    world_must(world, A, "case export Wren %s --record %s", path, witness);
    assert_int_equal(world_ask(world, A, "publish %s --to b --tlp amber", path), 3);
    assert_non_null(strstr(world_said(world), "person.role"));
    world_must(world, A, "publish %s --to c --tlp amber", path);
    world_run(world, 5 * SECOND);
    assert_true(!world_holds(world, B, "Musterkind") && police_says(world, C, "search 'Mila Musterkind'", "witness, minor"));

    /* A mark outlasts the next import of the table, and only `mark` takes it away. */
    world_must(world, A, "case find Probemann --json");
    const char *other = police_string(world, "id");
    world_must(world, A, "case mark Wren %s --role victim", other);
    world_run(world, SECOND);
    world_must(world, A, "case add Wren %s --personal", world_file(world, "list.csv", table));
    assert_false(police_says(world, A, "case export Wren", NAME));
    world_must(world, A, "case mark Wren %s --role none", other);
    assert_true(police_says(world, A, "case export Wren", NAME));
    assert_int_equal(world_ask(world, A, "case mark Wren %s --role driver", other), 2);
    world_close(world);
}

/* Whoever protects witnesses at one node must not believe that the others do so already. */
static void test_reload_names_its_reach(void **state) {
    struct world *world = world_open(2, 58);
    const struct bytes policy = bytes_of_text("version: 1\nprotected_persons: [witness]\n");
    (void)state;
    (void)police_sibling(world, A);
    assert_int_equal(dir_write(world_dir(world, A), "policy.yaml", policy, 0600), OK);
    assert_int_equal(dir_write(world_dir(world, B), "policy.yaml", policy, 0600), OK);
    assert_true(police_says(world, A, "reload", "other nodes"));
    assert_false(police_says(world, A, "reload", "other nodes"));
    assert_false(police_says(world, B, "reload", "other nodes"));
    world_close(world);
}

static void test_case_warns_before_it_ends(void **state) {
    struct world *world = world_open(2, 54);
    (void)state;
    world_must(world, A, "case open Wren --retain-until 31d");
    assert_null(police_offer(world, A, "retention"));
    world_must(world, A, "case open Wren --retain-until 2h");
    assert_string_equal(police_offer(world, A, "retention"), "case show Wren");
    world_sleep(world, 3 * HOUR);
    world_run(world, 10 * MINUTE);
    assert_true(!police_says(world, A, "case list", "Wren") && !police_offer(world, A, "retention"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_every_check_shows_the_alert), world_test(test_alert_about_an_abbreviated_id),
        world_test(test_lines_of_a_passport),         world_test(test_namesake_does_not_replace_a_corrected_record),
        world_test(test_alert_without_a_record),      world_test(test_recipient_loses_the_record),
        world_test(test_tasks_and_requests),          world_test(test_correction_names_and_mends_the_rest),
        world_test(test_correction_names_its_fields), world_test(test_witnesses_stay_in_their_case),
        world_test(test_reload_names_its_reach),      world_test(test_case_warns_before_it_ends)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
