#include "node/formats/values/reading.h"

#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

static struct arena arena;

/* Parses a value and returns "url:http://a.example/", "ipv4:192.0.2.1 port 80", or "!" and the reason. */
static const char *read_as(enum observable_kind kind, const char *text) {
    static char out[4096];
    struct reading reading;
    const char *reason = "";
    struct buf value = {0};
    if (reading_value(&reading, kind, READING_PUBLISH, bytes_of_text(text), &arena, &reason) != OK) {
        snprintf(out, sizeof out, "!%s", reason);
        return out;
    }
    observable_text(&value, reading.value);
    snprintf(out, sizeof out, "%s:%.*s%s%.*s", observable_kind_name(reading.value.kind), (int)value.size, (const char *)value.data,
             reading.port.size > 0 ? " port " : "", (int)reading.port.size, (const char *)reading.port.data);
    buf_free(&value);
    return out;
}

static void test_published(void **state) {
    (void)state;
    static const struct {
        enum observable_kind kind;
        const char *text, *expected;
    } cases[] = {
        {OBSERVABLE_TEXT, "203.0.113.9:8443", "ipv4:203.0.113.9 port 8443"},
        {OBSERVABLE_TEXT, "203.0.113.9|8443", "ipv4:203.0.113.9 port 8443"},
        {OBSERVABLE_TEXT, "203.0.113.9:70000", "!the port is higher than 65535"},
        {OBSERVABLE_TEXT, "203.0.113.9/28",
         "!host bits are set after the network part: write 203.0.113.0/28 for the network, or "
         "203.0.113.9 for the address"},
        {OBSERVABLE_TEXT, "203.0.113.0/28", "ipv4:203.0.113.0/28"},
        {OBSERVABLE_TEXT, "203.0.113.0/28x", "!no valid IPv4 address or network"},
        {OBSERVABLE_TEXT, "203.0.113.9/28x/a", "url:http://203.0.113.9/28x/a"},
        {OBSERVABLE_TEXT, "2001:db8::5/64",
         "!host bits are set after the network part: write 2001:db8::/64 for the network, or "
         "2001:db8::5 for the address"},
        {OBSERVABLE_TEXT, "::ffff:203.0.113.9", "ipv4:203.0.113.9"},
        {OBSERVABLE_TEXT, "::ffff:cb00:7100/120", "ipv4:203.0.113.0/24"},
        {OBSERVABLE_TEXT, "invoice.docx", "!there is no such top-level domain"},
        {OBSERVABLE_TEXT, "loader.dll/x", "!there is no such top-level domain"},
        {OBSERVABLE_DOMAIN, "printer.docx", "domain:printer.docx"},
        {OBSERVABLE_DOMAIN, "*.below.example", "domain:below.example"},
        {OBSERVABLE_TEXT, ".below.example", "domain:below.example"},
        {OBSERVABLE_TEXT, "..below.example", "!the domain name has an empty label"},
        {OBSERVABLE_DOMAIN, "bücher_%.example", "!the domain name has a character that no domain name may have"},
        {OBSERVABLE_TEXT, "market.onion", "domain:market.onion"},
        {OBSERVABLE_TEXT, "shop.xn--p1ai", "domain:shop.xn--p1ai"},
        {OBSERVABLE_TEXT, "shop.co.za", "domain:shop.co.za"},
        {OBSERVABLE_TEXT, "www.class.school.za/a", "url:http://www.class.school.za/a"},
        {OBSERVABLE_TEXT, "shop.co.ck", "domain:shop.co.ck"},
        {OBSERVABLE_TEXT, "shop.com.bd", "domain:shop.com.bd"},
        {OBSERVABLE_DOMAIN, "203.0.113.9", "ipv4:203.0.113.9"},
        {OBSERVABLE_IPV4, "2001:db8::5", "ipv6:2001:db8::5"},
        {OBSERVABLE_DOMAIN, "http://b.example/x", "url:http://b.example/x"},
        {OBSERVABLE_DOMAIN, "d41d8cd98f00b204e9800998ecf8427e", "!the value is a hash, and its type says something else"},
        {OBSERVABLE_URL, "b.example", "url:http://b.example/"},
        {OBSERVABLE_URL, "b.example:8080/x", "url:http://b.example:8080/x"},
        {OBSERVABLE_TEXT, "b.example/x?y=1", "url:http://b.example/x?y=1"},
        {OBSERVABLE_TEXT, "h[tt]ps://b.example/x", "url:https://b.example/x"},
        {OBSERVABLE_TEXT, "(hxxp://)b(.)example/x", "url:http://b.example/x"},
        {OBSERVABLE_TEXT, "hxxps:\\\\b[.]example\\x", "url:https://b.example/x"},
        {OBSERVABLE_TEXT, "b [.] example", "domain:b.example"},
        {OBSERVABLE_TEXT, "b[.example", "domain:b.example"},
        {OBSERVABLE_TEXT, "b\\.example", "domain:b.example"},
        {OBSERVABLE_TEXT, "[::1]:80", "ipv6:::1 port 80"},
        {OBSERVABLE_TEXT, "\"b.example\",", "domain:b.example"},
        {OBSERVABLE_TEXT,
         "\xc2\xa0"
         "b.exa\xe2\x80\x8b"
         "mple\xe2\x80\xaf",
         "domain:b.example"},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        const char *found = read_as(cases[i].kind, cases[i].text);
        if (strncmp(found, cases[i].expected, strlen(cases[i].expected)) != 0 ||
            (*found != '!' && strcmp(found, cases[i].expected) != 0))
            fail_msg("%s: %s", cases[i].text, found);
    }
    arena_free(&arena);
}

