/* The judge of what leaves, for files and notifications (node/engine/sharing/publish/stricter.h). test_sending.c has
   objects and messages. */
#include "node/formats/file_text.h"
#include "tests/world/helpers/talking.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zlib.h>

#include <cmocka.h>

#define SETTLE (6 * SECOND)
#define SECRET "night-ferry.example.net"
#define SEEN   "2026-03-01T04:05:06Z"

static const char *packed_file(struct world *world, const char *name, const char *text) {
    const char *path = world_file(world, name, "");
    gzFile file = gzopen(path, "wb");
    assert_true(file && gzputs(file, text) > 0 && gzclose(file) == Z_OK);
    return path;
}

/* --- files --- */

static void a_marking_anywhere_in_a_file_binds(void **state) {
    static char text[9000];
    struct world *world = world_open(2, 1);
    (void)state;
    for (size_t at = 0; at < 8000;) at += (size_t)sprintf(text + at, "Nothing new.\n");
    strcat(text, "TLP:AMBER\n");
    world_refused(world, A, "TLP:AMBER stands in", "publish %s --file --tlp green --to b", world_file(world, "long.txt", text));
    world_refused(world, A, "TLP:RED stands in", "publish %s --file --tlp green --to b",
                  packed_file(world, "memo.gz", "TLP:RED\nAt dawn.\n"));
    world_must(world, A, "publish %s --file --to b", world_file(world, "long.txt", text));
    world_run(world, SETTLE);
    assert_says(world, B, "feed --type file", "TLP:AMBER");
    assert_false(world_holds(world, B, "memo.gz"));
    world_close(world);
}

static void the_text_and_name_of_a_file_are_judged(void **state) {
    struct world *world = world_open(3, 2);
    (void)state;
    world_publish(world, B, SECRET, "amber", "a");
    world_run(world, SETTLE);
    world_refused(world, A, "derived.held", "publish %s --file --tlp amber --to c", world_file(world, "a.txt", "See " SECRET "\n"));
    world_refused(world, A, "derived.held", "publish %s --file --tlp amber --to c", world_file(world, SECRET "+dump", "Empty\n"));
    world_refused(world, A, "derived.held", "publish %s --file --tlp amber --to c",
                  packed_file(world, "b.gz", "It calls night-ferry[.]example[.]net\n"));
    world_run(world, SETTLE);
    assert_false(world_holds(world, C, "payload_bin"));
    world_must(world, A, "publish %s --file --tlp amber --to c", packed_file(world, "c.gz", "It calls day-ferry.example.net\n"));
    world_run(world, SETTLE);
    assert_true(world_holds(world, C, "payload_bin"));
    assert_false(world_holds(world, A, "x_comity_words") || world_holds(world, C, "x_comity_words"));
    world_close(world);
}

static void the_marking_of_stix_binds_its_text(void **state) {
    struct textlabel label = {0};
    const struct bytes text =
        bytes_of_text("{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--7c3e9a10-44b2-4d6e-9f01-000000000001\","
                      "\"created\":\"2024-01-01T00:00:00.000Z\",\"modified\":\"2024-01-01T00:00:00.000Z\",\"valid_from\":\"2024-01-"
                      "01T00:00:00Z\","
                      "\"pattern_type\":\"stix\",\"pattern\":\"[domain-name:value = '" SECRET "']\","
                      "\"object_marking_refs\":[\"marking-definition--5e57c739-391a-4eb3-b6be-7d15ca92d5ed\"]}");
    (void)state;
    file_text_objects_label(&label, text);
    assert_int_equal(label.tlp, TLP_RED);
}

/* --- typed texts --- */

static void a_typed_marking_binds(void **state) {
    struct world *world = world_open(2, 7);
    (void)state;
    world_refused(world, A, "derived.marking", "publish --value a.example --title 'TLP:RED Heron' --tlp green --to b");
    world_refused(world, A, "derived.marking", "alert send --kind warning --text 'Heron [TLP:AMBER]' --tlp green --to b");
    world_refused(world, A, "derived.marking", "request send --to b --kind context --text 'TLP:RED: Heron' --about c.example");
    world_run(world, SETTLE);
    assert_false(world_holds(world, B, "Heron"));
    world_must(world, A, "publish --value a.example --title 'TLP:AMBER Heron' --tlp amber --to b");
    world_must(world, A, "publish --value b.example --title 'Not the TLP:RED one' --tlp green --to b");
    world_close(world);
}

static void a_value_is_known_in_a_compound_and_with_a_query(void **state) {
    struct world *world = world_open(3, 8);
    (void)state;
    world_publish(world, B, SECRET, "red", "a");
    world_publish(world, B, "https://gate.example.org/in.php", "red", "a");
    world_run(world, SETTLE);
    world_refused(world, A, "derived.held", "alert send --kind warning --text 'Der " SECRET "-Server' --tlp green --to c");
    world_refused(world, A, "derived.held", "publish --value https://gate.example.org/in.php?id=1 --tlp green --to c");
    world_close(world);
}

