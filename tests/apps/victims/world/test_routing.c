/* The sender's routing table: claims and their review, files, siblings and a theft. */
#include "tests/world/helpers/members.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define CODE_BYTES 17

static void claim(struct world *world, size_t node, const char *options) {
    world_must(world, node, "group profile net %s", options);
    world_run(world, 10 * SECOND);
}

static void review(struct world *world, size_t node, const char *which, char code[static CODE_BYTES]) {
    const char *at = strstr(world_must(world, node, "notify review net %s", which), "--accept ");
    assert_non_null(at);
    snprintf(code, CODE_BYTES, "%.16s", at + strlen("--accept "));
}

static void accept_claims(struct world *world, size_t node, const char *which) {
    char code[CODE_BYTES];
    review(world, node, which, code);
    world_must(world, node, "notify review net %s --accept %s", which, code);
    world_run(world, SECOND);
}

static void test_a_claim_waits_for_its_review(void **state) {
    struct world *world = *state = members_founded(3, C, 1);
    char code[CODE_BYTES];
    claim(world, B, "--networks 192.0.2.0/24,198.51.100.4-198.51.100.9 --asns AS64496-AS64498 --domains b.example --country AT");
    assert_says(world, A, "who 198.51.100.9", "198.51.100.8/31");
    assert_says(world, A, "notify routes net b", "no entry");
    review(world, A, "", code);
    claim(world, C, "--networks 192.0.2.128/25 --asns 64497 --domains example.org");
    world_refused(world, A, "Review them again", "notify review net --accept %s", code);
    assert_says(world, A, "notify review net c", "takes from b's 192.0.2.0/24");
    assert_says(world, A, "notify review net c", "TIE with b's AS64497");
    assert_says(world, A, "notify review net b", "leaves 192.0.2.128/25 to c");
    accept_claims(world, A, "b");
    accept_claims(world, A, "c example.org");
    assert_says(world, A, "notify routes net b", "AS64498");
    assert_silent(world, A, "notify routes net b", "AT");
    assert_says(world, A, "notify routes net c", "example.org");
    assert_silent(world, A, "notify routes net c", "192.0.2.128/25");
    assert_says(world, A, "matter", "until you review them: 2");
    assert_silent(world, B, "matter", "review them");
    assert_says(world, A, "ledger show --kind act", "routes b");

    /* A wider claim keeps what was reviewed. A withdrawn one stops, and does not come back by itself. */
    claim(world, B, "--networks 192.0.0.0/16");
    assert_says(world, A, "notify routes net b", "192.0.2.0/24");
    assert_silent(world, A, "notify routes net b", "192.0.0.0/16");
    assert_silent(world, A, "notify routes net b", "198.51.100.4/30");
    claim(world, B, "--networks 198.51.100.4/30");
    assert_silent(world, A, "notify routes net b", "/");
    assert_says(world, A, "notify review net b", "198.51.100.4/30");

    world_must(world, A, "notify unroute net b as64498");
    assert_silent(world, A, "notify routes net b", "AS64498");
    assert_int_equal(world_ask(world, A, "notify unroute net b b.example c.example"), 1);
    assert_says(world, A, "notify routes net b", "b.example");
    world_must(world, A, "group remove net b");
    assert_says(world, A, "notify routes net b", "no entry");
    assert_says(world, A, "grant list", "notifications in net");
    world_must(world, A, "group close net");
    world_run(world, 2 * MINUTE);
    assert_silent(world, A, "grant list", "notifications in");
    world_close(world);
}

