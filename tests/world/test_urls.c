/* URLs in every spelling, from a partner's list to searches, logs and exports; and addresses that many sites share. */
#include "crypto/bytes.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (countof(array))
#define SEEDS        4
#define SPELLINGS    150

static void list_send(struct world *world, const char *text) {
    world_must(world, A, "publish %s --tlp green --to b", world_file(world, "sent.txt", text));
    world_run(world, 5 * SECOND);
}

static void protect(struct world *world, const char *lines) {
    char path[512];
    snprintf(path, sizeof path, "%s/never-block.txt", world_dir(world, B));
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(lines, file) >= 0);
    assert_int_equal(fclose(file), 0);
    world_must(world, B, "never-block reload");
}

static bool log_matches(struct world *world, const char *line) {
    return world_ask(world, B, "match %s", world_file(world, "proxy.log", line)) == 0;
}

static const char *pick(uint64_t *random, const char *const *words, size_t count) {
    *random = *random * 6364136223846793005u + 1442695040888963407u;
    return words[(*random >> 33) % count];
}
#define PICK(random, ...) pick(random, (const char *const[]){__VA_ARGS__}, COUNT(((const char *const[]){__VA_ARGS__})))

/* Appends a line that a browser takes for the front page of one of these hosts. */
static void front_page_put(struct buf *out, uint64_t *random, const char *host) {
    const char *scheme = PICK(random, "http", "https", "HTTP"), *user = PICK(random, "", "", "u@", "u:p@");
    const bool secure = strcmp(scheme, "https") == 0;
    buf_put_format(out, "%s://%s%s%s", scheme, user, host,
                   secure ? PICK(random, "", ":443", ":0443") : PICK(random, "", ":", ":080"));
    for (int i = 0; i < 3; i++) buf_put_text(out, PICK(random, "", "/.", "/..", "/a/.."));
    buf_put_text(out, PICK(random, "", "/%2e", "/b%/.%2E", "/c\\%2e%2e"));
    buf_put_format(out, "%s\n", PICK(random, "", "/", "#top", "/#%"));
}

/* However a partner spells what the verdict forbids, no export has it; the same spellings of another host all arrive. */
static void no_export_has_what_the_verdict_forbids(void **state) {
    static const char *const formats[] = {"list", "paloalto", "fortinet", "zeek", "suricata"};
    static const char *const kept[] = {"ortal.", "ORTAL.",   "203.0.113.9", "3405803785", "0xcb",
                                       "0313",   "10.0.0.1", "167772161",   "012.1"};
    struct world *world = world_open(2, 1);
    (void)state;
    protect(world, "portal.firm.example\n203.0.113.9\n");
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct buf list = {0};
        uint64_t random = seed;
        char free_host[32];
        snprintf(free_host, sizeof free_host, "lure%u.example", (unsigned)seed);
        for (int i = 0; i < SPELLINGS; i++)
            front_page_put(&list, &random,
                           PICK(&random, "portal.firm.example", "portal.firm.example.", "www.PORTAL.firm.example", "203.0.113.9",
                                "3405803785", "0xcb.0.113.9", "0313.28937", "[::ffff:203.0.113.9]", "167772161", "012.1",
                                free_host));
        buf_put_text(&list, "tcp://portal.firm.example:22\nldap://3405803785:389/a\n");
        buf_put_u8(&list, 0);
        list_send(world, (const char *)list.data);
        buf_free(&list);
        for (size_t i = 0; i < COUNT(formats); i++) {
            const char *file = world_must(world, B, "export %s", formats[i]);
            for (size_t k = 0; k < COUNT(kept); k++)
                if (strstr(file, kept[k])) fail_msg("seed %u: %s has %.60s", (unsigned)seed, formats[i], strstr(file, kept[k]));
            assert_non_null(strstr(file, free_host));
            assert_null(strstr(file, ".."));
        }
    }
    list_send(world, "https://portal.firm.example:80/\n");
    assert_null(strstr(world_must(world, B, "export zeek"), "portal."));
    assert_null(strstr(world_must(world, B, "export paloalto"), "portal."));
    world_close(world);
}

