/* Cases and own records: they stay with the agency, are the same at all its nodes, and meet partners' objects. */
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/base/ownlog/say.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static bool has(struct world *world, size_t node, const char *value) {
    const int code = world_ask(world, node, "case find '%s' --json", value);
    assert_in_range(code, 0, 1);
    return code == 0;
}

static bool same_rows(struct world *world, size_t one, size_t other) {
    const struct case_rows *rows = case_rows_of(world->nodes[one].engine);
    return memcmp(rows->sums, case_rows_of(world->nodes[other].engine)->sums, sizeof rows->sums) == 0;
}

static uint64_t log_head(struct world *world, size_t node) {
    struct gossip_log_view log;
    assert_true(gossip_log_find(world->nodes[node].engine->gossip, world->nodes[node].engine->node_id, &log));
    return log.head;
}

/* Records are added, found in any spelling, exported with their conditions, and removed. No page and no log gets anything. */
static void test_kept_apart(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    world_run(world, MINUTE);
    const uint64_t head = log_head(world, A);
    assert_int_equal(world_ask(world, A, "case add K-1 --value evil.example"), 1);
    world_must(world, A, "case open 'ST 47/26'");
    world_refused(world, A, "need a purpose", "case add 'ST 47/26' --value 'Anna Beispiel 1980-03-04'");
    world_must(world, A, "case open 'ST 47/26' " GROUNDS);
    world_must(world, A, "case add 'ST 47/26' --value 'Anna Beispiel 1980-03-04' --value '+43 660 555 0123' --value evil.example");
    world_run(world, 2 * SECOND);
    assert_true(police_says(world, A, "case add 'ST 47/26' --value +436605550123 --value evil.example --json", "\"known\":2"));
    world_crash(world, A);
    world_start(world, A);
    world_run(world, 5 * SECOND);
    assert_true(has(world, A, "Beispiel Anna") && has(world, A, "evil.example") && !has(world, A, "good.example"));
    assert_true(!world_holds(world, A, "Beispiel") && !world_finds(world, A, "evil.example") &&
                !world_finds(world, B, "evil.example"));
    assert_true(police_says(world, A, "search evil.example", "ST 47/26"));
    assert_int_equal(log_head(world, A), head);
    assert_true(police_says(world, A, "case export 'ST 47/26'", "order 7"));
    assert_true(has(world, A, "0043 660 5550123"));
    world_must(world, A, "case remove 'ST 47/26' %s", police_string(world, "id"));
    assert_true(!has(world, A, "+436605550123") && police_says(world, A, "case list --json", "\"records\":2"));
    world_must(world, A, "case close 'ST 47/26'");
    world_refused(world, A, "closed", "case add 'ST 47/26' --value late.example");
    world_must(world, A, "case erase 'ST 47/26' --reason 'it is over'");
    world_must(world, A, "case open 'ST 47/26'");
    assert_false(has(world, A, "evil.example"));
    world_close(world);
}

/* A partner's object meets a record whichever came first, also in another script. Showing the case ends the matter at all nodes. */
static void test_meetings(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    const size_t second = police_sibling(world, A);
    world_must(world, A, "case open K-1 " GROUNDS);
    world_must(world, A, "case add K-1 --value evil.example");
    world_publish(world, A, "evil.example", "amber", "b");
    world_publish(world, B, "early.example", "amber", "a");
    world_must(world, B, "publish %s --tlp amber --to a --personal " GROUNDS,
               police_person(world, PERSON_ID(1), "Дмитрий Выдумкин", "1975-06-07", ""));
    world_run(world, 5 * SECOND);
    assert_null(police_offer(world, A, "case"));
    world_must(world, A, "case add K-1 --value 'Dmitri Vydumkin 1990-01-02'"); /* somebody else */
    world_run(world, 5 * SECOND);
    assert_null(police_offer(world, A, "case"));
    world_must(world, A, "case add K-1 --value 'Vydumkin, Dmitri 1975-06-07' --value early.example");
    world_run(world, 5 * SECOND);
    assert_true(police_says(world, second, "matter --kind case", "2 objects of b"));
    world_crash(world, A);
    world_start(world, A);
    world_run(world, 5 * SECOND);
    assert_true(police_says(world, A, police_offer(world, A, "case"), PERSON_ID(1)));
    world_run(world, 5 * SECOND);
    assert_true(!police_offer(world, A, "case") && !police_offer(world, second, "case"));

    world_publish(world, B, "evil.example", "amber", "a");
    world_run(world, 5 * SECOND);
    assert_true(police_says(world, A, "matter --kind case", "1 object of b") && !police_offer(world, B, "case"));
    world_must(world, A, "case close K-1");
    assert_null(police_offer(world, A, "case"));
    world_must(world, A, "case open K-1");
    assert_non_null(police_offer(world, A, "case"));
    world_must(world, B, "recall evil.example --reason wrong");
    world_must(world, B, "correct " PERSON_ID(1) " --set x_date_of_birth=1955-06-07 --reason 'a typing error'");
    world_run(world, 5 * SECOND);
    assert_true(!police_offer(world, A, "case") && police_says(world, A, "case show K-1 --json", "\"meeting_count\":1,"));
    world_close(world);
}

