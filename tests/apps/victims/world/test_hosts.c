/* Hosts and their problems: their states, the matters and the wave that count them, and the index that all this comes from. */
#include "node/base/moment.h"
#include "node/apps/victims/engine/notify/constituent_hosts.h"
#include "node/apps/victims/engine/notify/host_survey.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/affected/constituent.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SETTLE (10 * SECOND)
#define CVE    "CVE-2031-40117"
#define FLAWED "--type vulnerable-system"
#define BOTS   "--type infected-system"

static char id[20];

static struct world *founded(size_t nodes, uint64_t seed) {
    struct world *world = members_founded(nodes, nodes - 1, seed);
    world_must(world, A, "notify load net %s", world_file(world, "routes.csv", "10.0.0.0/8,b\n2001:db8::/32,b\nb.example,b\n"));
    world_must(world, B, "constituent add mill --networks 10.4.0.0/24 --sector food");
    world_must(world, B, "constituent add port --networks 10.6.0.0/16 --domains quay.b.example --sector transport");
    world_run(world, SETTLE);
    return world;
}

/* Sends lines of address, port, name and malware, which were seen so long ago. */
static void seen(struct world *world, size_t node, uint64_t ago_ms, const char *lines, const char *options) {
    static char text[40000];
    char time[MOMENT_TEXT_BYTES];
    int at = sprintf(text, "timestamp,ip,port,hostname,malware\n");
    moment_text(time, world_now_ms(world) / SECOND * SECOND - ago_ms);
    for (const char *line = lines; *line; line += strcspn(line, "\n"), line += *line == '\n')
        at += sprintf(text + at, "%s,%.*s\n", time, (int)strcspn(line, "\n"), line);
    world_must(world, node, "notify %s --to group:net --json --out %s/unsent.csv %s", world_file(world, "report.csv", text),
               world->dir, options);
    if (police_string(world, "id")[0]) snprintf(id, sizeof id, "%s", police_string(world, "id"));
}

static void deliver(struct world *world, const char *lines, const char *options) {
    seen(world, A, 0, lines, options);
    world_run(world, SETTLE);
}

static const char *line_of(const char *verb, const char *rest) {
    static char line[200];
    snprintf(line, sizeof line, "%s %s %s", verb, id, rest);
    return line;
}

static size_t occurrences(const char *text, const char *part) {
    size_t count = 0;
    for (const char *at = text; (at = strstr(at, part)); at++) count++;
    return count;
}

static size_t said(struct world *world, size_t node, const char *command, const char *part) {
    (void)world_ask(world, node, "%s", command);
    return occurrences(world_said(world), part);
}

#define assert_rows(world, options, count)  assert_int_equal(said(world, B, "notify rows --json " options, "\"class\""), count)
#define assert_matters(world, node, count)  assert_int_equal(said(world, node, "matter --json", "\"kind\":\"findings\""), count)
#define assert_hosts(world, options, count) assert_int_equal(said(world, B, "notify hosts --json " options, "\"host\""), count)

static void days_pass(struct world *world, uint64_t days) {
    world_sleep(world, days * DAY);
    world_run(world, MINUTE);
}