static void a_numeric_host_is_found_dotted_and_stored_as_written(void **state) {
    struct world *world = world_open(2, 2);
    (void)state;
    list_send(world, "http://3405803785/one\nhttp://203.0.113.9/two\n");
    assert_non_null(strstr(world_must(world, B, "get %s", world_id(world, B, "http://203.0.113.9/one")), "http://3405803785/one"));
    assert_true(world_finds(world, B, "http://3405803785/one"));
    assert_true(world_finds(world, B, "http://0xcb007109/two"));
    assert_true(log_matches(world, "GET http://203.0.113.9/one\n"));
    assert_non_null(strstr(world_must(world, B, "export list"), "http://203.0.113.9/one\n"));
    /* An erasure reaches only the spelling that it names. */
    (void)world_ask(world, B, "ledger erase http://203.0.113.9/one --reason asked");
    (void)world_ask(world, B, "ledger erase http://3405803785/two --reason asked");
    assert_true(world_finds(world, B, "http://203.0.113.9/one"));
    assert_true(world_finds(world, B, "http://203.0.113.9/two"));
    world_must(world, B, "ledger erase http://3405803785/one --reason asked");
    assert_false(world_finds(world, B, "http://203.0.113.9/one"));
    world_close(world);
}

static void a_link_is_found_as_any_client_sends_it(void **state) {
    static const char *const links[] = {"https://kit.example/%7Bid%7d/a?q=%27x%27|y",
                                        "https://kit.example/{id%7D/a?q='x%27%7Cy#anna", "https://%6bit.example/{id}/a?q=%27x%27|y",
                                        "https://me@kit.example:443/{id}/a?q='x'|y"};
    struct world *world = world_open(2, 8);
    char line[128];
    (void)state;
    list_send(world, "https://kit.example/{id}/a?q=%27x%27|y\nhttps://kit.example/b#one\nhttps://kit.example/b#two\n");
    for (size_t i = 0; i < COUNT(links); i++) {
        assert_true(world_finds(world, B, links[i]));
        snprintf(line, sizeof line, "GET %s 200\n", links[i]);
        assert_true(log_matches(world, line));
    }
    assert_false(world_finds(world, B, "https://kit.example/{id}%2Fa"));
    /* A fragment still tells apart what a filter or a recall names. */
    assert_null(strstr(world_must(world, B, "feed --filter value=https://kit.example/b#one"), "#two"));
    assert_non_null(strstr(world_must(world, B, "feed --filter value=https://kit.example/b"), "#two"));
    world_must(world, A, "recall https://kit.example/b#one --reason wrong");
    assert_non_null(strstr(world_must(world, A, "feed"), "#two"));
    world_close(world);
}

/* `search` and the look-ups of the console and the API say what the zone and the lists do. */
static void a_cover_decides_at_every_door(void **state) {
    static const char *const rows[][2] = {{"https://a.b.zone.example/x?y#z", "block"}, {"deep.zone.example", "block"},
                                          {"http://45.62.8.9:81/x", "block"},          {"https://page.example/kit?id=7", "block"},
                                          {"https://page.example/kit2", "none"},       {"ozone.example", "none"},
                                          {"spared.zone.example", "harmless"},         {"https://www.look.example/", "detect"}};
    struct world *world = world_open(2, 10);
    struct principal login;
    struct asker asker;
    char wanted[64];
    (void)state;
    list_send(world, "zone.example\n45.62.8.0/24\nhttps://page.example/kit\n");
    world_must(world, A, "publish --value look.example --pap red --tlp green --to b");
    world_must(
        world, B, "publish %s --tlp green --to a",
        world_file(world, "benign.json",
                   "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--6c1d8f1b-2e3a-4b4c-9d5e-0f6a7b8c9d0e\","
                   "\"created\":\"2020-01-01T00:00:00.000Z\",\"modified\":\"2020-01-01T00:00:00.000Z\",\"pattern_type\":\"stix\","
                   "\"valid_from\":\"2020-01-01T00:00:00Z\",\"indicator_types\":[\"benign\"],"
                   "\"pattern\":\"[domain-name:value = 'spared.zone.example']\"}"));
    world_run(world, 5 * SECOND);
    principal_of_login(&login, 0);
    asker_of_principal(&asker, world, B, &login);
    for (size_t i = 0; i < COUNT(rows); i++) {
        const bool none = strcmp(rows[i][1], "none") == 0;
        snprintf(wanted, sizeof wanted, "\"verdict\":\"%s\"", rows[i][1]);
        assert_int_equal(world_ask(world, B, "search %s --explain --json", rows[i][0]), none);
        if (!none && !strstr(world_said(world), wanted)) fail_msg("search %s: %s", rows[i][0], world_said(world));
        assert_int_equal(asker_do(&asker, "dossier value", "{\"name\":\"%s\"}", rows[i][0]), OK);
        snprintf(wanted, sizeof wanted, "verdict=%s,verdict_detail", rows[i][1]);
        if (!strstr(asker_said(), wanted)) fail_msg("look-up of %s: %s", rows[i][0], asker_said());
    }
    assert_non_null(strstr(world_must(world, B, "feed --filter within=page.example"), "/kit"));
    assert_null(strstr(world_must(world, B, "feed --filter within=age.example,45.62.8.0/25"), "indicator"));
    asker_close(&asker);
    world_close(world);
}

