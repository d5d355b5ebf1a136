/* A wave, from the list of exploited flaws to the constituents' pages and the group's totals. Agency a sends findings to b. */
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/helpers/portal.h"
#include "tests/world/parts.h"

#include "node/apps/victims/engine/advisories/totals.h"
#include "node/apps/victims/engine/constituents/table.h"
#include "node/base/moment.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/keys.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SETTLE (10 * SECOND)
#define FLAW   "CVE-2031-1000"
#define KEV                                                                                                                        \
    "cveID,vendorProject,product,dateAdded,shortDescription,requiredAction,dueDate\n" FLAW ",Maker,Gate,2026-04-12,\"Gate has a "  \
    "flaw that lets an attacker, who is on the network, run code. It is in use.\",Apply updates,2026-04-19\n"

/* Constituent n has the network 10.n.0.0/16. */
static struct world *served(size_t nodes, uint64_t seed) {
    struct world *world = members_founded(nodes, nodes - 1, seed);
    char table[1000] = "name,networks,sector,contact\n";
    for (int i = 1; i <= 6; i++)
        snprintf(table + strlen(table), sizeof table - strlen(table), "site%d,10.%d.0.0/16,%s,it@s%d.example\n", i, i,
                 i < 3 ? "health" : "water", i);
    snprintf(table + strlen(table), sizeof table - strlen(table), "site7,10.7.0.0/16,water,\n");
    world_must(world, A, "notify load net %s", world_file(world, "routes.csv", "10.0.0.0/8,b\n"));
    world_must(world, B, "constituent load %s", world_file(world, "table.csv", table));
    portal_turn_on(world, B);
    return world;
}

/* `hosts` have blanks between them. */
static const char *scan(struct world *world, int64_t ahead_ms, const char *hosts) {
    char rows[2000] = "seen,ip,cve\n", seen[MOMENT_TEXT_BYTES], host[40];
    moment_text(seen, (uint64_t)((int64_t)world_now_ms(world) + ahead_ms));
    for (int size; sscanf(hosts, "%39s%n", host, &size) == 1; hosts += size)
        snprintf(rows + strlen(rows), sizeof rows - strlen(rows), "%s,%s," FLAW "\n", seen, host);
    world_ask(world, A, "notify %s --to group:net --type vulnerable-system --json --out %s/unsent.csv",
              world_file(world, "scan.csv", rows), world_dir(world, A));
    static char said[2000];
    snprintf(said, sizeof said, "%s", world_said(world));
    world_run(world, SETTLE);
    return said;
}

static const char *page_of(struct world *world, const char *name) {
    return portal_shown(world, B, portal_link_in(world_must(world, B, "constituent link %s", name)));
}

static void fix(struct world *world, const char *name, const char *host) {
    const struct portal_link link = portal_link_in(world_must(world, B, "constituent link %s", name));
    assert_int_equal(portal_answer(world, B, link, portal_key_of(portal_shown(world, B, link), host), false), 1);
    world_run(world, SETTLE);
}

static void test_a_wave_tells_the_last_scan_from_earlier_ones(void **) {
    struct world *world = served(2, 1);
    scan(world, 0, "10.1.0.1 10.1.0.2 10.2.0.1 10.3.0.1 10.99.0.1");
    fix(world, "site3", "10.3.0.1");
    world_sleep(world, DAY);
    scan(world, 0, "10.1.0.1 10.99.0.1");
    scan(world, DAY - MINUTE, "10.4.0.1");
    assert_page_has(scan(world, 2 * DAY, "10.5.0.1"), "\"future\":1");
    const char *wave = world_must(world, B, "notify wave " FLAW " --json");
    assert_page_has(wave, "\"scan\":\"2026-09-22T");
    assert_page_has(
        wave,
        "\"hosts\":6,\"open\":5,\"back_again\":0,\"fixed\":1,\"no_longer_seen\":0,\"not_ours\":0,\"last_scan\":3,\"earlier\":2,"
        "\"organisations\":4,\"organisations_last_scan\":2,\"organisations_earlier\":1,\"organisations_no_longer_seen\":0,"
        "\"organisations_fixed\":1");
    assert_says(world, B, "show " FLAW, "open in the last scan, 2026-09-22");

    /* A late row that was seen before the answer is handled too. */
    scan(world, -2 * (int64_t)DAY, "10.3.0.1");
    assert_says(world, A, "notify list --json", "\"rows\":1,\"handled\":1");
    assert_silent(world, B, "notify rows --search 10.1.0.1", "10.1.0.2");
    world_close(world);
}

