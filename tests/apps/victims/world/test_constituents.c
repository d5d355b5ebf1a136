/* The table of constituents: how it is loaded and changed, whom it routes to, and what it keeps from being blocked. */
#define _GNU_SOURCE /* memmem */
#include "node/access/access_files.h"
#include "node/apps/victims/engine/constituents/table.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/helpers/portal.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SETTLE (10 * SECOND)
#define HEADER "name,networks,asns,domains,sector,contact\n"
#define WATER  "waterworks,10.20.0.0/16,AS64501,water.example,water,ops@water.example\n"
#define SEND   "notify %s --type scanner --json --out %s/unsent.csv --to %s"
#define LAB    "Labor Süd,10.20.7.0/24,,,health,\n"

static int load(struct world *world, const char *text, const char *options) {
    return world_ask(world, A, "constituent load %s %s", world_file(world, "list.csv", text), options);
}

static void test_a_spreadsheet_is_read_as_people_keep_it(void **state) {
    (void)state;
    struct world *world = world_open(1, 1);
    assert_int_equal(
        load(world,
             "Our constituents, as of March\n\n"
             "Organisation;Contact;E-Mail address;IPv4;IPv6;AS number;Domain names;Branche;Sprache;Notes\n"
             "Stadtwerke;Duty desk;\"Desk <Desk@Werke.example>, it@werke.example\";10.1.0.10 - 10.1.0.20;2001:db8:1::/48;"
             "AS 64500;*.werke.example;energy;Deutsch;call first\n"
             "stadtwerke;;it@werke.example;10.2.0.0/24;;64502.0;;;;\n",
             "--json --join"),
        0);
    assert_non_null(strstr(world_said(world), "\"unread\":\"Contact, Notes\""));
    assert_says(
        world, A, "constituent show STADTWERKE --json",
        "\"name\":\"Stadtwerke\",\"sector\":\"energy\",\"contact\":\"desk@werke.example, it@werke.example\",\"language\":\"de\","
        "\"networks\":\"10.1.0.10-10.1.0.20, 10.2.0.0/24, 2001:db8:1::/48\",\"asns\":\"AS64500, AS64502\","
        "\"domains\":\"werke.example\"");
    assert_says(world, A, "constituent list mail.werke.example", "Stadtwerke");
    assert_says(world, A, "show 10.2.0.7", "desk@werke.example, it@werke.example");
    assert_silent(world, A, "constituent list 10.1.0.21", "Stadtwerke");
    world_close(world);
}

static void test_cells_are_read_as_people_write_them(void **) {
    struct world *world = world_open(1, 7);
    assert_int_equal(load(world,
                          HEADER "\"City \r\n clinic\",81.4.0.*,64\u00a0496,,health,MAILTO:it@clinic.example\n"
                                 ",81.5.x.x\u00a0181.6.0.1\u2013181.6.0.9,,,,\n"
                                 ",,,clinic.example,,\n"
                                 "School,81.7.0.1 \u2014 81.7.0.4,,,,Head <mailto:head@school.example>\n```\n",
                          "--dry-run --json"),
                     0);
    assert_page_has(world_said(world),
                    "\"name\":\"City clinic\",\"sector\":\"health\",\"contact\":\"it@clinic.example\",\"language\":\"\","
                    "\"claims\":\"81.4.0.0/24, 81.5.0.0/16, 181.6.0.1-181.6.0.9, AS64496, clinic.example\"");
    assert_page_has(world_said(world), "\"contact\":\"head@school.example\",\"language\":\"\",\"claims\":\"81.7.0.1-81.7.0.4\"");
    assert_page_has(world_said(world), "this row has no name, and belongs to City clinic");
    world_close(world);
}

static size_t settings_count(const struct engine *engine) {
    struct access_line line;
    size_t count = 0;
    for (size_t i = 0; access_each(engine, ACCESS_CONSTITUENT, &i, &line); i++) count += line.text.size > 0;
    return count;
}

