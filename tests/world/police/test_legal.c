/* Legal requirements for police data, from an officer's view: the policy applies to requests for information as it does to
   objects. */
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

/* The value of the first "key" in the JSON that a command printed. */
static const char *value_of(const char *json, const char *key) {
    static char value[128];
    char quoted[40];
    snprintf(quoted, sizeof quoted, "\"%s\":", key);
    const char *at = strstr(json, quoted);
    assert_non_null(at);
    assert_int_equal(sscanf(at + strlen(quoted), " \"%127[^\"]\"", value), 1);
    return value;
}

/* Restarts the node with this policy. */
static void policy(struct world *world, size_t node, const char *text) {
    char path[512];
    snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, node));
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0 && fclose(file) == 0);
    world_stop(world, node);
    world_start(world, node);
    world_run(world, 5 * SECOND);
}

#define POLICE "{police: yes, purposes: [investigation]}"
#define MARKS  "--purpose investigation --legal-basis order-1"

/* Creates a simulation in which b is a police agency and c a network defence agency. */
static struct world *world_of_police(uint64_t seed) {
    struct world *world = world_open(3, seed);
    policy(world, A, "version: 1\nown: " POLICE "\nagencies:\n  b: " POLICE "\n  c: {purposes: [network-defence]}\n");
    policy(world, B, "version: 1\nown: " POLICE "\nagencies:\n  a: " POLICE "\n");
    return world;
}

/* A request about a suspect may go only where an object about that person may go. */
static void test_request_is_decided(void **unused) {
    (void)unused;
    struct world *world = world_of_police(21);
    world_refused(world, A, "purpose.reader", "request send --to c --kind context --text 'Jan de Vries?' --purpose investigation");
    world_refused(world, A, "police.reader",
                  "request send --to c --kind context --text 'Jan de Vries?' --police-data "
                  "--purpose network-defence --legal-basis order-1");
    world_refused(world, A, "purpose.missing", "request send --to b --kind wanted --text 'Jan de Vries'");
    world_refused(world, A, "legal-basis.missing",
                  "request send --to b --kind wanted --text 'Jan de Vries' --purpose investigation");
    world_must(world, A, "request send --to c --kind context --text 'Whose address is that?'");
    world_run(world, 2 * SECOND);
    assert_null(strstr(world_must(world, C, "request list --json"), "Vries"));
    assert_non_null(strstr(world_must(world, C, "request list --json"), "Whose address"));
    assert_false(world_holds(world, C, "Vries"));
    world_close(world);
}

/* An answer has its request's purpose and protection, and its reader sees these conditions first. */
static void test_answer_inherits(void **unused) {
    (void)unused;
    struct world *world = world_of_police(22);
    char id[64];
    snprintf(
        id, sizeof id, "%s",
        value_of(world_must(world, A, "request send --to b --kind record-check --text 'Jan de Vries' --case K7 " MARKS " --json"),
                 "id"));
    world_run(world, 2 * SECOND);
    assert_non_null(strstr(world_must(world, B, "request list --json"), "purpose investigation"));
    world_must(world, B, "request answer %.8s %s --format list --tlp amber", id, world_file(world, "answer.txt", "evil.example"));
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, A, "evil.example"));
    const char *said = world_said(world), *conditions = strstr(said, "\"conditions\"");
    assert_non_null(conditions);
    assert_true(conditions < strstr(said, "\"object\""));
    assert_non_null(strstr(said, "\"police_data\":true"));
    assert_non_null(strstr(said, "\"purposes\":[\"investigation\"]"));
    assert_non_null(strstr(said, "\"case\":\"K7\""));
    world_close(world);
}

/* A recall removes a request from both stores, and an expired request is removed automatically. */
static void test_request_goes(void **unused) {
    (void)unused;
    struct world *world = world_of_police(23);
    char id[64];
    snprintf(id, sizeof id, "%s",
             value_of(world_must(world, A, "request send --to b --kind wanted --text 'Jan de Vries' " MARKS " --json"), "id"));
    world_run(world, 2 * SECOND);
    assert_true(world_holds(world, B, "Jan de Vries"));
    world_must(world, A, "recall %s --reason 'wrong person'", id);
    world_run(world, MINUTE);
    for (size_t node = A; node <= B; node++) {
        assert_null(strstr(world_must(world, node, "request list --json"), "Vries"));
        assert_false(world_holds(world, node, "Jan de Vries"));
    }
    world_must(world, A, "request send --to b --kind missing --text 'Anna Lind' " MARKS " --retain-until %s",
               world_date(world, HOUR));
    world_run(world, 2 * SECOND);
    assert_true(world_holds(world, B, "Anna Lind"));
    world_sleep(world, HOUR + MINUTE);
    assert_false(world_holds(world, B, "Anna Lind"));
    assert_null(strstr(world_must(world, B, "request list --json"), "Anna"));
    world_close(world);
}

