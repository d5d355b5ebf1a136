/* A copy inherits its source's label, roles and endings, and a file is as private as its content. test_markers.c seeks words that
   outlive their source; these stories check what the copies do meanwhile. */
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include <cmocka.h>

#define SETTLE (10 * SECOND)
#define ID(n)  "indicator--7b52e0c4-1a9d-4f63-8c07-00000000000" #n

static void publish(struct world *world, size_t node, const char *id, const char *value, const char *label) {
    char text[500];
    snprintf(text, sizeof text,
             "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"2020-01-01T00:00:00Z\",\"modified\":"
             "\"%s\",\"valid_from\":\"2020-01-01T00:00:00Z\",\"name\":\"Operation Plover\",\"pattern_type\":\"stix\","
             "\"pattern\":\"[domain-name:value = '%s']\"}",
             id, world_date(world, 0), value);
    world_must(world, node, "publish %s --tlp %s --to b", world_file(world, "object.json", text), label);
    world_run(world, SETTLE);
}

static void recall(struct world *world, size_t node, const char *id) {
    world_must(world, node, "recall %s --reason mistaken", id);
    world_run(world, SETTLE);
}

static void a_dispute_follows_its_subject(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    publish(world, A, ID(1), "gate.example", "green");
    publish(world, A, ID(2), "mended.example", "green");
    world_must(world, B, "objection add " ID(2) " --text Ours --unblock");
    world_must(world, B, "objection add " ID(1) " --text OurGate --unblock");
    world_run(world, SETTLE);
    assert_says(world, B, "export stix --from b --tlp-max green", "OurGate");
    assert_silent(world, B, "export stix --from b --type indicator", "Plover");

    publish(world, A, ID(1), "gate.example", "amber");
    assert_silent(world, B, "export stix --tlp-max green", "gate.example");
    assert_silent(world, B, "export stix --tlp-max green", "OurGate");
    assert_false(world_holds(world, A, "OurGate"));
    assert_says(world, B, "search gate.example --explain --json", "own-benign");
    publish(world, A, ID(2), "right.example", "green");
    assert_says(world, B, "export list", "right.example");

    world_stop(world, B);
    world_start(world, B);
    recall(world, A, ID(1));
    world_run(world, MINUTE);
    assert_false(world_holds(world, B, "gate.example"));
    world_close(world);
}

static void case_fill(struct world *world, const char *format) {
    world_must(world, B, "case add Tern %s", world_file(world, "copied", world_must(world, B, "export %s", format)));
    world_run(world, SETTLE);
}

static bool case_has(struct world *world, const char *value) { return members_says(world, B, "case show Tern --json", value); }

static void a_copy_in_a_case_ends_with_its_last_source(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    world_must(world, B, "case open Tern --tlp green");
    world_must(world, B, "case add Tern --value suspected.example");
    publish(world, A, ID(1), "twice.example", "green");
    publish(world, C, ID(2), "twice.example", "green");
    publish(world, A, ID(3), "suspected.example", "green");
    publish(world, A, ID(4), "confirmed.example", "green");
    publish(world, A, ID(5), "raised.example", "green");
    case_fill(world, "csv");
    world_must(world, B, "case add Tern --value confirmed.example");

    publish(world, A, ID(5), "raised.example", "red");
    assert_true(case_has(world, "\"title\":\"raised.example\",\"tlp\":\"TLP:RED\""));
    world_stop(world, B);
    world_start(world, B);
    world_run(world, MINUTE);
    for (size_t i = 0; i < 4; i++) recall(world, A, (const char *[]){ID(1), ID(3), ID(4), ID(5)}[i]);
    assert_true(case_has(world, "twice.example") && case_has(world, "suspected.example") && case_has(world, "confirmed.example"));
    assert_silent(world, B, "case show Tern --json", "raised.example");
    recall(world, C, ID(2));
    assert_false(case_has(world, "twice.example"));
    assert_says(world, B, "ledger show --json", "case copy ended");

    publish(world, A, ID(6), "whole.example", "green");
    case_fill(world, "stix");
    case_fill(world, "stix");
    assert_true(case_has(world, "Plover"));
    recall(world, A, ID(6));
    assert_false(case_has(world, "Plover"));
    world_close(world);
}

