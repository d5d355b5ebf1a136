/* Extracting values from reports: which words are values, whether they were defanged, and the sentence shown with each. */
#include "gossip/codec/pack.h"
#include "node/formats/values/extract.h"
#include "node/formats/text/html.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/prose.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static void on_found(void *context, const struct extract_value *found) {
    struct buf *out = context;
    const struct bytes sentence = found->sentence;
    assert_true(sentence.size <= EXTRACT_SENTENCE_BYTES);
    buf_put_text(out, found->defanged ? "!" : "");
    observable_text(out, found->value);
    buf_put_text(out, "{");
    buf_put(out, sentence);
    buf_put_text(out, "}");
}

static void expect(const char *text, const char *wanted) {
    struct buf out = {0};
    assert_int_equal(extract_text(bytes_of_text(text), on_found, &out), OK);
    buf_put_u8(&out, 0);
    if (strcmp((const char *)out.data, wanted) != 0) fail_msg("%s\n  found:  %s\n  wanted: %s", text, out.data, wanted);
    buf_free(&out);
}

static void test_text(void **state) {
    (void)state;
    expect("One. It uses evil[.]example, daily. Three.", "!evil.example{It uses evil[.]example, daily.}");
    expect("(bad.com) and bad[.]com again", "!bad.com{(bad.com) and bad[.]com again}");
    expect("- a-site[.]com\n- b-site[.]com; c-site[.]com\n",
           "!a-site.com{a-site[.]com}!b-site.com{b-site[.]com; c-site[.]com}!c-site.com{b-site[.]com; "
           "c-site[.]com}");
    expect("one\n  line[.]com\nwraps", "!line.com{one line[.]com wraps}");
    expect("\u201cquoted[.]com\u201d \u2014 said", "!quoted.com{\u201cquoted[.]com\u201d \u2014 said}");
    expect("md5:0cc175b9c0f1b6a831c399e269772661", "0cc175b9c0f1b6a831c399e269772661{md5:0cc175b9c0f1b6a831c399e269772661}");
    expect("e.g. this, i.e. that. No value: readme.txt, 12:30, 3.14, v1.2, ... and C:\\x\\y.dll", "");
    expect("a [dot] spaced [dot] com", "!a.spaced.com{a [dot] spaced [dot] com}");
    expect("write to box(at)mail(dot)com", "!box@mail.com{write to box(at)mail(dot)com}");
    expect("box (at) mail (dot) org", "!box@mail.org{box (at) mail (dot) org}");
    expect("look (at) this, bad[.]com (at) noon", "!bad.com{look (at) this, bad[.]com (at) noon}");
    expect("2001[:]db8[::]77 meow://bad[.]com/x",
           "!2001:db8::77{2001[:]db8[::]77 meow://bad[.]com/x}!http://bad.com/x{2001[:]db8[::]77 meow://bad[.]com/x}");
    expect("By cve\u20112031\u20111000.", "CVE-2031-1000{By cve\u20112031\u20111000.}");
    expect("cve-2031-1000.exe, xCVE-2031-1000, CVE-2031-100", "");
    expect("", "");
}

/* A very long sentence is cut near the value in it, at a character boundary. */
static void test_long(void **state) {
    (void)state;
    struct buf text = {0}, out = {0};
    for (int i = 0; i < 500; i++) buf_put_text(&text, "\u00e4\u00e4\u00e4 ");
    buf_put_text(&text, "here[.]com ");
    for (int i = 0; i < 500; i++) buf_put_text(&text, "\u20ac\u20ac ");
    assert_int_equal(extract_text(bytes_of_buf(&text), on_found, &out), OK);
    buf_put_u8(&out, 0);
    assert_non_null(strstr((const char *)out.data, "\u00e4 here[.]com \u20ac"));
    assert_true(pack_utf8_valid(bytes_of(out.data, out.size - 1)));
    buf_free(&text);
    buf_free(&out);
}

static void test_html(void **state) {
    (void)state;
    struct buf out = {0};
    const char *page = "<!DOCTYPE html><html><head><title>x</title></head><body><script>a<b</script><p>evil<b>[.]</b>com&#46; "
                       "&lt;x&gt;</p><!-- <p> -->end<br"
                       "/>&unknown; & <unclosed";
    assert_int_equal(html_text(&out, bytes_of_text(page), (struct html_reading){0}), OK);
    buf_put_u8(&out, 0);
    assert_non_null(strstr((const char *)out.data, "evil[.]com. <x>\nend\n\n&unknown; & "));
    assert_null(strstr((const char *)out.data, "a<b"));
    buf_free(&out);
}