/* The node stops when it has made settings of the first piece. */
static void test_a_large_load_is_whole_after_a_crash(void **) {
    enum { ROWS = 1000 };
    struct world *world = world_open(1, 8);
    const size_t second = police_sibling(world, A);
    SCOPED struct buf text = {};
    assert_int_equal(load(world, HEADER WATER, ""), 0);
    struct engine *engine = world->nodes[A].engine;
    struct journal_draft draft = {.engine = engine, .batch = store_batch_new(engine->store), .by = "login 0"};
    journal_draft_add(&draft, constituent_id(bytes_of_text("waterworks")), (struct bytes){});
    for (int i = 0; i < ROWS; i++) {
        char name[20];
        snprintf(name, sizeof name, "site%d", i);
        const struct constituent row = {
            .id = constituent_id(bytes_of_text(name)), .name = bytes_of_text(name), .serial = 2u * (unsigned)i + 1};
        buf_clear(&text);
        assert_int_equal(constituent_write(&text, &row), OK);
        journal_draft_add(&draft, row.id, bytes_of_buf(&text));
    }
    assert_int_equal(journal_draft_commit(&draft), OK);
    assert_in_range(settings_count(engine), 1, ROWS / 2);
    assert_int_equal(constituents_read(engine), OK);
    assert_int_equal(constituents_of(engine)->count, ROWS);
    store_wait(engine->store);
    world_crash(world, A);
    world_start(world, A);
    assert_int_equal(constituents_of(world->nodes[A].engine)->count, ROWS);
    world_run(world, MINUTE);
    for (size_t node = A; node <= second; node += second) {
        assert_int_equal(settings_count(world->nodes[node].engine), ROWS);
        assert_silent(world, node, "constituent list waterworks", "10.20.0.0/16");
    }

    buf_clear(&text);
    buf_put_text(&text, "name,networks\n");
    for (int i = 0; i < ROWS; i++) buf_put_format(&text, "site%d,10.%d.%d.0/24\n", i, i / 256, i % 256);
    buf_put_u8(&text, 0);
    assert_int_equal(load(world, (const char *)text.data, "--json"), 0);
    assert_page_has(world_said(world), "\"changed\":1000");
    assert_true(journal_is_empty(world->nodes[A].engine));
    world_run(world, MINUTE);
    assert_says(world, second, "constituent list 10.3.231.1", "site999");
    world_close(world);
}

static void test_a_load_applies_whole_or_not_at_all(void **state) {
    static const struct {
        const char *row, *why;
    } faults[] = {
        {"school,10.20.0.0/16,,,,", "both claim 10.20.0.0/16"},
        {"school,,64501,,,", "both claim AS64501"},
        {"school,10.0.0.0/7,,,,", "line 3: '10.0.0.0/7' is too wide"},
        {"school,,,com,,", "is too wide"},
        {"school,10.30.1.0/16,,,,", "'10.30.1.0/16' is no address"},
        {"school,school.example,,,,", "'school.example' is no address"},
        {"school,,\"64,499\",,,", "'64,499' is not one AS number"},
        {"school,,,not a..domain,,", "is no domain"},
        {"school,10.30.0.0/24,,,,-oQ/tmp@school.example", "is no e-mail address"},
        {"school,10.30.0.0/24,,,,the caretaker", "'the' is no e-mail address"},
        {"sch\033ool,10.30.0.0/24,,,,", "has a control character"},
        {",10.30.0.0/24,,,,head@school.example", "has no name, and another contact than waterworks"},
        {"Town hall,,,,,\n,10.30.0.0/24,,,,", "line 4: this row has no name"},
        {"school,10.*.0.1,,,,", "'10.*.0.1' is no address"},
        {"waterworks,10.30.0.0/24,,,energy,", "another sector"},
    };
    (void)state;
    struct world *world = world_open(1, 2);
    char text[300];
    assert_int_equal(load(world, HEADER LAB, ""), 0);
    for (size_t i = 0; i < countof(faults); i++) {
        snprintf(text, sizeof text, HEADER WATER "%s\n", faults[i].row);
        assert_int_equal(load(world, text, "--yes"), 3);
        if (!strstr(world_blamed(world), faults[i].why)) fail_msg("%s: %s", faults[i].row, world_blamed(world));
    }
    assert_int_equal(load(world, HEADER WATER, "--dry-run --json"), 0);
    assert_non_null(strstr(world_said(world), "{\"name\":\"Labor Süd\",\"change\":\"removed\"}"));
    assert_int_equal(load(world, HEADER WATER, ""), 3);
    assert_silent(world, A, "constituent list", "waterworks");
    assert_int_equal(load(world, HEADER WATER, "--yes"), 0);
    world_crash(world, A);
    world_start(world, A);
    assert_says(world, A, "constituent list", "waterworks");
    assert_silent(world, A, "constituent list", "Labor");
    world_refused(world, A, "both claim water.example", "constituent add rival --domains water.example");
    world_refused(world, A, "already", "constituent add Waterworks");
    world_must(world, A, "constituent edit waterworks --asns ''");
    assert_says(world, A, "constituent list --json", "\"networks\":\"10.20.0.0/16\",\"asns\":\"\"");
    world_close(world);
}