static void an_earlier_text_has_its_records_label(void **state) {
    (void)state;
    struct world *world = world_open(1, 3);
    struct asker officer;
    police_policy(world, A, "exits: {console: {own_records: yes}}\n");
    world_must(world, A, "user add olga --role officer --max-label amber --may privacy,records");
    world_must(world, A, "case open Tern --tlp green");
    world_must(world, A, "case add Tern --value raised.example");
    asker_of_user(&officer, world, A, "olga");
    assert_int_equal(asker_do(&officer, "privacy find", "{\"name\":\"raised.example\"}"), OK);
    assert_non_null(strstr(asker_said(), "Tern"));
    world_run(world, SETTLE);
    world_must(world, A, "case add Tern --value raised.example --tlp red");
    assert_int_equal(asker_do(&officer, "privacy find", "{\"name\":\"raised.example\"}"), OK);
    assert_null(strstr(asker_said(), "Tern"));
    asker_close(&officer);
    world_close(world);
}

static void unsent_rows_keep_their_label(void **state) {
    (void)state;
    struct world *world = members_founded(2, B, 4);
    world_must(world, A, "notify load net %s", world_file(world, "routes", "192.0.2.0/24,b\n"));
    world_must(world, A, "notify %s --to group:net --tlp amber --type spam --out %s/unsent.csv",
               world_file(world, "report_PAP-AMBER.csv", "seen,ip\n2026-02-02T10:00:00Z,198.51.100.4\n"), world->dir);
    world_must(world, A, "notify load net %s", world_file(world, "routes", "198.51.100.0/24,b\n"));
    world_must(world, A, "notify %s/unsent.csv --to group:net --tlp green", world->dir);
    world_run(world, SETTLE);
    assert_says(world, B, "notify list --json", "TLP:AMBER");
    assert_says(world, B, "feed --json", "PAP:AMBER");
    assert_false(world_holds(world, B, "not_sent"));
    world_close(world);
}

static unsigned mode_of(struct world *world, size_t node, const char *command) {
    char path[WORLD_DIR_BYTES + 8];
    struct stat facts;
    snprintf(path, sizeof path, "%s/out", world->dir);
    world_must(world, node, "%s --out %s", command, path);
    assert_int_equal(stat(path, &facts), 0);
    return facts.st_mode & 0777;
}

static void a_file_is_as_private_as_its_content(void **state) {
    (void)state;
    const mode_t mask = umask(022);
    struct world *world = world_open(2, 5);
    publish(world, A, ID(1), "open.example", "green");
    assert_int_equal(mode_of(world, B, "export rpz"), 0644);
    publish(world, A, ID(2), "closed.example", "amber");
    assert_int_equal(mode_of(world, B, "export rpz"), 0640);
    assert_int_equal(mode_of(world, B, "export stix --tlp-max green"), 0644);
    world_must(world, A, "publish %s --tlp green --to b --personal " GROUNDS,
               police_person(world, PERSON_ID(1), "Ida Moor", "1980-02-03", ""));
    world_run(world, SETTLE);
    assert_says(world, B, "export stix --tlp-max green", "Moor");
    assert_int_equal(mode_of(world, B, "export stix --tlp-max green"), 0640);
    umask(027);
    assert_int_equal(mode_of(world, B, "export rpz --tlp-max green"), 0640);
    umask(mask);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(a_dispute_follows_its_subject),
                                       world_test(a_copy_in_a_case_ends_with_its_last_source),
                                       world_test(an_earlier_text_has_its_records_label), world_test(unsent_rows_keep_their_label),
                                       world_test(a_file_is_as_private_as_its_content)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
