/* Finding known indicator values in log lines: the escapes of each log format, text that only looks like a value, and random
   lines. */
#include "node/formats/values/logscan.h"
#include "node/formats/values/observable.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

struct found {
    struct buf text; /* the values found, each followed by a space */
    uint64_t line, count;
};

static void on_found(void *context, struct bytes line, struct observable held, enum logscan_doubt doubt) {
    struct found *found = context;
    assert_non_null(line.data);
    observable_text(&found->text, held);
    if (doubt != LOGSCAN_SURE) buf_put_format(&found->text, "(%s)", logscan_doubt_name(doubt));
    buf_put_u8(&found->text, ' ');
    found->count++;
}

static void hold(struct valueset *set, const char *text) {
    struct arena arena = {0};
    struct observable value;
    const char *reason = "";
    if (observable_of_list(&value, bytes_of_text(text), &arena, &reason) != OK) fail_msg("%s: %s", text, reason);
    assert_true(valueset_add_with_search_key(set, value));
    arena_free(&arena);
}

static void expect(const struct valueset *set, const char *line, const char *wanted) {
    struct found found = {0};
    struct logscan scan = {.set = set, .found = on_found, .context = &found};
    logscan_lines(&scan, bytes_of_text(line));
    buf_put_u8(&found.text, 0);
    if (strcmp((const char *)found.text.data, wanted) != 0)
        fail_msg("%s\n  found:  %s\n  wanted: %s", line, found.text.data, wanted);
    buf_free(&found.text);
    logscan_free(&scan);
}

#define MD5    "0cc175b9c0f1b6a831c399e269772661"
#define SHA256 "ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb"