/* --- properties that hold for all values --- */

static uint64_t seed = 20250607;
static unsigned chance(unsigned below) {
    seed = seed * 6364136223846793005u + 1442695040888963407u;
    return (unsigned)(seed >> 33) % below;
}

static struct observable normal(enum observable_kind kind, const char *text) {
    struct observable value;
    const char *reason = "";
    if (observable_normalise(&value, kind, bytes_of_text(text), &arena, &reason) != OK) fail_msg("%s: %s", text, reason);
    assert_true(observable_valid(value));
    return value;
}

static bool same(struct observable a, struct observable b) { return a.kind == b.kind && bytes_equal(a.value, b.value); }

/* Makes a path of random segments, and an equivalent spelling of it. */
static void paths_make(char *plain, char *odd) {
    static const char *const pieces[][2] = {{"a", "%61"},         {"~x", "%7Ex"}, {"b%2Fc", "b%2fc"},
                                            {"B.txt", "B%2Etxt"}, {"%20", "%20"}, {"q", "q"}};
    unsigned count = chance(5);
    for (unsigned i = 0; i < count; i++) {
        unsigned piece = chance(countof(pieces));
        plain += sprintf(plain, "/%s", pieces[piece][0]);
        odd += sprintf(odd, "%s/%s", chance(4) == 0 ? "/." : chance(4) == 0 ? "/gone/.." : "", pieces[piece][1]);
    }
    if (count == 0) strcpy(plain, "/");
    *odd = 0;
}

