/* A constituent's mail, link and answers. Agency a sends the findings, and b has the constituents. */
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/helpers/portal.h"
#include "tests/world/helpers/restoring.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SETTLE (10 * SECOND)

static void report(struct world *world, const char *address, const char *options) {
    char rows[200];
    snprintf(rows, sizeof rows, "seen,ip,port,malware,protocol\n%s,%s,50123,Quiet<b>Loader,sinkproto\n", world_date(world, 0),
             address);
    world_must(world, A, "notify %s --to group:net --type infected-system --text 'from our sinkhole' %s",
               world_file(world, "report.csv", rows), options);
    world_run(world, SETTLE);
}

static struct world *served(uint64_t seed) {
    struct world *world = members_founded(2, B, seed);
    world_must(world, A, "notify load net %s", world_file(world, "routes.csv", "10.0.0.0/8,b\n"));
    world_must(world, B, "constituent add 'Docks <&> Co' --networks 10.1.0.0/24 --contact it@docks.example,desk@docks.example");
    world_must(world, B, "constituent add school --networks 10.2.0.0/24 --contact head@school.example --language de");
    portal_turn_on(world, B);
    return world;
}

static struct portal_link link_of(struct world *world, size_t node, const char *name) {
    return portal_link_in(world_must(world, node, "constituent link '%s'", name));
}

static void test_a_mail_comes_when_there_is_news_and_weekly(void **state) {
    (void)state;
    struct world *world = served(1);
    assert_string_equal(portal_mails(world, B, NULL), "");
    report(world, "10.1.0.5", "");
    const char *mails = portal_mails(world, B, NULL);
    assert_page_has(mails, "To: it@docks.example\r\n");
    assert_page_has(mails, "To: desk@docks.example\r\n");
    static const char *const secrets[] = {"10.1.0.5", "oader", "infected", "school"};
    for (size_t i = 0; i < countof(secrets); i++) assert_page_lacks(mails, secrets[i]);
    const struct portal_link first = portal_link_in(mails);
    assert_false(world_holds(world, B, first.text));

    report(world, "10.1.0.6", "");
    world_crash(world, B);
    world_start(world, B);
    assert_string_equal(portal_mails(world, B, NULL), "");
    world_sleep(world, DAY);
    assert_page_has(portal_mails(world, B, NULL), "docks.example");
    /* The daily scan repeats a host, which is no news. */
    for (int day = 1; day <= 7; day++) {
        world_sleep(world, DAY);
        if (day % 3 == 0) report(world, "10.1.0.6", "");
        assert_int_equal(portal_mails(world, B, NULL)[0] != 0, day == 7);
    }
    assert_page_has(portal_shown(world, B, first), "10.1.0.6");
    world_sleep(world, 6 * DAY);
    assert_null(portal_shown(world, B, first));
    world_close(world);
}

static void test_a_refused_address_holds_nobody_up(void **state) {
    (void)state;
    struct world *world = served(2);
    report(world, "10.1.0.5", "");
    report(world, "10.2.0.5", "");
    const char *mails = portal_mails(world, B, "head@school");
    assert_page_has(mails, "it@docks.example");
    assert_page_has(mails, "Subject: Sicherheitshinweis\r\n");
    assert_says(world, B, "matter list", "could not mail");
    assert_says(world, B, "constituent list school", "FAILED");
    const char *again = portal_mails(world, B, "head@school");
    assert_page_has(again, "head@school");
    assert_page_lacks(again, "docks");
    world_must(world, B, "constituent edit school --contact office@school.example");
    assert_page_has(portal_mails(world, B, NULL), "To: office@school.example");
    assert_silent(world, B, "matter list", "could not mail");
    world_close(world);
}

static void test_no_mail_is_lost(void **state) {
    (void)state;
    struct world *world = served(8);
    report(world, "10.1.0.5", "");
    assert_page_has(portal_mails(world, B, portal_cut_off), "it@docks");
    world_run(world, SETTLE);
    world_crash(world, B);
    world_start(world, B);
    assert_says(world, B, "constituent list Docks --json", "\"mailed\":null");
    assert_page_has(portal_mails(world, B, "it@docks"), "desk@docks");
    const char *mails = portal_mails(world, B, NULL);
    assert_page_has(mails, "it@docks");
    assert_page_lacks(mails, "desk@docks");
    assert_string_equal(portal_mails(world, B, NULL), "");
    assert_silent(world, B, "matter list", "could not mail");
    world_close(world);
}

