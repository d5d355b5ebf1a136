/* Incidents: their deadlines in virtual time, notices without the victim, the community's alarm, a portal, and the police. */
#include "tests/world/helpers/askers.h"
#include "node/base/dir.h"
#include "tests/world/helpers/members.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SHARED  "c2.attacker.example"
#define MATTERS "matter list"
#define SHOW    "case show INC-14"
#define NATIONS "version: 1\nagencies: {b: {nation: DE}, c: {nation: IT}}\n"

static void clinic_open(struct world *world) {
    world_must(world, A,
               "constituent add 'Wendelin clinic' --networks 198.51.100.0/24 --domains wendelin-clinic.example --sector health "
               "--contact duty@mail.example");
    world_must(world, A,
               "case open INC-14 --constituent 'Wendelin clinic' --type system-compromise --deadlines nis2 --abroad DE,IT");
    world_must(world, A, "case add INC-14 --value " SHARED " --value vpn.wendelin-clinic.example --value 198.51.100.7");
}

static void other_open(struct world *world, size_t node, const char *name, const char *domain) {
    world_must(world, node, "constituent add %s --domains %s --sector water", name, domain);
    world_must(world, node, "case open OWN-1 --constituent %s --deadlines nis2", name);
    world_must(world, node, "case add OWN-1 --value " SHARED " --value only-%zu.example --value %s", node, domain);
}

/* The clinic's deadlines, one after the other. `second` is a's other node. */
static void deadlines_run(struct world *world, size_t second) {
    assert_says(world, A, MATTERS, "we owe the step notice");
    world_must(world, A, "case send INC-14 --to b --text 'Through a supplier' --record " SHARED " --yes");
    assert_says(world, A, "case show INC-14 --json", "\"untold\":\"IT\"");
    world_must(world, A, "case send INC-14 --to c --yes");
    assert_silent(world, A, MATTERS, "we owe");
    world_sleep(world, 25 * HOUR);
    assert_says(world, A, MATTERS, "Wendelin clinic is late with the step early-warning");
    assert_says(world, B, MATTERS, "Brunhild is late with the step early-warning");
    world_must(world, A, "case add INC-14 --step early-warning --text 'Servers encrypted'");
    world_run(world, 5 * SECOND);
    world_crash(world, A);
    world_run(world, 5 * SECOND);
    assert_says(world, second, MATTERS, "we owe the step response");
    world_must(world, second, "case add INC-14 --step response");
    world_start(world, A);
    world_run(world, MINUTE);
    assert_silent(world, A, MATTERS, "the step");
    world_must(world, A, "case add INC-14 --step early-warning --text 'And the backups'");
    assert_silent(world, A, MATTERS, "we owe");
    world_sleep(world, 48 * HOUR);
    assert_says(world, second, MATTERS, "late with the step notification");
    world_must(world, A, "case add INC-14 --step notification");
    world_sleep(world, 27 * DAY);
    world_must(world, A, "case add INC-14 --step notification --text 'Revised'");
    assert_silent(world, A, MATTERS, "the step");
    world_sleep(world, 5 * DAY);
    assert_says(world, A, MATTERS, "late with the step final");
    world_must(world, A, "case add INC-14 --step progress");
    world_must(world, A, "case add INC-14 --step handled");
    assert_silent(world, A, MATTERS, "the step");
    world_sleep(world, 32 * DAY);
    assert_says(world, second, MATTERS, "late with the step last-report");
    assert_says(world, A, "case close INC-14", "last-report");
}

