/* Guards that hang on effects: two persons, the ends of agreements, a partner's standing, and what a user's writes and the ledger
   may touch. All persons are invented. */
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"
#include "tests/world/helpers/police.h"

#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/requests.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/runtime.h"

#include <setjmp.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

#define WAITS   "asks for a second person"
#define SUSPECT "publish %s --tlp amber --personal " GROUNDS

static bool has(const char *text, const char *part) { return strstr(text, part) != NULL; }

static const char *person(struct world *world, const char *id, const char *name) {
    return police_person(world, id, name, "1979-05-06", "");
}

/* --- effects --- */

static void test_confirmed_erasure_counts(void **state) {
    struct world *world = *state = world_open(2, 483);
    police_policy(world, A, "two_persons: [erase]\n");
    world_publish(world, B, "subject.example", "green", "a");
    world_run(world, 10 * SECOND);
    world_refused(world, A, WAITS, "ledger erase subject.example --reason wish");
    world_user(world, 2);
    assert_non_null(strstr(world_must(world, A, "%s --json", police_offer(world, A, "signature")), "\"others\":1"));
    world_close(world);
}

/* Whatever would destroy own records waits, and nothing else about a case does. */
static void test_destruction_waits(void **state) {
    struct world *world = *state = world_open(1, 470);
    police_policy(world, A, "two_persons: [erase]\n");
    world_must(world, A, "case open Wren " GROUNDS);
    world_must(world, A, "case add Wren %s --personal", person(world, PERSON_ID(1), "Berta Muster"));
    world_must(world, A, "case add Wren %s --personal", person(world, PERSON_ID(1), "Berta Muster"));
    world_must(world, A, "case open Wren --text 'Now longer' --retain-until 2028-06-01");
    world_refused(world, A, WAITS, "case open Wren --retain-until %s", world_date(world, MINUTE));
    assert_true(police_says(world, A, "matter list --json", "case open Wren --retain-until 20"));
    world_must(world, A, "matter refuse %s", police_offer(world, A, "signature") + strlen("matter confirm "));
    world_refused(world, A, WAITS, "case add Wren %s --personal --retain-until %s", person(world, PERSON_ID(1), "Berta Muster"),
                  world_date(world, MINUTE));
    world_must(world, A, "matter refuse %s", police_offer(world, A, "signature") + strlen("matter confirm "));
    world_refused(world, A, WAITS, "case remove Wren " PERSON_ID(1));
    world_must(world, A, "matter refuse %s", police_offer(world, A, "signature") + strlen("matter confirm "));
    world_refused(world, A, WAITS, "case add Wren %s --personal", person(world, PERSON_ID(1), "Nobody Here"));
    world_run(world, 2 * MINUTE);
    assert_true(police_says(world, A, "case show Wren", "Berta Muster"));
    world_user(world, 2);
    world_must(world, A, "%s", police_offer(world, A, "signature"));
    assert_true(police_says(world, A, "case show Wren", "Nobody Here"));
    world_close(world);
}

/* A request that does not declare it destroys nothing, and is counted, which fails any other story. */
static void test_undeclared_effect(void **state) {
    struct world *world = *state = world_open(1, 471);
    struct engine *engine = world->nodes[A].engine;
    const struct request *harmless = requests_all();
    uint8_t id[CASE_ID_BYTES];
    world_must(world, A, "case open Wren");
    case_id_of(id, engine, bytes_of_text("Wren"));
    while (strcmp(harmless->name, "case close") != 0) harmless++;
    acting_of(engine)->request = harmless;
    assert_int_equal(case_rows_erase(engine, NULL, id), ERR_DENIED);
    acting_of(engine)->request = NULL;
    assert_int_equal(undeclared_effects_of(engine)->count--, 1);
    world_must(world, A, "case show Wren");
    world_close(world);
}

/* --- ends close --- */

