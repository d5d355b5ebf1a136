/* Findings: who gets which rows, and what the recipients' answers, a recall, an erasure and time do to them. */
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SETTLE   (10 * SECOND)
#define HEADER   "timestamp,ip,port,hostname,account,malware\n"
#define SEEN     "2026-03-01T04:05:06Z"
#define PERSONAL "--personal --purpose network-defence --legal-basis 'NIS2 Art. 11' --exception 'urgent warning'"

static char id[20];

static struct world *founded(size_t nodes, uint64_t seed) {
    struct world *world = members_founded(nodes, nodes - 1, seed);
    world_must(
        world, A, "notify load net %s",
        world_file(world, "routes.csv",
                   "10.1.0.0/16,b\n10.1.200.0/24,c\nc.example,c\nb.example,b\n10.9.0.0/24,b\n10.9.0.0/24,c\n10.5.0.0/24,a\n"));
    world_run(world, SETTLE);
    return world;
}

static int notify(struct world *world, size_t node, const char *rows, const char *options) {
    const int code = world_ask(world, node, "notify %s --to group:net --type infected-system --json --out %s/unsent.csv %s",
                               world_file(world, "report.csv", rows), world->dir, options);
    if (strstr(world_said(world), "\"id\":\"") && police_string(world, "id")[0])
        snprintf(id, sizeof id, "%s", police_string(world, "id"));
    return code;
}

static const char *unsent(const struct world *world) {
    char path[WORLD_DIR_BYTES + 20];
    snprintf(path, sizeof path, "%s/unsent.csv", world->dir);
    return police_read(path);
}

static const char *with_id(const char *verb, const char *rest) {
    static char line[200];
    snprintf(line, sizeof line, "%s %s %s", verb, id, rest);
    return line;
}

#define assert_said(world, text)                                                                                                   \
    do {                                                                                                                           \
        if (!strstr(world_said(world), text)) fail_msg("no '%s' in: %s%s", text, world_said(world), world_blamed(world));          \
    } while (0)
#define assert_table(world, node, text) assert_says(world, node, with_id("notify status", "--json"), text)

static size_t occurrences(const char *text, const char *part) {
    size_t count = 0;
    for (const char *at = text; (at = strstr(at, part)); at++) count++;
    return count;
}

/* Rows for b, on ports from 1 on. */
static const char *many(unsigned count) {
    static char text[40000];
    int at = sprintf(text, HEADER);
    for (unsigned i = 0; i < count; i++) at += sprintf(text + at, SEEN ",10.1.%u.%u,%u,,,loader\n", i / 100, i % 100, i + 1);
    return text;
}

static const char MIXED[] =
    HEADER SEEN ",10.1.0.7,4711,,,\"=cmd|' /C calc'\"\n" SEEN ",10.1.0.7,4712,,,second port\n" SEEN
                ",10.1.200.3,25,,,narrower\n" SEEN ",,,www.c.example,,by name\n" SEEN ",10.9.0.1,,,,tie\n" SEEN
                ",10.77.0.1,,,,nobody\n" SEEN ",10.5.0.1,,,,ours\n" SEEN ",10.1.0.7,4712,,,second port\n";