static void test_a_host_and_its_problem_have_one_state(void **state) {
    struct world *world = *state = founded(2, 31);
    deliver(world, "10.4.0.1,443,," CVE "\n10.4.0.1,8443,," CVE "\n10.4.0.2,443,,cve-2031-40117;CVE-2030-0009", FLAWED);
    assert_hosts(world, "--state open", 4);
    assert_says(world, B, "matter", "3 of 3 are open (3 new, 0 returned)");
    world_must(world, B, "notify mark %s handled --about 10.4.0.2", id);
    deliver(world, "10.4.0.3,50001,,Grey Moth\n10.4.0.3,50002,,grey-moth", BOTS);
    assert_hosts(world, "grey-moth", 1);
    assert_matters(world, B, 1);
    assert_says(world, B, "matter", "3 of 4 are open");

    /* A row from before the mark changes nothing, and one from after it brings the host back. */
    seen(world, A, HOUR, "10.4.0.2,443,," CVE, FLAWED);
    days_pass(world, 1);
    assert_hosts(world, "--state fixed", 2);
    assert_matters(world, B, 1);
    deliver(world, "10.4.0.1,443,," CVE "\n10.4.0.2,443,," CVE, FLAWED);
    assert_hosts(world, "--state back-again", 1);
    assert_says(world, B, "matter", "1 of 1 are open (0 new, 1 returned)");

    days_pass(world, 6);
    deliver(world, "10.4.0.1,443,," CVE, FLAWED);
    days_pass(world, 2);
    assert_hosts(world, "--state open", 1);
    assert_hosts(world, "--state no-longer-seen", 3);
    assert_says(world, A, line_of("notify status", "--json"), "\"handled\":0,");
    assert_matters(world, B, 2);
    deliver(world, "10.4.0.3,50003,,grey-moth", BOTS);
    assert_matters(world, B, 3);
    assert_int_equal(world_ask(world, B, "notify hosts --constituent bakery"), 1);
    world_close(world);
}

static void test_a_busy_day_makes_one_matter_and_news_open_it_again(void **state) {
    struct world *world = *state = founded(3, 32);
    world_must(world, C, "notify load net %s", world_file(world, "routes.csv", "10.0.0.0/8,b\n"));
    seen(world, A, 0, "10.4.0.1,,,wasp", BOTS);
    seen(world, A, 0, "10.4.0.2,,,wasp", BOTS);
    seen(world, C, 0, "10.4.0.3,,,wasp", BOTS);
    world_run(world, SETTLE);
    assert_says(world, B, "matter", "and others have reported affected hosts or accounts: 3 of 3");
    assert_matters(world, B, 1);
    world_must(world, B, "matter acknowledge %.25s", strstr(world_said(world), "findings-"));
    deliver(world, "10.4.0.1,7,,wasp", BOTS);
    assert_matters(world, B, 0);
    deliver(world, "10.4.0.4,,,wasp", BOTS);
    assert_says(world, B, "matter", "4 of 4");
    world_close(world);
}

static const char *value_told(struct world *world, const char *token) {
    struct asker asker;
    asker_of_api(&asker, world, B, token);
    assert_int_equal(asker_do(&asker, "dossier values", "{\"texts\":[\"10.4.0.7\"]}"), OK);
    asker_close(&asker);
    return asker_said();
}

static void test_one_question_gives_all_that_is_known_of_a_host(void **state) {
    static const char *const parts[] = {"grey-moth", "mill", "K-17", "owner=anna"};
    static const char *const names[] = {"soc", "desk", "court", "notes"};
    static const char *const rights[] = {"findings", "constituents", "records,case-export", "tags"};
    struct world *world = *state = founded(2, 39);
    police_policy(world, B, "exits: {taxii: {own_records: yes}}\n");
    deliver(world, "10.4.0.7,,pc.quay.b.example,grey-moth\n10.4.0.8,,,wasp", BOTS);
    world_must(world, B, "case open K-17 --tlp amber");
    world_must(world, B, "case add K-17 --value 10.4.0.7");
    world_must(world, B, "tag 10.4.0.7 owner=anna --tlp amber");
    for (int show = 0; show < 2; show++) {
        assert_int_equal(world_ask(world, B, "%s 10.4.0.7", show ? "show" : "search"), !show); /* no script takes it for hostile */
        for (size_t i = 0; i < 4; i++) assert_non_null(strstr(world_said(world), parts[i]));
        assert_null(strstr(world_said(world), "wasp"));
    }
    assert_int_equal(said(world, B, "search 10.4.0.7 --json", "{"), 0);
    assert_int_equal(said(world, B, "search pc.quay.b.example", "grey-moth"), 1);
    assert_int_equal(said(world, A, "search 10.4.0.7", "grey-moth"), 1);
    assert_int_equal(world_ask(world, B, "show 10.9.9.9"), 1);
    for (size_t i = 0; i < 4; i++) {
        world_must(world, B, "token add %s --may query,%s --tlp-max amber", names[i], rights[i]);
        const char *told = value_told(world, names[i]);
        for (size_t k = 0; k < 4; k++) assert_int_equal(strstr(told, parts[k]) != NULL, k == i);
    }
    world_must(world, B, "token add low --may query,findings,records,case-export,tags --tlp-max green");
    const char *told = value_told(world, "low");
    for (size_t i = 0; i < 4; i++) assert_null(strstr(told, parts[i]));
    world_close(world);
}