static void a_word_search_prints_no_json(void **state) {
    static const char *const words[] = {"pattern_type", "'lure.example stix'", "indicator", "spec_version"};
    struct world *world = world_open(2, 11);
    (void)state;
    list_send(world, "lure.example\n");
    for (size_t i = 0; i < COUNT(words); i++) {
        assert_in_range(world_ask(world, B, "search %s", words[i]), 0, 1);
        if (strstr(world_said(world), "\":")) fail_msg("%s", world_said(world));
    }
    world_close(world);
}

static void no_format_widens_a_url(void **state) {
    static const char *const formats[] = {"list", "paloalto", "fortinet", "zeek", "suricata"};
    struct world *world = world_open(2, 9);
    (void)state;
    protect(world, "portal.firm.example\n");
    list_send(world, "https://app.example/#/pay/7\nhttps://portal.firm.example//\nhttps://portal.firm.example/?\n"
                     "https://twice.example//\nhttps://u@page.example/a#x\nhttps://page.example/a#y\nhttp://raw.example/a%2fb\n");
    for (size_t i = 0; i < COUNT(formats); i++) {
        const char *file = world_must(world, B, "export %s", formats[i]);
        assert_true(strstr(file, "page.example") && !strstr(file, "app.example") && !strstr(file, "portal."));
    }
    assert_string_equal(world_must(world, B, "export list"),
                        "http://raw.example/a%2Fb\nhttps://page.example/a\nhttps://twice.example//\n");
    assert_string_equal(world_must(world, B, "export paloalto"), "page.example/a\nraw.example/a%2Fb\n");
    assert_non_null(strstr(world_must(world, B, "export suricata"), "\"/a%2Fb\"; startswith; nocase;"));
    assert_non_null(strstr(world_must(world, B, "search https://app.example/#/pay/7"), "detect only"));
    world_close(world);
}

static void a_server_is_found_by_its_host(void **state) {
    struct world *world = world_open(2, 3);
    (void)state;
    list_send(world, "tcp://203.0.113.20:7001\nldap://dir.lure.example:1389/a\nhttps://web.lure.example:8443/a\n");
    assert_true(world_finds(world, B, "203.0.113.20"));
    assert_true(world_finds(world, B, "dir.lure.example"));
    assert_true(log_matches(world, "accept dst=203.0.113.20 dport=7001\n"));
    assert_true(log_matches(world, "query: dir.lure.example IN A\n"));
    assert_false(log_matches(world, "query: web.lure.example IN A\n"));
    assert_non_null(strstr(world_must(world, B, "export suricata"), "-> 203.0.113.20 7001 "));
    /* As with ADDRESS:PORT, the address alone is not blocked. */
    assert_null(strstr(world_must(world, B, "export pfsense"), "203.0.113.20"));
    const char *told = world_must(world, B, "search 203.0.113.20");
    if (!strstr(told, "detect") && !strstr(world_blamed(world), "detect")) fail_msg("%s%s", told, world_blamed(world));
    world_close(world);
}