static void test_exploited_and_exposed_is_news_in_either_order(void **) {
    for (int list_first = 0; list_first < 2; list_first++) {
        struct world *world = served(2, 2);
        for (int step = 0; step < 2; step++) {
            assert_silent(world, B, "news", "is exploited");
            if (step == list_first)
                scan(world, 0, "10.1.0.1 10.1.0.2 10.2.0.1 10.99.0.1");
            else
                world_must(world, A, "publish %s --tlp green --to b", world_file(world, "kev.csv", KEV));
            world_run(world, SETTLE);
            world_stop(world, B);
            world_start(world, B);
            world_run(world, SETTLE);
        }
        assert_says(world, B, "news", FLAW " is exploited since 2026-04-12: 2 constituents are exposed in the last scan");
        assert_says(world, B, "show " FLAW, "Apply updates");
        assert_says(world, B, "show " FLAW " --json", "\"exploited\":\"2026-04-12T");
        world_close(world);
    }
}

static const char *advisory(struct world *world, const char *label, const char *status) {
    char text[900];
    snprintf(text, sizeof text,
             "{\"document\":{\"category\":\"csaf_vex\",\"csaf_version\":\"2.1\",\"title\":\"Gate\",\"distribution\":{\"tlp\":{"
             "\"label\":\"%s\"}},"
             "\"publisher\":{\"namespace\":\"https://"
             "maker.example\"},\"tracking\":{\"id\":\"M-1\"}},\"vulnerabilities\":[{\"title\":\"no number\"},"
             "{\"cve\":\"" FLAW "\",\"product_status\":{\"%s\":[\"p\"]},\"first_known_exploitation_dates\":[{\"exploitation_date\":"
             "\"2026-03-02T10:00:00Z\"}],"
             "\"remediations\":[{\"category\":\"workaround\",\"details\":\"Unplug\"},{\"category\":\"vendor_fix\",\"details\":"
             "\"Update to 7\","
             "\"url\":\"https://maker.example/fix\"}]}]}",
             label, status);
    return world_file(world, "advisory.json", text);
}

static void test_an_advisory_has_its_own_label_and_may_be_revised(void **) {
    struct world *world = members_founded(2, B, 3);
    world_must(world, A, "publish %s --tlp clear --to b", advisory(world, "AMBER", "known_affected"));
    world_run(world, SETTLE);
    const char *shown = world_must(world, B, "show " FLAW " --json");
    assert_page_has(shown, "\"tlp\":\"TLP:AMBER\",\"title\":\"Gate\",\"exploited\":\"2026-03-02T");
    assert_page_has(shown, "\"fix\":\"Update to 7\",\"url\":\"https://maker.example/fix\",\"patch\":true");
    assert_false(world_finds(world, B, "https://maker.example/fix"));
    world_ask(world, A, "publish %s --tlp clear --to b", advisory(world, "AMBER", "known_not_affected"));
    world_run(world, SETTLE);
    assert_int_equal(world_ask(world, B, "show " FLAW), 1);
    world_must(world, A, "publish %s --tlp clear --to self",
               world_file(world, "own.csv", "cve,exploited,fix\nCVE-2031-2000,2026-01-02,Unplug it\nCVE-2031-2001,,\n"));
    assert_says(world, A, "show CVE-2031-2000", "since 2026-01-02");
    assert_says(world, A, "show CVE-2031-2000", "Unplug it");
    world_refused(world, A, "no label of TLP", "publish %s --tlp clear --to b", advisory(world, "PURPLE", "fixed"));
    world_close(world);
}

