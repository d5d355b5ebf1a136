/* Two agencies with one suspect, written in two scripts, find each other, exchange a request and records, correct a mistake, and
   answer the citizen. */
#include "tests/world/police.h"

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

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_one_suspect)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