static void test_each_member_gets_its_own_rows_once(void **state) {
    struct world *world = *state = founded(4, 1);
    assert_int_equal(notify(world, A, MIXED, "--dry-run"), 0);
    assert_said(world, "\"sent\":5,\"repeated\":1,\"unrouted\":1,\"tied\":1,");
    assert_said(world, "\"raised_by\":\"\"");
    assert_int_equal(notify(world, A, "time,ip,tlp\n" SEEN ",10.1.0.1,green\n" SEEN ",10.1.0.2,amber\n", "--tlp green --dry-run"),
                     0);
    assert_said(world, "\"raised_by\":\"line 3\"");
    static const char in_utc[] = "time,source,category,confidence,ip\n2026-03-01 04:05:06,s,bots,high,10.1.0.1\n";
    assert_int_equal(notify(world, A, in_utc, "--zone Europe/Vienna --dry-run"), 0);
    assert_non_null(strstr(world_blamed(world), "leave out --zone"));
    assert_int_equal(notify(world, A, in_utc, "--zone UTC --dry-run"), 0);
    assert_null(strstr(world_blamed(world), "--zone"));
    assert_string_equal(world_must(world, A, "notify list"), "");
    assert_int_equal(notify(world, A, MIXED, "--text 'Please clean up'"), 0);
    assert_said(world, "\"tlp\":\"TLP:AMBER\"");
    assert_said(world, "{\"agency\":\"b\",\"sent\":2,\"repeated\":1,");
    assert_int_equal(occurrences(unsent(world), "\n"), 3);
    assert_non_null(strstr(unsent(world), "10.77.0.1"));
    world_run(world, SETTLE);
    assert_says(world, B, "notify rows --json", "\"seen\":\"2026-03-01T04:05:06.000Z\",\"class\":\"malicious-code\"");
    assert_says(world, B, with_id("notify rows", ""), "Please clean up");
    assert_says(world, B, "notify list --before 1000", "Please clean up");
    assert_string_equal(world_must(world, B, "notify list --before 1"), "");
    assert_says(world, A, with_id("publication show", ""), "comity notify status");
    assert_says(world, B, "notify export", ",'=cmd|");
    assert_says(world, B, "notify export --format intelmq", "\"source.port\":4712");
    assert_says(world, C, "notify rows --about c.example", "www.c.example");
    assert_silent(world, C, "notify rows --about c.example", "10.1.200.3");
    assert_says(world, C, "notify rows --search NARROW", "10.1.200.3");
    assert_silent(world, C, "notify rows --type vulnerable", "10.1.200.3");
    assert_says(world, A, "notify rows", "10.5.0.1");
    assert_silent(world, A, "notify rows", "10.1.0.7");
    assert_says(world, A, with_id("notify rows", "--to b"), "10.1.0.7");
    assert_false(world_holds(world, B, "10.1.200.3") || world_holds(world, C, "10.1.0.7") ||
                 world_holds(world, D, "x-comity-findings"));
    assert_false(world_finds(world, B, "10.1.0.7"));
    assert_silent(world, B, "export list", "10.1");
    assert_int_equal(occurrences(world_must(world, B, "matter --json"), "\"kind\":\"findings\""), 1);

    /* What has found its member since goes; the rest does not go again, not even after a restart. */
    world_stop(world, A);
    world_start(world, A);
    world_run(world, SETTLE);
    world_must(world, A, "notify load net %s", world_file(world, "routes.csv", "10.1.0.0/16,b\n10.77.0.0/16,d\n10.9.0.0/16,d\n"));
    assert_int_equal(notify(world, A, unsent(world), ""), 0);
    assert_said(world, "{\"agency\":\"d\",\"sent\":2,");
    assert_int_equal(notify(world, A, MIXED, ""), 0);
    assert_said(world, "{\"agency\":\"d\",\"sent\":0,\"repeated\":2,");
    assert_said(world, "{\"agency\":\"b\",\"sent\":1,\"repeated\":3,"); /* c's row, which is b's now */
    assert_int_equal(notify(world, A, MIXED, "--again --dry-run"), 0);
    assert_said(world, "{\"agency\":\"d\",\"sent\":2,");
    world_close(world);
}

static void test_a_network_goes_to_all_who_answer_for_a_part(void **state) {
    struct world *world = *state = founded(3, 9);
    assert_int_equal(notify(world, A,
                            HEADER SEEN ",10.1.200.0/22,,,,begins at c\n" SEEN ",10.1.192.0/20,,,,around c\n" SEEN
                                        ",10.1.200.128/25,,,,inside c\n" SEEN ",10.1.199.0/24,,,,before c\n" SEEN
                                        ",10.5.0.0/23,,,,half is nobody's\n" SEEN ",0.0.0.0/0,,,,all\n",
                            ""),
                     0);
    assert_said(world, "\"sent\":4,\"repeated\":0,\"unrouted\":2,");
    assert_said(world, "{\"agency\":\"b\",\"sent\":3,");
    assert_said(world, "{\"agency\":\"c\",\"sent\":3,");
    assert_non_null(strstr(unsent(world), "10.5.0.0/23"));
    assert_int_equal(notify(world, A, HEADER SEEN ",10.1.200.0/22,,,kim,x\n", PERSONAL), 0);
    assert_said(world, "\"sent\":1,\"repeated\":0,\"unrouted\":1,"); /* nobody owns that account */
    world_close(world);
}