static void test_the_affected_read_the_teams_words(void **) {
    struct world *world = served(2, 4);
    char id[100];
    scan(world, 0, "10.1.0.1 10.2.0.1 10.7.0.1");
    fix(world, "site2", "10.2.0.1");
    (void)portal_mails(world, B, NULL);
    const char *send = "alert send --to affected:" FLAW " --tlp green --urgent --text 'Patch <now>\nCall us'";
    assert_page_has(world_must(world, B, "%s --dry-run", send), "2 constituents, 1 without a contact. The mail has only the link");
    world_must(world, B, "%s --json", send);
    snprintf(id, sizeof id, "%s", police_string(world, "id"));
    world_run(world, SETTLE);
    const char *mails = portal_mails(world, B, "it@s1");
    assert_page_has(mails, "Subject: Urgent: Security notice");
    assert_page_lacks(mails, "Patch");
    assert_page_lacks(mails, "it@s2");
    assert_says(world, B, "alert status", "0 mailed, 1 failed");
    world_stop(world, B);
    world_start(world, B);
    const struct portal_link link = portal_link_in(portal_mails(world, B, NULL));
    assert_page_has(portal_shown(world, B, link), ">Patch &#60;now&#62;</h2>");
    assert_says(world, B, "alert status", "1 mailed, 0 failed, 0 waiting, 1 without a contact; 1 have opened");
    assert_page_has(page_of(world, "site2"), "Call us");
    assert_says(world, B, "alert status", "; 1 have opened"); /* the team's own look does not count */
    assert_page_lacks(page_of(world, "site3"), "Call us");
    scan(world, 0, "10.3.0.1");
    assert_page_has(page_of(world, "site3"), "Call us");
    (void)portal_mails(world, B, NULL);
    assert_false(world_holds(world, A, "Call us"));

    world_must(world, B, "alert send --corrects %s --text 'Patch today'", id);
    world_must(world, B, "constituent edit site7 --contact new@s7.example");
    world_run(world, SETTLE);
    assert_page_has(page_of(world, "site1"), "Patch today");
    assert_page_lacks(portal_mails(world, B, NULL), "Urgent");
    world_must(world, B, "recall %s --reason over", id);
    world_run(world, SETTLE);
    assert_page_lacks(page_of(world, "site1"), "Patch");
    assert_silent(world, B, "alert status", id);
    world_close(world);
}

static void test_a_bulletin_is_mailed_once_also_after_a_takeover(void **) {
    struct world *world = served(2, 5);
    const size_t second = police_sibling(world, B);
    portal_turn_on(world, second);
    world_must(world, second, "alert send --to sector:Health --tlp green --text 'TLP:GREEN\n\nGrüße\n.\nRead = this'");
    world_run(world, SETTLE);
    const char *mails = portal_mails(world, B, NULL);
    assert_page_has(mails, "To: it@s2.example\r\nSubject: =?utf-8?Q?=5BTLP=3AGREEN=5D_Gr=C3=BC=C3=9Fe?=\r\n");
    assert_page_has(mails, "Grüße\r\n.\r\nRead = this");
    assert_page_lacks(mails, "link=");
    assert_page_lacks(mails, "it@s3");
    world_must(world, B, "alert send --to constituent:site3 --tlp amber --text 'Second'");
    world_run(world, SETTLE);
    world_must(world, second, "constituent serve");
    mails = portal_mails(world, second, NULL);
    assert_page_has(mails, "it@s3");
    assert_page_lacks(mails, "it@s2");
    world_close(world);
}