static void test_formats(void **state) {
    (void)state;
    static const char *const held[] = {"bad.example",
                                       "bücher.example",
                                       "203.0.113.9",
                                       "198.18.0.0/15",
                                       "2001:db8:7::/48",
                                       "http://cdn.example/drop/x.exe?id=7",
                                       "https://[2001:db8:9::1]/p",
                                       "box@mail.example",
                                       "Invoice.Box@mail.example",
                                       "http://user:pw@panel.example:8080/Lög?a=1&b=2#top",
                                       "http://files.example/a%20b/c%20d.zip",
                                       MD5,
                                       SHA256};
    static const struct {
        const char *line, *wanted;
    } cases[] = {
        /* Log lines of squid, BIND, unbound, syslog, Zeek, Suricata, tcpdump and a web server. */
        {"1733000000.123 45 10.0.0.1 TCP_TUNNEL/200 39 CONNECT www.bad.example:443 - HIER_DIRECT/203.0.113.9 -",
         "bad.example 203.0.113.9 "},
        {"client @0x7f1 10.0.0.1#53100 (a.b.BAD.example): query: a.b.BAD.example IN AAAA +E(0)K (10.0.0.53)",
         "bad.example bad.example "},
        {"unbound[9]: info: 10.0.0.1 bad.example. A IN", "bad.example "},
        {"sshd[77]: Failed password for root from 198.19.255.254 port 50000 ssh2", "198.19.255.254 "},
        {"1733000000.1\tCx1\t10.0.0.1\t50000\t203.0.113.9\t80\t1\tGET\tcdn.example\t/drop/x.exe?id=7\t-\t1.1",
         "203.0.113.9 http://cdn.example/drop/x.exe?id=7 "},
        {"{\"http\":{\"hostname\":\"cdn.example\",\"url\":\"\\/drop\\/x.exe?id=7\"}}", "http://cdn.example/drop/x.exe?id=7 "},
        {"{\"url\":\"http:\\/\\/cdn.example\\/drop\\/x.exe?id=7\"}", "http://cdn.example/drop/x.exe?id=7 "},
        {"IP 203.0.113.9.443 > 10.0.0.1.50000: Flags [S]", "203.0.113.9 "},
        {"IP6 2001:db8:7:1::5.443 > fe80::1.5000: Flags", "2001:db8:7:1::5 "},
        {"host=cdn.example uri=/drop/x.exe?id=7 status=200", "http://cdn.example/drop/x.exe?id=7 "},
        {"GET https://[2001:db8:9::1]/p HTTP/1.1", "https://[2001:db8:9::1]/p "},
        {"see (http://cdn.example/drop/x.exe?id=7), today", "http://cdn.example/drop/x.exe?id=7 "},
        {"dst=::ffff:203.0.113.9 from=<box@mail.example>", "203.0.113.9 203.0.113.9 box@mail.example "},
        {"mail to x@sub.bad.example", "bad.example "},
        {"md5=0CC175B9C0F1B6A831C399E269772661 sha256:" SHA256, MD5 " " SHA256 " "},
        {"bücher.example and xn--bcher-kva.example", "xn--bcher-kva.example xn--bcher-kva.example "},
        /* Cisco's ASA puts an interface's name before an address, and a colon before a path. */
        {"for vlan-42:2001:db8:7::7/80 to dmz_1:2001:db8:7:1:2:3:4:5/443", "2001:db8:7::7 2001:db8:7:1:2:3:4:5 "},
        {"Gi0/1:2001:db8:7::7 vlan-2001:2001:db8:7::8", "2001:db8:7::7 2001:db8:7::8(ambiguous) "},
        {"10.0.0.1 Accessed URL cdn.example:/drop/x.exe?id=7", "http://cdn.example/drop/x.exe?id=7 "},
        /* URLs that a client spells differently from the indicator, or whose port is in a separate column. */
        {"GET http://panel.example:8080/L%c3%b6g?a=1&b=2 200", "http://panel.example:8080/L%C3%B6g?a=1&b=2 "},
        {"1733000000.1\tCx1\t10.0.0.1\t50000\t10.0.0.2\t8080\t1\tGET\tPanel.example\t/L%C3%B6g?a=1&b=2\t-",
         "http://panel.example:8080/L%C3%B6g?a=1&b=2 "},
        {"{\"http\":{\"hostname\":\"panel.example\",\"http_port\":8080,\"url\":\"/L%C3%B6g?a=1\\u0026b=2\"}}",
         "http://panel.example:8080/L%C3%B6g?a=1&b=2 "},
        {"panel.example:8080 \"GET /L%C3%B6g?a=1&b=2\"", "http://panel.example:8080/L%C3%B6g?a=1&b=2 "},
        {"1733000000.1\tCx1\t10.0.0.1\tGET\tfiles.example\t/a b/c d.zip\t-", "http://files.example/a%20b/c%20d.zip "},
        {"from=<INVOICE.box@MAIL.example>", "invoice.box@mail.example "},
        {"two\r\n203.0.113.9\r\nlines", "203.0.113.9 "},
        /* Lines that contain none of the values searched for. */
        {"notbad.example bad.example.org bad-example ad.example example", ""},
        {"203.0.113.90 1203.0.113.9 203.0.113 198.20.0.1 2001:db8:8::1 12:34:56.789 1.2.3.4.5.6", ""},
        {"http://cdn.example/drop/y.exe?id=7 cdn.example /drop/y.exe", ""},
        {MD5 "0 a" MD5 " other@mail.example mail.example", ""},
        {"panel.example:8081 \"GET /L%C3%B6g?a=1&b=2\" 18080 08080", ""},
        {"", ""},
        {"...:::@@@--- / // http:// :", ""},
    };
    struct valueset set;
    assert_true(valueset_init(&set, 42));
    for (size_t i = 0; i < countof(held); i++) hold(&set, held[i]);
    for (size_t i = 0; i < countof(cases); i++) expect(&set, cases[i].line, cases[i].wanted);
    valueset_free(&set);
}

/* Searches for every second one of some random names and addresses. In lines that join them with random separators, exactly those
   must be found. */