/* What a mail program shows is found, however the page is written. The third text must not be. */
static void test_html_lures(void **state) {
    (void)state;
    static const char *const cases[][3] = {
        {"<p>http://a.example/gr&uuml;n.php?x&euro;</p>", "http://a.example/grün.php?x€"},
        {"<a href='http://a.example/?a=1&copy=2&amp;b'>x</a>", "http://a.example/?a=1&copy=2&b"},
        {"<a/href=https&colon;//b&period;example/in>x</a>", "https://b.example/in"},
        {"<html><body></body></html><a href=http://c.example/late>x</a>", "http://c.example/late"},
        {"<!--[if mso]><v:rect href='http://d.example/o'></v:rect><![endif]-->", "http://d.example/o"},
        {"<a href=in.php>x</a><base href=http://e.example/a/>", "http://e.example/a/in.php"},
        {"<meta charset=windows-1251><p>\xc8\xe2\xe0\xed</p>", "Иван"},
        {"<meta charset=windows-1251><p>Иван</p>", "Иван"},
        {"<p>kept <s>old.example</s> too</p>", "kept  too", "old.example"},
        {"<script>'</p>hidden.example'</script><style>x{}</style>shown", "shown", "hidden.example"},
        {"<a href=http://f.example/>https://bank.example</a>", "http://f.example/", "bank.example"},
    };
    struct buf out = {0};
    for (size_t i = 0; i < countof(cases); i++, buf_clear(&out)) {
        assert_int_equal(html_text(&out, bytes_of_text(cases[i][0]), (struct html_reading){.mail = true}), OK);
        buf_put_u8(&out, 0);
        const char *text = (const char *)out.data;
        if (!strstr(text, cases[i][1]) || (cases[i][2] && strstr(text, cases[i][2]))) fail_msg("%s gives %s", cases[i][0], text);
    }
    assert_int_equal(html_text(&out, bytes_of_text("<p>\xc8\xe2\xe0\xed</p>"), (struct html_reading){0}), ERR_UTF8);
    buf_free(&out);
}

static void on_indicator(void *context, const struct extract_value *found) {
    static const char *const asides[] = {"", "plain:", "cited:", "code:", "print:", "broken:", "harmless:"};
    buf_put_text(context, asides[found->aside]);
    observable_text(context, found->value);
    buf_put_u8(context, ' ');
}

#define HALF  "ca978112ca1bbdcafac231b39a23dc4d"
#define OTHER "a786eff8147c4e72b9807785afee48bb"
#define FORTY HALF "a786eff8"
#define REST  "147c4e72b9807785afee48bb"

static void found_check(const char *text, const char *wanted) {
    SCOPED struct buf out = {0};
    assert_int_equal(extract_text(bytes_of_text(text), on_indicator, &out), OK);
    buf_put_u8(&out, 0);
    if (strcmp((const char *)out.data, wanted) != 0) fail_msg("%s\n  found:  %s\n  wanted: %s", text, out.data, wanted);
}