static void agree(struct world *world, const char *more, uint64_t ms) {
    char text[512], id[9];
    snprintf(
        text, sizeof text,
        "agreement: t\nparties: [self, b]\nuntil: %s\n%sclauses:\n  - {from: any, to: any, label_max: \"TLP:AMBER\", purposes: "
        "[investigation]}\n",
        world_date(world, ms), more);
    snprintf(id, sizeof id, "%.8s",
             value_of(world_must(world, A, "agreement propose %s --json", world_file(world, "agreement.yaml", text)), "id"));
    world_run(world, 2 * SECOND);
    world_must(world, B, "agreement sign %s", id);
    world_run(world, 2 * SECOND);
}

#define PUBLISH "publish %s --format list --tlp amber --to b "

/* After an agreement ends, what it refused stays refused, what it allowed needs another legal basis, and a new agreement replaces
   it. */
static void test_agreement_is_over(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 26);
    char value[512];
    snprintf(value, sizeof value, "%s", world_file(world, "value.txt", "evil.example"));
    agree(world, "", MINUTE);
    world_refused(world, A, "agreement.purpose", PUBLISH, value);
    assert_null(strstr(world_must(world, A, "matter list"), "has ended"));
    world_run(world, 2 * MINUTE);
    world_refused(world, A, "agreement.over", PUBLISH, value);
    world_refused(world, A, "agreement.over", PUBLISH "--purpose investigation", value);
    world_refused(world, A, "agreement.purpose", PUBLISH "--legal-basis order-1", value);
    world_refused(world, A, "agreement.over", "request send --to b --kind context --text 'Whose is it?'");
    assert_non_null(strstr(world_must(world, A, "matter list"), "has ended"));
    world_must(world, A, PUBLISH "--purpose investigation --legal-basis order-1", value);
    agree(world, "", HOUR);
    assert_null(strstr(world_must(world, A, "matter list"), "has ended"));
    world_must(world, A, PUBLISH "--purpose investigation", world_file(world, "value.txt", "worse.example"));
    world_close(world);
}

/* If its parties agreed so, the policy file alone decides after an agreement ends. */
static void test_policy_follows(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 27);
    agree(world, "on_end: policy\n", MINUTE);
    world_refused(world, A, "agreement.purpose", PUBLISH, world_file(world, "value.txt", "evil.example"));
    world_run(world, 2 * MINUTE);
    world_must(world, A, PUBLISH, world_file(world, "value.txt", "evil.example"));
    world_close(world);
}

/* A citizen is found in a request under any spelling of the name, and erased. Other persons stay, as does the record of who
   searched. */
static void test_citizen(void **unused) {
    (void)unused;
    struct world *world = world_of_police(28);
    world_must(world, A, "request send --to b --kind wanted --about two@example.nl --text 'Jürgen Müller, born 1988' " MARKS);
    world_must(world, A, "request send --to b --kind wanted --text 'Anna Lind' " MARKS);
    world_run(world, 2 * SECOND);
    assert_non_null(strstr(world_must(world, B, "ledger subject two@example.nl"), "held: 1"));
    assert_non_null(strstr(world_must(world, B, "ledger subject 'Mueller, Jurgen'"), "SIMILAR NAME"));
    assert_int_equal(world_ask(world, B, "ledger subject 'Peter Unknown'"), 1);
    assert_non_null(strstr(world_said(world), "not searched"));
    world_must(world, B, "ledger erase two@example.nl --reason 'her wish'");
    world_run(world, MINUTE);
    assert_false(world_holds(world, B, "born 1988"));
    assert_null(strstr(world_must(world, B, "request list"), "born 1988"));
    assert_non_null(strstr(world_must(world, B, "request list"), "Anna Lind"));
    assert_non_null(strstr(world_must(world, B, "ledger erase 'Lindt, Anna' --reason 'her wish'"), "1 with a similar name stay"));
    assert_true(world_holds(world, B, "Anna Lind"));
    world_must(world, B, "ledger erase 'Lindt, Anna' --reason 'her wish' --similar");
    world_run(world, MINUTE);
    assert_false(world_holds(world, B, "Anna Lind"));
    assert_int_equal(world_ask(world, B, "ledger subject two@example.nl"), 1);
    assert_null(strstr(world_must(world, B, "ledger show --kind look"), "erased"));
    assert_non_null(strstr(world_must(world, B, "ledger verify"), "whole"));
    world_close(world);
}

/* A wanted person is found by a name in another spelling, in an object's text, an alert and a request; each answer says what was
   searched. */