/* a and b agree on labels up to TLP:AMBER. Returns the agreement's id. */
static const char *agree(struct world *world, const char *more) {
    static char id[17];
    char text[300];
    (void)snprintf(text, sizeof text,
                   "agreement: Mutual\nparties: [self, b]\nclauses: [{from: any, to: any, label_max: 'TLP:AMBER'}]\n%s\n", more);
    world_must(world, A, "agreement propose %s --json", world_file(world, "mutual.yaml", text));
    (void)snprintf(id, sizeof id, "%.16s", police_string(world, "id"));
    world_run(world, 2 * SECOND);
    world_must(world, B, "agreement sign %s", id);
    world_run(world, 2 * SECOND);
    return id;
}

/* An exception holds for one command, also for what has to wait in the outbox, and the ledger has it. */
static void test_exception_after_the_end(void **state) {
    struct world *world = *state = world_open(2, 472);
    char until[64];
    police_policy(world, A, "own: {police: yes}\nagencies: {b: {police: yes}}\n");
    (void)snprintf(until, sizeof until, "until: %s", world_date(world, MINUTE));
    agree(world, until);
    world_run(world, 2 * MINUTE);
    world_refused(world, A, "--exception", SUSPECT " --to b", person(world, PERSON_ID(1), "Berta Muster"));
    world_refused(world, A, "--exception", "request send --to b --kind record-check --text 'Berta Muster' " GROUNDS);
    world_must(world, A, "request send --to b --kind record-check --text 'Berta Muster' --exception 'danger to life' " GROUNDS);
    world_cut(world, A, B);
    world_stop(world, A);
    world_start(world, A);
    world_must(world, A, SUSPECT " --to b --exception 'danger to life'", person(world, PERSON_ID(1), "Berta Muster"));
    world_refused(world, A, "--exception", SUSPECT " --to b", person(world, PERSON_ID(2), "Carl Muster"));
    assert_int_not_equal(world_ask(world, A, SUSPECT " --to b --exception ' '", person(world, PERSON_ID(2), "Carl Muster")), 0);
    world_heal(world, A, B);
    world_run(world, 2 * MINUTE);
    world_must(world, B, "get " PERSON_ID(1));
    assert_true(police_says(world, A, "ledger show", "about=danger to life act=exception"));
    assert_true(police_says(world, A, "ledger show --kind out", "rules=exception"));
    world_close(world);
}

static void test_terminate_says_what_opens(void **state) {
    struct world *world = *state = world_open(2, 473);
    const char *id = agree(world, "");
    const char *said = world_must(world, A, "agreement terminate %s --dry-run --json", id);
    assert_true(has(said, "\"ends_for\":[{\"agency\":\"b\"}]") && has(said, "\"label\":\"TLP:RED\",\"objects\":\"all\""));
    assert_false(has(said, "\"TLP:AMBER\""));
    assert_true(police_says(world, A, "agreement list", "in-force"));
    world_must(world, A, "agreement terminate %s", id);
    assert_true(has(world_blamed(world), "TLP:RED") && has(world_blamed(world), "comity trust suspend"));
    assert_true(police_says(world, A, "agreement list", "ended"));
    world_close(world);
}

/* --- a partner's standing --- */

/* Whichever write the disk refuses, a suspension that was acknowledged holds. */
static void test_suspension_on_a_failing_disk(void **state) {
    struct world *world = *state = world_open(2, 475);
    bool crashed = true;
    for (unsigned commits = 0; crashed; commits++) {
        world_crash_at(world, A, commits);
        const bool told = world_ask(world, A, "trust suspend b") == 0;
        crashed = world_crashed(world, A);
        if (crashed) world_crash(world, A);
        world_start(world, A);
        assert_true(told || crashed);
        assert_true(!told || police_says(world, A, "trust list --json", "\"standing\":\"suspended\""));
        if (crashed) world_must(world, A, "trust resume b");
        world_run(world, SECOND);
    }
    world_close(world);
}