static void a_pattern_with_a_blank_is_found_as_requested(void **state) {
    struct world *world = world_open(2, 4);
    (void)state;
    list_send(world, "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--5b0c7e0a-1d2f-4a3b-8c4d-9e5f6a7b8c9d\","
                     "\"created\":\"2020-01-01T00:00:00.000Z\",\"modified\":\"2020-01-01T00:00:00.000Z\",\"pattern_type\":\"stix\","
                     "\"valid_from\":\"2020-01-01T00:00:00Z\",\"pattern\":\"[url:value = 'http://lure.example/Pay Slip.pdf']\"}");
    assert_true(log_matches(world, "GET http://lure.example/Pay%20Slip.pdf\n"));
    list_send(world, "http://lure.example/New%20Order.pdf\n");
    assert_true(world_finds(world, B, "'http://lure.example/New Order.pdf'"));
    world_close(world);
}

static void shared_addresses_are_spared(void **state) {
    struct world *world = world_open(2, 5);
    (void)state;
    world_must(world, B, "never-block reload"); /* as `comity run` does */
    list_send(world, "185.199.109.153\n104.21.7.7\n3.80.1.1\nlure.github.io\nhttp://104.21.7.7/kit\n");
    const char *zone = world_must(world, B, "export rpz");
    assert_null(strstr(zone, "153.109.199.185"));
    assert_null(strstr(zone, "7.7.21.104"));
    assert_non_null(strstr(zone, "1.1.80.3"));
    assert_non_null(strstr(zone, "lure.github.io"));
    assert_non_null(strstr(world_must(world, B, "export fortinet"), "http://104.21.7.7/kit"));
    protect(world, "block anyway 104.21.7.7\n");
    assert_non_null(strstr(world_must(world, B, "export rpz"), "7.7.21.104"));
    world_close(world);
}

static void an_advisory_has_no_indicators(void **state) {
    static const char *const advisories[] = {
        "{\"document\":{\"csaf_version\":\"2.0\",\"references\":[{\"url\":\"https://vendor.example/a\"}]},\"vulnerabilities\":[]}",
        "{\"document\":{\"category\":\"csaf_base\",\"csaf_version\":\"2.0\",\"title\":\"A flaw\"}}\n",
        "{\n \"$schema\": \"https://docs.example/csaf.json\",\n \"document\": {\"csaf_version\": \"2.1\"},\n \"vulnerabilities\": "
        "[\n"
        "  {\"cve\": \"CVE-2030-1\", \"remediations\": [{\"url\": \"https://vendor.example/fix\"}]}]\n}\n"};
    struct world *world = world_open(2, 6);
    (void)state;
    for (size_t i = 0; i < COUNT(advisories); i++) {
        (void)world_ask(world, A, "publish %s --tlp green --to b", world_file(world, "a.json", advisories[i]));
        assert_null(strstr(world_said(world), "--rows"));
        assert_null(strstr(world_said(world), "comity extract"));
    }
    assert_false(world_finds(world, A, "https://vendor.example/a") || world_finds(world, A, "https://vendor.example/fix"));
    world_close(world);
}

static void an_unrelated_rule_does_not_replace_the_first(void **state) {
    struct world *world = world_open(2, 7);
    (void)state;
    list_send(world, "rule loader { strings: $a = \"first sample\" condition: $a }\n");
    world_refused(world, A, "seems unrelated", "publish %s --tlp green --to b",
                  world_file(world, "b.yar", "rule loader { strings: $a = \"other sample\" condition: $a }\n"));
    world_run(world, 5 * SECOND);
    assert_true(world_holds(world, B, "first sample"));
    assert_false(world_holds(world, B, "other sample"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(no_export_has_what_the_verdict_forbids),
        world_test(a_numeric_host_is_found_dotted_and_stored_as_written),
        world_test(a_link_is_found_as_any_client_sends_it),
        world_test(a_cover_decides_at_every_door),
        world_test(a_word_search_prints_no_json),
        world_test(no_format_widens_a_url),
        world_test(a_server_is_found_by_its_host),
        world_test(a_pattern_with_a_blank_is_found_as_requested),
        world_test(shared_addresses_are_spared),
        world_test(an_advisory_has_no_indicators),
        world_test(an_unrelated_rule_does_not_replace_the_first),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