static void test_each_party_gets_its_part(void **state) {
    static const char rows[] =
        "timestamp,ip,hostname,email,remark,pin\n" SEEN ",10.1.0.5,,kim@c.example:hunter2,mail of Kim,4711\n" SEEN
        ",10.1.0.6,shop.c.example,,rented,\n" SEEN ",10.1.0.7,,,like 10.1.200.3,\n" SEEN ",10.1.200.3,,,calls 10.1.9.9,\n";
    struct world *world = *state = founded(3, 10);
    assert_int_equal(notify(world, A, rows, "--dry-run"), 3);
    assert_said(world, "\"sent\":4,\"repeated\":0,\"unrouted\":0,\"tied\":0,\"personal\":1,");
    assert_said(world, "\"withheld\":\"secrets in email, remark, pin\"");
    assert_int_equal(notify(world, A, rows, PERSONAL " --text 'Begin with 10.1.0.7'"), 3);
    assert_non_null(strstr(world_blamed(world), "every recipient would read it"));
    assert_int_equal(notify(world, A, rows, PERSONAL " --column remark=send"), 0);
    assert_said(world, "\"others_left_out\":1");
    world_run(world, SETTLE);
    assert_true(world_holds(world, B, "10.1.0.5") && world_holds(world, B, "10.1.0.6") && world_holds(world, B, "rented"));
    assert_false(world_holds(world, B, "kim@") || world_holds(world, B, "of Kim") || world_holds(world, B, "10.1.200.3"));
    assert_true(world_holds(world, C, "kim@c.example") && world_holds(world, C, "shop.c.example") &&
                world_holds(world, C, "calls"));
    assert_false(world_holds(world, C, "10.1.0.5") || world_holds(world, C, "hunter2"));
    world_close(world);
}

/* What cannot be read stops a row only if the table would have asked for it. Whoever holds an address chooses its reverse name. */
static void test_no_doubtful_cell_chooses_a_member(void **state) {
    static const char rows[] =
        "timestamp,ip,asn,cc,reverse_dns\n" SEEN ",10.1.0.1,\"6.45E+04\",UK,\n" SEEN ",10.2.0.1,\"6.45E+04\",UK,\n" SEEN
        ",10.2.0.2,AS 64500 Some ISP,UK,\n" SEEN ",10.2.0.3,,gbr,\n" SEEN ",10.2.0.4,,,pc.b.example\n";
    struct world *world = *state = members_founded(3, C, 11);
    world_must(world, A, "notify load net %s", world_file(world, "routes.csv", "10.1.0.0/16,b\nAS64500,b\nb.example,b\nUK,c\n"));
    assert_int_equal(notify(world, A, rows, "--column reverse_dns=reverse"), 3);
    assert_said(world, "\"unrouted\":1,\"tied\":0,\"personal\":0,\"stricter\":0,\"refused\":0,\"unread\":1,");
    assert_said(world, "{\"agency\":\"b\",\"sent\":2,");
    assert_said(world, "{\"agency\":\"c\",\"sent\":1,");
    assert_int_equal(notify(world, A, unsent(world), ""), 3);
    assert_said(world, "\"sent\":0,\"repeated\":0,\"unrouted\":1,");
    world_close(world);
}

static void test_no_other_way_leads_to_another_member(void **state) {
    struct world *world = *state = members_founded(4, C, 2);
    world_must(world, A, "notify load net %s", world_file(world, "routes.csv", "10.1.0.0/16,b\n"));
    assert_int_equal(notify(world, A, many(3), "--tlp green"), 0);
    members_admit(world, D, D);
    (void)world_ask(world, A, "publish --again-to c");
    const char *text = strstr(world_must(world, A, "feed --type x-comity-findings --json"), "{\"type\":\"x-comity-findings\"");
    char object[2000];
    snprintf(object, sizeof object, "%.*s", (int)(strstr(text, "]}]}") + 4 - text), text);
    world_refused(world, A, "their member alone", "publish %s --tlp green --to c", world_file(world, "part.json", object));
    world_publish(world, A, "later.example", "green", "group:net");
    world_run(world, MINUTE);
    assert_true(world_finds(world, D, "later.example") && world_holds(world, B, "10.1.0.2"));
    assert_false(world_holds(world, C, "10.1.0.2") || world_holds(world, D, "10.1.0.2"));
    world_close(world);
}