/* RFC 3986 6.2.2 and 6.2.3: equivalent URLs have the same normal form, and normalising that form again does not change it. */
static void test_urls_meet(void **state) {
    (void)state;
    static const char *const fronts[][2] = {{"http://u7.example", "HTTP://U7.Example:80"},
                                            {"https://u7.example", "https://u7.example:443"},
                                            {"https://u7.example:80", "hTTps://u7.EXAMPLE.:80"},
                                            {"ftp://[2001:db8::7]", "ftp://[2001:DB8:0::7]:21"},
                                            {"http://me:Pw@u7.example", "http://me:Pw@u7.example:"}};
    for (unsigned i = 0; i < 3000; i++) {
        char path[200], odd[400], a[400], b[600];
        const char *const *front = fronts[chance(countof(fronts))];
        const char *query = chance(2) ? "" : "?k=/../%2e";
        paths_make(path, odd);
        int size = snprintf(a, sizeof a, "%s", front[0]);
        snprintf(a + size, sizeof a - (size_t)size, "%s%s", path, query);
        size = snprintf(b, sizeof b, "%s", front[1]);
        snprintf(b + size, sizeof b - (size_t)size, "%s%s", odd, query);
        struct observable one = normal(OBSERVABLE_URL, a), other = normal(OBSERVABLE_URL, b), again = one;
        if (!same(one, other))
            fail_msg("%s and %s: %.*s and %.*s", a, b, (int)one.value.size, one.value.data, (int)other.value.size,
                     other.value.data);
        assert_int_equal(observable_renew(&again, &arena), OK);
        assert_true(same(one, again));
        arena_reset(&arena);
    }
    assert_false(same(normal(OBSERVABLE_URL, "http://u.example/a"), normal(OBSERVABLE_URL, "http://u.example/A")));
    assert_false(same(normal(OBSERVABLE_URL, "http://u.example/a"), normal(OBSERVABLE_URL, "http://u.example/a/")));
    assert_false(same(normal(OBSERVABLE_URL, "http://u.example/a"), normal(OBSERVABLE_URL, "https://u.example/a")));
    assert_false(same(normal(OBSERVABLE_URL, "http://u.example/a%2Fb"), normal(OBSERVABLE_URL, "http://u.example/a/b")));
    arena_free(&arena);
}

/* An indexed value is found again: by its normal form, by the text that people wrote, and in stores that use version 1 of the
   normal form. */
static void test_found(void **state) {
    (void)state;
    static const char *const texts[] = {"http://v.example",      "http://v.example:80/a", "https://v.example/a/%7Eb",
                                        "::ffff:203.0.113.9",    "203.0.113.9",           "v.example",
                                        "https://v.example:443", "ftp://v.example/x",     "2001:db8::9",
                                        "V@v.example",           "http://v.example/a/..", "hxxp://v[.]example/"};
    for (size_t i = 0; i < countof(texts); i++) {
        struct observable guesses[OBSERVABLE_CANDIDATES_MAX];
        struct reading reading;
        const char *reason;
        struct buf text = {0};
        assert_int_equal(reading_value(&reading, OBSERVABLE_TEXT, READING_PUBLISH, bytes_of_text(texts[i]), &arena, &reason), OK);
        observable_text(&text, reading.value);
        size_t count = observable_guess(guesses, bytes_of_text(texts[i]), &arena);
        bool now = false, before = false, again = false;
        for (size_t at = 0; at < count; at++) {
            now |= same(guesses[at], reading.value);
            before |= same(guesses[at], reading.written);
        }
        count = observable_guess(guesses, bytes_of_buf(&text), &arena);
        for (size_t at = 0; at < count; at++) again |= same(guesses[at], reading.value);
        if (!now || !before || !again) fail_msg("%s: %d %d %d", texts[i], now, before, again);
        buf_free(&text);
    }
    /* An equivalent spelling finds what an older version indexed without the path, or with the port. */
    struct observable guesses[OBSERVABLE_CANDIDATES_MAX];
    static const char *const older[] = {"http://v.example", "http://v.example:80", "http://v.example:80/", "http://v.example/"};
    size_t count = observable_guess(guesses, bytes_of_text("http://v.example/"), &arena);
    for (size_t i = 0; i < countof(older); i++) {
        bool found = false;
        for (size_t at = 0; at < count; at++)
            found |= same(guesses[at], (struct observable){OBSERVABLE_URL, bytes_of_text(older[i])});
        if (!found) fail_msg("%s", older[i]);
    }
    arena_free(&arena);
}