/* Nodes that were apart, new or restored end with the same rows, and what was removed stays removed. */
static void test_all_nodes(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    char backup[300], dir[WORLD_DIR_BYTES], copy[300];
    const char *photograph = police_photograph(world, 300000);
    world_must(world, A, "case open K-1 " GROUNDS);
    world_must(world, A, "case open K-2");
    world_must(world, A, "case add K-1 --value one.example --value two.example");
    world_must(world, A, "case add K-2 --value gone.example");
    world_must(world, A, "case add K-1 %s --file --about 'Anna Beispiel'", photograph);
    const size_t second = police_sibling(world, A);
    assert_true(same_rows(world, A, second) && has(world, second, "Anna Beispiel"));
    snprintf(copy, sizeof copy, "%s/../copy.jpg", world_dir(world, A));
    world_must(world, second, "get %s --out %s", police_string(world, "id"), copy);
    assert_true(police_same_files(photograph, copy));
    snprintf(backup, sizeof backup, "%s/../a.backup", world_dir(world, A));
    world_must(world, A, "backup %s", backup);

    world_cut(world, A, second);
    assert_true(has(world, A, "one.example"));
    world_must(world, A, "case remove K-1 %s", police_string(world, "id"));
    world_must(world, second, "case add K-2 --value lost.example");
    world_must(world, second, "case add K-1 --value three.example");
    world_sleep(world, 2 * HOUR);
    world_must(world, A, "case erase K-2 --reason 'no offence'");
    assert_true(police_says(world, A, "matter --json", "delivery-cases-"));
    world_crash(world, second);
    world_start(world, second);
    world_heal(world, A, second);
    world_run(world, 3 * MINUTE);
    assert_true(same_rows(world, A, second) && has(world, A, "three.example") && !has(world, second, "one.example"));
    assert_true(!has(world, second, "lost.example") && !police_says(world, A, "matter --json", "delivery-cases-"));

    snprintf(dir, sizeof dir, "%s/../d", world_dir(world, A));
    const size_t third = world_add(world, dir);
    world_must(world, third, "restore %s --listen tcp://192.0.2.4:7000 --advertise tcp://192.0.2.4:7000", backup);
    world_must(world, A, "trust update %s", world_file(world, "new.card", world_must(world, third, "card")));
    world_start(world, third);
    world_run(world, 5 * MINUTE);
    assert_true(same_rows(world, A, third) && !has(world, A, "one.example") && !has(world, third, "gone.example"));
    world_close(world);
}

/* A basic node gets no case, by any way, until it is upgraded. */
static void test_older_node(void **state) {
    (void)state;
    struct world *world = world_open(1, 4);
    const size_t second = police_sibling(world, A);
    world_announce(world, second, WORLD_BASIC);
    const uint64_t head = log_head(world, A);
    world_must(world, A, "case open K-1");
    world_must(world, A, "case add K-1 --value evil.example");
    world_run(world, MINUTE);
    assert_true(case_rows_of(world->nodes[second].engine)->live == 0 && log_head(world, A) == head);
    assert_true(police_says(world, A, "matter", "earlier release"));
    world_announce(world, second, WORLD_CURRENT);
    assert_true(has(world, second, "evil.example") && !police_says(world, A, "matter", "earlier release"));
    world_close(world);
}

