/* Two agencies with one suspect, written in two scripts, find each other, exchange a request and records, correct a mistake, and
   answer the citizen. Then what may go wrong at single steps of that story. */
#include "tests/world/parts.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define LATIN    "Dmitri Obraztsov"
#define CYRILLIC "Дмитрий Образцов"
#define RECORD   PERSON_ID(1)

/* a and b may ask each other blindly. c is a partner of both, and has no part in the story. */
static struct world *agencies_open(void) {
    struct world *world = world_open(3, 37);
    police_policy(world, A, "own: {police: yes}\nagencies: {b: {police: yes, hit_no_hit: yes}}\n");
    police_policy(world, B, "own: {police: yes}\nagencies: {a: {police: yes, hit_no_hit: yes}}\n");
    world_must(world, A, "agreement propose %s",
               world_file(world, "treaty.yaml",
                          "agreement: Police treaty\nparties: [self, b]\nhit_no_hit: {kinds: [person]}\n"
                          "clauses: [{from: any, to: any, label_max: 'TLP:AMBER'}]\n"));
    world_run(world, 5 * SECOND);
    world_must(world, B, "%s", police_offer(world, B, "signature"));
    world_run(world, 5 * SECOND);
    return world;
}

static bool says(const struct world *world, const char *text) { return strstr(world_said(world), text) != NULL; }

static void find_each_other(struct world *world) {
    world_must(world, A, "case open Lark " GROUNDS);
    world_must(world, A, "case add Lark --value '" LATIN " 1980-03-04' --value 'Anna Beispiel 1975-01-02'");
    world_must(world, B, "case open Heron " GROUNDS);
    world_must(world, B, "case add Heron %s --personal",
               police_person(world, RECORD, CYRILLIC, "1980-03-04", ",\"description\":\"Old Street 7\""));
    world_must(world, A, "hit deconflict Lark --to b");
    world_must(world, B, "hit deconflict Heron --to a");
    world_run(world, 10 * MINUTE);
    assert_true(police_says(world, A, police_offer(world, A, "hit"), LATIN) && !strstr(world_said(world), "Beispiel"));
    assert_true(police_says(world, B, police_offer(world, B, "hit"), CYRILLIC));
    assert_true(!world_holds(world, A, "Образцов") && !world_holds(world, B, "Obraztsov"));
}

static void exchange_records(struct world *world) {
    world_must(world, A, "hit found Lark --json");
    world_must(world, A, "%s --json", police_string(world, "command") + strlen("comity "));
    const char *request = police_string(world, "id");
    world_run(world, 10 * SECOND);
    assert_non_null(strstr(police_offer(world, B, "request"), request));
    assert_true(strstr(world_must(world, B, "request show %s", request), RECORD) && strstr(world_said(world), "Heron"));
    world_must(world, B, "request answer %s --record " RECORD " --text 'Known to us.'", request);
    world_run(world, 10 * SECOND);
    assert_non_null(strstr(world_must(world, A, "request show %s", request), RECORD));
    assert_true(police_says(world, A, police_offer(world, A, "case"), RECORD));
    assert_true(police_says(world, A, "search '" LATIN " 1980-03-04' --json", "Old Street 7"));
}

static void correct_the_address(struct world *world) {
    world_must(world, B, "correct " RECORD " --set 'description=New Street 9' --reason 'the address of a namesake'");
    world_run(world, 10 * SECOND);
    assert_true(police_says(world, A, police_offer(world, A, "correction"), "the address of a namesake"));
    assert_true(police_says(world, A, "get " RECORD, "New Street 9") && !strstr(world_said(world), "Old Street"));
    const char *path = world_file(world, "records.json", "");
    world_must(world, B, "case export Heron %s", path);
    assert_true(strstr(police_read(path), "New Street 9") && !strstr(police_read(path), "Old Street"));
}

static void answer_the_citizen(struct world *world) {
    char letter[300];
    snprintf(letter, sizeof letter, "%s/../letter.html", world_dir(world, B));
    world_must(world, B, "ledger subject '" CYRILLIC "' --answer %s", letter);
    assert_true(strstr(police_read(letter), "<th>given to<td><mark>a<") && strstr(police_read(letter), "order 7"));
    assert_true(strstr(police_read(letter), "Heron") && !strstr(police_read(letter), "nobody</mark> <small>withhold? an own"));
    assert_null(strstr(police_read(letter), "no longer hold"));
    world_must(world, B, "ledger erase '" CYRILLIC "' --reason acquitted");
    world_run(world, 10 * MINUTE);
    assert_true(!world_holds(world, A, "Street") && !world_holds(world, B, "Street"));
    assert_true(world_ask(world, B, "ledger subject '" CYRILLIC "' --answer %s", letter) <= 1);
    assert_non_null(strstr(police_read(letter), "no longer hold</h2>\n<table>\n<tr><th>given to<td><mark>a<"));
    assert_int_equal(world_ask(world, A, "hit ask Lark '" LATIN " 1980-03-04' --to b"), 1);
}