static void test_the_sender_sees_who_has_acted(void **state) {
    struct world *world = *state = founded(3, 3);
    const size_t second = police_sibling(world, B), deputy = police_sibling(world, A);
    char row[40];
    world_run(world, 3 * MINUTE);
    world_stop(world, B);
    world_stop(world, second);
    assert_int_equal(notify(world, A, many(450), ""), 0);
    assert_table(world, A, "\"sent\":450,\"received\":0,\"handled\":0,\"not_ours\":0,\"silent\":450");
    world_refused(world, A, "only those can mark", "notify mark %s handled", id);
    world_start(world, B);
    world_start(world, second);
    world_run(world, 2 * MINUTE);
    assert_table(world, A, "\"received\":450,\"handled\":0,");
    assert_int_equal(occurrences(world_must(world, B, "notify rows --json"), "\"state\":\"open\""), 450);
    assert_int_equal(occurrences(world_must(world, B, "notify export --about 10.1.2.0/24"), "\n"), 101);

    assert_says(world, B, with_id("notify mark", "not-ours --about 10.1.4.0/24 --json"), "\"marked\":50,");
    world_must(world, B, "notify rows --about 10.1.2.9 --json");
    snprintf(row, sizeof row, "handled %s", police_string(world, "id"));
    world_must(world, second, "%s", with_id("notify mark", row));
    assert_int_equal(world_ask(world, B, "notify mark %s handled 0123456789ab-1", id), 1);
    assert_int_equal(world_ask(world, B, "notify mark %s handled --about ''", id), 2);
    world_run(world, SETTLE);
    assert_table(world, deputy, "\"received\":450,\"handled\":1,\"not_ours\":50,\"silent\":399");
    assert_says(world, B, "notify rows --state handled", "10.1.2.9 ");
    assert_says(world, second, "matter", "399 of 450");
    assert_says(world, B, with_id("notify mark", "handled --state open --json"), "\"marked\":399,");
    assert_silent(world, B, "matter", "of 450");
    world_must(world, B, "notify mark %s open --about 10.1.4.1", id);
    world_run(world, SETTLE);
    world_stop(world, A);
    world_start(world, A);
    assert_table(world, A, "\"handled\":400,\"not_ours\":49,\"silent\":1");
    assert_int_equal(notify(world, deputy, many(451), "--dry-run"), 0);
    assert_said(world, "\"sent\":1,\"repeated\":450,");
    world_close(world);
}

static void test_a_source_has_one_matter_a_day_and_a_recall_takes_all(void **state) {
    struct world *world = *state = founded(3, 4);
    assert_int_equal(notify(world, A, many(2), "--source sinkhole"), 0);
    assert_int_equal(notify(world, A, MIXED, "--source sinkhole"), 0);
    world_run(world, SETTLE);
    assert_int_equal(occurrences(world_must(world, B, "matter --json"), "\"kind\":\"findings\""), 1);
    assert_says(world, B, "matter", "4 of 4");
    assert_int_equal(occurrences(world_must(world, A, "publication show %s --json", id), "\"state\":\"sent\""), 2);
    world_must(world, A, "publication recall %s --reason 'a faulty sensor'", id);
    world_run(world, MINUTE);
    assert_string_equal(world_must(world, B, "notify list"), "");
    assert_int_equal(world_ask(world, A, "notify status %s", id), 1);
    assert_non_null(strstr(world_blamed(world), "publication show"));
    assert_says(world, A, with_id("publication show", ""), "a faulty sensor");
    assert_silent(world, B, "matter", "affected hosts");
    assert_false(world_holds(world, B, "10.1.0.1") || world_holds(world, C, "10.1.200.3"));
    assert_int_equal(notify(world, A, many(3), "--source sinkhole"), 0);
    assert_said(world, "\"sent\":1,\"repeated\":2,");
    world_run(world, SETTLE);
    world_sleep(world, DAY);
    world_run(world, MINUTE);
    assert_int_equal(notify(world, A, many(4), "--source sinkhole"), 0);
    world_run(world, MINUTE);
    assert_int_equal(occurrences(world_must(world, B, "matter --json"), "\"kind\":\"findings\""), 2);
    world_close(world);
}