static void test_not_ours_stops_the_sender(void **state) {
    struct world *world = *state = founded(3, 33);
    world_must(world, A, "notify load net %s", world_file(world, "routes.csv", "10.4.0.0/24,b\n10.0.0.0/8,c\n"));
    deliver(world, "10.4.0.9,25,," CVE, FLAWED " --valid-for 2d");
    deliver(world, "10.4.0.9,,,wasp\n10.4.0.8,,,wasp", BOTS " --valid-for 2d");
    world_must(world, B, "notify mark %s not-ours", id);
    world_must(world, B, "notify mark %s open --about 10.4.0.8", id);
    world_run(world, SETTLE);
    assert_says(world, B, "notify wave " CVE " --json", "\"not_ours\":1");
    assert_says(world, A, "matter", "b has answered \"not ours\"");
    assert_matters(world, A, 1);

    /* It outlasts the notification and a crash, and the wider route gets nothing. */
    days_pass(world, 3);
    world_crash(world, A);
    world_start(world, A);
    world_run(world, SETTLE);
    seen(world, A, 0, "10.4.0.9,,,hornet\n10.4.0.8,,,hornet", BOTS);
    assert_non_null(strstr(world_said(world), "\"disowned\":1"));
    world_run(world, SETTLE);
    assert_true(world_holds(world, B, "10.4.0.8"));
    assert_false(world_holds(world, B, "10.4.0.9") || world_holds(world, C, "10.4.0.9"));
    deliver(world, "10.4.0.9,,,hornet", BOTS " --again");
    assert_says(world, A, line_of("notify status", "--json"), "\"not_ours\":1,");
    days_pass(world, 88);
    seen(world, A, 0, "10.4.0.9,,,hornet", BOTS " --dry-run");
    assert_non_null(strstr(world_said(world), "\"disowned\":0"));
    world_close(world);
}

static void test_a_repeat_shows_once_while_its_original_does(void **state) {
    struct world *world = *state = founded(2, 34);
    char first[sizeof id];
    deliver(world, "10.4.0.1,,,wasp\n10.4.0.2,,,wasp", BOTS);
    strcpy(first, id);
    seen(world, A, SETTLE, "10.4.0.1,,,wasp\n10.4.0.2,,,wasp\n10.4.0.3,,,wasp", BOTS " --again");
    world_run(world, SETTLE);
    assert_rows(world, "", 3);
    assert_rows(world, "--about 10.4.0.0/28", 3);
    assert_says(world, A, line_of("notify status", "--json"), "\"sent\":3,\"received\":3,");
    world_must(world, A, "publication recall %s --reason 'sent twice'", first);
    world_run(world, MINUTE);
    assert_rows(world, "", 3);
    world_close(world);
}

static const char *many(void) {
    static char text[20000];
    int at = 0;
    for (unsigned i = 0; i < 450; i++) at += sprintf(text + at, "10.%u.0.%u,,pc%u.lan.b.example,wasp\n", 4 + i % 3, i / 3, i);
    return text;
}