static void rows_send(struct world *world, const char *header, const char *cells, const char *type) {
    char rows[400];
    snprintf(rows, sizeof rows, "seen,%s\n%s,%s\n", header, world_date(world, 0), cells);
    world_must(world, A, "notify %s --to group:net --type %s", world_file(world, "report.csv", rows), type);
    world_run(world, SETTLE);
}

static void test_each_owner_has_its_own_mark(void **state) {
    (void)state;
    struct world *world = served(9);
    world_must(world, B, "constituent add clinic --domains clinic.example");
    rows_send(world, "ip,domain,cve", "10.2.0.5,www.clinic.example,CVE-2031-1000", "vulnerable-system");
    assert_says(world, B, "notify wave CVE-2031-1000 --json", "\"organisations_last_scan\":2");
    assert_says(world, B, "notify wave CVE-2031-1000 --per problem --csv", "vulnerable-system,,1,1,");
    const struct portal_link school = link_of(world, B, "school"), clinic = link_of(world, B, "clinic");
    const struct portal_key key = portal_key_of(portal_shown(world, B, school), "10.2.0.5");
    assert_int_equal(portal_answer(world, B, school, key, false), 1);
    world_crash(world, B);
    world_start(world, B);
    world_run(world, SETTLE);
    assert_page_has(portal_shown(world, B, school), ",fixed\r\n");
    assert_page_has(portal_shown(world, B, clinic), ",open\r\n");
    assert_says(world, A, "notify list --json", "\"handled\":0");
    assert_int_equal(portal_answer(world, B, clinic, key, false), 1);
    world_run(world, SETTLE);
    assert_says(world, A, "notify list --json", "\"handled\":1");

    rows_send(world, "ip,domain,cve", "10.2.0.6,mail.clinic.example,CVE-2031-1000", "vulnerable-system");
    assert_int_equal(portal_answer(world, B, school, portal_key_of(portal_shown(world, B, school), "10.2.0.6"), true), 1);
    world_must(world, B, "constituent disowned --json");
    world_must(world, B, "constituent confirm %s", police_string(world, "id"));
    world_run(world, SETTLE);
    assert_page_lacks(portal_shown(world, B, school), "10.2.0.6");
    assert_page_has(portal_shown(world, B, clinic), "10.2.0.6");
    assert_silent(world, A, "notify list --json", "\"not_ours\":1");
    world_close(world);
}

static void test_the_page_has_urls_and_known_names_only(void **state) {
    (void)state;
    struct world *world = served(10);
    rows_send(world, "ip,url", "10.2.0.5,http://10.2.0.5/kit/a&b", "phishing");
    rows_send(world, "ip,url", "10.2.0.5,http://10.2.0.5/kit/two", "phishing");
    rows_send(world, "ip,malware,url", "10.2.0.6,Win.Mirai: call 555 0100,http://sinkhole.example/gate", "infected-system");
    const char *page = portal_shown(world, B, link_of(world, B, "school"));
    assert_page_has(page, "/kit/a&#38;b</code>");
    assert_page_has(page, "/kit/two</code>");
    assert_page_has(page, ",mirai,");
    assert_page_lacks(page, "555-0100");
    assert_page_lacks(page, "sinkhole.example");
    world_close(world);
}

static void test_the_page_shows_only_what_is_the_constituents(void **state) {
    (void)state;
    struct world *world = served(3);
    report(world, "10.1.0.5", "");
    report(world, "10.2.0.5", "");
    world_must(world, B, "notify %s --to self --type scanner --tlp amber+strict",
               world_file(world, "own.csv", "seen,ip\n2026-03-01T04:05:06Z,10.1.0.7\n"));
    report(world, "10.1.0.8", "--personal --purpose network-defence --legal-basis 'NIS2 Art. 11' --exception 'urgent warning'");
    assert_says(world, B, "notify rows", "10.1.0.7");
    assert_says(world, B, "notify rows", "10.1.0.8");
    const struct portal_link docks = link_of(world, B, "Docks <&> Co"), school = link_of(world, B, "school");
    const char *page = portal_shown(world, B, docks);
    assert_page_has(page, "Docks &#60;&#38;&#62; Co");
    assert_page_has(page, ",10.1.0.5,50123,malicious-code,infected-system,");
    static const char *const hidden[] = {"10.2.0.5", "10.1.0.7", "10.1.0.8", "sinkhole", "sinkproto", "<b>", "<script"};
    for (size_t i = 0; i < countof(hidden); i++) assert_page_lacks(page, hidden[i]);

    /* One constituent's link answers nothing for another. */
    const struct portal_key key = portal_key_of(page, "10.1.0.5");
    assert_int_equal(portal_answer(world, B, school, key, false), 0);
    assert_int_equal(portal_answer(world, B, school, key, true), 0);
    assert_int_equal(portal_answer(world, B, docks, key, false), 1);
    world_run(world, SETTLE);
    assert_page_has(portal_shown(world, B, docks), ",fixed\r\n");
    assert_says(world, A, "notify list --json", "\"handled\":1");
    assert_says(world, B, "ledger show", "Docks <&> Co: 1 fixed");
    int answers = 1;
    while (answers < 1000 && portal_answer(world, B, docks, (struct portal_key){0}, false) == 0) answers++;
    assert_int_equal(answers, 120);
    world_close(world);
}