/* A range is converted to networks that cover each of its addresses exactly once, and no others. */
static void test_ranges(void **state) {
    (void)state;
    static struct observable networks[READING_NETWORKS_MAX];
    const char *reason;
    for (unsigned i = 0; i < 500; i++) {
        char text[64];
        uint32_t first = 0xcb007100u + chance(256), last = first + chance(700), next = first;
        snprintf(text, sizeof text, "%u.%u.%u.%u - %u.%u.%u.%u", first >> 24, first >> 16 & 255, first >> 8 & 255, first & 255,
                 last >> 24, last >> 16 & 255, last >> 8 & 255, last & 255);
        size_t count = reading_networks(networks, bytes_of_text(text), &arena, &reason);
        for (size_t at = 0; at < count; at++) {
            assert_true(observable_valid(networks[at]));
            assert_int_equal(get_be32(networks[at].value.data), next);
            next += 1u << (32 - networks[at].value.data[4]);
        }
        if (next != last + 1) fail_msg("%s", text);
        arena_reset(&arena);
    }
    assert_int_equal(reading_networks(networks, bytes_of_text("::1-ffff:ffff:ffff:ffff:ffff:ffff:ffff:fffe"), &arena, &reason),
                     254);
    assert_int_equal(reading_networks(networks, bytes_of_text("0.0.0.0-255.255.255.255"), &arena, &reason), 1);
    assert_int_equal(reading_networks(networks, bytes_of_text("203.0.113.8-203.0.113.3"), &arena, &reason), 0);
    assert_string_equal(reason, "the range ends before it begins");
    assert_int_equal(reading_networks(networks, bytes_of_text("a-b.example"), &arena, &reason), 0);
    assert_null(reason);
    arena_free(&arena);
}

/* --- lists --- */

static void test_lines(void **state) {
    (void)state;
    static const struct {
        /* an input line, the expected values (a comma between items), and the expected refusal */
        const char *line, *values, *refused;
    } rows[] = {
        {"203.0.113.1 203.0.113.2 203.0.113.3", "ipv4:203.0.113.1,ipv4:203.0.113.2,ipv4:203.0.113.3", NULL},
        {"l1.example, l2.example;l3.example", "domain:l1.example,domain:l2.example,domain:l3.example", NULL},
        {"203.0.113.1 7 2026-01-02", "ipv4:203.0.113.1", NULL},
        {"l1.example talks to l2.example", "", "more than one value in a line, with other words"},
        {"203.0.113.4 - 203.0.113.7", "ipv4:203.0.113.4/30", NULL},
        {"203.0.113.8-11", "ipv4:203.0.113.8/30", NULL},
        {"203.0.113.9 - 203.0.113.7", "", "the range ends before it begins"},
        {"203.0.113.0 255.255.255.0", "ipv4:203.0.113.0/24", NULL},
        {"203.0.113.5 255.255.255.0", "", "host bits"},
        {"203.0.113.*", "ipv4:203.0.113.0/24", NULL},
        {"203.0.113.5/24", "", "write 203.0.113.0/24 for the network, or 203.0.113.5 for the address"},
        {"0.0.0.0 l4.example www.l4.example", "domain:l4.example,domain:www.l4.example", NULL},
        {"127.0.0.1 localhost", "", NULL},
        {"||l5.example^$third-party", "domain:l5.example", NULL},
        {"@@||l5.example^", "", "an exception"},
        {"*.l6.example", "domain:l6.example", NULL},
        {"203.0.113.0/24 ; reason 7", "ipv4:203.0.113.0/24", NULL},
        {"! a title", "", NULL},
        {"=====", "", NULL},
        {"backup.tar.gz", "", "no such top-level domain"},
        {"http://l7.example", "url:http://l7.example url:http://l7.example/", NULL},
    };
    struct taking taking;
    taking_init(&taking);
    taking.options.format = INTAKE_LIST;
    for (size_t i = 0; i < countof(rows); i++) {
        char input[200], found[600] = "";
        snprintf(input, sizeof input, "good.example\n%s\n", rows[i].line);
        taking_run_text(&taking, input);
        assert_string_equal(taking.items[0].observables, "domain:good.example");
        for (size_t at = 1; at < taking.item_count; at++)
            snprintf(found + strlen(found), sizeof found - strlen(found), "%s%s", at > 1 ? "," : "", taking.items[at].observables);
        if (strcmp(found, rows[i].values) != 0 || (taking.refusal_count > 0) != (rows[i].refused != NULL))
            fail_msg("%s: %s %s", rows[i].line, found, taking.refusal_count ? taking.refusals[0].text : "");
        if (!rows[i].refused) continue;
        assert_int_equal(taking.refusals[0].place.line, 2);
        if (!taking_refused(&taking, rows[i].refused)) fail_msg("%s: %s", rows[i].line, taking.refusals[0].text);
    }
    taking_free(&taking);
}