/* A suspension at one node holds at all. The partner still gets recalls, and the rest of a group its objects. */
static void test_suspended_partner(void **state) {
    struct world *world = *state = world_open(3, 474);
    const size_t second = police_sibling(world, A);
    world_must(world, A, "group create owl");
    world_must(world, A, "group add owl b c");
    world_must(world, A, "publish %s --tlp amber --to b,c", world_file(world, "two.txt", "early.example\nstays.example\n"));
    world_run(world, 5 * SECOND);
    char asked[33];
    world_must(world, B, "request send --to a --kind context --text 'Known?' --json");
    (void)snprintf(asked, sizeof asked, "%s", police_string(world, "id"));
    world_must(world, second, "trust suspend b");
    world_run(world, 5 * SECOND);
    assert_true(police_says(world, A, "trust list --json", "\"standing\":\"suspended\""));
    world_refused(world, A, "trust resume", "publish %s --tlp clear --to b", world_file(world, "one.txt", "late.example\n"));
    world_refused(world, A, "trust resume", "request send --to b --kind context --text 'Known?'");
    world_refused(world, A, "trust resume", "request answer %s --none", asked);
    world_publish(world, A, "late.example", "amber", "group:owl");
    world_must(world, A, "recall %s --reason wrong", world_id(world, A, "early.example"));
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, C, "late.example") && world_finds(world, C, "stays.example"));
    assert_false(world_finds(world, B, "late.example") || world_finds(world, B, "early.example"));
    world_must(world, A, "trust resume b");
    world_run(world, 5 * SECOND);
    world_publish(world, second, "again.example", "amber", "b");
    world_run(world, 5 * SECOND);
    assert_true(world_finds(world, B, "again.example"));
    world_close(world);
}

/* The data are kept, and the refusal must not hide that. */
static void test_preserving_for_a_suspended_partner(void **state) {
    struct world *world = *state = world_open(2, 488);
    police_policy(world, A, "own: {police: yes}\nagencies: {b: {police: yes}}\n");
    police_policy(world, B, "own: {police: yes}\nagencies: {a: {police: yes}}\n");
    world_must(world, B, "request send --to a --kind preservation --about 198.51.100.9 --text Fraud --json " GROUNDS);
    const char *id = police_string(world, "id");
    world_run(world, 5 * SECOND);
    world_must(world, A, "trust suspend b");
    world_refused(world, A, "is set, but the requester is not told: refused for b", "request preserve %s", id);
    assert_true(police_says(world, A, "evidence list", "198.51.100.9"));
    world_close(world);
}

/* It stays one across a suspension. An object that another partner has already needs its own exception. */
static void test_third_country(void **state) {
    struct world *world = *state = world_open(3, 475);
    world_must(world, A, "trust third-country b");
    world_must(world, A, "trust suspend b");
    assert_true(has(world_must(world, A, "trust resume b"), "third country"));
    world_publish(world, A, "plain.example", "amber", "b");
    world_must(world, A, SUSPECT " --to c", person(world, PERSON_ID(1), "Berta Muster"));
    world_run(world, 5 * SECOND);
    world_refused(world, A, "reader.third-country", SUSPECT " --to b", person(world, PERSON_ID(1), "Berta Muster"));
    world_must(world, A, SUSPECT " --to b,c --exception 'Art. 38'", person(world, PERSON_ID(1), "Berta Muster"));
    world_run(world, 10 * SECOND);
    world_must(world, B, "get " PERSON_ID(1));
    agree(world, "");
    world_must(world, A, SUSPECT " --to b", person(world, PERSON_ID(2), "Carl Muster"));
    world_close(world);
}