static void test_the_table_routes_own_rows(void **state) {
    static const char rows[] = "seen,ip,asn\n2026-03-01T04:05:06Z,10.20.7.1,\n2026-03-01T04:05:06Z,10.21.0.1,\n"
                               "2026-03-01T04:05:06Z,172.16.0.1,64501\n";
    (void)state;
    struct world *world = members_founded(2, 1, 3);
    assert_int_equal(world_ask(world, A, SEND, world_file(world, "scan.csv", rows), world->dir, "self"), 3);
    assert_int_equal(load(world, HEADER WATER LAB, ""), 0);
    assert_int_equal(world_ask(world, A, SEND, world_file(world, "scan.csv", rows), world->dir, "self"), 0);
    assert_non_null(strstr(world_said(world), "\"sent\":2,\"repeated\":0,\"unrouted\":1"));
    /* A member has the wider network, and does not get the constituents' hosts in it. */
    world_must(world, A, "notify load net %s", world_file(world, "routes.csv", "10.0.0.0/8,b\n"));
    assert_int_equal(world_ask(world, A, SEND, world_file(world, "scan.csv", rows), world->dir, "group:net"), 0);
    world_run(world, SETTLE);
    assert_says(world, A, "notify rows", "172.16.0.1");
    assert_says(world, B, "notify rows", "10.21.0.1");
    assert_silent(world, B, "notify rows", "10.20.7.1");
    assert_false(world_holds(world, B, "172.16.0.1"));
    world_close(world);
}

/* Also at a sibling, and for what came before the table. */
static void test_a_partners_word_does_not_block_a_constituent(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    const size_t second = police_sibling(world, A);
    world_publish(world, B, "early.water.example", "green", "a");
    world_run(world, SETTLE);
    assert_says(world, second, "export list", "early.water.example");
    assert_int_equal(load(world, HEADER WATER "region,,,co.uk,,\n", ""), 0);
    world_run(world, SETTLE);
    world_publish(world, B, "portal.water.example\nhttps://shop.water.example/hacked/page\nshady.co.uk", "green", "a");
    world_run(world, SETTLE);
    for (size_t node = A; node <= second; node += second) {
        assert_silent(world, node, "export list", "early.water.example");
        assert_silent(world, node, "export list", "portal.water.example");
        assert_says(world, node, "export list", "shop.water.example/hacked/page");
        assert_says(world, node, "export list", "shady.co.uk");
        assert_says(world, node, "held list", "portal.water.example");
        assert_says(world, node, "today", "portal.water.example");
    }
    world_must(world, second, "constituent remove waterworks");
    world_run(world, SETTLE);
    assert_says(world, A, "export list", "portal.water.example");
    world_close(world);
}