static void test_the_whole_internet_routes_nothing(void **state) {
    struct world *world = *state = members_founded(3, C, 2);
    claim(world, B, "--networks 0.0.0.0/0,128.0.0.0/1,2000::/3,203.0.113.0/24 --domains com");
    claim(world, C,
          "--networks 1.0.0.0-1.255.255.255,2.0.0.0/8,3.0.0.0/8,4.0.0.0/8,5.0.0.0/8,6.0.0.0/8,7.0.0.0/8,8.0.0.0/8,9.0.0.0/8,"
          "10.0.0.0/8,11.0.0.0/8,12.0.0.0/8,13.0.0.0/8,14.0.0.0/8,15.0.0.0/8,16.0.0.0/8,17.0.0.0/8");
    assert_says(world, A, "notify review net", "Too wide");
    accept_claims(world, A, "");
    assert_string_equal(world_said(world), "Accepted 1 claim.\n");
    assert_says(world, A, "notify routes net b", "203.0.113.0/24");
    claim(world, B, "--networks 0.0.0.0/0");
    assert_says(world, A, "notify routes net b", "no entry");
    world_close(world);
}

static int load(struct world *world, size_t node, const char *text, const char *options) {
    return world_ask(world, node, "notify load net %s %s", world_file(world, "routes.csv", text), options);
}

static void test_files(void **state) {
    struct world *world = *state = members_founded(4, C, 3);
    char registry[512];
    snprintf(registry, sizeof registry, "%s",
             world_file(world, "delegated",
                        "# made up\n2|ripencc|1|4|19830705|20260101|+0100\nripencc|*|ipv4|*|2|summary\n"
                        "ripencc|AT|ipv4|198.51.100.0|768|20100101|allocated|x\nripencc|AT|ipv6|2001:db8::|32|20100101|assigned\n"
                        "ripencc|AT|asn|64500|3|20100101|assigned\nripencc|DE|ipv4|192.0.2.0|256|20100101|allocated\n"
                        "ripencc||ipv4|203.0.113.0|256||available\n"));
    assert_int_equal(load(world, A, "network,member\r\n\"192.0.2.0/25\";b # a university\r\nAT\tc\r\n", registry), 0);
    assert_non_null(strstr(world_said(world), "no member gets their country: 1"));
    assert_says(world, A, "notify routes net c", "198.51.100.0-198.51.102.255");
    assert_says(world, A, "notify routes net c", "2001:db8::/32");
    assert_says(world, A, "notify routes net c", "AS64500-AS64502");

    static const char *const bad[][2] = {
        {"AT,c\n192.0.2.0/2,b\n", "routes.csv:2: '192.0.2.0/2,b': the address is not the first"},
        {"192.0.2.300,b\n", "routes.csv:1:"},
        {"AT,c\nDE,d\n", "d is no member of net"},
        {"# nothing\n", "no entry"},
        {"Please log in\n", "no line has an entry"},
        {"ripencc|AT|ipv4|198.51.100.0|76", "cut short"},
        {"2|nro|1|3|19830705|20260101|+0000\niana|ZZ|asn|0|1|20140311|ietf|ietf|iana\n", "after 1 of the 3 records"},
        {"# Entries: 3\nAT,c\nDE,c\n", "announces 3 entries"},
        {"Network,Member\n192.0.2.0/24,\n", "give an entry and a member"},
        {"Network,ASN,Team\n192.0.2.0/24,64500,b\n", "several columns"}};
    for (size_t i = 0; i < countof(bad); i++) {
        assert_int_equal(load(world, A, bad[i][0], ""), 3);
        if (!strstr(world_blamed(world), bad[i][1])) fail_msg("%s", world_blamed(world));
    }
    /* Each has these two entries, and no other. */
    static const char *const forms[][2] = {
        {"sep=;\nOur members 2031;;\n\nNote;Member;IP range\nsee #4;b;192.0.2.0/25\n;;\n;c;\nAT;b;AS 64499\nTotal;;\n", ""},
        {"AS,Member\n64499.0,b\n192.0.2.0/25 b # ours, since May\n", ""},
        {"2031 routing table\nb\t192.0.2.0/25\nb\tAS64499\n", ""},
        {"1,192.0.2.0/25,b,head office\n2,AS64499,b,\n", ""},
        {"CERT,First IP,Last IP,Country,ASN\nb,192.0.2.0,192.0.2.127,AT,\nb,,,AT,64499\n", ""},
        {"{\"b\":[\"192.0.2.0/25\",\"AS64499\"]}", ""},
        {"Kunde;Netz;Zust\nFirma A;192.0.2.0/25;b\nFirma B;AS64499;b\n", ""},
        {"Network,ASN,Team\n192.0.2.0/25,64499,b\n", "--column network=entry --column asn=entry"},
        {"{\"routes\":[{\"member\":\"b\",\"networks\":[\"192.0.2.0/25\",\"AS64499\"]}]}", ""}};
    for (size_t i = 0; i < countof(forms); i++) {
        if (load(world, A, forms[i][0], forms[i][1]) != 0) fail_msg("%zu: %s", i, world_blamed(world));
        assert_says(world, A, "notify routes net b", "192.0.2.0/25");
        assert_says(world, A, "notify routes net b", "AS64499");
        assert_silent(world, A, "notify routes net b", "AT");
    }
    assert_int_equal(load(world, A, "DE,b\nDE,c\n", "--dry-run"), 0);
    assert_non_null(strstr(world_said(world), "go nowhere: 1"));
    assert_says(world, A, "notify routes net b", "192.0.2.0/25");

    /* Each load replaces the last, and daily ones do not pile up. */
    char text[512] = "";
    for (int day = 1; day <= 20; day++) {
        snprintf(text + strlen(text), sizeof text - strlen(text), "AS%d,b\n", day);
        assert_int_equal(load(world, A, text, ""), 0);
    }
    assert_says(world, A, "notify routes net --json", "\"agency\":\"b\",\"claim\":0,\"file\":20,");
    assert_says(world, A, "notify routes net c", "no entry");
    size_t parts = 0;
    for (const char *at = world_must(world, A, "grant list"); (at = strstr(at + 1, "notifications in"));) parts++;
    assert_in_range(parts, 1, 10);
    world_close(world);
}