static void test_an_account_is_personal_data(void **state) {
    static const char rows[] = "timestamp,ip,email,password\n" SEEN ",10.1.0.1,,\n" SEEN ",,kim@B.example,hunter2\n" SEEN
                               ",,lou@b.example,swordfish\n" SEEN ",10.1.0.2,,\n";
    struct world *world = *state = founded(3, 5);
    assert_int_equal(notify(world, A, rows, "--dry-run"), 3);
    assert_said(world, "\"personal\":2,");
    assert_null(strstr(unsent(world), "hunter2"));
    assert_int_equal(notify(world, A, rows, "--personal"), 3);
    assert_said(world, "\"refused\":4,");
    assert_int_equal(notify(world, A, rows, PERSONAL), 0);
    world_run(world, SETTLE);
    assert_false(world_holds(world, A, "swordfish") || world_holds(world, B, "swordfish"));
    world_must(world, B, "notify mark %s handled --about 10.1.0.2", id);
    assert_says(world, B, "ledger subject lou@b.example", "x-comity-findings");
    assert_says(world, B, "ledger subject kim@b.example", "x-comity-findings");
    world_must(world, A, "ledger erase lou@b.example --reason 'request 4'");
    world_run(world, MINUTE);
    assert_false(world_holds(world, A, "lou@") || world_holds(world, B, "lou@"));
    assert_int_equal(occurrences(world_must(world, B, "notify rows --json"), "\"state\""), 3);
    assert_table(world, A, "\"sent\":3,\"received\":3,\"handled\":1,");
    assert_table(world, B, "\"sent\":3,\"received\":3,\"handled\":1,");
    assert_int_equal(notify(world, A, rows, PERSONAL), 0);
    assert_said(world, "\"sent\":0,\"repeated\":4,");

    /* A login name is no address, and a recipient can erase it by itself. */
    assert_int_equal(notify(world, A, "timestamp,hostname,username\n" SEEN ",vpn.b.example,rfeldkamp\n", PERSONAL), 0);
    world_run(world, SETTLE);
    assert_says(world, B, "ledger subject rfeldkamp", "x-comity-findings");
    world_must(world, B, "ledger erase rfeldkamp --reason 'request 5'");
    world_run(world, MINUTE);
    assert_false(world_holds(world, B, "rfeldkamp"));
    world_close(world);
}

static void test_labels_hold(void **state) {
    struct world *world = *state = founded(3, 6);
    struct asker user;
    world_publish(world, C, "10.1.0.1\n45.80.1.1", "amber", "a");
    world_must(world, B, "user add gina --role analyst --max-label green --may share");
    world_run(world, SETTLE);
    assert_int_equal(notify(world, A, many(3), "--tlp green --dry-run"), 0);
    assert_said(world, "\"sent\":3,"); /* a report is its own source for its hosts */
    assert_int_equal(notify(world, A, many(1), "--tlp green --dry-run --text 'Like 45.80.1.1'"), 3);
    assert_said(world, "45.80.1.1 is stored here under TLP:AMBER");
    assert_int_equal(notify(world, A, "timestamp,ip,tlp\n" SEEN ",10.1.7.7,amber\n", "--tlp green"), 0);
    assert_said(world, "\"tlp\":\"TLP:AMBER\"");
    assert_int_equal(notify(world, A, many(1), "--tlp red"), 3);
    assert_said(world, "\"refused\":1,");
    assert_int_equal(notify(world, A, many(1), "--about 10.1.0.0/24"), 2);
    world_run(world, SETTLE);
    asker_of_user(&user, world, B, "gina");
    assert_int_equal(asker_do(&user, "notify list", "{}"), OK);
    assert_null(strstr(asker_said(), "infected-system"));
    assert_int_equal(asker_do(&user, "notify rows", "{}"), OK);
    assert_null(strstr(asker_said(), "10.1.7.7"));
    assert_int_equal(asker_do(&user, "notify mark", "{\"id\":\"%s\",\"state\":2}", id), ERR_NOT_FOUND);
    asker_close(&user);
    assert_says(world, B, "notify rows", "10.1.7.7");
    world_close(world);
}