static void a_url_is_known_under_another_scheme(void **state) {
    struct world *world = *state = world_open(3, 10);
    world_publish(world, B, "https://gate.example.org/in.php", "amber", "a");
    world_run(world, SETTLE);
    world_refused(world, A, "derived.held", "publish --value http://gate.example.org/in.php --tlp amber --to c");
    world_refused(world, A, "derived.held", "request send --to c --kind context --text 'Is ftp://gate.example.org/in.php?a=1 up?'");
    world_must(world, A, "request send --to b --kind context --text 'Is http://gate.example.org/in.php up?'");
    world_close(world);
}

static void a_url_restricts_a_host_that_is_not_shared(void **state) {
    struct world *world = *state = world_open(3, 13);
    world_must(world, B, "publish %s --tlp amber --to a",
               world_file(world, "list",
                          "https://gate.example.org/in.php\nhttp://45.83.66.9:8080/x\nhttps://drive.google.com/file/d/1aB\n"
                          "https://told.example.org/in.php\n"));
    world_publish(world, C, "told.example.org", "green", "a");
    world_run(world, SETTLE);
    for (int run = 0; run < 2; run++) {
        world_refused(world, A, "derived.held", "publish --value gate.example.org --tlp green --to c");
        world_refused(world, A, "derived.held", "publish --value https://gate.example.org/other --tlp amber --to c");
        world_refused(world, A, "derived.held", "request send --to c --kind context --about 45.83.66.9");
        world_stop(world, A);
        world_start(world, A);
        world_run(world, SETTLE);
    }
    world_refused(world, A, "derived.held", "publish --value https://drive.google.com/file/d/1aB --tlp amber --to c");
    world_must(world, A, "publish --value https://drive.google.com/file/d/2cD --tlp green --to c");
    world_must(world, A, "publish %s --tlp green --to c", world_file(world, "free", "told.example.org\nnext.example.org\n"));
    world_must(world, A, "request send --to b --kind context --about gate.example.org");
    world_close(world);
}

/* --- a node that lacks the objects --- */

static const char *version_file(struct world *world, int month) {
    char text[600];
    snprintf(text, sizeof text,
             "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--7c3e9a10-44b2-4d6e-9f01-000000000002\","
             "\"created\":\"2026-01-01T00:00:00.000Z\",\"modified\":\"2026-0%d-01T00:00:00.000Z\",\"pattern_type\":\"stix\","
             "\"valid_from\":\"2026-01-01T00:00:00Z\",\"pattern\":\"[domain-name:value = 'ours.example.net']\"}",
             month);
    return world_file(world, "ours.json", text);
}

static void an_added_node_knows_older_restrictions(void **state) {
    struct world *world = *state = world_open(3, 11);
    world_must(world, B, "publish %s --tlp amber --to a", world_file(world, "list", SECRET "\nknown.example.net\n"));
    world_run(world, SETTLE);
    world_publish(world, B, "ended.example.net", "amber", "a");
    world_publish(world, C, "known.example.net", "green", "a");
    world_must(world, A, "publish %s --tlp red --to b", version_file(world, 1));
    world_run(world, MINUTE);
    const size_t later = police_sibling(world, A);
    world_run(world, MINUTE);
    world_must(world, B, "recall ended.example.net --reason wrong");
    world_run(world, MINUTE);
    world_stop(world, A);
    world_refused(world, later, "TLP:RED", "publish --value ours.example.net --tlp amber --to b");
    world_must(world, later, "publish %s --tlp amber --to b", version_file(world, 2)); /* its author may lower an object's label */
    world_refused(world, later, "derived.held", "publish --value " SECRET " --tlp amber --to c");
    world_refused(world, later, "derived.held", "request send --to c --kind context --text 'Who runs www." SECRET "?'");
    world_must(world, later, "request send --to b --kind context --about " SECRET);
    world_must(world, later, "publish %s --tlp green --to c", world_file(world, "free", "ended.example.net\nknown.example.net\n"));
    world_must(world, later, "publish --value " SECRET " --tlp green --to c --own-source 'our sinkhole'");
    world_close(world);
}

/* --- profiles --- */

static void a_profile_claims_only_what_its_group_may_know(void **state) {
    struct world *world = members_founded(3, C, 6);
    (void)state;
    world_must(world, B, "group create side");
    world_must(world, B, "group add side a c");
    world_run(world, SETTLE);
    world_publish(world, B, "for-all.example.net", "amber", "group:net");
    world_publish(world, B, "aside.example.net", "amber", "group:side");
    world_publish(world, B, SECRET, "amber", "a");
    world_run(world, SETTLE);
    world_refused(world, A, "derived.held", "group profile net --domains " SECRET);
    world_refused(world, A, "derived.held", "group profile net --domains aside.example.net");
    world_must(world, A, "group profile net --domains for-all.example.net");
    world_must(world, A, "group profile net --domains " SECRET " --own-source 'our register'");
    talk_has(world_blamed(world), "your own source frees " SECRET " (TLP:");
    world_refused(world, A, "--own-source", "group create ferry --purpose 'Against " SECRET "'");
    world_must(world, A, "group create ferry --purpose 'Against " SECRET "' --own-source 'our sinkhole'");
    assert_says(world, A, "ledger show --kind act", "our sinkhole");
    world_close(world);
}