/* One campaign hits constituents of a, b and c. d and e are members too, and take part in the alarm. */
static void test_campaign(void **) {
    static const struct {
        size_t node;
        const char *text;
    } private[] = {{A, "Wendelin"}, {A, "wendelin"}, {A, "198.51.100.7"}, {A, "INC-14"},
                   {B, "Brunhild"}, {B, "brunhild"}, {C, "Ottokar"},      {C, "ottokar"}};
    struct world *world = members_founded(5, E, 1);
    const size_t second = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, second);
    world_run(world, 2 * MINUTE);
    members_policy_set(world, A, NATIONS);
    for (size_t node = A; node <= E; node++) world_must(world, node, "hit offer --to group:net --incidents");
    clinic_open(world);
    other_open(world, B, "Brunhild", "brunhild-water.example");
    other_open(world, C, "Ottokar", "ottokar-rail.example");
    world_must(world, D, "case open K-1");
    world_must(world, D, "case add K-1 --value " SHARED);
    world_run(world, 30 * MINUTE);
    assert_says(world, A, MATTERS, "b has an open incident with 1 value of INC-14");
    assert_says(world, A, MATTERS, "c has an open incident with 1 value of INC-14");
    assert_silent(world, A, MATTERS, "d has an open");
    assert_says(world, B, MATTERS, "a has an open incident with 1 value of OWN-1");
    assert_says(world, B, MATTERS, "c has an open incident");
    assert_says(world, C, MATTERS, "a has an open incident");
    assert_says(world, C, MATTERS, "b has an open incident");
    deadlines_run(world, second);
    assert_true(world_holds(world, B, "Through a supplier") && !world_holds(world, C, "Through a supplier"));
    for (size_t node = D; node <= E; node++) {
        assert_silent(world, node, MATTERS, "incident");
        assert_false(world_holds(world, node, SHARED) || world_holds(world, node, "only-"));
    }
    for (size_t node = A; node <= E; node++)
        for (size_t i = 0; i < countof(private); i++)
            if (node != private[i].node && world_holds(world, node, private[i].text))
                fail_msg("node %zu holds %s", node, private[i].text);
    world_close(world);
}

/* The alarm follows additions and closings, passes over the victim's hosts, and answers only those who take part. */
static void test_alarm(void **) {
    struct world *world = members_founded(3, C, 2);
    clinic_open(world);
    world_must(world, A, "hit offer --to group:net --incidents");
    world_must(world, B, "hit offer --to group:net --incidents");
    other_open(world, C, "Ottokar", "ottokar-rail.example");
    world_must(world, B, "constituent add Brunhild --domains brunhild-water.example");
    world_must(world, B, "case open OWN-1 --constituent Brunhild");
    world_must(world, B, "case add OWN-1 --value 198.51.100.7 --value vpn.wendelin-clinic.example --value later.example");
    world_run(world, 30 * MINUTE);
    for (size_t node = A; node <= C; node++) assert_silent(world, node, MATTERS, "open incident");
    world_ask(world, C, "search " SHARED " --ask group:net --json");
    assert_null(strstr(world_said(world), "\"yes\":[\"a\""));
    world_must(world, A, "case add INC-14 --value later.example");
    world_run(world, 30 * MINUTE);
    assert_says(world, A, MATTERS, "b has an open incident with 1 value of INC-14");
    assert_says(world, B, MATTERS, "a has an open incident with 1 value of OWN-1");
    world_must(world, A, "case close INC-14");
    world_run(world, 30 * MINUTE);
    assert_silent(world, B, MATTERS, "has an open incident");
    world_close(world);
}

/* An alarm ends also if no news says so, and comes back with the member. */
static void test_alarm_ends(void **) {
    struct world *world = members_founded(2, B, 6);
    for (size_t node = A; node <= B; node++) world_must(world, node, "hit offer --to group:net --incidents");
    clinic_open(world);
    other_open(world, B, "Brunhild", "brunhild-water.example");
    world_run(world, 10 * MINUTE);
    assert_says(world, A, MATTERS, "b has an open incident");
    world_stop(world, B);
    world_sleep(world, 4 * HOUR);
    world_run(world, 2 * MINUTE);
    assert_says(world, A, SHOW, "  ended 20");
    world_start(world, B);
    world_run(world, 10 * MINUTE);
    assert_says(world, A, SHOW, "  open\n");
    assert_says(world, A, MATTERS, "b has an open incident");

    world_must(world, B, "hit withdraw --to group:net --incidents");
    world_run(world, 2 * MINUTE);
    for (size_t node = A; node <= B; node++) assert_silent(world, node, MATTERS, "has an open incident");
    world_must(world, B, "hit offer --to group:net --incidents");
    world_run(world, 10 * MINUTE);
    assert_says(world, A, MATTERS, "b has an open incident");

    /* The value turns out to be the domain of b's contact. */
    world_must(world, B, "constituent edit Brunhild --contact it@attacker.example");
    world_run(world, 10 * MINUTE);
    assert_silent(world, A, MATTERS, "has an open incident");
    world_close(world);
}