/* Whoever may name a contact sees the findings through the link. */
static void test_the_table_needs_the_right_and_the_sight_of_all_findings(void **state) {
    static const struct {
        const char *how;
        enum err err;
    } users[] = {{"--max-label amber --may act", ERR_DENIED},
                 {"--max-label green --may constituents", ERR_DENIED},
                 {"--max-label amber --groups none --may constituents", ERR_DENIED},
                 {"--max-label amber --may constituents", OK}};
    (void)state;
    struct world *world = world_open(1, 5);
    for (size_t i = 0; i < countof(users); i++) {
        struct asker asker;
        char name[] = {'u', (char)('0' + i), 0};
        world_must(world, A, "user add %s --role analyst %s", name, users[i].how);
        asker_of_user(&asker, world, A, name);
        assert_int_equal(asker_do(&asker, "constituent add", "{\"name\":\"school\",\"contact\":\"head@school.example\"}"),
                         users[i].err);
        assert_int_equal(asker_do(&asker, "constituent list", "{}"), users[i].err);
        /* Release 0.7.0 gave that right without these. */
        static const char *const beyond[] = {"constituent compare", "constituent alerts", "constituent link"};
        for (size_t k = 0; k < countof(beyond); k++) assert_int_equal(asker_do(&asker, beyond[k], "{}"), ERR_DENIED);
        asker_close(&asker);
    }
    assert_says(world, A, "grant list", "user u3");
    assert_says(world, A, "ledger show", "school");
    assert_silent(world, A, "ledger show", "head@");
    world_close(world);
}

static bool row_has_contact(void *found, const char *key, struct bytes value) {
    if (strstr(key, "/erasure/")) return true; /* the order itself */
    *(bool *)found |= value.size > 0 && memmem(value.data, value.size, "ops@water", 9);
    return true;
}

static bool rows_have_contact(struct world *world, size_t node) {
    bool found = false;
    assert_int_equal(store_meta_each(world->nodes[node].engine->store, "", row_has_contact, &found), OK);
    return found;
}

/* One constituent has the address, and another had it. */
static void test_a_contact_is_found_and_erased(void **state) {
    (void)state;
    struct world *world = world_open(1, 6);
    const size_t second = police_sibling(world, A);
    assert_int_equal(load(world, HEADER WATER "pumps,,,pumps.example,,ops@water.example\n", ""), 0);
    world_must(world, A, "constituent edit pumps --contact desk@pumps.example");
    world_run(world, SETTLE);
    assert_says(world, second, "ledger subject ops@water.example", "held: 2");
    assert_true(rows_have_contact(world, A));
    world_must(world, second, "ledger erase ops@water.example --reason asked");
    world_run(world, MINUTE);
    for (size_t node = A; node <= second; node += second) {
        assert_false(rows_have_contact(world, node));
        assert_says(world, node, "constituent show waterworks", "10.20.0.0/16");
        assert_says(world, node, "constituent list", "desk@pumps.example");
        assert_int_equal(world_ask(world, node, "ledger subject ops@water.example"), 1);
    }
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_a_spreadsheet_is_read_as_people_keep_it),
        world_test(test_a_load_applies_whole_or_not_at_all),
        world_test(test_cells_are_read_as_people_write_them),
        world_test(test_a_large_load_is_whole_after_a_crash),
        world_test(test_the_table_routes_own_rows),
        world_test(test_a_contact_is_found_and_erased),
        world_test(test_a_partners_word_does_not_block_a_constituent),
        world_test(test_the_table_needs_the_right_and_the_sight_of_all_findings),
        world_test_in_turns(test_a_spreadsheet_is_read_as_people_keep_it),
        world_test_in_turns(test_a_load_applies_whole_or_not_at_all),
        world_test_in_turns(test_the_table_routes_own_rows),
        world_test_in_turns(test_the_table_needs_the_right_and_the_sight_of_all_findings),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