static void test_random(void **state) {
    (void)state;
    static const char *const marks[] = {" ", "\t", "\"", ",", ";", "=", "(", ")", "[", "]", "|", " - ", "<", ">", "/"};
    struct valueset set;
    assert_true(valueset_init(&set, 7));
    srand(11);
    for (unsigned i = 0; i < 20000; i += 2) {
        char text[64];
        snprintf(text, sizeof text, i % 4 ? "n%u.example" : "10.%u.%u.7", i % 4 ? i : i / 250, i % 250);
        hold(&set, text);
    }
    for (int turn = 0; turn < 5000; turn++) {
        struct buf line = {0}, wanted = {0};
        for (int part = 0; part < 6; part++) {
            char text[64];
            unsigned i = (unsigned)rand() % 20000;
            snprintf(text, sizeof text, i % 4 == 0 || i % 4 == 1 ? "10.%u.%u.7" : "n%u.example", i % 4 < 2 ? i / 250 : i, i % 250);
            buf_put_text(&line, text);
            buf_put_text(&line, marks[(unsigned)rand() % countof(marks)]);
            if (i % 2 == 0) buf_put_format(&wanted, "%s ", text);
        }
        buf_put_u8(&line, 0);
        buf_put_u8(&wanted, 0);
        expect(&set, (const char *)line.data, (const char *)wanted.data);
        buf_free(&line);
        buf_free(&wanted);
    }
    valueset_free(&set);
}

static void on_met(void *context, struct observable value) {
    struct buf *text = context;
    observable_text(text, value);
    buf_put_u8(text, ' ');
}

static void on_held(void *context, struct bytes line, struct observable held, enum logscan_doubt doubt) {
    (void)doubt;
    (void)context;
    (void)line;
    (void)held;
}

/* The scanner reports every value in a line, whether it is searched for or not. File names and version numbers are not values. */
static void test_met(void **state) {
    (void)state;
    static const struct {
        const char *line, *wanted;
    } cases[] = {
        {"10.0.0.1 www.Evil.example. 443", "10.0.0.1 www.evil.example "},
        {"GET http://cdn.example/a.js, 200", "http://cdn.example/a.js cdn.example a.js "},
        {"from=<box@mail.example> " MD5 " libx.so.1 v1.2.3 a..b.example", "box@mail.example mail.example " MD5 " "},
        {"dst=[2001:db8::7]:443 b\xc3\xbc"
         "cher.example",
         "2001:db8::7 xn--bcher-kva.example "},
    };
    struct valueset set;
    assert_true(valueset_init(&set, 7));
    for (size_t i = 0; i < countof(cases); i++) {
        struct buf met = {0};
        struct logscan scan = {.set = &set, .found = on_held, .met = on_met, .context = &met};
        logscan_lines(&scan, bytes_of_text(cases[i].line));
        buf_put_u8(&met, 0);
        assert_string_equal((const char *)met.data, cases[i].wanted);
        buf_free(&met);
        logscan_free(&scan);
    }
    valueset_free(&set);
}

#define GATE "http://gate.example/in/a.php"
#define SHOP "https://shop.example/pay?k=5"
#define NEWS "https://news.example/l'avis.html"