static void test_not_ours_waits_for_a_person(void **state) {
    (void)state;
    struct world *world = served(4);
    report(world, "10.2.0.5", "");
    const struct portal_link link = link_of(world, B, "school");
    const struct portal_key key = portal_key_of(portal_shown(world, B, link), "10.2.0.5");
    assert_int_equal(portal_answer(world, B, link, key, true), 1);
    assert_page_has(portal_shown(world, B, link), "Take that back");
    assert_int_equal(portal_undo(world, B, link), 1);
    assert_page_has(portal_shown(world, B, link), "10.2.0.5");
    assert_int_equal(portal_answer(world, B, link, key, true), 1);
    world_crash(world, B);
    world_start(world, B);
    world_run(world, SETTLE);
    assert_page_lacks(portal_shown(world, B, link), "10.2.0.5");
    assert_string_equal(portal_mails(world, B, NULL), "");
    assert_says(world, A, "notify list --json", "\"not_ours\":0");
    assert_says(world, B, "matter list", "not theirs");
    assert_says(world, B, "constituent disowned --json", "\"constituent\":\"school\",\"host\":\"10.2.0.5\"");
    const char *id = police_string(world, "id");
    world_must(world, B, "constituent reject %s", id);
    assert_page_has(portal_shown(world, B, link), "10.2.0.5");
    assert_int_equal(world_ask(world, B, "constituent confirm %s", id), 1);

    assert_int_equal(portal_answer(world, B, link, key, true), 1);
    world_must(world, B, "constituent confirm %s", id);
    world_run(world, SETTLE);
    assert_says(world, A, "notify list --json", "\"not_ours\":1");
    assert_page_lacks(portal_shown(world, B, link), "10.2.0.5");
    assert_silent(world, B, "matter list", "not theirs");

    /* A mended table settles an answer too. */
    report(world, "10.2.0.6", "");
    assert_int_equal(portal_answer(world, B, link, portal_key_of(portal_shown(world, B, link), "10.2.0.6"), true), 1);
    world_must(world, B, "constituent add neighbour --networks 10.2.0.6");
    world_run(world, MINUTE);
    assert_silent(world, B, "matter list", "not theirs");
    assert_page_has(portal_shown(world, B, link_of(world, B, "neighbour")), "10.2.0.6");
    world_close(world);
}

static void test_a_link_ends_for_good(void **state) {
    static const char *const endings[][2] = {
        {"constituent edit school --contact other@school.example", "constituent edit school --contact head@school.example"},
        {"constituent unlink school", "constituent edit school --sector education"},
        {"constituent remove school", "constituent add school --networks 10.2.0.0/24 --contact head@school.example"}};
    (void)state;
    struct world *world = served(5);
    for (size_t i = 0; i < countof(endings); i++) {
        const struct portal_link link = link_of(world, B, "school");
        world_must(world, B, "constituent edit school --domains school.example");
        assert_non_null(portal_shown(world, B, link));
        world_must(world, B, "%s", endings[i][0]);
        assert_null(portal_shown(world, B, link));
        world_must(world, B, "%s", endings[i][1]);
        (void)link_of(world, B, "school");
        assert_null(portal_shown(world, B, link));
        assert_int_equal(portal_answer(world, B, link, (struct portal_key){0}, false), -1);
    }
    const struct portal_link link = link_of(world, B, "school");
    const size_t heir = lost_since(world, backed_up(world), A);
    world_run(world, MINUTE);
    assert_non_null(portal_shown(world, heir, link_of(world, heir, "school")));
    assert_null(portal_shown(world, heir, link));
    world_close(world);
}