static void test_reports(void **state) {
    (void)state;
    static const struct {
        const char *text, *wanted;
    } cases[] = {
        /* Punctuation in source code does not count as defanging, and is not part of a URL. */
        {"x(\"http://a.example/p/\",\"..\\b.dll\") or $c\\.example then d.example too",
         "http://a.example/p/ code:c.example d.example "},
        {"get(hxxp://a[.]example/x(1).bin);run() src=hxxps://b[.]example/y,hxxp://c[.]example/z",
         "http://a.example/x(1).bin https://b.example/y http://c.example/z "},
        {"[a page](https://a.example/p). {\"u\":\"http:\\/\\/b.example\\/q\"}", "cited:https://a.example/p http://b.example/q "},
        {"WScript.Shell runs setup.py and C:\\t\\a.top, std::add", "code:wscript.shell code:setup.py code:a.top "},
        /* Markdown links. */
        {"It is [here](https://v.example/r), at [https://v.example/s](https://v.example/s).\n[1]: https://v.example/t",
         "cited:https://v.example/r cited:https://v.example/s cited:https://v.example/t "},
        {"- [http://a.example/x](http://a.example/x)\nIt calls [b.example](https://v.example/b) (http://c.example/)",
         "http://a.example/x b.example cited:https://v.example/b http://c.example/ "},
        /* Pieces of strings, and folders. */
        {"\"/ww\"&\"w.tr\"&\"av\" 'http://a.co' + 'm/x' \"h\"&\"b.co/x\"", "code:w.tr code:http://a.co/ code:http://b.co/x "},
        {"\"get \"&\"http://a.example/x\",\"b.example\",\"c.example\"+path", "http://a.example/x b.example c.example "},
        {"C:\\app\\1.0.0.0\\x.exe bin\\\\2.0.0.0\\\\x.exe /opt/app/3.0.0.0/x", "code:1.0.0.0 code:2.0.0.0 code:http://3.0.0.0/x "},
        {"\\\\203.0.113.1\\s \\\\?\\UNC\\203.0.113.2\\s >/dev/tcp/203.0.113.3", "203.0.113.1 203.0.113.2 203.0.113.3 "},
        /* Fingerprints. */
        {"Serial number:\t " HALF "\nThumbprint: " HALF OTHER "\nMD5: " OTHER "\nAgain " HALF,
         "print:" HALF " print:" HALF OTHER " " OTHER " "},
        {"It drops C:\\\\Users\\\\x\\\\invoice.zip there", "code:invoice.zip "},
        {"JA3 HASHES\n\n- " HALF "\n\n" FORTY "\n" OTHER ",ja3,x", "print:" HALF " " FORTY " print:" OTHER " "},
        {"It has a certificate. MD5: " HALF " | imphash | " OTHER "\nThe TLS backdoor " FORTY, HALF " print:" OTHER " " FORTY " "},
        {"Samples signed with this certificate:\n" FORTY, FORTY " "},
        /* Cells after a URL, and commas inside one. */
        {"http://a.example/x.rss,url,C2 server\nhttp://b.example/y,Chat "
         "group\nhttp://c.example/7,1,Title.html\nhttp://d.example/4,6.dat too",
         "http://a.example/x.rss http://b.example/y http://c.example/7,1,Title.html http://d.example/4,6.dat "},
        {"value,seen\nhttp://a.example/x,2030-01-02\n\"http://b.example/1,2\",2030\n\nhttp://c.example/3,4",
         "http://a.example/x http://b.example/1,2 http://c.example/3,4 "},
        /* An apostrophe inside a URL's path, around a URL, and after one. */
        {"hxxp://a[.]example/l'avis-d'hier.html hxxp://b[.]example/it's-late",
         "http://a.example/l'avis-d'hier.html http://b.example/it's-late "},
        {"get 'http://a.example/x'or http://b.example/y's size, http://c.example/z's. http://d.example'and",
         "http://a.example/x http://b.example/y http://c.example/z http://d.example/ "},
        /* Hosts in Windows paths to WebDAV servers. */
        {"\\\\203.0.113[.]7@80\\Docs\\ \\\\a[.]example@SSL@8443\\Docs CORP\\box@b[.]example",
         "203.0.113.7 a.example box@b.example "},
        /* Plain values in a text that also has defanged ones. */
        {"See vendor.example on a[.]example at 203.0.113.7 today.\n- b.example\n",
         "plain:vendor.example a.example 203.0.113.7 b.example "},
        {"It calls a.example daily.\nReferences\nA long title of somebody else's "
         "article\nhttps://v.example/x\nIOCs\nhttp://b.example/",
         "a.example cited:https://v.example/x http://b.example/ "},
        {"Chrome/120.0.0.0 in version 1.2.3.4, section 4.1.2.3.1, 203.0.113.0/28 and 2001:db8::/32",
         "203.0.113.0/28 2001:db8::/32 "},
        /* Hashes that are wrapped over two lines. */
        {"SHA256:\n" HALF "\n" OTHER "\n" OTHER "\n" HALF "\n", HALF OTHER " " OTHER HALF " "},
        {"MD5\n" HALF "\n" OTHER "\n", HALF " " OTHER " "},
        {"SHA256 " OTHER OTHER "\n" HALF "\n" OTHER "\n", OTHER OTHER " " HALF " " OTHER " "},
        {"sample " FORTY "\r\n" REST " was seen", HALF OTHER " "},
        {"a.exe  " FORTY "  loader\n       " REST "  stage\n", HALF OTHER " "},
        {HALF "\n20310131\n", HALF " "},
        {"at secure-\nlogin[.]example and long[.]\nexample", "secure-login.example long.example "},
        {"The loader then fetches hxxp://a[.]example/files/sta\nge/two.bin and "
         "hxxp://b[.]example/some/long/path/one\nc[.]example/two",
         "http://a.example/files/stage/two.bin http://b.example/some/long/path/one http://c.example/two "},
        /* Values next to footnote numbers, non-Latin characters and unusual spaces. */
        {"203.0.113.7\u00b9 a.example[2] http://b.example/x[3]. c.example\u2074",
         "203.0.113.7 a.example http://b.example/x c.example "},
        {"它连接a[.]example和203.0.113[.]7，下载hxxp://b[.]example/x.bin文件。使用.NET",
         "a.example 203.0.113.7 http://b.example/x.bin "},
        {"at\u00a0a.example\u3000and\u200b b.exam\u00adple", "a.example b.example "},
    };
    for (size_t i = 0; i < countof(cases); i++) found_check(cases[i].text, cases[i].wanted);
}