/* Leaving out --personal does not help. A member gets such objects as before. */
static void test_third_country_and_no_mark(void **state) {
    struct world *world = *state = world_open(3, 487);
    char bundle[1500];
    world_must(world, A, "trust third-country b");
    world_refused(world, A, "third country",
                  "alert send --kind wanted --about 'Berta Muster' --text Armed --tlp amber --to b " GROUNDS);
    world_refused(world, A, "--personal",
                  "alert send --kind assets --about 'Berta Muster 1979-05-06' --text Yacht --tlp amber --to b");
    world_must(world, A, "alert send --kind modus-operandi --text 'Forged invoices' --tlp amber --to b");
    world_must(world, A, "alert send --kind wanted --about 'Berta Muster' --text Armed --tlp amber --to c " GROUNDS);
    world_must(world, A,
               "alert send --kind wanted --about 'Berta Muster' --text Armed --tlp amber --to b --personal --exception 'Art. "
               "38' " GROUNDS);
    (void)snprintf(
        bundle, sizeof bundle,
        "{\"type\":\"identity\",\"spec_version\":\"2.1\",\"id\":\"" PERSON_ID(
            2) "\",\"created\":\"2020-01-01T00:00:00Z\","
               "\"modified\":\"2020-01-01T00:00:00Z\",\"identity_class\":\"organization\",\"name\":\"Example Bank\"}\n%s\n",
        police_read(person(world, PERSON_ID(1), "Berta Muster")));
    world_refused(world, A, "--personal", "publish %s --tlp amber --to b", world_file(world, "two.jsonl", bundle));
    world_run(world, 5 * SECOND);
    world_must(world, B, "get " PERSON_ID(2));
    assert_int_equal(world_ask(world, B, "get " PERSON_ID(1)), 1);
    world_close(world);
}

/* One report has the transfers of all nodes, and names a node that is missing from it. */
static void test_transfers(void **state) {
    struct world *world = *state = world_open(3, 481);
    const size_t second = police_sibling(world, A);
    assert_int_equal(world_ask(world, A, "ledger transfers"), 1);
    world_must(world, A, "trust third-country c");
    world_publish(world, A, "plain.example", "amber", "b");
    world_must(world, A, SUSPECT " --to b", person(world, PERSON_ID(1), "Berta Muster"));
    world_run(world, 5 * SECOND);
    world_must(world, second, SUSPECT " --to b", world_file(world, "two.txt", "recalled.example\nstays.example\n"));
    world_run(world, 5 * SECOND);
    world_must(world, second, "recall %s --reason wrong",
               world_id(world, second, "recalled.example")); /* what stays is not sent anew */
    world_run(world, 5 * SECOND);
    world_must(world, second, SUSPECT " --to c --exception 'Art. 38'", person(world, PERSON_ID(3), "Dora Muster"));
    world_run(world, 5 * SECOND);
    char rows[300];
    const char *month = world_date(world, 0);
    (void)snprintf(
        rows, sizeof rows,
        "[{\"agency\":\"b\",\"exception\":false,\"legal_basis\":\"order 7\",\"month\":\"%.7s\",\"objects\":3,\"transfers\":2},"
        "{\"agency\":\"c\",\"exception\":true,\"legal_basis\":\"order 7\",\"month\":\"%.7s\",\"objects\":1,\"transfers\":1}]",
        month, month);
    assert_true(has(world_must(world, A, "ledger transfers --json"), rows));
    assert_false(has(world_must(world, A, "ledger transfers --to c --json"), "\"b\""));
    assert_int_equal(world_ask(world, A, "ledger transfers --since %s", world_date(world, HOUR)), 1);
    world_stop(world, second);
    assert_int_equal(world_ask(world, A, "ledger transfers"), 3);
    assert_true(has(world_said(world), "INCOMPLETE: node "));
    world_close(world);
}

/* Publishes the record to d as well, and recalls that publication. What stays is sealed again for its other readers. */
static void mistake_recall(struct world *world, const char *marks) {
    world_run(world, 5 * SECOND);
    world_must(world, A, "publish %s %s --to d " GROUNDS " --json", person(world, PERSON_ID(1), "Berta Muster"), marks);
    const char *id = police_string(world, "publication");
    world_run(world, 5 * SECOND);
    world_must(world, A, "publication recall %s --reason 'the wrong agency'", id);
    world_run(world, MINUTE);
    assert_int_equal(world_ask(world, D, "get " PERSON_ID(1)), 1);
}