/* A message that may go over the link only is dropped where another one would enter the log. */
static void test_never_in_the_log(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    const size_t second = police_sibling(world, A);
    world_must(world, A, "case open K-1");
    world_run(world, 10 * SECOND);
    world_cut(world, A, second);
    world_must(world, A, "case add K-1 --value evil.example"); /* before the node knows that the link is gone */
    struct engine *engine = world->nodes[A].engine;
    const struct statement statement = {.type = "comity-case-rows",
                                        .text = bytes_of_text("evil.example"),
                                        .tlp = TLP_RED,
                                        .carriage = CARRIAGE_DIRECT,
                                        .over_link = true,
                                        .only_link = true};
    assert_int_equal(statement_publish(engine, NULL, &statement), OK);
    for (int i = 0; i < 3; i++) { /* the other node's log grows, which shows that it runs */
        world_must(world, second, "alert send --kind warning --text %d --tlp amber --to b", i);
        world_run(world, 20 * MINUTE);
        world_sleep(world, 25 * HOUR);
    }
    assert_int_equal(say_queued(engine, world->nodes[second].engine->node_id), 0);
    assert_true(!world_holds(world, A, "evil.example") && !has(world, second, "evil.example"));
    world_close(world);
}

/* The citizen's answer lists own records, and an erasure and the end of the retention remove them everywhere. */
static void test_subject_and_retention(void **state) {
    (void)state;
    struct world *world = world_open(2, 6);
    const size_t second = police_sibling(world, A);
    world_must(world, A, "case open K-1 " GROUNDS);
    world_must(world, A, "case open K-2 --retain-until 2d");
    world_must(world, A, "case add K-2 --value brief.example");
    world_must(world, A, "case add K-1 --value 'Anna Beispiel 1980-03-04' --value 'Beispiel, Ana 1980-03-04' --value kept.example");
    world_must(world, A, "case add K-1 %s --file --about 'Anna Beispiel'", police_photograph(world, 200000));
    world_run(world, 5 * SECOND);
    assert_true(police_says(world, second, "ledger subject 'Anna Beispiel' --json", "\"own_record\":true,\"case\":\"K-1\""));
    assert_true(police_says(world, second, "ledger erase 'Anna Beispiel' --reason 'court order' --json", "\"records\":2"));
    world_run(world, 5 * SECOND);
    assert_true(has(world, A, "Anna Beispiel") && !strstr(world_said(world), "exact"));
    assert_false(police_says(world, A, "case export K-1", "payload_bin"));
    world_must(world, A, "ledger erase 'Anna Beispiel' --similar --reason 'court order'");
    world_sleep(world, 3 * DAY);
    world_run(world, 5 * MINUTE);
    assert_true(!has(world, second, "Anna Beispiel") && !has(world, second, "brief.example") && has(world, second, "kept.example"));
    assert_true(same_rows(world, A, second) && !police_says(world, A, "case list", "K-2"));
    world_close(world);
}

/* The console shows own records, and matters about them, only with both the policy's word and the user's right. */
static void test_console(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    world_must(world, A, "case open K-1 --tlp green");
    world_must(world, A, "case add K-1 --value evil.example");
    world_publish(world, B, "evil.example", "green", "a");
    world_must(world, A, "user add with --role operator --may records");
    world_must(world, A, "user add without --role operator");
    for (int open = 0; open <= 1; open++) {
        police_policy(world, A, open ? "exits:\n  console: {own_records: yes}\n" : "");
        for (int right = 0; right <= 1; right++) {
            struct asker user;
            asker_of_user(&user, world, A, right ? "with" : "without");
            (void)asker_do(&user, "case records", "{\"value\":\"evil.example\"}");
            assert_int_equal(strstr(asker_said(), "K-1") != NULL, open && right);
            assert_int_equal(asker_do(&user, "matter list", "{\"limit\":100}"), OK);
            assert_int_equal(strstr(asker_said(), "K-1") != NULL, open && right);
            asker_close(&user);
        }
    }
    assert_int_not_equal(
        world_ask(world, A, "policy check %s", world_file(world, "p.yaml", "version: 1\nexits:\n  live: {own_records: yes}\n")), 0);
    assert_non_null(strstr(world_blamed(world), "only the exits console, hook and taxii"));
    world_close(world);
}