static enum err rows_ask(struct world *world, const char *token) {
    struct asker script;
    asker_of_api(&script, world, B, token);
    const enum err err = asker_do(&script, "notify rows", "{}");
    asker_close(&script);
    return err;
}

/* The serving node is down meanwhile, and hears only of the last row, which looks like the first. */
static void test_a_change_that_is_undone_revives_no_link_or_token(void **state) {
    (void)state;
    struct world *world = served(7);
    const size_t second = police_sibling(world, B);
    report(world, "10.2.0.5", "");
    world_must(world, B, "token add old --constituent School");
    assert_says(world, B, "token list", "about the constituent school");
    assert_int_equal(world_ask(world, B, "token add stray --about @0123456789abcdef"), 1);
    for (size_t removes = 0; removes < 2; removes++) {
        const struct portal_link link = link_of(world, B, "school");
        world_run(world, SETTLE);
        world_stop(world, B);
        world_must(world, second, "constituent %s", removes ? "remove school" : "edit school --contact other@school.example");
        world_must(world, second, "constituent %s school --networks 10.2.0.0/24 --contact head@school.example",
                   removes ? "add" : "edit");
        world_start(world, B);
        world_run(world, MINUTE);
        assert_null(portal_shown(world, B, link));
        assert_int_equal(rows_ask(world, "old"), removes ? ERR_DENIED : OK);
    }
    world_must(world, second, "token add new --constituent school");
    world_run(world, SETTLE);
    assert_int_equal(rows_ask(world, "new"), OK);
    assert_page_has(asker_said(), "10.2.0.5");
    world_close(world);
}

/* The thief names his own contact at the second node, and has a token made there name another at the first. */
static void test_one_node_mails_and_a_theft_ends_the_thiefs_links(void **state) {
    (void)state;
    struct world *world = served(6);
    const size_t second = police_sibling(world, B);
    struct asker script;
    char id[40];
    portal_turn_on(world, second);
    report(world, "10.1.0.5", "");
    report(world, "10.2.0.5", "");
    assert_page_has(portal_mails(world, B, NULL), "head@school");
    world_run(world, SETTLE);
    assert_string_equal(portal_mails(world, second, NULL), "");
    world_must(world, second, "constituent serve");
    assert_string_equal(portal_mails(world, second, NULL), "");
    world_run(world, SETTLE);
    world_must(world, B, "constituent serve");
    world_sleep(world, DAY);

    world_must(world, second, "constituent edit school --contact head@school.example,thief@elsewhere.example");
    world_must(world, second, "token add sync --may query,constituents");
    world_run(world, SETTLE);
    const struct portal_link direct = portal_link_in(portal_mails(world, B, NULL));
    asker_of_api(&script, world, B, "sync");
    assert_int_equal(
        asker_do(&script, "constituent add", "{\"name\":\"shell\",\"networks\":\"10.1.0.5\",\"contact\":\"x@elsewhere.example\"}"),
        OK);
    asker_close(&script);
    world_run(world, MINUTE);
    const struct portal_link indirect = portal_link_in(portal_mails(world, B, NULL));
    assert_page_has(portal_shown(world, B, direct), "10.2.0.5");
    assert_page_has(portal_shown(world, B, indirect), "10.1.0.5");

    assert_int_equal(sscanf(strstr(world_must(world, second, "status"), "node "), "node %32s", id), 1);
    world_stop(world, second);
    world_must(world, B, "node revoke %s --stolen --key %s/root.key", id, world_dir(world, B));
    world_run(world, MINUTE);
    assert_null(portal_shown(world, B, direct));
    assert_null(portal_shown(world, B, indirect));
    assert_says(world, B, "constituent list", "head@school.example");
    assert_silent(world, B, "constituent list", "elsewhere");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_a_mail_comes_when_there_is_news_and_weekly),
                                       world_test(test_a_refused_address_holds_nobody_up),
                                       world_test(test_the_page_shows_only_what_is_the_constituents),
                                       world_test(test_no_mail_is_lost),
                                       world_test(test_each_owner_has_its_own_mark),
                                       world_test(test_the_page_has_urls_and_known_names_only),
                                       world_test(test_not_ours_waits_for_a_person),
                                       world_test(test_a_link_ends_for_good),
                                       world_test(test_a_change_that_is_undone_revives_no_link_or_token),
                                       world_test(test_one_node_mails_and_a_theft_ends_the_thiefs_links)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