static void test_as_programs_write(void **state) {
    (void)state;
    static const char *const held[] = {"bad.example", "203.0.113.9", "120.0.0.0/16",          "2001:db8:5::9", GATE,
                                       SHOP,          MD5,           "http://198.51.100.3/x", "例え.example",  NEWS};
    static const struct {
        const char *line, *wanted;
    } cases[] = {
        /* Values next to escape sequences. */
        {"{\"m\":\"Name:\\tbad.example\\r\\nAddress:\\u0009203.0.113.9\"}", "bad.example 203.0.113.9 "},
        {"{\"log\":\"{\\\"m\\\":\\\"a\\\\nbad.example\\\"}\"}", "bad.example "},
        {"host app: Name:#011bad.example#015#012203.0.113.9", "bad.example 203.0.113.9 "},
        {"CEF:0|V|P|1|2|n|3|request=https://shop.example/pay?k\\=5 act=x", SHOP " "},
        {"\x1b[1;31mbad\x1b[m\x1b[K.example #033[32m203.0.113.9#033[0m", "bad.example 203.0.113.9 "},
        {"<Data>x&#9;bad.example&lt;</Data>", "bad.example "},
        {"UDP Rcv 10.0.0.1 Q [0001 D NOERROR] A (3)www(3)bad(7)example(0)", "bad.example "},
        {"A (6)notbad(7)example(0) (3)bad(7)example(3)org(0)", ""},
        {"\\\\bad.example\\Share", "bad.example bad.example(ambiguous) "},
        {"C:\\temp\\tbad.example", "bad.example(ambiguous) "},
        {"C:\\Users\\x\\" MD5 ".exe", MD5 " "},
        {"请求bad.example失败，例え.example", "bad.example xn--r8jz45g.example "},
        {"\xef\xbb\xbf"
         "203.0.113.9\xc2\xa0“bad.example”",
         "203.0.113.9 bad.example "},
        /* IP addresses as different logs write them. */
        {"for dmz:2001:db8:5::9/443 [IPv6:2001:db8:5::9] 2001:db8:5::9: Bye", "2001:db8:5::9 2001:db8:5::9 2001:db8:5::9 "},
        {"ipv6:2001:db8:5::9:50123 2001:db8:5::9%eth0 2001:db8:5:0:0:0:0:9:443", "2001:db8:5::9 2001:db8:5::9 2001:db8:5::9 "},
        {"peer 2001:db8:5::9:443 [2001:db8:5::9:443]:80 2001:db8:5::9a", "2001:db8:5::9(ambiguous) "},
        {"10.0.0.1-203.0.113.9 src_203.0.113.9 tool-203.0.113.9", "203.0.113.9 203.0.113.9 "},
        {"\"Mozilla/5.0 Chrome/120.0.0.0 OPR/120.0.0.1\" (X11)+Edg/120.0.0.2 Version=120.0.0.3 \"FileVersion\":\"120.0.0.4\"", ""},
        {"Gecko)%20Chrome/120.0.0.0%20Safari x%3BEdg%2F120.0.0.1 x%2520OPR/120.0.0.2 ?q=version%3D120.0.0.3", ""},
        {"ua=Chrome/120.0.0.0%20Safari version=120.0.0.1%20beta", ""},
        {"Chrome/120.0.0.0 ?to=120%2E0%2E0%2E0 ?q=from%20120%2E0%2E0%2E1", "120.0.0.0 120.0.0.1 "},
        {"DIRECT/120.0.0.1 /find/120.0.0.2 Db/120.0.0.3:80 server 120.0.0.4", "120.0.0.1 120.0.0.2 120.0.0.3 120.0.0.4 "},
        /* URLs as different logs write them. */
        {"url=gate.example/in/a.php act=x", GATE " "},
        {"1,gate.example:80/in/a.php,malware", GATE " "},
        {"1|" GATE "|2;" GATE ";3", GATE " " GATE " "},
        {"GET " GATE "?session=1 200", GATE " "},
        {"GET " GATE ",v 200 " GATE "5 " GATE "/b", GATE "(ambiguous) "},
        {"https://r.example/?u=https%3A%2F%2Fshop.example%2Fpay%3Fk%3D5&d=1", SHOP " "},
        {"https://r.example/?u=http%253A%252F%252Fgate.example%252Fin%252Fa.php", GATE " "},
        {"https://r.example/url?q=" GATE "&sa=D", GATE " "},
        {"https://r.example/v2/url?u=http-3A__gate.example_in_a.php&d=1", GATE " "},
        {"https://r.example/v3/__" GATE "__;!!x", GATE " "},
        {"GET https://shop.example/pay? - DIRECT/10.0.0.1", SHOP "(no-query) "},
        {"GET https://shop.example/pay?k=6", SHOP "(other-query) "},
        {"CONNECT shop.example:443 - CONNECT gate.example:443 CONNECT shop.example:8443", SHOP "(no-path) "},
        {"query: shop.example IN A", ""},
        {"GET " NEWS " 200", NEWS " "},
        {"url='" GATE "'and more", GATE " "},
        /* a line whose backslashes may be escapes is read both ways */
        {"net use \\\\203.0.113.9@80\\Docs", "203.0.113.9 203.0.113.9(ambiguous) "},
        /* A host and a path form a URL only if they belong to the same request. */
        {"gate.example:80 10.0.0.1 - j.doe [1/Jan/2031] \"GET /in/a.php HTTP/1.1\"", GATE " "},
        {"1.5\t10.0.0.1\t198.51.100.3\t80\tGET\t198.51.100.3\t/x\thttp://good.example/",
         "http://198.51.100.3/x http://198.51.100.3/x "},
        {"{\"url\":\"/in/a.php\",\"hostname\":\"gate.example\"}", GATE " "},
        {"GET\tgood.example\t/in/a.php\thttp://gate.example/b\tgate.example", ""},
        {"{\"host\":\"good.example\",\"uri\":\"/in/a.php\",\"referer\":\"gate.example\"}", ""},
        {"{\"dest_ip\":\"198.51.100.3\",\"hostname\":\"good.example\",\"url\":\"/x\"}", ""},
        {"[{\"host\":\"gate.example\",\"uri\":\"/b\"},{\"host\":\"good.example\",\"uri\":\"/in/a.php\"}]", ""},
        {"10.0.0.1 - - \"GET /in/a.php HTTP/1.1\" 200 \"http://gate.example/\"", ""},
    };
    struct valueset set;
    assert_true(valueset_init(&set, 42));
    for (size_t i = 0; i < countof(held); i++) hold(&set, held[i]);
    for (size_t i = 0; i < countof(cases); i++) expect(&set, cases[i].line, cases[i].wanted);
    valueset_free(&set);
}