/* The table has several parts. A theft suspends what the stolen node added, and nothing else. */
static void test_siblings_and_a_theft(void **state) {
    enum { ENTRIES = 5000 };
    struct world *world = *state = members_founded(3, C, 4);
    static char text[(ENTRIES + 1) * 24];
    char id[40];
    for (int i = 0, at = 0; i < ENTRIES; i++) at += sprintf(text + at, "10.%d.%d.0/24,b\n", i / 250, i % 250);
    assert_int_equal(load(world, A, text, ""), 0);
    const size_t second = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, second);
    world_run(world, 3 * MINUTE);
    assert_says(world, second, "notify routes net --json", "\"file\":5000,");
    assert_says(world, second, "notify routes net b", "10.19.249.0/24");
    snprintf(text + strlen(text), 24, "203.0.113.0/24,b\n");
    assert_int_equal(load(world, second, text, ""), 0);
    world_run(world, MINUTE);
    assert_says(world, A, "notify routes net --json", "\"file\":5001,");
    assert_int_equal(sscanf(strstr(world_must(world, second, "status"), "node "), "node %32s", id), 1);
    world_stop(world, second);
    world_must(world, A, "node revoke %s --stolen --key %s/root.key", id, world_dir(world, A));
    world_run(world, MINUTE);
    assert_says(world, A, "notify routes net --json", "\"file\":5000,");
    assert_int_equal(sscanf(strstr(world_must(world, A, "grant list --json"), "\"id\":\""), "\"id\":\"%12s", id), 1);
    world_must(world, A, "grant confirm %s", id);
    assert_says(world, A, "notify routes net b", "203.0.113.0/24");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_a_claim_waits_for_its_review),
                                       world_test(test_the_whole_internet_routes_nothing), world_test(test_files),
                                       world_test(test_siblings_and_a_theft)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