/* Nobody has asked for a second exception, and nothing is new to the reader. */
static void test_what_stays_is_no_transfer(void **state) {
    struct world *world = *state = world_open(4, 482);
    world_must(world, A, "trust third-country b");
    world_must(world, A, SUSPECT " --to b --exception 'Art. 38'", person(world, PERSON_ID(1), "Berta Muster"));
    mistake_recall(world, "--tlp amber --personal");
    world_must(world, B, "get " PERSON_ID(1));
    assert_true(has(world_must(world, A, "ledger transfers --to b --json"), "\"objects\":1,\"transfers\":1}]"));
    world_close(world);
}

/* b has become a third country while its copy waited. */
static void test_what_stays_needs_its_exception(void **state) {
    struct world *world = *state = world_open(4, 483);
    world_stop(world, B);
    world_sleep(world, 76 * DAY);
    world_run(world, MINUTE);
    world_must(world, A, SUSPECT " --to b,c", person(world, PERSON_ID(1), "Berta Muster"));
    world_run(world, 5 * SECOND);
    world_must(world, A, "trust third-country b");
    mistake_recall(world, "--tlp amber --personal");
    world_start(world, B);
    world_run(world, 5 * MINUTE);
    world_must(world, C, "get " PERSON_ID(1));
    assert_int_equal(world_ask(world, B, "get " PERSON_ID(1)), 1);
    world_close(world);
}

/* A reader that needs an exception by now does not make the others lose the record. */
static void test_what_stays_outlasts_an_agreement(void **state) {
    struct world *world = *state = world_open(4, 484);
    char until[64];
    police_policy(world, A, "own: {police: yes}\nagencies: {b: {police: yes}, c: {police: yes}, d: {police: yes}}\n");
    for (size_t node = B; node <= D; node++) police_policy(world, node, "own: {police: yes}\n");
    (void)snprintf(until, sizeof until, "until: %s", world_date(world, MINUTE));
    agree(world, until);
    world_must(world, A, "publish %s --tlp amber --police-data --to b,c " GROUNDS, person(world, PERSON_ID(1), "Berta Muster"));
    world_run(world, 2 * MINUTE);
    mistake_recall(world, "--tlp amber --police-data");
    world_must(world, B, "get " PERSON_ID(1));
    world_must(world, C, "get " PERSON_ID(1));
    world_close(world);
}

/* No exception covers a publication to everybody. */
static void test_what_stays_for_everybody(void **state) {
    struct world *world = *state = world_open(4, 485);
    world_must(world, A, "publish %s --tlp green --personal --to-all " GROUNDS, person(world, PERSON_ID(1), "Berta Muster"));
    world_run(world, 5 * SECOND);
    world_must(world, A, "trust third-country b");
    world_must(world, A, "publish %s --tlp amber --personal --to c --earlier-readers keep --json " GROUNDS,
               person(world, PERSON_ID(1), "Berta Muster"));
    const char *id = police_string(world, "publication");
    world_run(world, 5 * SECOND);
    world_must(world, A, "publication recall %s --reason 'the wrong label'", id);
    world_run(world, MINUTE);
    world_must(world, D, "get " PERSON_ID(1));
    world_close(world);
}

/* --- what a user's writes and the ledger touch --- */

/* A person's status says that a request is open. Its text needs a reason, as in the list of requests. */
static void test_status_keeps_the_reason(void **state) {
    struct world *world = *state = world_open(2, 486);
    struct asker anna;
    world_must(world, B, SUSPECT " --to a", person(world, PERSON_ID(1), "Berta Muster"));
    world_run(world, 5 * SECOND);
    world_must(
        world, B,
        "request send --to a --kind context --about " PERSON_ID(1) " --text 'Still at the farm?' --tlp green --own-source ours");
    world_run(world, 5 * SECOND);
    world_must(world, A, "user add anna --role analyst --max-label amber");
    for (int required = 0; required < 2; required++) {
        if (required) police_policy(world, A, "reason_for_looking: yes\n");
        asker_of_user(&anna, world, A, "anna");
        assert_int_equal(asker_do(&anna, "person status", "{\"id\":\"" PERSON_ID(1) "\"}"), OK);
        assert_true(has(asker_said(), "context"));
        assert_int_equal(has(asker_said(), "at the farm"), !required);
        asker_close(&anna);
    }
    world_close(world);
}