static void test_contacts(void **) {
    static const char *const naming[] = {
        "Mrs Huber called",       "the account huber",           "Herr Müller",       "says Ott",
        "Ms West knows",          "from vpn.medsysco[.]example", "the firm MedSysCo", "see medsysco-login.example",
        "by way of city.example", "Dr Sandoval, by laptop"};
    struct world *world = world_open(2, 7);
    world_run(world, MINUTE);
    clinic_open(world);
    world_must(world, A,
               "constituent edit 'Wendelin clinic' --contact anna.huber@medsysco.example,kmueller@city.example,j.ott@gmail.com,"
               "will.west@gmx.at,security.team@gmx.at,sandoval2@gmx.at");
    for (size_t i = 0; i < countof(naming); i++)
        world_refused(world, A, "the victim's contact", "case send INC-14 --to b --text '%s' --yes", naming[i]);
    world_must(world, A, "case add INC-14 --value https://huber-payroll.example/");
    world_refused(world, A, "the victim's contact", "case send INC-14 --to b --record https://huber-payroll.example/ --yes");
    world_must(world, A, "case send INC-14 --to b --text 'The security team will block thief@gmail.com in the west' --yes");
    world_close(world);
}

/* What the sender and the recipient read, and what the case knows of the receipts. */
static void test_receipts(void **) {
    struct world *world = world_open(4, 8);
    world_run(world, MINUTE);
    world_announce(world, C, WORLD_LEVEL_0);
    world_announce(world, D, WORLD_BASIC);
    world_stop(world, C);
    world_stop(world, D);
    clinic_open(world);
    assert_says(world, A, "case send INC-14 --to b,c,d --text 'First\nSecond\033[2J' --yes", "First\nSecond\\x1b[2J\n");
    assert_null(strstr(world_said(world), "may go"));
    world_run(world, MINUTE);
    assert_says(world, A, SHOW, "received; nobody has opened it");
    assert_says(world, A, SHOW, "it runs 0.7.0");
    assert_says(world, A, SHOW, "none will come");
    assert_silent(world, A, SHOW, "x0a");
    assert_silent(world, A, "case export INC-14 --dry-run", "x0a");
    const char *id = strstr(world_must(world, B, "alert list"), "x-comity-alert--");
    assert_non_null(strstr(world_must(world, B, "alert show %.52s", id), "\n          First\n          Second"));
    world_run(world, MINUTE);
    assert_says(world, A, SHOW, "seen by a person");
    world_close(world);
}

static void test_notice(void **) {
    static const char *const naming[] = {
        "at the wendelin  CLINIC", "see vpn.wendelin-clinic[.]example", "from 198.51.100.9", "ask duty@mail.example", "our INC-14",
        "Wendelin was hit",        "see wendelin-login.example"};
    struct world *world = world_open(2, 3);
    world_run(world, MINUTE);
    clinic_open(world);
    for (size_t i = 0; i < countof(naming); i++)
        world_refused(world, A, "the notice would", "case send INC-14 --to b --text '%s' --yes", naming[i]);
    world_refused(world, A, "constituent's", "case send INC-14 --to b --record 198.51.100.7 --yes");
    for (int i = 0; i < 20; i++) world_must(world, A, "case send INC-14 --to b --for DE --text 'Update %d.' --yes", i);
    world_run(world, MINUTE);
    size_t count = 0;
    for (const char *at = world_must(world, B, "matter list --kind alert --json"); (at = strstr(at, "\"id\":\"alert")); at++)
        count++;
    assert_int_equal(count, 20);

    world_must(world, A, "constituent add 'TWV Tullnau Drinking Water' --domains www.aquatull.example --sector 'drinking water'");
    world_must(world, A, "case open INC-15 --constituent 'TWV Tullnau Drinking Water' --abroad No");
    assert_says(world, A, "case show INC-15 --json", "\"abroad\":\"no\"");
    world_refused(world, A, "the victim, TWV:", "case send INC-15 --to b --text 'at TWV' --yes");
    world_refused(world, A, "the victim, aquatull:", "case send INC-15 --to b --text 'dc01.aquatull.local' --yes");
    world_must(world, A, "case send INC-15 --to b --text 'A water supplier, through its www server' --yes");

    /* The case's copy of a notice is as strict as the notice. */
    struct asker user;
    world_must(world, A, "case add INC-15 --value source.example --tlp red");
    world_must(world, A, "case send INC-15 --to b --record source.example --yes");
    world_must(world, A, "case send INC-15 --to b --text 'From an informer' --tlp red --yes");
    world_must(world, A, "user add ana --role analyst --may cases --tlp-max amber");
    asker_of_user(&user, world, A, "ana");
    assert_int_equal(asker_do(&user, "case show", "{\"name\":\"INC-15\"}"), OK);
    assert_true(strstr(asker_said(), "water supplier") && !strstr(asker_said(), "source.example") &&
                !strstr(asker_said(), "informer"));
    assert_says(world, A, "case show INC-15 --json", "informer");
    asker_close(&user);
    world_close(world);
}