static void test_the_words_pass_the_judge(void **) {
    struct world *world = served(2, 6);
    char rows[200];
    scan(world, 0, "10.1.0.1");
    world_publish(world, B, "secret.example", "red", "self");
    world_run(world, SETTLE);
    world_refused(world, B, "TLP:RED", "alert send --to sector:all --tlp amber --text 'Block secret.example'");
    world_refused(world, B, "host of site1", "alert send --to constituent:site2 --tlp amber --text 'Like 10.1.0.1'");
    world_refused(world, B, "no password", "alert send --to sector:all --tlp amber+strict --text Words");
    world_refused(world, B, "is marked", "alert send --to sector:all --tlp green --text 'TLP:AMBER words'");
    world_refused(world, B, "no constituent", "alert send --to sector:helth --tlp green --text Words");
    static const char *const nobody[] = {"CVE-2031-100", FLAW " CVE-2031-1001", "all"};
    for (size_t i = 0; i < countof(nobody); i++)
        world_refused(world, B, "name one problem", "alert send --to 'affected:%s' --tlp green --text Words", nobody[i]);
    world_must(world, B,
               "alert send --to sector:all --tlp green --text 'Update to 10.2.9.1, or to versions 10.3.1.2 and 10.4.1.2'");
    world_refused(world, B, "host of site2", "alert send --to sector:all --tlp green --text 'Update 10.2.9.1'");
    world_refused(world, B, "host of site2", "alert send --to sector:all --tlp green --text 'Version 7 runs on 10.2.9.1'");
    world_refused(world, B, "host of site1", "alert send --to sector:all --tlp amber --text 'Version 10.1.0.1'");
    world_must(world, B, "alert send --to constituent:site1 --tlp amber --text 'Look at 10.1.0.1'");
    snprintf(rows, sizeof rows, "seen,ip,hostname,cc_ip\n%s,10.99.0.1,gate.stranger.example,45.9.0.7\n", world_date(world, 0));
    world_must(world, A, "notify %s --to group:net --type infected-system", world_file(world, "bots.csv", rows));
    world_run(world, SETTLE);
    world_refused(world, B, "reports as affected", "alert send --to sector:all --tlp amber --text 'Like 10.99.0.1'");
    world_refused(world, B, "reports as affected",
                  "alert send --to constituent:site1 --tlp amber --text 'See https://gate.stranger.example/a'");
    world_must(world, B, "alert send --to sector:all --tlp amber --text 'Block 45.9.0.7'");
    const char *forged = world_file(
        world, "forged.json",
        "{\"type\":\"x-comity-alert\",\"spec_version\":\"2.1\",\"id\":\"x-comity-alert--8e2e2d2b-17d4-4cbf-938f-98ee46b3cd3f\","
        "\"created\":\"2026-09-01T00:00:00Z\",\"modified\":\"2026-09-01T00:00:00Z\",\"alert_kind\":\"warning\",\"about_person\":"
        "false,"
        "\"x_comity_constituents\":\"sector:all\",\"description\":\"Forged\"}");
    world_refused(world, B, "only `comity alert send`", "publish %s --tlp green --to a", forged);
    world_close(world);
}

static void test_an_alerts_file_may_have_another_encoding(void **) {
    static const char wide[] = "\xff\xfeG\0r\0\xfc\0n\0";
    struct world *world = served(2, 10);
    const char *path = world_file(world, "latin.txt",
                                  "Gr\xfc\xdf"
                                  "e");
    assert_int_not_equal(world_ask(world, B, "alert send %s --to sector:all --tlp green", path), 0);
    assert_page_has(world_blamed(world), "--encoding");
    world_must(world, B, "alert send %s --encoding latin1 --to sector:all --tlp green", path);
    FILE *file = fopen(path, "w");
    assert_true(file && fwrite(wide, sizeof wide - 1, 1, file) == 1 && fclose(file) == 0);
    world_must(world, B, "alert send %s --to sector:all --tlp green", path);
    world_run(world, SETTLE);
    assert_says(world, B, "alert status", "Grüße");
    assert_says(world, B, "alert status", "Grün");
    world_close(world);
}

/* Release 0.7.0 has kept no row for them. */
static void totals_unlist(struct world *world, size_t node) {
    struct engine *engine = world->nodes[node].engine;
    struct store_batch *batch = store_batch_new(engine->store);
    while (totals_of(engine)->rows.count > 0) records_drop(&totals_of(engine)->rows, batch, 0);
    store_batch_meta_delete(batch, ROW_TOTALS_UNLISTED->prefix);
    store_commit(engine->store, batch, 0);
    world_stop(world, node);
    world_start(world, node);
    world_run(world, SETTLE);
}

