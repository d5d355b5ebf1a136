/* Acts on a report cover its parts; one search covers cases, requests and corrections; hidden police data is a matter. */
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define UUID(n)      "7c2e5b1a-43d6-4f08-9a17-00000000000" #n
#define REPORT       "report--" UUID(0)
#define OTHER_REPORT "report--" UUID(9)
#define PART(n)      "indicator--" UUID(n)
#define LINK         "relationship--" UUID(5)
#define MALWARE      "malware--" UUID(6)
#define EVENT        "x-misp-event--" UUID(7)
#define DATES        "\"spec_version\":\"2.1\",\"created\":\"2026-01-01T00:00:00Z\",\"modified\":\"2026-01-01T00:00:00Z\""
#define INDICATOR(n, value)                                                                                                        \
    "{\"type\":\"indicator\",\"id\":\"" PART(n) "\"," DATES ",\"valid_from\":\"2026-01-01T00:00:00Z\",\"pattern_type\":\"stix\","  \
                                                "\"pattern\":\"[domain-name:value = '" value "']\"}"
#define LISTING(id, refs)                                                                                                          \
    "{\"type\":\"report\",\"id\":\"" id "\"," DATES ",\"published\":\"2026-01-01T00:00:00Z\",\"name\":\"Harbour wave\","           \
    "\"object_refs\":[" refs "]}"
#define Q(text) "\"" text "\""

static void publish(struct world *world, size_t node, const char *objects, const char *how) {
    char text[4096];
    snprintf(text, sizeof text, "{\"type\":\"bundle\",\"id\":\"bundle--" UUID(0) "\",\"objects\":[%s]}", objects);
    world_must(world, node, "publish %s %s --own-source sensor", world_file(world, "bundle.json", text), how);
    world_run(world, 2 * SECOND);
}

/* A report of A for B has five objects: itself, two indicators, a relationship, and the unlisted malware at its end. */
static void report_publish(struct world *world, const char *first, const char *second, const char *rest) {
    publish(world, A,
            LISTING(REPORT, Q(PART(1)) "," Q(PART(2)) "," Q(LINK)) ","
                                                                   "{\"type\":\"relationship\",\"id\":\"" LINK "\"," DATES
                                                                   ",\"relationship_type\":\"indicates\",\"source_ref\":\"" PART(
                                                                       1) "\",\"target_ref\":\"" MALWARE
                                                                          "\"},{\"type\":\"malware\",\"id\":\"" MALWARE "\"," DATES
                                                                          ",\"name\":\"Kestrel\",\"is_family\":true}",
            rest);
    publish(world, A, INDICATOR(1, "one.example"), first);
    publish(world, A, INDICATOR(2, "two.example"), second);
}
#define GREEN "--tlp green --to b"
#define AMBER "--tlp amber --to b"

static size_t times(const char *text, const char *word) {
    size_t count = 0;
    for (; (text = strstr(text, word)); text++) count++;
    return count;
}

static void has(const char *text, const char *wanted) {
    if (!strstr(text, wanted)) fail_msg("'%s' is not in: %s", wanted, text);
}

static void user_of(struct asker *out, struct world *world, size_t node, const char *name, const char *options) {
    world_must(world, node, "user add %s %s", name, options);
    asker_of_user(out, world, node, name);
}

/* --- passing on --- */

static void test_passed_on_whole(void **state) {
    (void)state;
    struct world *world = world_open(4, 1);
    report_publish(world, GREEN, GREEN, GREEN);
    world_refused(world, B, "--whole", "share " REPORT " --to d");
    world_must(world, B, "share " REPORT " --alone --to d");
    has(world_must(world, B, "share " REPORT " --whole --to c"), "5 objects passed on; sent under TLP:GREEN at most");
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, C, "one.example") && world_finds(world, C, "two.example"));
    world_must(world, C, "get " MALWARE);
    world_must(world, D, "get " REPORT);
    assert_false(world_finds(world, D, "one.example"));
    world_must(world, A, "recall " PART(1) " --reason wrong");
    world_run(world, MINUTE);
    assert_false(world_finds(world, C, "one.example"));
    assert_true(world_finds(world, C, "two.example"));
    world_close(world);
}