static void test_one_suspect(void **state) {
    (void)state;
    struct world *world = agencies_open();
    find_each_other(world);
    exchange_records(world);
    correct_the_address(world);
    assert_true(!world_holds(world, A, "Heron") && !world_holds(world, B, "Lark") && !world_holds(world, B, "Beispiel"));
    answer_the_citizen(world);
    assert_true(!world_holds(world, C, "Образцов") && !world_holds(world, C, "Obraztsov"));
    world_close(world);
}

/* a publishes a table with one person to b. Returns the person's id. */
static const char *table_publish(struct world *world) {
    world_must(world, A, "publish %s --tlp amber --to b --personal " GROUNDS,
               world_file(world, "suspects.csv",
                          "name,date of birth,phone,plate\n" CYRILLIC ",1980-03-04,+43 660 555 0123;+43 660 555 0124,W 12345 X\n"));
    world_run(world, 10 * SECOND);
    world_must(world, B, "search plate:W12345X --json");
    static char id[64];
    assert_non_null(strstr(world_said(world), "identity--"));
    snprintf(id, sizeof id, "%.46s", strstr(world_said(world), "identity--"));
    return id;
}

/* The copy of a case's record that went to a partner, and a wanted alert, tell the suspect as much as the record does. */
static void test_letter_marks_what_tells_of_a_case(void **state) {
    (void)state;
    struct world *world = agencies_open();
    const char *person = police_person(world, RECORD, LATIN, "1980-03-04", "");
    char letter[300];
    snprintf(letter, sizeof letter, "%s/../letter.html", world_dir(world, A));
    world_must(world, A, "case open Lark " GROUNDS);
    world_must(world, A, "case add Lark %s --personal", person);
    world_must(world, A, "publish %s --tlp amber --to b --personal " GROUNDS, person);
    world_must(world, A, "alert send --kind wanted --about '" LATIN " 1980-03-04' --text Armed --tlp amber --to b " GROUNDS);
    world_run(world, 10 * SECOND);
    world_must(world, A, "ledger subject '" LATIN " 1980-03-04' --answer %s", letter);
    const char *text = strstr(police_read(letter), "<h2>1.");
    assert_true(strstr(text, "<h2>3.") && strstr(text, "<mark>Armed") && strstr(text, "<mark>order 7"));
    assert_null(strstr(text, "may also name"));
    assert_true(!strstr(text, "<td>" LATIN) && !strstr(text, "<td>investigation") && !strstr(text, "<td>order 7"));
    world_close(world);
}

/* A case's list tells namesakes apart: by the date of birth, and by each number once. */
static void test_list_has_date_and_numbers(void **state) {
    (void)state;
    struct world *world = agencies_open();
    world_must(world, A, "case open Lark " GROUNDS);
    world_must(
        world, A, "case add Lark %s --personal",
        world_file(world, "suspects.csv", "name,date of birth,phone,plate\n" LATIN ",1980-03-04,+43 660 555 0123,W 12345 X\n"));
    world_must(world, A, "case show Lark --json");
    assert_string_equal(police_string(world, "particulars"), "1980-03-04, +436605550123, W12345X");
    world_close(world);
}

/* Such a record has its name and its numbers in two places each. */
static void test_correction_leaves_no_wrong_value(void **state) {
    (void)state;
    struct world *world = agencies_open();
    const char *id = table_publish(world);
    world_refused(world, A, "does not fit", "correct %s --set date_of_birth=31.02.1980 --reason date", id);
    world_refused(world, A, "several such values", "correct %s --set phone=+436605550125 --reason phone", id);
    world_refused(world, A, "follows from", "correct %s --set contact_information= --reason phone", id);
    world_refused(world, A, "in one piece", "correct %s --set surname=Primer --reason name", id);
    world_refused(world, A, "needs a name", "correct %s --set name= --reason name", id);
    world_refused(world, A, "nothing differs", "correct %s --set 'plate=w 12345-x' --reason plate", id);
    world_must(world, A,
               "correct %s --set x_date_of_birth=1980-04-03 --set 'phone=[\"0043 660 555 0124\"]' --set 'name=Ivan Primer' "
               "--set description=Checked --reason namesake",
               id);
    world_run(world, 10 * SECOND);
    const char *text = world_must(world, B, "get %s --json", id);
    assert_true(!strstr(text, "1980-03-04") && !strstr(text, "5550123") && !strstr(text, "Образцов") && strstr(text, "Checked"));
    assert_true(police_says(world, B, "search 'Ivan Primer 1980-04-03' --json", "\"born\":\"same\""));
    assert_true(police_says(world, B, "search +436605550124 --json", id) && police_says(world, B, "search W12345X --json", id));
    assert_int_equal(world_ask(world, B, "search +436605550123"), 1);
    assert_true(police_says(world, A, "ledger erase +436605550124 --reason wish --json", "\"own\":1,"));

    world_must(world, A, "publish %s --tlp amber --to b --personal " GROUNDS,
               police_person(world, RECORD, LATIN, "1975-01-02", ""));
    world_refused(world, A, "another property", "correct " RECORD " --set date_of_birth=1975-02-01 --reason date");
    world_close(world);
}