static void questions_check(struct world *world) {
    assert_rows(world, "--about 10.4.0.0/24", 151);
    assert_rows(world, "--about 10.4.0.128/25", 23);
    assert_rows(world, "--about 10.5.0.7", 1);
    assert_rows(world, "--about 10.6.0.0/16", 150);
    assert_rows(world, "--about 10.4.0.0/14", 451);
    assert_rows(world, "--about 2001:db8:7:100::/56", 1);
    assert_rows(world, "--about 2001:db8::/40", 2);
    assert_rows(world, "--about 2001:db8:7::5", 1);
    assert_rows(world, "--about quay.b.example", 1);
    assert_rows(world, "--about pc7.lan.b.example", 1);
    assert_rows(world, "--about b.example", 451);
    assert_hosts(world, "--constituent port", 151);
}

static bool has_rows(struct world *world, struct row_range range) {
    bool found;
    assert_int_equal(rows_any(world->nodes[B].engine->store, range, &found), OK);
    return found;
}

static bool row_drop(void *batch, const struct stored_row *row) {
    rows_drop(batch, row->key);
    return true;
}

static const struct row_kind *const INDEX[] = {ROW_INDEXED, ROW_INDEXED_TERMS, ROW_FINDINGS_BY, ROW_FINDINGS_OF, ROW_FINDINGS_NAME};

/* Leaves the store as a release without the index had it. */
static void index_take_away(struct world *world) {
    struct store *store = world->nodes[B].engine->store;
    struct store_batch *batch = store_batch_new(store);
    for (size_t i = 0; i < countof(INDEX); i++) assert_int_equal(rows_each(store, ROW_RANGE_AS(INDEX[i]), row_drop, batch), OK);
    rows_drop(batch, ROW_KEY(ROW_FINDINGS_UNNAMED));
    store_commit(store, batch, 0);
    store_wait(store);
}

static uint64_t charged(struct world *world) {
    return store_usage(world->nodes[B].engine->store, world->nodes[A].engine->node_id).object_bytes;
}

static void test_the_index_answers_and_is_made_for_an_old_store(void **state) {
    struct world *world = *state = founded(3, 35);
    const uint64_t before = charged(world);
    deliver(world, many(), BOTS);
    deliver(world, "10.4.0.192/26,,,wasp\n2001:db8:7::5,,,wasp\n2001:db8:7:1aa::5,,,wasp\n,,a.crane.quay.b.example,wasp", BOTS);
    assert_true(charged(world) > before + 450 * 200);
    questions_check(world);
    index_take_away(world);
    world_stop(world, B);
    world_start(world, B);
    questions_check(world);
    world_run(world, SETTLE);
    world_refused(world, B, "TLP:AMBER", "publish %s --tlp green --to c", world_file(world, "values.txt", "pc9.lan.b.example\n"));

    world_must(world, B, "constituent add crane --networks 10.6.0.0/28 --sector works");
    assert_hosts(world, "--constituent port", 135);
    assert_says(world, B, "notify wave --per sector --csv", "\r\nworks,16,16,0,0,0,0,16,0,1,1,0,0\r\n(no constituent),152,");
    world_must(world, B, "constituent add hoist --networks 10.6.0.0/30 --sector Works");
    assert_hosts(world, "--constituent hoist", 4);
    assert_says(world, B, "notify wave --per sector --csv", "orks,16,16,0,0,0,0,16,0,2,2,0,0\r\n(no constituent),152,");
    days_pass(world, 31);
    world_run(world, 5 * MINUTE);
    for (size_t i = 0; i < countof(INDEX); i++) assert_false(has_rows(world, ROW_RANGE_AS(INDEX[i])));
    world_close(world);
}

/* With room for 40 hosts at a time, each still comes once. */
static void test_a_survey_keeps_to_its_memory(void **state) {
    struct world *world = *state = founded(2, 36);
    struct engine *engine = world->nodes[B].engine;
    struct host_survey survey = {.pairs_max = 40};
    struct finding_sight sight;
    size_t count = 0;
    deliver(world, many(), BOTS);
    finding_sight_public(&sight, engine);
    (void)host_survey_of_problem(&survey, engine, bytes_of_text("wasp"));
    do {
        while (!survey.passed) assert_int_equal(host_survey_turn(&survey, &sight), OK);
        assert_in_range(survey.count, 0, 40);
        count += survey.count;
    } while (host_survey_again(&survey));
    assert_int_equal(count, 450);
    host_survey_free(&survey);
    assert_in_range(said(world, B, "notify hosts", "wasp"), 200, 201);
    world_close(world);
}