/* One part is stricter than its report. It is left out aloud, and goes after one request and one answer. */
static void test_stricter_part(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    report_publish(world, GREEN, AMBER, GREEN);
    assert_int_equal(world_ask(world, B, "share " REPORT " --whole --to c"), 3);
    has(world_said(world), "4 objects passed on; 1 left out");
    has(world_said(world), "two.example");
    has(world_must(world, B, "permission ask " REPORT " --whole --to c --reason 'their clinic'"), "2 objects asked for");
    world_run(world, 2 * SECOND);
    assert_false(world_finds(world, C, "two.example"));
    has(world_must(world, B, "permission ask " REPORT " --whole --to c"), "0 objects asked for");
    assert_int_equal(times(world_must(world, A, "matter list --json"), "\"id\":\"permission-"), 1);
    has(world_must(world, A, "%s", police_offer(world, A, "permission")), "2 objects permitted");
    world_run(world, 2 * SECOND);
    assert_null(police_offer(world, A, "permission"));
    world_must(world, B, "share " REPORT " --whole --to c");
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, C, "two.example"));
    /* The author's list of readers has the agency that it has permitted, before and after a recall. */
    has(world_must(world, A, "publication show " PART(2) " --json"), "\"state\":\"passed\",\"through\":\"b\"");
    world_must(world, A, "publication recall " PART(2) " --reason over");
    world_run(world, 10 * MINUTE);
    has(world_must(world, A, "publication show " PART(2) " --json"), "\"state\":\"erased\",\"through\":\"b\"");
    world_close(world);
}

static void test_denied_and_withdrawn(void **state) {
    (void)state;
    struct world *world = world_open(4, 3);
    report_publish(world, GREEN, AMBER, AMBER);
    world_refused(world, B, "permission", "share " REPORT " --whole --to c");
    world_must(world, B, "permission ask " REPORT " --whole --to c");
    world_run(world, 2 * SECOND);
    assert_false(world_finds(world, C, "one.example")); /* no part goes without its report */
    has(world_must(world, A, "permission deny " REPORT " --whole --reason no"), "4 objects denied");
    has(world_must(world, A, "permission grant " REPORT " --whole --for b --to d"), "5 objects permitted");
    world_run(world, 2 * SECOND);
    world_refused(world, B, "permission", "share " REPORT " --whole --to c");
    has(world_must(world, A, "permission withdraw " REPORT " --whole --reason leak"), "5 objects no longer");
    world_run(world, 2 * SECOND);
    world_refused(world, B, "permission", "share " REPORT " --whole --to d");
    world_close(world);
}

static void test_group_object_in_vain(void **state) {
    (void)state;
    struct world *world = world_open(3, 4);
    world_must(world, A, "group create harbour");
    world_must(world, A, "group add harbour b");
    world_run(world, 5 * SECOND);
    const char *to = "--tlp amber --to group:harbour";
    report_publish(world, to, to, to);
    world_refused(world, B, "No permission changes that", "permission ask " REPORT " --whole --to c");
    world_refused(world, A, "of no use", "permission grant " REPORT " --whole --for b --to c");
    world_close(world);
}