/* An address is in a network unless it differs in a bit of the prefix. A longer network of other addresses is held too. */
static void test_every_prefix_length(void **state) {
    (void)state;
    for (size_t size = 4; size <= 16; size += 12)
        for (size_t length = 0; length <= 8 * size; length++) {
            const enum observable_kind kind = size == 4 ? OBSERVABLE_IPV4 : OBSERVABLE_IPV6;
            uint8_t network[17] = {0}, other[17] = {0}, address[17];
            struct valueset set;
            for (size_t bit = 0; bit < length; bit++) network[bit / 8] |= (uint8_t)(0x80 >> bit % 8);
            network[size] = (uint8_t)length;
            other[size] = (uint8_t)(8 * size - 1);
            assert_true(valueset_init(&set, length));
            assert_true(valueset_add(&set, (struct observable){kind, bytes_of(network, size + 1)}));
            assert_true(valueset_add(&set, (struct observable){kind, bytes_of(other, size + 1)}));
            for (size_t bit = 0; bit < 8 * size; bit++) {
                memset(address, 0xff, size);
                address[size] = (uint8_t)(8 * size);
                address[bit / 8] ^= (uint8_t)(0x80 >> bit % 8);
                assert_int_equal(valueset_has_address(&set, (struct observable){kind, bytes_of(address, size + 1)}), bit >= length);
            }
            valueset_free(&set);
        }
}

static void test_ports_and_numbers(void **state) {
    struct valueset set;
    (void)state;
    assert_true(valueset_init(&set, 1));
    hold(&set, "203.0.113.9");
    hold(&set, "ns.bad.example");
    hold(&set, "203.0.113.8@163.example");
    hold(&set, "http://192.0.2.77/a");
    hold(&set, "http://192.0.2.77/b?<c>");
    expect(&set, "GET http://192.0.2.77/b?%3Cc%3E", "http://192.0.2.77/b?<c> ");
    expect(&set, "info: 203.0.113.9@53 a.example. A IN", "203.0.113.9 ");
    expect(&set, "notify, remote 203.0.113.9@40211, serial 7", "203.0.113.9 ");
    expect(&set, "from:203.0.113.9@853#dot.example: failed", "203.0.113.9 ");
    expect(&set, "no answer from ns.bad.example@5353.", "ns.bad.example ");
    expect(&set, "to=<203.0.113.8@163.example> to=<203.0.113.9@163.example>", "203.0.113.8@163.example ");
    expect(&set, "GET http://0xc000024d/a", "http://192.0.2.77/a ");
    expect(&set, "GET http://3405803785/b", "203.0.113.9 ");
    valueset_free(&set);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_as_programs_write),
                                       cmocka_unit_test(test_formats),
                                       cmocka_unit_test(test_random),
                                       cmocka_unit_test(test_met),
                                       cmocka_unit_test(test_ports_and_numbers),
                                       cmocka_unit_test(test_every_prefix_length)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