static void test_a_wave_counts_what_its_reader_may_see(void **state) {
    struct world *world = *state = founded(2, 37);
    struct asker user;
    world_must(world, B, "user add gil --role analyst --max-label green");
    seen(world, A, 2 * DAY, "10.4.0.1,443,," CVE "\n10.4.0.1,444,," CVE "\n10.6.0.1,443,," CVE "\n10.9.0.1,443,," CVE, FLAWED);
    world_run(world, SETTLE);
    world_must(world, B, "notify mark %s handled --about 10.6.0.1", id);
    seen(world, A, MINUTE, "10.6.0.1,443,," CVE "\n10.9.0.2,443,,CVE-2031-40118", FLAWED " --tlp green");
    world_run(world, SETTLE);
    assert_says(world, B, "notify wave cve-2031-40117 --json", "\"hosts\":3,\"open\":2,\"back_again\":0,\"fixed\":1,");
    assert_says(world, B, "notify wave " CVE " --per problem --csv", "\r\n" CVE ",vulnerable-system,443,3,2,0,1,0,0,0,2\r\n");
    assert_says(world, B, "notify wave " CVE " --per sector", "(no constituent)");
    assert_int_equal(said(world, B, "notify wave " CVE " --csv", ",\r\n"), 1); /* yesterday is a gap */
    assert_non_null(strstr(world_said(world), ",3\r\n"));
    assert_says(world, B, "notify wave vulnerable --json", "\"hosts\":4,");
    assert_int_equal(world_ask(world, B, "notify wave CVE-2031-4011"), 1);
    assert_int_equal(world_ask(world, B, "notify wave '!'"), 1);
    assert_int_equal(world_ask(world, B, "notify wave --per week"), 2);
    world_must(
        world, B, "publish %s --tlp green --to a",
        world_file(world, "flaw.json",
                   "{\"type\":\"vulnerability\",\"spec_version\":\"2.1\",\"name\":\"" CVE
                   "\",\"created\":\"2026-01-02T03:04:05.000Z\","
                   "\"modified\":\"2026-01-02T03:04:05.000Z\",\"id\":\"vulnerability--6f1d2c7e-52aa-4b0e-9d41-7c3e8a90b1f2\"}"));
    world_run(world, SETTLE);
    assert_says(world, B, "show " CVE, "transport");

    /* The mark stands at a row that this user may not see. */
    asker_of_user(&user, world, B, "gil");
    assert_int_equal(asker_do(&user, "notify wave", "{\"problem\":\"" CVE "\"}"), OK);
    assert_non_null(strstr(asker_said(), ",hosts=1,open=1,"));
    assert_null(strstr(asker_said(), "organisations"));
    assert_null(strstr(asker_said(), "transport")); /* nor may the user see the table */
    assert_int_equal(asker_do(&user, "notify hosts", "{\"constituent\":\"port\"}"), ERR_DENIED);
    assert_int_equal(asker_do(&user, "notify hosts", "{}"), OK);
    assert_int_equal(occurrences(asker_said(), "state=open"), 2);
    assert_null(strstr(asker_said(), "=port,"));
    asker_close(&user);
    world_must(world, B, "trust suspend a");
    assert_int_equal(world_ask(world, B, "notify wave"), 1);
    world_close(world);
}

static bool host_keep(void *chosen, const struct constituent_host *host) {
    assert_true(bytes_equal_text(host->text, "10.4.0.1") && host->name.size == 0);
    *(struct host_problem *)chosen = (struct host_problem){host->host, host->problem};
    return true;
}