static void test_portal_and_users(void **) {
    struct world *world = world_open(1, 4);
    struct asker portal, user;
    clinic_open(world);
    world_must(world, A, "case open K-1");
    world_refused(world, A, "name", "case open K-1 --constituent Nobody");
    world_must(world, A, "token add portal --may cases --max-label amber");
    asker_of_api(&portal, world, A, "portal");
    for (int twice = 0; twice < 2; twice++) {
        assert_int_equal(asker_do(&portal, "case incident", "{\"name\":\"7\",\"constituent\":\"Nobody\",\"deadlines\":\"nis2\"}"),
                         OK);
        assert_int_equal(asker_do(&portal, "case step", "{\"name\":\"7\",\"step\":\"early-warning\",\"text\":\"Down\"}"), OK);
        world_run(world, MINUTE);
    }
    assert_silent(world, A, "case show portal:7 --json", "\"revised\":true");
    assert_says(world, A, MATTERS, "not in the table of constituents");
    assert_int_not_equal(asker_do(&portal, "case step", "{\"name\":\"7\",\"step\":\"response\"}"), OK);
    assert_int_not_equal(asker_do(&portal, "case close", "{\"name\":\"7\"}"), OK);
    assert_says(world, A, "case show portal:7", "early-warning  received 20");
    assert_says(world, A, "case list --due", "we owe it in 23 h");
    world_must(world, A, "case open portal:7 --sector water --aware 1s");
    assert_non_null(strstr(world_blamed(world), "from the earlier --aware"));
    assert_int_equal(asker_do(&portal, "case incident", "{\"name\":\"7\",\"kind\":4,\"sector\":\"Huber\"}"), OK);
    assert_says(world, A, "case show portal:7 --json", "\"kind\":\"significant\"");
    assert_silent(world, A, "case show portal:7 --json", "Huber");
    world_must(world, A, "case add portal:7 --step response");
    world_must(world, A, "case add portal:7 --step notification");
    world_must(world, A, "case add portal:7 --step progress");
    assert_int_equal(asker_do(&portal, "case close", "{\"name\":\"7\"}"), ERR_DENIED);
    world_must(world, A, "case add portal:7 --step final");
    assert_int_equal(asker_do(&portal, "case close", "{\"name\":\"7\"}"), OK);
    assert_int_equal(asker_do(&portal, "case incident", "{\"name\":\"2027/8\",\"constituent\":\"Nobody\"}"), ERR_FORMAT);
    assert_int_equal(asker_do(&portal, "case course", "{\"name\":\"INC-14\"}"), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&portal, "matter list", "{}"), ERR_DENIED);
    assert_int_equal(asker_do(&portal, "case incidents", "{}"), OK);
    assert_true(strstr(asker_said(), "portal:7") && !strstr(asker_said(), "INC-14"));

    world_must(world, A, "case open INC-14 --purpose response --legal-basis 'Article 23' --retain-until 365d");
    world_must(world, A, "case add INC-14 --value 'Anna Beispiel 1980-03-04'");
    world_must(world, A, "user add ana --role analyst --may cases --tlp-max amber");
    asker_of_user(&user, world, A, "ana");
    assert_int_equal(asker_do(&user, "case list", "{}"), OK);
    assert_true(strstr(asker_said(), "INC-14") && !strstr(asker_said(), "K-1"));
    assert_int_equal(asker_do(&user, "case show", "{\"name\":\"INC-14\"}"), OK);
    assert_true(strstr(asker_said(), SHARED) && !strstr(asker_said(), "Beispiel"));
    asker_close(&portal);
    asker_close(&user);
    world_close(world);
}