/* The date of birth must not hide what has only the name, nor a request that writes the date in another way. */
static void test_citizen_gives_the_date(void **state) {
    (void)state;
    struct world *world = agencies_open();
    world_must(world, A, "case open Lark " GROUNDS);
    world_must(world, A, "case add Lark %s --file --about '" LATIN "'", police_photograph(world, 100));
    world_must(world, A, "case add Lark --text 'Seen with " LATIN " at the harbour'");
    world_must(world, A, "request send --to b --kind record-check --about '" LATIN ", 1980-03-04' " GROUNDS);
    world_ask(world, A, "hit ask Lark '" LATIN " 1980-03-04' '" LATIN " 1955-06-07' --to b");
    world_run(world, 10 * SECOND);
    const char *text = world_must(world, A, "ledger subject '" LATIN " 04.03.1980'");
    assert_true(strstr(text, "SIMILAR NAME file--") && strstr(text, "SIMILAR NAME x-comity-note--"));
    assert_non_null(strstr(text, "PERSONAL comity-request--"));
    assert_true(police_says(world, A, "ledger erase '" LATIN " 04.03.1980' --reason wish --json", "\"similar\":2,"));
    assert_true(police_says(world, A, "ledger erase '" LATIN " 04.03.1980' --reason wish --similar --json", "\"records\":2,"));
    world_ask(world, A, "hit audit");
    assert_true(strstr(world_said(world), "1955-06-07") && !strstr(world_said(world), "1980-03-04"));
    world_close(world);
}

static const char *request_shown(struct world *world, const char *subject) {
    world_must(world, A, "request send --to b --kind record-check %s --json " GROUNDS, subject);
    const char *request = police_string(world, "id");
    world_run(world, 10 * SECOND);
    return world_must(world, B, "request show %s", request);
}

/* An officer answers "no record" by what the request shows. */
static void test_request_shows_stored_persons(void **state) {
    (void)state;
    struct world *world = agencies_open();
    const char *id = table_publish(world);
    assert_non_null(strstr(request_shown(world, "--about '" LATIN ", 1980-03-04'"), id));
    assert_non_null(strstr(request_shown(world, "--about '0660 555 0123'"), id));
    assert_non_null(strstr(request_shown(world, "--about '" LATIN " 1981-03-04'"), "no stored object"));
    assert_non_null(strstr(request_shown(world, "--about '" LATIN "'"), "NOT searched"));
    assert_non_null(strstr(request_shown(world, "--text 'Who is " LATIN "?'"), "nothing was looked up"));
    world_close(world);
}

static void test_records_that_cannot_be_hit(void **state) {
    (void)state;
    struct world *world = agencies_open();
    world_must(world, A, "case open Lark " GROUNDS);
    world_must(world, A, "case add Lark --value '" LATIN " 1980-03-04' --value '+43 660 555 0123' --value 'Anna Beispiel'");
    world_must(world, A, "case add Lark %s --personal",
               world_file(world, "more.csv", "name,date of birth,phone\nIvan Primer,1975-01-02,0660 555 0124\n"));
    world_must(world, A, "hit offer Lark --to b");
    world_run(world, 10 * SECOND);
    assert_true(police_says(world, A, "hit status --json", "\"keyless\":2,"));
    assert_true(police_says(world, A, police_offer(world, A, "delivery"), "Anna Beispiel") && says(world, "phone:06605550124"));
    /* The asker is told, also later. */
    world_must(world, B, "case open Heron " GROUNDS);
    world_must(world, B, "case add Heron --value 'Jonas Muster 1990-01-01' --value 'Maria Sample' --value 'plate:W 12345 X'");
    assert_int_equal(world_ask(world, B, "hit ask Heron --json"), 3);
    assert_int_equal(world_ask(world, B, "hit show %s", police_string(world, "id")), 3);
    assert_true(says(world, "Maria Sample") && says(world, "not compared by a: plate:W12345X") && !says(world, "Muster"));
    world_must(world, A, "hit withdraw Lark");
    world_run(world, SECOND);
    assert_null(police_offer(world, A, "delivery"));
    world_close(world);
}