/* Earlier releases took several values from each row, as --column does. */
static void test_victims_leave_a_list(void **state) {
    static const char *const headers[][2] = {{"timestamp,asn,geo,naics,ip,hostname,url\n", SEEN ",1,AT,0"},
                                             {"role,ip,hostname,url\n", "victim"}};
    struct world *world = *state = world_open(2, 8);
    char text[2000];
    for (size_t form = 0; form < 2; form++) {
        int at = sprintf(text, "%s", headers[form][0]);
        for (int i = 1; i < 9; i++)
            at += sprintf(text + at, "%s,45.1.0.%d,pc%d.example,http://pc%d.example.org/\n", headers[form][1], i, i, i);
        const char *file = world_file(world, "report.csv", text);
        world_must(world, A,
                   "publish %s --tlp green --to b --edition hosts%zu --column ip=ip --column hostname=domain --column url=url",
                   file, form);
        world_run(world, SETTLE);
        assert_says(world, B, "export list", "45.1.0.8");
        assert_int_equal(world_ask(world, A, "publish %s --tlp green --to b --edition hosts%zu", file, form), 0);
        world_run(world, MINUTE);
        assert_false(world_finds(world, B, "45.1.0.8") || world_finds(world, B, "pc8.example"));
    }
    world_close(world);
}

static const char *constituent_rows(struct world *world, size_t node) {
    struct asker school;
    asker_of_api(&school, world, node, "school");
    assert_int_equal(asker_do(&school, "notify rows", "{}"), OK);
    asker_close(&school);
    return asker_said();
}

/* A constituent takes its rows for b's word. So it gets none from a group that b has not joined, or from a suspended sender. */
static void test_a_constituent_gets_nothing_from_a_doubtful_sender(void **state) {
    struct world *world = *state = founded(3, 1229);
    world_must(world, B, "token add school --about 10.1.0.0/24");
    world_must(world, C, "group create side");
    world_must(world, C, "group add side b");
    world_run(world, SETTLE);
    world_must(world, C, "notify load side %s", world_file(world, "routes.csv", "10.1.0.0/16,b\n"));
    world_must(world, C, "notify %s --to group:side --type infected-system",
               world_file(world, "report.csv", HEADER SEEN ",10.1.0.8,,,,aside\n"));
    assert_int_equal(notify(world, A, HEADER SEEN ",10.1.0.1,,,,regular\n", ""), 0);
    world_run(world, SETTLE);
    assert_non_null(strstr(constituent_rows(world, B), "regular"));
    assert_null(strstr(asker_said(), "aside"));
    assert_says(world, B, "notify rows --json", "aside");
    assert_says(world, B, "matter", "until this agency joins it");
    world_must(world, B, "group join side");
    assert_non_null(strstr(constituent_rows(world, B), "aside"));
    world_must(world, B, "trust suspend c");
    assert_null(strstr(constituent_rows(world, B), "aside"));
    assert_says(world, B, "matter", "c, which is suspended, has reported");
    assert_says(world, B, "notify list", "c (suspended)");
    world_must(world, A, "group remove net c");
    world_must(world, B, "trust resume c");
    world_run(world, SETTLE);
    assert_null(strstr(constituent_rows(world, B), "aside"));
    assert_non_null(strstr(asker_said(), "regular"));
    world_close(world);
}