static void test_misp_event(void **state) {
    (void)state;
    struct world *world = world_open(3, 5);
    const char *event = "{\"Event\":{\"uuid\":\"" UUID(
        7) "\",\"info\":\"Harbour event\",\"timestamp\":\"1767225600\",\"Attribute\":["
           "{\"uuid\":\"" UUID(
               1) "\",\"type\":\"domain\",\"value\":\"one.example\",\"to_ids\":true,\"timestamp\":\"1767225600\"},"
                  "{\"uuid\":\"" UUID(
                      2) "\",\"type\":\"domain\",\"value\":\"two.example\",\"to_ids\":true,\"timestamp\":\"1767225600\"}]}}";
    world_must(world, A, "publish %s " AMBER, world_file(world, "event.json", event));
    world_run(world, 2 * SECOND);
    world_must(world, B, "permission ask " EVENT " --whole --to c");
    world_run(world, 2 * SECOND);
    has(police_offer(world, A, "permission"), EVENT " --whole");
    world_must(world, A, "%s", police_offer(world, A, "permission"));
    world_run(world, 2 * SECOND);
    has(world_must(world, B, "share " EVENT " --whole --to c"), "2 objects passed on");
    world_must(world, B, "evidence hold " EVENT " --whole --order 'order 7'");
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, C, "one.example") && world_finds(world, C, "two.example"));
    world_must(world, A, "publication recall %s --reason over", world_id(world, A, "one.example"));
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, "one.example"));
    has(world_must(world, B, "evidence export " EVENT " --whole"), "two.example");
    has(world_must(world, B, "evidence release " EVENT " --whole --reason over"), "2 objects no longer kept");
    world_close(world);
}

/* A user below one part's label gets the same preview as if that part were absent, and no act of hers touches it. */
static void test_what_the_user_sees(void **state) {
    (void)state;
    struct asker gert, rita, otto;
    struct world *world = world_open(3, 6);
    report_publish(world, GREEN, AMBER, GREEN);
    user_of(&gert, world, B, "gert", "--role analyst --tlp-max green --may act,pass-on,hold,evidence");
    user_of(&rita, world, B, "rita", "--role reader");
    assert_int_equal(asker_do(&gert, "whole show", "{\"id\":\"" REPORT "\",\"readers\":[\"c\"]}"), OK);
    assert_int_equal(times(asker_said(), "state=goes"), 4);
    assert_null(strstr(asker_said(), "two.example"));
    assert_int_equal(asker_do(&gert, "whole hold", "{\"id\":\"" REPORT "\",\"note\":\"order 7\"}"), OK);
    has(asker_said(), "missing=1");
    assert_null(strstr(world_must(world, B, "evidence list"), PART(2)));
    assert_int_equal(asker_do(&gert, "whole export", "{\"id\":\"" REPORT "\"}"), OK);
    assert_int_equal(times(asker_said(), "withdrawn_because"), 4);
    assert_int_equal(asker_do(&gert, "whole holds", "{\"objects\":[\"" REPORT "\",\"" PART(2) "\"]}"), OK);
    has(asker_said(), "count=4,held=4");
    has(asker_said(), "order 7");
    assert_int_equal(asker_do(&rita, "whole holds", "{\"objects\":[\"" REPORT "\"]}"), OK);
    has(asker_said(), "count=5,held=4");
    assert_null(strstr(asker_said(), "order 7"));
    assert_int_equal(asker_do(&rita, "whole hold", "{\"id\":\"" REPORT "\",\"note\":\"order 7\"}"), ERR_DENIED);
    /* She has seen only these two. */
    assert_int_equal(asker_do(&gert, "whole share",
                              "{\"id\":\"" REPORT "\",\"readers\":[\"c\"],\"objects\":[\"" REPORT "\",\"" MALWARE
                              "\",\"" PART(2) "\"]}"),
                     OK);
    world_must(world, B, "permission ask " REPORT " --whole --to c");
    world_run(world, 2 * SECOND);
    world_must(world, C, "get " MALWARE);
    assert_false(world_finds(world, C, "one.example") || world_finds(world, C, "two.example"));
    user_of(&otto, world, A, "otto", "--role analyst --tlp-max green --may act");
    assert_int_equal(asker_do(&otto, "whole permissions", "{}"), OK);
    has(asker_said(), "count=1");
    assert_int_equal(asker_do(&otto, "whole grant", "{\"id\":\"" REPORT "\",\"objects\":[\"" REPORT "\",\"" PART(2) "\"]}"), OK);
    world_run(world, 2 * SECOND);
    world_refused(world, B, "permission", "share " PART(2) " --to c");
    asker_close(&gert);
    asker_close(&rita);
    asker_close(&otto);
    world_close(world);
}

/* --- holds and evidence --- */