static void test_a_group_adds_up_blurred_totals(void **) {
    struct world *world = served(3, 7);
    char rows[200], id[100];
    world_refused(world, B, "has no figures", "notify wave " FLAW " --to group:net");
    scan(world, 0, "10.1.0.1 10.1.0.2 10.2.0.1 10.3.0.1 10.4.0.1 10.5.0.1 10.6.0.1");
    world_must(world, B, "notify wave " FLAW " --to group:net --json");
    snprintf(id, sizeof id, "%s", police_string(world, "id"));
    world_run(world, SETTLE);
    assert_says(world, A, "news", "comity notify wave " FLAW " --to group:net");
    world_must(world, A, "constituent add Quay --networks 192.0.2.0/24 --sector shipping");
    snprintf(rows, sizeof rows, "seen,ip,cve\n%s,192.0.2.1," FLAW "\n", world_date(world, 0));
    world_must(world, A, "notify %s --to self --type vulnerable-system", world_file(world, "own.csv", rows));
    world_run(world, SETTLE);
    world_must(world, A, "notify wave " FLAW " --to group:net");
    world_run(world, SETTLE);
    totals_unlist(world, C);
    const char *picture = world_must(world, C, "notify wave " FLAW);
    static const char *const parts[] = {"under 5", "no figures", "7-10", "2 of 3"};
    for (size_t i = 0; i < countof(parts); i++) assert_page_has(picture, parts[i]);
    assert_says(world, C, "feed --json", "\"organisations\":\"under 5\"");
    static const char *const secrets[] = {"Quay", "shipping", "192.0.2.1", "site1", "10.1.0.1"};
    for (size_t i = 0; i < countof(secrets); i++) assert_false(world_holds(world, C, secrets[i]));

    fix(world, "site6", "10.6.0.1");
    world_sleep(world, DAY + 2 * HOUR);
    world_run(world, MINUTE);
    assert_says(world, C, "notify wave " FLAW, "6-9");
    /* No further scan comes, which is no zero: neither in the renewal, nor when a user publishes. */
    world_sleep(world, 8 * DAY);
    world_run(world, MINUTE);
    assert_says(world, C, "notify wave " FLAW, "6-9");
    assert_says(world, B, "notify wave " FLAW " --to group:net", "6-9");
    world_must(world, B, "recall %s --reason over", id);
    world_sleep(world, DAY + 2 * HOUR);
    world_run(world, MINUTE);
    assert_says(world, C, "notify wave " FLAW, "1 of 3");
    world_close(world);
}

static void test_a_recipient_erases_one_host(void **) {
    struct world *world = served(2, 8);
    char id[40];
    scan(world, 0, "10.1.0.1 10.2.0.2 10.3.0.3 10.4.0.4");
    fix(world, "site1", "10.1.0.1");
    world_must(world, B, "ledger erase 10.2.0.2 --reason asked");
    world_run(world, MINUTE);
    assert_false(world_holds(world, B, "10.2.0.2"));
    assert_page_has(page_of(world, "site1"), ",fixed\r\n");
    assert_says(world, B, "notify rows --about 10.3.0.3 --json", "\"agency\":\"a\"");
    fix(world, "site4", "10.4.0.4");
    world_must(world, A, "notify list --json");
    snprintf(id, sizeof id, "%s", police_string(world, "id"));
    const char *handled = world_must(world, A, "notify rows %s --state handled", id);
    assert_page_has(handled, "10.4.0.4");
    assert_page_lacks(handled, "10.3.0.3");
    world_must(world, A, "publication recall %s --reason wrong", id);
    world_run(world, MINUTE);
    assert_page_lacks(page_of(world, "site3"), "10.3.0.3");
    world_close(world);
}

/* Returns how many parts the index has to read again. */
static size_t spoilt_by(struct world *world, const char *name, const char *claims) {
    struct engine *engine = world->nodes[B].engine;
    const struct client client = {.principal = {.role = BY_LOGIN}};
    struct constituent row = {
        .id = constituent_id(bytes_of_text(name)), .name = bytes_of_text(name), .claims = bytes_of_text(claims ? claims : "")};
    size_t count = 0;
    assert_int_equal(constituent_change(engine, &client, row.id, claims ? &row : nullptr), OK);
    assert_false(finding_index_complete(engine));
    while (finding_refile_turn(engine)) continue;
    for (const struct indexed_part *part = finding_index_from(engine, 0); part < finding_index_end(engine); part++)
        count += !indexed_is_current(engine, part, true);
    store_wait(engine->store);
    world_crash(world, B);
    world_start(world, B);
    return count;
}