static void test_search_names(void **unused) {
    (void)unused;
    struct world *world = world_of_police(29);
    const char *report =
        "[{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--00000000-0000-4000-8000-000000000001\","
        "\"created\":\"2026-01-01T00:00:00.000Z\",\"modified\":\"2026-01-01T00:00:00.000Z\",\"pattern_type\":\"stix\","
        "\"pattern\":\"[domain-name:value = 'shop.example']\",\"valid_from\":\"2026-01-01T00:00:00Z\","
        "\"description\":\"Rented by J\\u00fcrgen M\\u00fcller\"}]";
    world_must(world, A, "publish %s --tlp green --to b", world_file(world, "report.json", report));
    world_must(world, A, "alert send --kind wanted --tlp amber --to b --text 'Jurgen Mueller is armed' " MARKS " --retain-until %s",
               world_date(world, 60 * DAY));
    world_must(world, A, "request send --to b --kind record-check --text 'Is Juergen Muller known?' " MARKS);
    world_run(world, 2 * SECOND);
    const char *said = world_must(world, B, "search 'Müler, Jürgen'");
    assert_non_null(strstr(said, "shop.example"));
    assert_non_null(strstr(said, "is armed"));
    assert_non_null(strstr(said, "record-check"));
    assert_non_null(strstr(said, "not searched: "));
    assert_non_null(strstr(said, "2 objects and 1 request found"));
    assert_int_equal(world_ask(world, B, "search 'Juliane Müller'"), 1);
    assert_int_equal(world_ask(world, B, "search rented"), 1); /* a word in a description is neither a value nor a person */
    assert_int_equal(world_ask(world, B, "search known"), 1);  /* a word in the text of a request is not found either */
    world_must(world, B, "search rented --texts");
    world_must(world, B, "search Mueller"); /* one word is enough in an alert about a person */
    world_must(world, B, "publish %s --tlp green --to a",
               world_file(world, "malware.json",
                          "{\"type\":\"malware\",\"spec_version\":\"2.1\",\"id\":\"malware--00000000-0000-4000-8000-000000000002\","
                          "\"created\":\"2026-01-01T00:00:00.000Z\",\"modified\":\"2026-01-01T00:00:00.000Z\",\"name\":"
                          "\"Nightjar\",\"is_family\":true}"));
    world_must(world, B, "search nightjar"); /* and so is an object's whole name */
    /* Addresses are indexed, so texts are scanned only on request. */
    assert_non_null(strstr(world_must(world, B, "search shop.example"), "(--texts)"));
    assert_null(strstr(world_must(world, B, "search shop.example --texts"), "2 objects"));
    assert_non_null(strstr(world_must(world, B, "ledger show --kind look --json"), "\"shown\":2"));
    world_close(world);
}

#define TWO "two_persons: [sign, close, erase]\n"

/* If the policy requires two persons, one person alone cannot sign, close or erase. The ledger names both. */
static void test_two_persons(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 30);
    char id[64], path[512];
    const char *at;
    policy(world, A, "version: 1\n" TWO);
    world_user(world, 1001);
    world_must(world, A, "group create nightfall");
    world_refused(world, A, "two_persons: [close]", "group close nightfall");
    assert_non_null(strstr(world_must(world, A, "group show nightfall"), "nightfall"));
    at = strstr(world_must(world, A, "matter list"), "comity matter confirm ");
    assert_non_null(at);
    assert_int_equal(sscanf(at, "comity matter confirm %63s", id), 1);
    assert_non_null(strstr(world_said(world), "login 1001 asks for"));
    world_refused(world, A, "another person", "matter confirm %s", id);
    world_stop(world, A);
    world_start(world, A);
    world_user(world, 1002);
    world_must(world, A, "matter confirm %s", id);
    assert_int_equal(world_ask(world, A, "matter confirm %s", id), 1);
    assert_null(strstr(world_must(world, A, "matter list"), "nightfall"));
    const char *row = strstr(world_must(world, A, "ledger show --kind act"), "group close nightfall, asked for by login 1001");
    assert_non_null(row);
    assert_non_null(strstr(row, "login 1002"));

    world_publish(world, B, "evil.example", "green", "a");
    world_run(world, 2 * SECOND);
    world_refused(world, A, "two_persons: [erase]", "ledger erase evil.example --reason 'her wish'");
    assert_true(world_finds(world, A, "evil.example"));
    at = strstr(world_must(world, A, "matter list"), "comity matter confirm ");
    assert_non_null(strstr(world_said(world), "evil.example"));
    assert_int_equal(sscanf(at, "comity matter confirm %63s", id), 1);
    world_user(world, 1001);
    world_must(world, A, "matter confirm %s", id);
    assert_false(world_finds(world, A, "evil.example"));
    assert_null(strstr(world_must(world, A, "ledger show --kind act"), "evil.example"));

    snprintf(
        path, sizeof path, "%s",
        world_file(world, "t.yaml", "agreement: t\nparties: [self, b]\nclauses:\n  - {from: any, to: any, label_max: TLP:RED}\n"));
    world_refused(world, A, "two_persons: [sign]", "agreement propose %s", path);
    at = strstr(world_must(world, A, "matter list"), "comity matter confirm ");
    assert_int_equal(sscanf(at, "comity matter confirm %63s", id), 1);
    assert_non_null(strstr(world_must(world, A, "matter show %s", id), "up to TLP:RED"));
    world_must(world, A, "matter refuse %s", id);
    assert_null(strstr(world_must(world, A, "agreement list --json"), "\"title\""));
    world_close(world);
}