static void test_correction_keeps_out_of_hidden_cases(void **state) {
    struct world *world = *state = world_open(2, 476);
    struct asker junior;
    const char *file = person(world, PERSON_ID(1), "Berta Muster");
    world_must(world, A, "publish %s --tlp green --to b --personal " GROUNDS, file);
    world_must(world, A, "case open Wren --tlp red " GROUNDS);
    world_must(world, A, "case add Wren %s --personal", file);
    world_must(world, A, "user add junior --role analyst --max-label green --may share");
    world_run(world, 5 * SECOND);
    asker_of_user(&junior, world, A, "junior");
    assert_int_equal(
        asker_do(&junior, "correct",
                 "{\"id\":\"" PERSON_ID(
                     1) "\",\"reason\":\"tidy\",\"text\":\"{\\\"type\\\":\\\"identity\\\",\\\"spec_version\\\":\\\"2.1\\\","
                        "\\\"id\\\":\\\"" PERSON_ID(1) "\\\",\\\"created\\\":\\\"2026-01-01T00:00:00.000Z\\\",\\\"modified\\\":"
                                                       "\\\"2026-01-01T00:00:00.000Z\\\",\\\"name\\\":\\\"Nobody Here\\\"}\"}"),
        OK);
    asker_close(&junior);
    assert_true(police_says(world, A, "case show Wren", "Berta Muster"));
    world_close(world);
}

/* Rows show a case's name by its label and the right to see own records, wherever the name stands. */
static void test_ledger_rows_have_labels(void **state) {
    struct world *world = *state = world_open(2, 477);
    struct asker plain, entitled;
    police_policy(world, A, "exits: {console: {own_records: yes}}\n");
    world_must(world, A, "case open Wren " GROUNDS);
    world_must(world, A, "case open Kestrel --tlp red " GROUNDS);
    world_must(world, A, "group create case");
    world_must(world, A, "publish %s --tlp green --to b --case Wren", world_file(world, "one.txt", "wren.example\n"));
    (void)world_ask(world, A, "search other.example --reason 'looking into Kestrel'");
    world_must(world, A, "user add plain --role officer --max-label amber");
    world_must(world, A, "user add entitled --role officer --max-label amber --may records");
    asker_of_user(&plain, world, A, "plain");
    asker_of_user(&entitled, world, A, "entitled");
    assert_int_equal(asker_do(&plain, "ledger newest", "{}"), OK);
    assert_true(has(asker_said(), "act=group create") && has(asker_said(), "labels=TLP:GREEN"));
    assert_false(has(asker_said(), "Wren") || has(asker_said(), "Kestrel"));
    assert_true(has(asker_said(), "hidden=true"));
    assert_int_equal(asker_do(&entitled, "ledger newest", "{}"), OK);
    assert_true(has(asker_said(), "about=Wren") && has(asker_said(), "cases=Wren"));
    assert_false(has(asker_said(), "Kestrel"));
    asker_close(&plain);
    asker_close(&entitled);
    world_close(world);
}

/* The reason in the last notice of a recall that any node has opened. No command shows that of an erasure. */
static char reason_sealed[RECALL_REASON_BYTES_MAX + 1];
typeof(ending_notice) __real_ending_notice, __wrap_ending_notice;
void __wrap_ending_notice(struct engine *engine, struct store_batch *batch, const struct page_head *head,
                          const struct recall_notice *notice) {
    (void)snprintf(reason_sealed, sizeof reason_sealed, "%.*s", (int)notice->reason.size, (const char *)notice->reason.data);
    __real_ending_notice(engine, batch, head, notice);
}

static void test_reason_of_an_erasure_stays_home(void **state) {
    struct world *world = *state = world_open(2, 478);
    world_must(world, A, "publish %s --tlp amber --to b", world_file(world, "two.txt", "private.example\nstays.example\n"));
    world_run(world, 5 * SECOND);
    world_must(world, A, "ledger erase private.example --reason 'letter of Berta Muster'");
    world_run(world, 10 * SECOND);
    assert_true(police_says(world, A, "ledger show --kind erase", "Berta Muster"));
    assert_string_equal(reason_sealed, "it was erased");
    world_close(world);
}