static void test_a_changed_constituent_spoils_only_its_parts(void **) {
    struct world *world = served(2, 11);
    scan(world, 0, "10.1.0.1 10.2.0.1");
    scan(world, 0, "10.3.0.1 10.3.1.1");
    scan(world, 0, "10.99.0.1");
    assert_int_equal(spoilt_by(world, "school", "192.0.2.0/24\n"), 0);
    assert_true(finding_index_complete(world->nodes[B].engine));
    assert_int_equal(spoilt_by(world, "school", "10.3.1.0/24\n"), 1);
    assert_says(world, B, "notify hosts --constituent school", "10.3.1.1");
    assert_silent(world, B, "notify hosts --constituent site3", "10.3.1.1");
    assert_int_equal(spoilt_by(world, "school", "10.96.0.0/12\n"), 2);
    assert_says(world, B, "notify hosts --constituent school", "10.99.0.1");
    assert_says(world, B, "notify hosts --constituent site3", "10.3.1.1");
    assert_says(world, B, "notify rows --about 10.3.1.0/24", "10.3.1.1");
    assert_int_equal(spoilt_by(world, "site1", nullptr), 1);
    assert_says(world, B, "notify wave " FLAW " --json", "\"organisations\":3,");
    assert_int_equal(spoilt_by(world, "carrier", "AS64496\n"), 3); /* the first AS number */
    world_close(world);
}

static void test_a_table_is_read_as_it_is_meant(void **) {
    struct world *world = world_open(1, 9);
    const char *table = world_file(
        world, "table.csv",
        "Organisation;IP-Bereich;Netmask;Security contact email;Language\nClinic;192.0.2.0;255.255.255.192;it@clinic.example;fr\n"
        "\"\"\"\";AS64496;n/a;n/a;\nSchool;198.51.100.10 bis 198.51.100.19;;it@school.example;de-AT\nTotal;3;;;\n");
    const char *read = world_must(world, A, "constituent load %s --dry-run --json", table);
    assert_page_has(read, "\"added\":2,");
    assert_page_has(read,
                    "\"contact\":\"it@clinic.example\",\"language\":\"\",\"claims\":\"192.0.2.0/26, AS64496\",\"addresses\":64");
    assert_page_has(read, "\"language\":\"de\",\"claims\":\"198.51.100.10-198.51.100.19\",\"addresses\":10");
    table = world_file(world, "bad.csv", "name,networks,contact\nOne,192.0.2.300,nobody\nTwo,192.0.2.1/24,\n");
    assert_int_not_equal(world_ask(world, A, "constituent load %s", table), 0);
    static const char *const cells[] = {"line 2: '192.0.2.300'", "line 2: 'nobody'", "line 3: '192.0.2.1/24'"};
    for (size_t i = 0; i < countof(cells); i++) assert_page_has(world_blamed(world), cells[i]);

    table = world_file(world, "bits.csv", "name,network,bits\nOne,192.0.2.0,24\n");
    assert_page_has(world_must(world, A, "constituent load %s --dry-run", table), "192.0.2.0/24");
    table = world_file(world, "size.csv", "name,network,size\nOne,192.0.2.0,256\n");
    world_refused(world, A, "the network's size", "constituent load %s", table);
    table = world_file(world, "states.csv",
                       "name,state,networks,contact\nMill,IL,192.0.2.0/25,\nMill,MO,192.0.2.128/25,a@mo.example\n");
    world_refused(world, A, "different contacts", "constituent load %s", table);
    assert_page_has(world_must(world, A, "constituent load %s --column state=none --dry-run --json", table), "\"joined\":0");

    table = world_file(world, "towns.csv",
                       "name,town,first ip,last ip,contact\nHall,North,192.0.2.0,192.0.2.127,a@north.example\n"
                       "Hall,South,192.0.2.128,192.0.2.255,a@south.example\n");
    world_refused(world, A, "different contacts", "constituent load %s --yes", table);
    assert_page_has(world_must(world, A, "constituent load %s --column town=name", table), "no page");
    assert_says(world, A, "constituent list 192.0.2.200", "Hall, South");
    world_must(world, A, "constituent load %s --yes --join", table);
    world_must(world, A, "constituent load %s", table);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_a_wave_tells_the_last_scan_from_earlier_ones),
                                       world_test(test_exploited_and_exposed_is_news_in_either_order),
                                       world_test(test_an_advisory_has_its_own_label_and_may_be_revised),
                                       world_test(test_the_affected_read_the_teams_words),
                                       world_test(test_a_bulletin_is_mailed_once_also_after_a_takeover),
                                       world_test(test_the_words_pass_the_judge),
                                       world_test(test_an_alerts_file_may_have_another_encoding),
                                       world_test(test_a_changed_constituent_spoils_only_its_parts),
                                       world_test(test_a_group_adds_up_blurred_totals),
                                       world_test(test_a_recipient_erases_one_host),
                                       world_test(test_a_table_is_read_as_it_is_meant)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