/* A port and a note are kept; one address with two ports makes two objects; a label in a note applies. */
static void test_beside(void **state) {
    (void)state;
    struct taking taking;
    taking_init(&taking);
    taking.options.format = INTAKE_LIST;
    taking_run_text(
        &taking,
        "203.0.113.1:80\n203.0.113.1:443\n203.0.113.1\nn1.example\tC2 \"server\"\nn2.example (TLP:RED)\nn3.example TLP:RED\n");
    assert_int_equal(taking.refusal_count, 0);
    assert_int_equal(taking.item_count, 6);
    assert_non_null(strstr(taking.items[0].text, "\"description\":\"port 80\""));
    assert_non_null(strstr(taking.items[1].text, "\"description\":\"port 443\""));
    assert_null(strstr(taking.items[2].text, "description"));
    assert_string_not_equal(taking.items[0].id, taking.items[1].id);
    assert_non_null(strstr(taking.items[3].text, "\"description\":\"C2 \\\"server\\\"\""));
    assert_int_equal(taking.items[4].tlp, TLP_RED);
    assert_int_equal(taking.items[5].tlp, TLP_RED);
    taking_free(&taking);
}

/* For a value that appears twice, the first row applies. A repeat without details is not reported as left out. */
static void test_repeated(void **state) {
    (void)state;
    struct taking taking;
    taking_init(&taking);
    taking.options.format = INTAKE_LIST;
    taking_run_text(&taking, "r1.example first\nr2.example\nr2.example\nr1.example second\nr1.example first\n");
    assert_int_equal(taking.item_count, 4);
    assert_non_null(strstr(taking.items[0].text, "first"));
    assert_non_null(strstr((const char *)bytes_of_buf(&taking.left).data, "1 the value appears earlier"));
    taking_free(&taking);
}

/* A file that is not a list is reported by its format's name, however it is split into pieces, and nothing of it is published. */
static void test_foreign(void **state) {
    (void)state;
    static const struct {
        const char *input, *reason;
    } rows[] = {
        {"PK\x03\x04zip\nf1.example\n", "save the sheet as CSV"},
        {"%PDF-1.7\nf1.example\n", "a PDF document"},
        {"<!DOCTYPE html>\n<html>\nf1.example\n", "a web page"},
        {"<?xml version=\"1.0\"?>\n<stix:STIX_Package xmlns=\"x\">\nf1.example\n", "STIX 1"},
        {"{\"id\":\"x:STIXPackage-1\",\"stix_header\":{\"title\":\"f1.example\"}}", "STIX 1"},
        {"{\"stix_header\":{},\"observables\":{\"observables\":[{\"object\":{\"value\":\"f1.example\"}}]}}", "STIX 1"},
    };
    struct taking taking;
    taking_init(&taking);
    for (size_t i = 0; i < countof(rows); i++)
        for (size_t chunk = 1; chunk < 200; chunk += 66) {
            taking.options.format = INTAKE_AUTO;
            taking_run(&taking, bytes_of_text(rows[i].input), chunk);
            if (!taking_refused(&taking, rows[i].reason))
                fail_msg("%s: %s", rows[i].input, taking.refusal_count ? taking.refusals[0].text : "taken");
            assert_int_equal(taking.item_count, 0);
            assert_int_equal(taking.refusal_count, 1);
        }
    taking_free(&taking);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_published), cmocka_unit_test(test_urls_meet), cmocka_unit_test(test_found),
        cmocka_unit_test(test_ranges),    cmocka_unit_test(test_lines),     cmocka_unit_test(test_beside),
        cmocka_unit_test(test_repeated),  cmocka_unit_test(test_foreign),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