static void test_sections_and_placeholders(void **state) {
    (void)state;
    static const struct {
        const char *text, *wanted;
    } cases[] = {
        /* Defanged links among references, and after their end. */
        {"FIRST REFERENCES ON THIS WAVE:\n\n- hxxps://v.example/1\n- hxxps://w[.]example/2\n\nAppendix B\n\n- hxxp://b[.]example/",
         "cited:https://v.example/1 cited:https://w.example/2 http://b.example/ "},
        {"Click for more information:\n\nhxxp://b[.]example/", "http://b.example/ "},
        /* Headings that mention a file or a value. */
        {"LEGITIMATE FILES:\n\n- VIEW.EXE\n- " HALF "\n\nLIBRARIES LOADED BY VIEW.EXE:\n\n- " OTHER,
         "harmless:" HALF " " OTHER " "},
        {"LEGITIMATE FILES:\n\n2 LIBRARIES THAT ARE LOADED BY VIEW.EXE\n\n- " OTHER, OTHER " "},
        {"LEGITIMATE FILES:\n\nPAYLOADS FROM B[.]EXAMPLE:\n\n- " OTHER, "b.example " OTHER " "},
        {"Legitimate files beside view.exe:\n\n- " HALF "\n\nLoaded by view.exe:\n\n- " OTHER, "harmless:" HALF " " OTHER " "},
        /* Placeholders. */
        {"hxxp://a[.]example/?id=[the reader] hxxp://b[.]example/x/{user name} hxxp://c[.]example/?a[b]=c",
         "http://a.example/?id= http://b.example/x/ http://c.example/?a[b]=c "},
    };
    for (size_t i = 0; i < countof(cases); i++) found_check(cases[i].text, cases[i].wanted);
}

/* A captured script with a long encoded string does not turn a list into a report; as many bytes of sentences do. */
static void test_prose(void **state) {
    (void)state;
    for (int encoded = 0; encoded < 2; encoded++) {
        struct buf text = {0};
        for (int i = 0; i < 150; i++) buf_put_text(&text, "203.0.113.7:443\n");
        for (int i = 0; i < 45; i++) buf_put_text(&text, "try ");
        for (int i = 0; i < 500; i++) buf_put_text(&text, encoded ? "QUJDREVG" : "it runs ");
        assert_int_equal(prose_mostly(bytes_of_buf(&text)), !encoded);
        buf_free(&text);
    }
}

static void on_taken(void *context, const struct extract_value *found) {
    if (found->aside != EXTRACT_INDICATOR || found->defanged) return;
    observable_text(context, found->value);
    buf_put_u8(context, ' ');
}

/* A masked e-mail address does not make references of the plain values, as a defanged name does. */
static void test_masked_contact(void **state) {
    static const char *const rows[][2] = {
        {"Pay at https://pay.example/x today. Write to desk[at]firm[.]example.", "https://pay.example/x "},
        {"Open http://3405803785/x now. Ask desk (at) firm (dot) example.", "http://3405803785/x "},
        {"See https://vendor.example/x on the site bad[.]example.", ""},
    };
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        struct buf out = {0};
        assert_int_equal(extract_text(bytes_of_text(rows[i][0]), on_taken, &out), OK);
        buf_put_u8(&out, 0);
        assert_string_equal((const char *)out.data, rows[i][1]);
        buf_free(&out);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_reports),        cmocka_unit_test(test_sections_and_placeholders),
                                       cmocka_unit_test(test_text),           cmocka_unit_test(test_long),
                                       cmocka_unit_test(test_html),           cmocka_unit_test(test_html_lures),
                                       cmocka_unit_test(test_masked_contact), cmocka_unit_test(test_prose)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