static void test_hold_outlasts_recall(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    const size_t sibling = police_sibling(world, B);
    report_publish(world, AMBER, AMBER, AMBER);
    publish(world, A, LISTING(OTHER_REPORT, Q(PART(2))), AMBER);
    has(world_must(world, B, "evidence hold " REPORT " --whole --order 'order 7'"), "5 objects kept");
    has(world_must(world, B, "evidence hold " OTHER_REPORT " --whole --order 'order 8'"), "1 were on hold already");
    world_run(world, 10 * SECOND);
    static const char *const ids[] = {REPORT, PART(1), PART(2), LINK, MALWARE};
    for (size_t i = 0; i < countof(ids); i++) world_must(world, A, "recall %s --reason over", ids[i]);
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, "one.example"));
    const char *file = world_must(world, sibling, "evidence export " REPORT " --whole");
    assert_int_equal(times(file, "\"withdrawn_because\":\"recall"), 5);
    has(file, "Kestrel");
    assert_int_equal(world_ask(world, B, "evidence release " REPORT " --whole --reason closed"), 3);
    has(world_said(world), "another report that is on hold");
    world_run(world, MINUTE);
    assert_int_equal(world_ask(world, sibling, "evidence export " PART(1)), 1);
    has(world_must(world, B, "evidence export " OTHER_REPORT " --whole"), "two.example");
    world_close(world);
}

/* The content of a file that a report lists is covered, but not counted. */
static void test_file_in_report(void **state) {
    (void)state;
    char id[128], report[512], path[512];
    struct world *world = world_open(3, 8);
    snprintf(path, sizeof path, "%s", police_photograph(world, 300000));
    world_must(world, A, "publish %s --file " GREEN, path);
    world_must(world, A, "feed --type file --json");
    snprintf(id, sizeof id, "%s", police_string(world, "id"));
    snprintf(report, sizeof report, LISTING(REPORT, "\"%s\""), id);
    publish(world, A, report, GREEN);
    has(world_must(world, B, "share " REPORT " --whole --to c"), "2 objects passed on");
    world_run(world, 5 * SECOND);
    const char *copy = world_file(world, "copy", "");
    remove(copy);
    world_must(world, C, "get %s --out %s", id, copy);
    assert_true(police_same_files(path, copy));
    has(world_must(world, C, "evidence export " REPORT " %s.json --whole", copy), "2 versions");
    world_close(world);
}

/* --- one search --- */

#define BEN "{\"texts\":[\"nobody.example\",\"Ben Example 1985-05-05\"]}"

static void test_one_search(void **state) {
    (void)state;
    struct asker anna, rita, gert;
    struct world *world = world_open(2, 9);
    user_of(&anna, world, A, "anna", "--role analyst --may act,records");
    assert_int_equal(asker_do(&anna, "known limits", "{}"), OK);
    has(asker_said(), "cases=policy");
    asker_close(&anna);
    police_policy(world, A, "exits: {console: {own_records: yes}}\n");
    asker_of_user(&anna, world, A, "anna");
    user_of(&rita, world, A, "rita", "--role reader");
    user_of(&gert, world, A, "gert", "--role analyst --tlp-max green --may act,records");
    world_must(world, A, "case open K-12 --tlp amber " GROUNDS);
    world_must(world, A, "case add K-12 --value 'Ben Example 1985-05-05'");
    world_must(world, A, "request send --to b --kind context --about 203.0.113.45 --text 'Who rented it?' --json");
    char id[40];
    snprintf(id, sizeof id, "%s", police_string(world, "id"));
    world_run(world, 2 * SECOND);
    world_must(world, B, "request answer %s --text '%600s It was Example, Ben.'", id, "From the provider.");
    world_run(world, 5 * SECOND);
    assert_int_equal(asker_do(&anna, "known cases", BEN), OK);
    has(asker_said(), "case=K-12");
    has(asker_said(), "sought=1");
    assert_int_equal(asker_do(&anna, "known requests", BEN), OK);
    has(asker_said(), "203.0.113.45");
    has(world_must(world, A, "search 'Ben Example'"), "Who rented it?");
    assert_int_equal(asker_do(&gert, "known cases", BEN), OK);
    assert_null(strstr(asker_said(), "K-12"));
    assert_int_equal(asker_do(&gert, "known requests", BEN), OK);
    assert_null(strstr(asker_said(), "203.0.113.45"));
    assert_int_equal(asker_do(&rita, "known cases", BEN), ERR_DENIED);
    assert_int_equal(asker_do(&rita, "known requests", BEN), ERR_DENIED);
    assert_int_equal(asker_do(&rita, "known limits", "{}"), OK);
    has(asker_said(), "cases=right");
    asker_close(&anna);
    police_policy(world, A, "reason_for_looking: yes\n");
    asker_of_user(&anna, world, A, "anna");
    assert_int_equal(asker_do(&anna, "known requests", BEN), ERR_DENIED);
    asker_close(&anna);
    asker_close(&rita);
    asker_close(&gert);
    world_close(world);
}