/* An erasure that a second person confirms reaches the agency's other nodes, and no single person reaches them alone. */
static void test_erasure_everywhere(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 32);
    char id[64];
    size_t sister = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, sister);
    world_run(world, MINUTE);
    policy(world, A, "version: 1\ntwo_persons: [erase]\n");
    world_publish(world, B, "evil.example", "green", "a");
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, A, "evil.example") && world_finds(world, sister, "evil.example"));
    world_user(world, 1001);
    world_refused(world, A, "two_persons: [erase]", "ledger erase evil.example --reason 'her wish'");
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, sister, "evil.example"));
    assert_int_equal(
        sscanf(strstr(world_must(world, A, "matter list"), "comity matter confirm "), "comity matter confirm %63s", id), 1);
    world_user(world, 1002);
    assert_non_null(strstr(world_must(world, A, "matter confirm %s", id), "erased as well"));
    world_run(world, MINUTE);
    assert_false(world_finds(world, A, "evil.example") || world_finds(world, sister, "evil.example"));
    world_close(world);
}

/* A person who asks who has searched for them need not guess how the searcher spelt it. */
static void test_searches_under_other_spellings(void **unused) {
    (void)unused;
    static const char *const spellings[][2] = {{"'Sergej Iwanow'", "'Sergei Ivanov'"},
                                               {"'EXAMPLE, Anna'", "'Anna Example'"},
                                               {"Jane.Doe@mail.example", "JANE.doe@mail.example"},
                                               {"'+43 660 555 01 23'", "+436605550123"}};
    struct world *world = world_open(2, 32);
    for (size_t i = 0; i < countof(spellings); i++) {
        world_ask(world, A, "search %s", spellings[i][0]);
        world_run(world, 2 * SECOND);
        world_ask(world, A, "ledger subject %s --json", spellings[i][1]);
        if (!strstr(world_said(world), "\"command\":\"search\"")) fail_msg("%s: %s", spellings[i][1], world_said(world));
    }
    world_ask(world, A, "search 'Mario Mayr'");
    world_run(world, 2 * SECOND);
    world_must(world, A, "ledger erase 'Maria Meier' --reason order");
    world_ask(world, A, "ledger subject 'Mario Mayr' --json");
    assert_non_null(strstr(world_said(world), "\"command\":\"search\""));
    world_ask(world, A, "ledger subject 'Carl Sample' --json");
    assert_null(strstr(world_said(world), "\"command\":\"search\""));
    world_close(world);
}

/* If the policy requires a reason, nobody can search without one. */
static void test_reason_for_looking(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 31);
    policy(world, A, "version: 1\nreason_for_looking: yes\n");
    world_publish(world, B, "evil.example", "green", "a");
    world_run(world, 2 * SECOND);
    world_refused(world, A, "reason_for_looking", "search evil.example");
    world_refused(world, A, "reason_for_looking", "request list");
    world_refused(world, A, "reason_for_looking", "ledger subject evil.example");
    world_must(world, A, "status");
    world_must(world, A, "search evil.example --reason 'case K-7'");
    world_must(world, A, "request list --reason 'case K-7'");
    world_must(world, A, "ledger subject evil.example --reason 'her letter of 3 May'");
    world_must(world, A, "feed --reason 'case K-8'");
    static const char *const others[] = {"today", "alert list", "subscription test --filter 'kind = domain'"};
    for (size_t i = 0; i < countof(others); i++) {
        world_refused(world, A, "reason_for_looking", "%s", others[i]);
        world_must(world, A, "%s --reason 'case K-9'", others[i]);
    }
    assert_non_null(strstr(world_must(world, A, "ledger show --kind act"), "case K-7"));
    assert_non_null(strstr(world_said(world), "her letter of 3 May"));
    world_must(world, A, "ledger erase evil.example --reason 'her second letter'");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_request_is_decided),
        world_test(test_answer_inherits),
        world_test(test_request_goes),
        world_test(test_agreement_is_over),
        world_test(test_policy_follows),
        world_test(test_citizen),
        world_test(test_search_names),
        world_test(test_two_persons),
        world_test(test_erasure_everywhere),
        world_test(test_reason_for_looking),
        world_test(test_searches_under_other_spellings),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