static void test_quarter_and_police(void **) {
    struct world *world = world_open(2, 5);
    world_run(world, MINUTE);
    clinic_open(world);
    world_must(world, A, "case open INC-15 --constituent 'Wendelin clinic' --kind near-miss");
    const char *today = world_date(world, 0);
    char line[80];
    snprintf(line, sizeof line, "case list --quarter %.4s-Q%d --csv", today, ((today[5] - '0') * 10 + today[6] - '0' + 2) / 3);
    assert_says(world, A, line, "sector,health,1,0,0,1");
    assert_silent(world, A, line, "Wendelin");

    /* A portal's sector may be anything. */
    struct asker portal;
    world_must(world, A, "constituent add Opera --domains opera.example --sector Culture");
    world_must(world, A, "token add portal --may cases --max-label amber");
    asker_of_api(&portal, world, A, "portal");
    static const char *const sectors[] = {"Dr Huber", "DRINKING_WATER", "culture"};
    for (size_t i = 0; i < countof(sectors); i++)
        assert_int_equal(
            asker_do(&portal, "case incident", "{\"name\":\"%zu\",\"constituent\":\"X\",\"sector\":\"%s\"}", i, sectors[i]), OK);
    asker_close(&portal);
    assert_says(world, A, line,
                "sector,culture,0,1,0,0\nsector,drinking water,0,1,0,0\nsector,health,1,0,0,1\nsector,other,0,1,0,0\nclass");
    assert_says(world, A, "case send portal:0 --to b --dry-run", "Sector: other\n");

    /* Only a report that can be true moves an incident to an earlier quarter. */
    world_refused(world, A, "check the date", "case add INC-14 --step early-warning --at 200d");
    world_must(world, A, "case open INC-15 --aware 201d");
    assert_says(world, A, line, "total,all,1,3,0,1");
    world_must(world, A, "case add INC-15 --step report --at 200d");
    assert_says(world, A, line, "total,all,1,3,0,0");

    world_refused(world, A, "only the police", "case send INC-14 --to b --police --legal-basis consent --yes");
    members_policy_set(world, A, "version: 1\nagencies: {b: {police: yes}}\n");
    world_must(world, A, "case send INC-14 --to b --police --legal-basis consent --yes");
    world_run(world, MINUTE);
    assert_says(world, B, "request list", "referral");
    assert_says(world, A, SHOW, "referral");
    world_close(world);
}

/* The list of what is due is kept in memory, and follows each kind of change. */
static void test_due_list(void **) {
    static const char *const changes[][2] = {{"case open I-1 --constituent X --deadlines nis2 --aware 2h", "I-1"},
                                             {"case open I-2 --constituent X --deadlines nis2 --aware 3h", "I-2"},
                                             {"case open I-1 --aware 4h", "I-1"},
                                             {"case add I-1 --step early-warning", "I-2"},
                                             {"case remove I-1 early-warning", "I-1"},
                                             {"case close I-1", "I-2"},
                                             {"case open I-1", "I-1"},
                                             {"case open I-1 --tlp red", "I-2"},
                                             {"case open I-2 --deadlines none", nullptr},
                                             {"case open I-2 --deadlines nis2", "I-2"},
                                             {"case erase I-2 --reason test --yes", nullptr}};
    struct world *world = world_open(1, 10);
    struct asker user;
    world_must(world, A, "user add ana --role analyst --may cases --tlp-max amber");
    asker_of_user(&user, world, A, "ana");
    for (size_t i = 0; i < countof(changes); i++) {
        world_must(world, A, "%s", changes[i][0]);
        assert_int_equal(asker_do(&user, "case incidents", "{\"due\":true,\"limit\":1}"), OK);
        const char *first = strstr(asker_said(), "I-");
        if (changes[i][1] ? !first || strncmp(first, changes[i][1], 3) != 0 : first != nullptr)
            fail_msg("after `%s`: %s", changes[i][0], asker_said());
    }
    asker_close(&user);
    world_close(world);
}