static void test_corrected_value(void **state) {
    (void)state;
    struct asker rita;
    struct world *world = world_open(2, 10);
    user_of(&rita, world, B, "rita", "--role reader");
    publish(world, A, INDICATOR(1, "wrong.example"), AMBER);
    world_must(world, A, "correct " PART(1) " %s --reason 'a typing error'",
               world_file(world, "right.json", INDICATOR(1, "right.example")));
    world_run(world, 2 * SECOND);
    assert_int_equal(asker_do(&rita, "known corrections", "{\"texts\":[\"wrong[.]example\"]}"), OK);
    has(asker_said(), "a typing error");
    has(asker_said(), "right.example");
    assert_int_equal(asker_do(&rita, "known corrections", "{\"texts\":[\"right.example\"]}"), OK);
    assert_null(strstr(asker_said(), "a typing error"));
    asker_close(&rita);
    world_close(world);
}

/* --- hidden police data --- */

static bool warned(struct world *world, size_t node) { return police_says(world, node, "status", "own: {police: yes}"); }

static void test_police_hidden(void **state) {
    (void)state;
    struct asker anna, gert;
    struct world *world = world_open(3, 11);
    police_policy(world, A, "agencies:\n  b: {police: yes}\n  c: {police: yes}\n");
    has(world_must(world, A, "policy check"), "Warning");
    assert_false(warned(world, A) || warned(world, B));
    world_must(
        world, A,
        "request send --to b --kind subscriber --about 203.0.113.45 --text 'Who?' --purpose investigation --legal-basis 'order 7'");
    world_must(world, A, "publish %s --tlp amber --to c --police-data " GROUNDS, world_file(world, "list", "one.example\n"));
    world_run(world, 5 * SECOND);
    police_policy(world, C, "");
    assert_true(warned(world, A) && warned(world, B) && warned(world, C));
    has(world_must(world, C, "policy check"), "Warning");
    user_of(&anna, world, B, "anna", "--role operator");
    user_of(&gert, world, B, "gert", "--role operator --tlp-max green");
    assert_int_equal(asker_do(&anna, "matter list", "{\"limit\":50}"), OK);
    has(asker_said(), "problem-police");
    assert_null(strstr(asker_said(), "203.0.113.45"));
    assert_int_equal(asker_do(&gert, "matter list", "{\"limit\":50}"), OK);
    assert_null(strstr(asker_said(), "problem-police"));
    asker_close(&anna);
    asker_close(&gert);
    police_policy(world, B, "own: {police: yes}\n");
    assert_false(warned(world, B));
    assert_null(strstr(world_must(world, B, "policy check"), "Warning"));
    world_close(world);
}

int main(int count, char **arguments) {
    const struct CMUnitTest tests[] = {
        world_test(test_passed_on_whole),      world_test(test_stricter_part),  world_test(test_denied_and_withdrawn),
        world_test(test_group_object_in_vain), world_test(test_misp_event),     world_test(test_what_the_user_sees),
        world_test(test_hold_outlasts_recall), world_test(test_file_in_report), world_test(test_one_search),
        world_test(test_corrected_value),      world_test(test_police_hidden)};
    if (count > 1) cmocka_set_test_filter(arguments[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