/* A user's removal waits for a second person who sees the record, and who reads which it is. One of the command line does not show
   in the console. */
static void test_second_person(void **state) {
    (void)state;
    struct world *world = world_open(1, 9);
    struct asker anna, emil, low;
    char record[64], act[64];
    police_policy(world, A, "exits: {console: {own_records: yes}}\ntwo_persons: [erase]\n");
    world_must(world, A, "case open K-1 --tlp green " GROUNDS);
    world_must(world, A, "case add K-1 --value 'Anna Beispiel 1980-03-04' --role victim --tlp amber");
    assert_true(has(world, A, "Anna Beispiel"));
    snprintf(record, sizeof record, "%s", police_string(world, "id"));
    world_must(world, A, "user add anna --role analyst --may records,amend,confirm");
    world_user(world, 1002);
    world_must(world, A, "user add emil --role analyst --may records,confirm");
    world_must(world, A, "user add low --role analyst --may records,confirm --tlp-max green");
    asker_of_user(&anna, world, A, "anna");
    asker_of_user(&emil, world, A, "emil");
    asker_of_user(&low, world, A, "low");
    assert_int_equal(asker_do(&anna, "case remove", "{\"name\":\"K-1\",\"note\":\"%s\"}", record), ERR_UNCONFIRMED);
    assert_int_equal(sscanf(strstr(world_must(world, A, "matter list"), "signature-act-"), "%30s", act), 1);
    assert_int_equal(asker_do(&anna, "matter confirm", "{\"name\":\"%s\"}", act), ERR_DENIED);
    assert_int_equal(asker_do(&low, "matter act", "{\"name\":\"%s\"}", act), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&emil, "matter act", "{\"name\":\"%s\"}", act), OK);
    assert_non_null(strstr(asker_said(), "Anna Beispiel; 1980-03-04; victim"));
    assert_true(has(world, A, "Anna Beispiel"));
    assert_int_equal(asker_do(&emil, "matter confirm", "{\"name\":\"%s\"}", act), OK);
    assert_false(has(world, A, "Anna Beispiel"));

    world_must(world, A, "case add K-1 --value evil.example");
    assert_true(has(world, A, "evil.example"));
    world_refused(world, A, "second person", "case remove K-1 %s", police_string(world, "id"));
    assert_int_equal(asker_do(&anna, "matter list", "{\"limit\":100}"), OK);
    assert_null(strstr(asker_said(), "signature-act-"));
    asker_close(&anna);
    asker_close(&emil);
    asker_close(&low);
    world_close(world);
}

/* One command adds all of its values or none. A CVE number is one. */
static void test_all_values_or_none(void **state) {
    (void)state;
    struct world *world = world_open(1, 1);
    world_must(world, A, "case open K-1");
    assert_int_not_equal(world_ask(world, A, "case add K-1 --value first.example --value 12 --value last.example"), 0);
    world_refused(world, A, "need a purpose", "case add K-1 --value first.example --value 'Anna Beispiel 1980-03-04'");
    assert_true(!has(world, A, "first.example") && !has(world, A, "last.example"));
    world_must(world, A, "case add K-1 --value first.example --value cve-2031-1000 --value last.example");
    assert_true(has(world, A, "first.example") && has(world, A, "CVE-2031-1000") && has(world, A, "last.example"));
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {
        world_test(test_kept_apart), world_test(test_meetings),         world_test(test_all_nodes),
        world_test(test_older_node), world_test(test_never_in_the_log), world_test(test_subject_and_retention),
        world_test(test_console),    world_test(test_second_person),    world_test(test_all_values_or_none)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