/* --- authority ends with its source --- */

static void theft_found(struct world *world, size_t stolen) {
    char id[2 * NODE_ID_BYTES + 1];
    hex_encode(id, bytes_of(world->nodes[stolen].engine->node_id, NODE_ID_BYTES));
    world_stop(world, stolen);
    world_must(world, A, "node revoke %s --stolen --key %s/root.key", id, world_dir(world, A));
    world_run(world, 10 * SECOND);
}

static void user_does(struct world *world, const char *name, const char *request, const char *json) {
    struct asker asker;
    asker_of_user(&asker, world, A, name);
    if (asker_do(&asker, request, "%s", json) != OK) fail_msg("%s: %s", request, asker_said());
    asker_close(&asker);
    world_run(world, 5 * SECOND);
}

#define TOKEN(name) "{\"name\":\"" name "\",\"label\":\"TLP:AMBER\",\"collections\":\"all\",\"read\":true}"
#define MANAGER     "--role operator --max-label amber --groups '*' --may accounts,groups"

/* The thief's user makes another at the healthy node, who makes a token; then the thief removes the first one. */
static void test_authority_ends_with_its_source(void **state) {
    struct world *world = *state = world_open(2, 479);
    const size_t stolen = police_sibling(world, A);
    world_must(world, A, "user add honest " MANAGER);
    world_must(world, stolen, "user add planted " MANAGER);
    world_run(world, 10 * SECOND);
    user_does(world, "honest", "token add", TOKEN("firewall"));
    user_does(
        world, "planted", "user add",
        "{\"name\":\"heir\",\"role\":\"operator\",\"label\":\"TLP:AMBER\",\"collections\":\"*\",\"rights\":\"accounts,groups\"}");
    world_must(world, stolen, "user remove planted");
    world_run(world, 10 * SECOND);
    user_does(world, "heir", "token add", TOKEN("backdoor"));
    user_does(world, "heir", "group create", "{\"name\":\"drain\",\"ceiling\":3,\"threshold\":1}");
    theft_found(world, stolen);
    assert_false(police_says(world, A, "user list", "heir") || police_says(world, A, "token list", "backdoor"));
    assert_true(police_says(world, A, "token list", "firewall"));
    assert_true(police_says(world, A, "matter list --json", "token backdoor: what the stolen node"));
    assert_true(has(world_said(world), "user heir had rights from the stolen node") && !has(world_said(world), "user honest had"));
    world_close(world);
}

/* Listings and standings are grants. A listing that the thief has not touched stays. */
static void test_thief_lists_and_resumes(void **state) {
    struct world *world = *state = world_open(3, 480);
    police_policy(world, A, "agencies: {b: {hit_no_hit: yes}}\n");
    police_policy(world, B, "agencies: {a: {hit_no_hit: yes}}\n");
    agree(world, "hit_no_hit: {kinds: [domain]}");
    const size_t stolen = police_sibling(world, A);
    const char *const names[] = {"listed", "filled", "untouched"};
    for (size_t i = 0; i < 3; i++) {
        world_must(world, A, "case open %s", names[i]);
        world_must(world, A, "case add %s --value %s.example", names[i], names[i]);
        if (i > 0) world_must(world, A, "hit offer %s --to b", names[i]);
    }
    world_must(world, B, "case open probe");
    world_must(world, A, "trust suspend c");
    world_run(world, 10 * SECOND);
    world_must(world, stolen, "hit offer listed --to b");
    world_must(world, stolen, "case add filled --value secret.example");
    world_must(world, stolen, "trust resume c");
    world_run(world, 10 * SECOND);
    world_must(world, B, "hit ask probe listed.example");
    theft_found(world, stolen);
    assert_int_equal(world_ask(world, B, "hit ask probe listed.example secret.example"), 1);
    world_must(world, B, "hit ask probe untouched.example");
    assert_true(police_says(world, A, "trust list --json", "\"standing\":\"suspended\""));
    const char *row = strstr(world_must(world, A, "grant list --json"), "on the case listed");
    assert_non_null(row);
    while (*row != '{') row--;
    char id[13];
    (void)snprintf(id, sizeof id, "%.12s", strstr(row, "\"id\":\"") + strlen("\"id\":\""));
    world_must(world, A, "grant confirm %s", id);
    world_run(world, 10 * SECOND);
    world_must(world, B, "hit ask probe listed.example");
    world_close(world);
}