/* A number as it is written at home is listed, asked about and met under the agency's country, from when the policy names that. */
static void test_national_number(void **state) {
    char path[WORLD_DIR_BYTES + 32];
    (void)state;
    struct world *world = agencies_open();
    police_policy(world, A, "own: {police: yes, nation: DE}\nagencies: {b: {police: yes, nation: GR, hit_no_hit: {phone: 64}}}\n");
    police_policy(world, B, "own: {police: yes}\nagencies: {a: {police: yes, hit_no_hit: {phone: 64}}}\n");
    world_must(world, A, "agreement propose %s",
               world_file(world, "phones.yaml",
                          "agreement: Phones\nparties: [self, b]\nhit_no_hit: {kinds: [phone]}\n"
                          "clauses: [{from: any, to: any, label_max: 'TLP:AMBER'}]\n"));
    world_run(world, 10 * SECOND);
    world_must(world, B, "%s", police_offer(world, B, "signature"));
    world_must(world, A, "case open Lark " GROUNDS);
    world_must(world, B, "case open Heron " GROUNDS);
    world_must(world, B, "case add Heron --value phone:6945550102 --value '+49 171 555 0123'");
    world_run(world, 5 * SECOND);
    world_must(world, B, "hit offer Heron --to a");
    assert_non_null(police_offer(world, B, "delivery"));
    assert_int_equal(world_ask(world, A, "hit ask Lark '0171 555 0123' --json"), 0);
    assert_true(says(world, "\"grade\":\"no-country\""));
    snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, B));
    FILE *policy = fopen(path, "w");
    assert_true(
        policy &&
        fputs("version: 1\nown: {police: yes, nation: GR}\nagencies: {a: {police: yes, hit_no_hit: {phone: 64}}}\n", policy) >= 0 &&
        fclose(policy) == 0);
    world_must(world, B, "reload");
    assert_int_equal(world_ask(world, A, "hit ask Lark '+30 694 555 0102'"), 0);
    assert_false(says(world, "only as one of your own country"));
    assert_int_equal(world_ask(world, A, "hit ask Lark phone:6945550102"), 1);
    assert_true(says(world, "only as one of your own country"));
    assert_int_equal(world_ask(world, A, "hit ask Lark '+49 694 555 0102'"), 1);
    assert_null(police_offer(world, B, "delivery"));
    assert_false(police_says(world, B, "case show Heron", "+30"));
    world_must(world, A, "case add Lark --value '+30 694 555 0177'");
    world_must(world, B, "publish %s --tlp amber --to a --personal " GROUNDS,
               world_file(world, "one.csv", "name,date of birth,phone\nIvan Primer,1975-01-02,694 555 0177\n"));
    world_run(world, 10 * SECOND);
    assert_true(police_says(world, A, "case show Lark --json", "\"match\":\"no-country\""));
    world_close(world);
}

/* Runs the words of `line` at a, with this standard input. */
static int stdin_ask(struct world *world, const char *line, const char *input) {
    char text[600], *words[12] = {NULL}, *rest;
    int count = 0;
    snprintf(text, sizeof text, "comity %s --dir %s", line, world_dir(world, A));
    for (char *word = strtok_r(text, " ", &rest); word; word = strtok_r(NULL, " ", &rest)) words[count++] = word;
    return world_command(world, count, words, bytes_of_text(input));
}