/* --- notifications --- */

static struct world *routed(uint64_t seed) {
    struct world *world = members_founded(4, D, seed);
    world_must(world, A, "notify load net %s", world_file(world, "routes.csv", "198.51.100.0/24,c\n"));
    world_run(world, SETTLE);
    return world;
}

static int notify(struct world *world, const char *rows, const char *options) {
    const int code = world_ask(world, A, "notify %s --to group:net --type infected-system --json --out %s/unsent.csv %s",
                               world_file(world, "report.csv", rows), world->dir, options);
    world_run(world, SETTLE);
    return code;
}

static void a_cell_that_may_not_go_is_left_out(void **state) {
    static const char rows[] = "timestamp,ip,threat,cve\n" SEEN ",198.51.100.7," SECRET ",http://198.51.100.7/\n";
    struct world *world = routed(4);
    (void)state;
    world_must(world, B, "publish %s --tlp amber --to a", world_file(world, "list", SECRET "\n198.51.100.7\n"));
    world_run(world, SETTLE);
    assert_int_not_equal(notify(world, rows, "--tlp green --text 'They call " SECRET "'"), 0);
    assert_false(world_holds(world, C, "198.51.100"));
    assert_int_equal(notify(world, rows, "--tlp green"), 0);
    assert_non_null(strstr(world_said(world), "\"cells_left_out\":1"));
    assert_says(world, C, "notify export", "http://198.51.100.7/");
    assert_false(world_holds(world, C, "night-ferry"));
    assert_int_equal(notify(world, rows, "--tlp green"), 0);
    assert_non_null(strstr(world_said(world), "\"sent\":0,\"repeated\":1"));
    /* A constituent may have a partner's TLP:AMBER. */
    assert_int_equal(notify(world, "timestamp,ip,threat\n" SEEN ",198.51.100.8," SECRET "\n", "--text " SECRET), 0);
    assert_says(world, C, "notify export", SECRET);
    world_close(world);
}

static void our_own_constituents_get_no_restricted_cell(void **state) {
    struct world *world = members_founded(3, C, 9);
    (void)state;
    world_must(world, A, "notify load net %s", world_file(world, "routes.csv", "198.51.100.0/24,a\n"));
    world_publish(world, B, SECRET, "amber", "a");
    world_run(world, SETTLE);
    assert_int_equal(notify(world, "timestamp,ip,threat\n" SEEN ",198.51.100.7," SECRET "\n", "--tlp green"), 0);
    assert_non_null(strstr(world_said(world), "\"cells_left_out\":1"));
    world_close(world);
}

static void a_received_finding_restricts_its_values(void **state) {
    struct world *world = *state = routed(12);
    assert_int_equal(notify(world, "timestamp,ip\n" SEEN ",198.51.100.7\n", "--text 'They call " SECRET "'"), 0);
    for (int run = 0; run < 2; run++) {
        world_refused(world, C, "derived.held", "publish --value 198.51.100.7 --tlp green --to d");
        world_refused(world, C, "derived.held", "publish --value " SECRET " --tlp green --to d");
        world_stop(world, C);
        world_start(world, C);
        world_run(world, SETTLE);
    }
    world_must(world, C, "request send --to a --kind context --about 198.51.100.7");
    world_must(world, C, "publish --value " SECRET " --tlp green --to d --own-source 'our resolver'");
    world_close(world);
}

static void a_notified_host_is_not_published(void **state) {
    struct world *world = routed(5);
    (void)state;
    assert_int_equal(notify(world, "timestamp,ip\n" SEEN ",198.51.100.7\n", ""), 0);
    for (int run = 0; run < 2; run++) {
        world_refused(world, A, "has notified c", "publish %s --tlp amber --to d",
                      world_file(world, "list", "203.0.113.9\n198.51.100.7\n"));
        world_stop(world, A);
        world_start(world, A);
        world_run(world, SETTLE);
    }
    assert_true(world_finds(world, D, "203.0.113.9") && !world_finds(world, D, "198.51.100.7"));
    world_must(world, A, "request send --to c --kind context --about 198.51.100.7");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(a_marking_anywhere_in_a_file_binds),
        world_test(the_text_and_name_of_a_file_are_judged),
        world_test(the_marking_of_stix_binds_its_text),
        world_test(a_typed_marking_binds),
        world_test(a_value_is_known_in_a_compound_and_with_a_query),
        world_test(a_url_is_known_under_another_scheme),
        world_test(a_url_restricts_a_host_that_is_not_shared),
        world_test(an_added_node_knows_older_restrictions),
        world_test(a_received_finding_restricts_its_values),
        world_test(a_profile_claims_only_what_its_group_may_know),
        world_test(a_cell_that_may_not_go_is_left_out),
        world_test(our_own_constituents_get_no_restricted_cell),
        world_test(a_notified_host_is_not_published),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