static void test_a_constituent_gets_its_rows_and_nothing_else(void **state) {
    static const char rows[] = HEADER SEEN ",10.1.0.1,,,,inside\n" SEEN ",10.1.9.1,,,,outside\n" SEEN
                                           ",,,www.school.b.example,,inside\n" SEEN ",,,myschool.b.example,,outside\n";
    static const char *const others[] = {"notify list", "look newest", "matter list"};
    struct world *world = *state = founded(3, 9);
    struct asker school;
    char stolen[40];
    assert_int_equal(world_ask(world, B, "token add school --about 10.1.0.0/24 --may query --read"), 2);
    assert_int_equal(world_ask(world, B, "token add school --about AS64500"), 2);
    world_must(world, B, "token add school --about 10.1.0.0/24,school.b.example --tlp-max green");
    assert_int_not_equal(world_ask(world, B, "token add school"), 0);
    assert_int_equal(notify(world, A, HEADER SEEN ",10.1.0.2,,,,outside its label\n", ""), 0);
    assert_int_equal(notify(world, A, rows, "--tlp green"), 0);
    world_run(world, SETTLE);
    assert_int_equal(occurrences(constituent_rows(world, B), "inside"), 2);
    assert_null(strstr(asker_said(), "outside"));
    asker_of_api(&school, world, B, "school");
    for (size_t i = 0; i < countof(others); i++) assert_int_equal(asker_do(&school, others[i], "{}"), ERR_DENIED);
    assert_int_equal(asker_do(&school, "notify rows", "{\"id\":\"%s\"}", id), ERR_DENIED);
    assert_int_equal(asker_do(&school, "notify mark", "{\"id\":\"%s\",\"state\":2}", id), ERR_DENIED);
    asker_close(&school);

    /* It is a grant: a sibling can widen it, and that sibling's theft takes the change back. */
    const size_t second = police_sibling(world, B);
    world_run(world, 3 * MINUTE);
    world_must(world, second, "token change school --about 10.1.0.0/24,10.1.9.0/24");
    world_run(world, MINUTE);
    assert_non_null(strstr(constituent_rows(world, B), "10.1.9.1"));
    assert_says(world, B, "grant list", "findings about 10.1.0.0/24,10.1.9.0/24");
    assert_int_equal(sscanf(strstr(world_must(world, second, "status"), "node "), "node %32s", stolen), 1);
    world_stop(world, second);
    world_must(world, B, "node revoke %s --stolen --key %s/root.key", stolen, world_dir(world, B));
    world_run(world, MINUTE);
    assert_int_equal(occurrences(constituent_rows(world, B), "side"), 1);
    world_must(world, B, "token remove school");
    assert_silent(world, B, "token list", "school");
    world_close(world);
}

static bool has_rows(struct world *world, size_t node, struct row_range range) {
    bool found;
    assert_int_equal(rows_any(world->nodes[node].engine->store, range, &found), OK);
    return found;
}

static void test_findings_end_and_leave_nothing(void **state) {
    struct world *world = *state = founded(3, 7);
    assert_int_equal(notify(world, A, many(2), ""), 0);
    world_run(world, SETTLE);
    world_must(world, B, "notify mark %s handled", id);
    world_run(world, SETTLE);
    world_sleep(world, 29 * DAY);
    assert_says(world, B, "notify rows", "10.1.0.1");
    world_sleep(world, 2 * DAY);
    world_run(world, 5 * MINUTE);
    assert_string_equal(world_must(world, B, "notify list"), "");
    assert_false(world_holds(world, B, "10.1.0.1") || has_rows(world, B, ROW_RANGE(ROW_FINDINGS)));
    assert_false(has_rows(world, A, ROW_RANGE(ROW_FINDINGS_ANSWER)));
    assert_true(has_rows(world, A, ROW_RANGE(ROW_NOTIFIED)));
    world_sleep(world, 91 * DAY);
    assert_false(has_rows(world, A, ROW_RANGE(ROW_NOTIFIED)));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_each_member_gets_its_own_rows_once),
        world_test(test_a_network_goes_to_all_who_answer_for_a_part),
        world_test(test_each_party_gets_its_part),
        world_test(test_no_doubtful_cell_chooses_a_member),
        world_test(test_no_other_way_leads_to_another_member),
        world_test(test_the_sender_sees_who_has_acted),
        world_test(test_a_source_has_one_matter_a_day_and_a_recall_takes_all),
        world_test(test_an_account_is_personal_data),
        world_test(test_labels_hold),
        world_test(test_findings_end_and_leave_nothing),
        world_test(test_victims_leave_a_list),
        world_test(test_a_constituent_gets_nothing_from_a_doubtful_sender),
        world_test(test_a_constituent_gets_its_rows_and_nothing_else),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