static void test_a_constituent_has_and_marks_only_its_plain_rows(void **state) {
    struct world *world = *state = founded(2, 38);
    struct engine *engine = world->nodes[B].engine;
    const uint64_t mill = constituent_id(bytes_of_text("mill")), port = constituent_id(bytes_of_text("port"));
    struct host_problem chosen;
    struct constituent_sum sum;
    size_t count;
    deliver(world, "10.4.0.2,,,wasp", BOTS " --personal --purpose network-defence --legal-basis NIS2 --exception urgent");
    world_must(world, B, "notify %s --to self --tlp amber+strict " BOTS,
               world_file(world, "own.csv", "timestamp,ip,malware\n2026-03-01T04:05:06Z,10.4.0.3,wasp\n"));
    deliver(world, "10.4.0.1,1,,wasp\n10.4.0.1,2,,wasp\n10.6.0.1,,,wasp", BOTS);
    assert_hosts(world, "--constituent mill", 3);
    assert_int_equal(constituent_hosts_each(engine, mill, 10, host_keep, &chosen, &count), OK);
    assert_int_equal(count, 1);
    assert_int_equal(constituent_hosts_mark(engine, port, &chosen, 1, FINDING_HANDLED, &count), OK);
    assert_int_equal(count, 0);
    assert_int_equal(constituent_hosts_mark(engine, mill, &chosen, 1, FINDING_HANDLED, &count), OK);
    assert_int_equal(constituent_hosts_sum(engine, mill, NULL, NULL, &sum), OK);
    assert_true(count == 1 && sum.counts[HOST_FIXED] == 1 && sum.counts[HOST_OPEN] == 0 && sum.news_ms == 0);
    world_run(world, SETTLE);
    assert_says(world, A, line_of("notify status", "--json"), "\"handled\":2,");
    world_close(world);
}

static void test_an_erasure_takes_only_its_host(void **state) {
    struct world *world = *state = founded(3, 39);
    deliver(world, many(), BOTS " --text 'Ask the desk'");
    world_must(world, B, "notify mark %s handled --about 10.4.0.9", id);
    world_must(world, B, "notify mark %s not-ours --about 10.5.0.9", id);
    world_run(world, SETTLE);
    world_stop(world, B);
    world_must(world, A, "ledger erase pc3.lan.b.example --reason 'its owner asked'");
    world_run(world, SETTLE);
    world_must(world, A, "ledger erase 10.6.0.1 --reason 'its owner asked'");
    world_run(world, SETTLE);
    world_start(world, B);
    world_run(world, 3 * MINUTE);
    assert_rows(world, "", 448);
    for (size_t node = A; node <= B; node++)
        assert_false(world_holds(world, node, "pc3.") || world_holds(world, node, "\"10.6.0.1\""));
    assert_false(world_holds(world, C, "pc4."));
    assert_says(world, B, "notify rows --state handled", "10.4.0.9 ");
    assert_says(world, B, "matter", "446 of 448");
    assert_says(world, A, line_of("notify status", "--json"), "\"sent\":448,\"received\":448,\"handled\":1,\"not_ours\":1,");

    /* What was recalled does not come back as a rest. */
    world_must(world, A, "publication recall %s --reason 'a faulty sensor'", id);
    (void)world_ask(world, A, "ledger erase pc5.lan.b.example --reason 'its owner asked'");
    world_run(world, MINUTE);
    assert_rows(world, "", 0);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_a_host_and_its_problem_have_one_state),
        world_test(test_a_busy_day_makes_one_matter_and_news_open_it_again),
        world_test(test_not_ours_stops_the_sender),
        world_test(test_one_question_gives_all_that_is_known_of_a_host),
        world_test(test_a_repeat_shows_once_while_its_original_does),
        world_test(test_the_index_answers_and_is_made_for_an_old_store),
        world_test(test_a_survey_keeps_to_its_memory),
        world_test(test_a_wave_counts_what_its_reader_may_see),
        world_test(test_a_constituent_has_and_marks_only_its_plain_rows),
        world_test(test_an_erasure_takes_only_its_host),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