/* The export's index, whose beginning is the closing report, without its tags. Free it. */
static struct buf report_of(struct world *world) {
    SCOPED struct buf zip = {};
    struct buf text = {};
    char path[DIR_PATH_MAX];
    bool tag = false;
    snprintf(path, sizeof path, "%s", world_file(world, "closing.zip", ""));
    world_must(world, A, "case export INC-14 %s", path);
    assert_int_equal(dir_read_path(&zip, path, 1 << 24), OK);
    for (size_t i = 0; i < zip.size; i++) zip.data[i] = zip.data[i] ? zip.data[i] : ' ';
    buf_put_u8(&zip, 0);
    const char *at = strstr((const char *)zip.data, "<h1>"), *end = at ? strstr(at, "</html>") : nullptr;
    for (assert_non_null(end); at < end; at++) {
        if (strncmp(at, "<dd>", 4) == 0) buf_put_text(&text, ": ");
        tag |= *at == '<';
        if (!tag) buf_put_u8(&text, (uint8_t)*at);
        tag &= *at != '>';
    }
    buf_put_u8(&text, 0);
    return text;
}

static void test_closing_report(void **) {
    static const char *const in_order[] = {"INC-14",
                                           "Organisation: Wendelin clinic\n",
                                           "Sector: health\n",
                                           "Counts as: significant incident\n",
                                           "Root cause: malicious action\n",
                                           "Other countries concerned: DE,IT\n",
                                           "Noticed by the organisation: 20",
                                           "Early warning: 20",
                                           "Early warning: revised · 20",
                                           "Notice to other states: b · 20",
                                           "Notification: 20",
                                           "Progress report: 20",
                                           "Early warning: came late; was due 20",
                                           "Response to the organisation: not done; due 20",
                                           "Notice to other states: not done; owed without delay",
                                           "Final report after the handling: not done; owed once the incident is handled\n",
                                           SHARED,
                                           "Servers encrypted\n\nEarly warning: 20"};
    struct world *world = world_open(2, 9);
    world_run(world, MINUTE);
    clinic_open(world);
    world_must(world, A, "case open INC-14 --aware 30h --cause malicious-actions");
    world_must(world, A, "case add INC-14 --step early-warning --at 2h --text 'Servers encrypted'");
    world_must(world, A, "case add INC-14 --step early-warning --at 1h");
    world_must(world, A, "case send INC-14 --to b --for DE --yes");
    world_run(world, MINUTE);
    world_must(world, A, "case add INC-14 --step notification");
    world_run(world, MINUTE);
    world_must(world, A, "case add INC-14 --step progress");
    assert_says(world, A, "case show INC-14 --json", "\"owed\":[\"response\",\"notice\",\"last-report\"]");
    SCOPED struct buf report = report_of(world);
    const char *at = (const char *)report.data;
    for (size_t i = 0; i < countof(in_order); i++)
        if (!(at = strstr(at, in_order[i]))) fail_msg("'%s' is not at its place in %s", in_order[i], report.data);

    assert_null(strstr((const char *)report.data, "Noticed by the organisation: revised"));

    /* Without a progress report, no second final one is owed. */
    world_must(world, A, "case remove INC-14 progress");
    world_must(world, A, "case add INC-14 --step handled");
    assert_says(world, A, "case close INC-14 --json", "\"owed\":[\"response\",\"notice\",\"final\"]");
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(test_campaign),         world_test(test_alarm),
                                       world_test(test_alarm_ends),       world_test(test_contacts),
                                       world_test(test_receipts),         world_test(test_notice),
                                       world_test(test_portal_and_users), world_test(test_quarter_and_police),
                                       world_test(test_due_list),         world_test(test_closing_report)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