static void test_own_records_in_bulk(void **state) {
    static const char statement[] = "2031-01-30;GB82 WEST 1234 5698 7654 32;-4900\n2031-01-30;DE89370400440532013000;12\n"
                                    "call 0660 5550123\nOBRAZTSOV/DMITRIY 04MAR80\nfrom 198.51.100.77\n";
    static const char values[] =
        "GB82WEST12345698765432\nDE89370400440532013000\n0660 5550123\nDmitry Obraztsov 1980\nBeispiel Anna\n";
    (void)state;
    struct world *world = agencies_open();
    assert_int_equal(stdin_ask(world, "match", statement), 1);
    assert_string_equal(world_blamed(world), "");
    world_must(world, A, "case open Lark " GROUNDS);
    world_must(world, A, "case open Heron " GROUNDS);
    world_must(world, A,
               "case add Lark --value GB82WEST12345698765432 --value '+43 660 555 0123' --value '" CYRILLIC " 1980-03-04'");
    world_must(world, A, "case add Heron --value GB82WEST12345698765432 --value 198.51.100.0/24 --value 'Anna Beispiel'");
    assert_int_equal(stdin_ask(world, "match", statement), 1);
    assert_true(strstr(world_blamed(world), "own records were not compared") && !says(world, "Lark"));
    assert_int_equal(stdin_ask(world, "search --stdin", values), 1);
    assert_true(strstr(world_blamed(world), "own records were not compared") && says(world, "GB82WEST12345698765432\t0\n"));
    assert_int_equal(stdin_ask(world, "match --cases", statement), 0);
    assert_true(says(world, "GB82WEST12345698765432\town case Heron, Lark\tTLP:AMBER") &&
                says(world, "+436605550123\town case Lark"));
    assert_true(says(world, CYRILLIC ", 1980-03-04\town case Lark") && says(world, "198.51.100.77\town case Heron"));
    assert_false(says(world, "DE89") || strstr(world_blamed(world), "not compared"));
    assert_int_equal(stdin_ask(world, "match --cases --exact --json", statement), 0);
    assert_true(says(world, "\"objects\":[],\"records\":[{\"case\":\"Heron\"") && !says(world, "+43660"));
    assert_int_equal(stdin_ask(world, "search --stdin --cases", values), 0);
    assert_true(says(world, "GB82WEST12345698765432\t0\t2\tHeron, Lark\nDE89370400440532013000\t0\t0\t\n"
                            "0660 5550123\t0\t1\tLark (possible hit)\nDmitry Obraztsov 1980\t0\t1\tLark (possible hit)\n"
                            "Beispiel Anna\t0\t1\tHeron (possible hit)\n"));
    world_must(world, A,
               "alert send --kind wanted --about '" LATIN " 1980-03-04' --text 'May be armed' --tlp amber --to b " GROUNDS);
    world_run(world, 5 * SECOND);
    assert_int_equal(stdin_ask(world, "search --stdin --cases", values), 0);
    assert_true(says(world, "Lark (possible hit), ") && says(world, "May be armed"));
    world_close(world);
}

/* The treaty ends at TLP:AMBER. */
static void test_agreement_bounds_hits(void **state) {
    (void)state;
    struct world *world = agencies_open();
    world_must(world, A, "case open Lark " GROUNDS);
    world_must(world, B, "case open Secret --tlp red " GROUNDS);
    world_refused(world, B, "lets no TLP:RED go to a", "hit offer Secret --to a");
    world_must(world, B, "case open Heron " GROUNDS);
    world_must(world, B, "case add Heron --value '" LATIN " 1980-03-04'");
    world_must(world, B, "case add Heron --value 'Anna Beispiel 1975-01-02' --tlp red");
    world_must(world, B, "hit offer Heron --to a");
    world_run(world, 10 * SECOND);
    assert_int_equal(world_ask(world, A, "hit ask Lark '" LATIN " 1980-03-04' --to b"), 0);
    assert_int_equal(world_ask(world, A, "hit ask Lark 'Anna Beispiel 1975-01-02' --to b"), 1);

    /* A narrower treaty takes over a minute later. */
    char treaty[300];
    world_must(world, A, "agreement list --json");
    world_must(world, A, "agreement terminate %s", police_string(world, "id"));
    snprintf(treaty, sizeof treaty,
             "agreement: Narrow\nparties: [self, b]\nfrom: %s\nhit_no_hit: {kinds: [person]}\n"
             "clauses: [{from: any, to: any, label_max: 'TLP:GREEN'}]\n",
             world_date(world, MINUTE));
    world_must(world, A, "agreement propose %s", world_file(world, "narrow.yaml", treaty));
    world_run(world, 5 * SECOND);
    world_must(world, B, "%s", police_offer(world, B, "signature"));
    world_run(world, 2 * MINUTE);
    assert_int_equal(world_ask(world, A, "hit ask Lark '" LATIN " 1980-03-04' --to b"), 1);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_one_suspect),
                                       world_test(test_letter_marks_what_tells_of_a_case),
                                       world_test(test_list_has_date_and_numbers),
                                       world_test(test_correction_leaves_no_wrong_value),
                                       world_test(test_citizen_gives_the_date),
                                       world_test(test_request_shows_stored_persons),
                                       world_test(test_records_that_cannot_be_hit),
                                       world_test(test_national_number),
                                       world_test(test_own_records_in_bulk),
                                       world_test(test_agreement_bounds_hits)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
