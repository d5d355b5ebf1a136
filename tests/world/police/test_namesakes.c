/* An erasure by name takes one person, and its dry run takes nothing. */
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static bool has(struct world *world, const char *name) {
    return strstr(world_must(world, A, "case show %s", name), "Ilse Musterfrau") != NULL;
}

static struct world *cases_open(const char *first, const char *second) {
    struct world *world = world_open(1, 5);
    police_policy(world, A, "own: {police: yes}\n");
    world_must(world, A, "case open Wren " GROUNDS);
    world_must(world, A, "case open Swift " GROUNDS);
    world_must(world, A, "case add Wren --value 'Ilse Musterfrau%s'", first);
    world_must(world, A, "case add Swift --value 'Ilse Musterfrau%s'", second);
    return world;
}

static void test_two_dates_of_birth_are_two_persons(void **state) {
    struct world *world = *state = cases_open(" 1962-02-11", " 1988-09-30");
    world_refused(world, A, "several persons", "ledger erase 'Ilse Musterfrau' --reason wish");
    assert_true(strstr(world_blamed(world), "1962-02-11") && strstr(world_blamed(world), "1988-09-30"));
    world_refused(world, A, "without --similar", "ledger erase 'Ilse Musterfrau 1962-02-11' --similar --reason wish");
    assert_true(has(world, "Wren") && has(world, "Swift"));
    world_must(world, A, "ledger erase 'Ilse Musterfrau, 1962-02-11' --reason wish");
    assert_true(!has(world, "Wren") && has(world, "Swift"));
    world_close(world);
}

static void test_one_person_in_two_cases(void **state) {
    struct world *world = *state = cases_open(" 1962-02-11", " 11.02.1962");
    const char *said = world_must(world, A, "ledger erase 'Ilse Musterfrau' --dry-run");
    assert_true(strstr(said, "would be erased: 2") && strstr(said, "case Wren") && strstr(said, "case Swift"));
    assert_true(police_says(world, A, "ledger erase 'Ilse Musterfrau' --dry-run --json", "\"case\":\"Swift\""));
    assert_true(has(world, "Wren") && has(world, "Swift"));
    world_must(world, A, "ledger erase 'Ilse Musterfrau' --reason wish");
    assert_true(!has(world, "Wren") && !has(world, "Swift"));
    world_close(world);
}

static void test_a_corrected_date_is_no_second_person(void **state) {
    struct world *world = *state = world_open(2, 6);
    police_policy(world, A, "own: {police: yes}\n");
    police_policy(world, B, "own: {police: yes}\n");
    const char *record = world_file(world, "person.csv", "name,date_of_birth\nIlse Musterfrau,1962-11-02\n");
    world_must(world, A, "publish %s --tlp amber --to b --personal " GROUNDS, record);
    char id[sizeof "identity--" + 36];
    snprintf(id, sizeof id, "%s", strstr(world_must(world, A, "search 'Ilse Musterfrau' --json"), "identity--"));
    world_must(world, A, "correct %s --set date_of_birth=1962-02-11 --reason 'day and month'", id);
    world_run(world, 10 * SECOND);
    assert_true(world_holds(world, B, "Musterfrau"));
    world_must(world, A, "ledger erase 'Ilse Musterfrau 1962-02-11' --reason acquitted");
    world_run(world, 10 * MINUTE);
    assert_false(world_holds(world, A, "Musterfrau") || world_holds(world, B, "Musterfrau"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_two_dates_of_birth_are_two_persons),
                                       world_test(test_one_person_in_two_cases),
                                       world_test(test_a_corrected_date_is_no_second_person)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