/* --- a relay cannot tell who reads --- */

static bool entry_put(void *context, uint64_t seq, bool verified, struct bytes bytes) {
    struct entry entry;
    (void)verified;
    struct block_body block = {0};
    assert_int_equal(entry_parse(&entry, bytes), OK);
    if (entry.type == ENTRY_BLOCK) assert_int_equal(block_body_read(&block, entry.body), OK);
    buf_put_format(context, "%llu: type %u, %zu bytes, epoch %llu, payload %u\n", (unsigned long long)seq, (unsigned)entry.type,
                   entry.body.size, (unsigned long long)block.epoch_seq, (unsigned)block.seal.payload_bytes);
    return true;
}

/* a publishes to one reader while b's prekey changes, then d's, and then b gets a second node. Writes what c holds of that. */
static void relay_watches(const char *reader, struct buf *seen) {
    struct world *world = world_open(4, 482);
    world_publish(world, A, "first.example", "amber", reader);
    world_run(world, MINUTE);
    world_stop(world, D);
    world_sleep(world, DAY + HOUR);
    world_run(world, 5 * MINUTE);
    world_publish(world, A, "second.example", "amber", reader);
    world_start(world, D);
    world_run(world, 5 * MINUTE);
    world_publish(world, A, "third.example", "amber", reader);
    (void)police_sibling(world, B);
    world_publish(world, A, "fourth.example", "amber", reader);
    world_run(world, MINUTE);
    assert_true(world_finds(world, reader[0] == 'b' ? B : D, "third.example"));
    assert_int_equal(store_entries(world->nodes[C].engine->store, world->nodes[A].engine->node_id, 1, entry_put, seen), OK);
    buf_put_u8(seen, 0);
    world_close(world);
}

static void test_relay_sees_no_audience(void **state) {
    struct buf to_b = {0}, to_d = {0};
    (void)state;
    assert_true(sodium_init() >= 0); /* its first call draws random bytes, which would give the first world other keys */
    relay_watches("b", &to_b);
    relay_watches("d", &to_d);
    assert_string_equal((const char *)to_b.data, (const char *)to_d.data);
    buf_free(&to_b);
    buf_free(&to_d);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(test_destruction_waits),
                                       world_test(test_confirmed_erasure_counts),
                                       world_test(test_undeclared_effect),
                                       world_test(test_exception_after_the_end),
                                       world_test(test_terminate_says_what_opens),
                                       world_test(test_suspension_on_a_failing_disk),
                                       world_test(test_suspended_partner),
                                       world_test(test_preserving_for_a_suspended_partner),
                                       world_test(test_third_country),
                                       world_test(test_third_country_and_no_mark),
                                       world_test(test_relay_sees_no_audience),
                                       world_test(test_transfers),
                                       world_test(test_what_stays_is_no_transfer),
                                       world_test(test_what_stays_needs_its_exception),
                                       world_test(test_what_stays_outlasts_an_agreement),
                                       world_test(test_what_stays_for_everybody),
                                       world_test(test_authority_ends_with_its_source),
                                       world_test(test_thief_lists_and_resumes),
                                       world_test(test_correction_keeps_out_of_hidden_cases),
                                       world_test(test_ledger_rows_have_labels),
                                       world_test(test_status_keeps_the_reason),
                                       world_test(test_reason_of_an_erasure_stays_home)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests_name("guards", tests, NULL, NULL);
}
