/* Workbooks, Word documents and mails, read in the converters' sandbox as the commands read them. */
#define _GNU_SOURCE /* memfd_create */
#include "node/cmd/cli/textfile.h"

#include "node/formats/office/cell_number.h"
#include "node/formats/office/pdf_words.h"
#include "node/formats/table/report.h"
#include "node/formats/table/survey.h"
#include "tests/fuzz/zipped.h"
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>
#include <cmocka.h>

#define CELL(text)        "<c t='inlineStr'><is><t>" text "</t></is></c>"
#define ROW(cells)        "<row>" cells "</row>"
#define SHEET(rows, more) "<worksheet><sheetData>" rows "</sheetData>" more "</worksheet>"
#define TABS(second)      "<workbook><sheet name='One' r:id='a'/><sheet r:id='b' " second "/></workbook>"
#define RUN(text)         "<w:r><w:t>" text "</w:t></w:r>"
#define PARAGRAPH(runs)   "<w:p>" runs "</w:p>"
#define PART(name, text)  ((struct zipped_part){name, bytes_of_text(text), 0})
#define FIRST             SHEET(ROW(CELL("domain")) ROW(CELL("first.example")), "")
#define SECOND            ROW(CELL("ip") CELL("note")) ROW(CELL("198.51.100.2") CELL("a, b"))

static struct buf text, left_out, values;
static struct taking taking;
static char reason[DOCUMENT_FILE_REASON_BYTES];

static const char *string_of(struct buf *buf) {
    buf_put_u8(buf, 0);
    buf->size--;
    return (const char *)buf->data;
}

static enum err file_read(struct bytes data, enum conversion_purpose purpose) {
    struct textfile file = {.fd = memfd_create("input", 0), .purpose = purpose};
    assert_int_equal(pwrite(file.fd, data.data, data.size, 0), data.size);
    buf_clear(&text);
    buf_clear(&left_out);
    const enum err err = textfile_read_all(&file, &text);
    buf_put(&left_out, bytes_of_buf(&file.left_out));
    memcpy(reason, file.reason, sizeof reason);
    close(file.fd);
    textfile_close(&file);
    return err;
}

static enum err parts_read(const struct zipped_part *parts, size_t count, enum conversion_purpose purpose) {
    struct buf file = {0};
    zipped_put(&file, parts, count);
    const enum err err = file_read(bytes_of_buf(&file), purpose);
    buf_free(&file);
    return err;
}

struct book {
    const char *tabs, *first, *second, *other_name, *other;
};

static enum err book_read(struct book book, enum conversion_purpose purpose) {
    const struct zipped_part parts[] = {PART("xl/workbook.xml", book.tabs),
                                        PART("xl/_rels/workbook.xml.rels",
                                             "<r><Relationship Id='a' Type='x/worksheet' Target='worksheets/A.xml'/>"
                                             "<Relationship Id='b' Type='x/worksheet' Target='/xl/worksheets/b.xml'/></r>"),
                                        PART("xl/worksheets/A.xml", book.first), PART("xl/worksheets/b.xml", book.second),
                                        PART(book.other ? book.other_name : "none", book.other ? book.other : "")};
    return parts_read(parts, 5, purpose);
}

/* Publishes the workbook as TLP:GREEN, and returns "SHEET:LINE VALUE LABEL; " for each object. */
static const char *published(struct book book) {
    struct survey survey = {0};
    if (book_read(book, CONVERSION_TABLES) != OK) fail_msg("%s", reason);
    const struct bytes input = bytes_of_buf(&text);
    taking.options.tlp = TLP_GREEN;
    assert_int_equal(intake_survey(&survey, &taking.options, intake_input_of(&input)), OK);
    taking_run(&taking, input, 7);
    survey_free(&survey);
    buf_clear(&values);
    for (const struct taken *item = taking.items; item < taking.items + taking.item_count; item++)
        buf_put_format(&values, "%u:%u %s %s; ", item->place.sheet, (unsigned)item->place.line, item->observables,
                       tlp_name(item->tlp));
    return string_of(&values);
}

/* Returns the values that `comity extract` takes from the text that was read last, and then its label. */
static const char *taken_with(struct report report) {
    assert_int_equal(report_read(&report, bytes_of_buf(&text)), OK);
    buf_clear(&values);
    for (size_t i = 0; i < report.count; i++) {
        if (!report_takes(&report, &report.rows[i])) continue;
        buf_put(&values, report_value(&report, &report.rows[i]));
        buf_put_u8(&values, ' ');
    }
    textlabel_put(&values, &report.label);
    report_free(&report);
    return string_of(&values);
}

static const char *extracted(void) { return taken_with((struct report){}); }

/* Each sheet is a table of its own, unless its name says that it has no indicators. */
static void test_sheets(void **state) {
    (void)state;
    assert_string_equal(published((struct book){TABS("name='Two'"), FIRST, SHEET(SECOND, ""), NULL, NULL}),
                        "1:2 domain:first.example TLP:GREEN; 2:2 ipv4:198.51.100.2 TLP:GREEN; ");
    assert_string_equal(published((struct book){TABS("name='Allowlist'"), FIRST, SHEET(SECOND, ""), NULL, NULL}),
                        "1:2 domain:first.example TLP:GREEN; ");
    assert_true(taking_refused(&taking, "Allowlist"));
}

/* A label covers the whole workbook, in whichever part it stands. */
static void test_workbook_labels(void **state) {
    (void)state;
    static const struct book books[] = {
        {TABS("name='TLP-RED'"), FIRST, SHEET(SECOND, ""), NULL, NULL},
        {TABS("name='B'"), FIRST,
         SHEET(SECOND, "<evenFooter>&amp;L&amp;P&amp;C&amp;\"A,B\"&amp;14&amp;KFF0000TLP:RED</evenFooter>"), NULL, NULL},
        {TABS("name='B'"), FIRST, SHEET(ROW("<c/>" CELL("TLP:RED")) SECOND, ""), NULL, NULL},
        {TABS("name='B'"), FIRST, SHEET(SECOND ROW("<c/>" CELL("Handle as TLP:RED")), ""), NULL, NULL},
        {TABS("name='B'"), FIRST, SHEET(SECOND "<row hidden='1'>" CELL("TLP:RED") "</row>", ""), NULL, NULL},
        {TABS("name='Cover'"), FIRST, SHEET(ROW(CELL("Operation Reed")) ROW(CELL("TLP:RED")), ""), NULL, NULL},
        {TABS("name='Cover'"), FIRST, SHEET(ROW(CELL("Author") CELL("Unit 4")) ROW(CELL("TLP") CELL("RED")), ""), NULL, NULL},
        {TABS("name='B'"), FIRST, SHEET(SECOND, ""), "docProps/custom.xml",
         "<p><property><vt:lpwstr>TLP:RED</vt:lpwstr></property></p>"},
        {TABS("name='B'"), FIRST, SHEET(SECOND, ""), "xl/drawings/drawing1.xml",
         "<d><a:p><a:r><a:t>TLP:</a:t></a:r><a:r><a:t>RED</a:t></a:r></a:p></d>"},
    };
    for (size_t i = 0; i < countof(books); i++) {
        if (!strstr(published(books[i]), "first.example TLP:RED") || strstr(string_of(&values), "GREEN"))
            fail_msg("%zu: %s", i, string_of(&text));
        assert_int_equal(book_read(books[i], CONVERSION_REPORT), OK);
        if (!strstr(extracted(), "TLP:RED")) fail_msg("%zu: %s", i, string_of(&text));
    }
}

/* What nobody sees is left out and counted, but a hidden label still holds; a search reads everything. */
static void test_hidden(void **state) {
    (void)state;
    static const struct book book = {TABS("name='B' state='veryHidden'"),
                                     "<worksheet><cols><col min='2' max='3' hidden='true'/></cols>" ROW(
                                         CELL("domain") CELL("ip") CELL("tlp")) "<row hidden='1'>" CELL("filtered.example") CELL("")
                                         CELL("red") "</row>" ROW(CELL("shown.example") CELL("198.51.100.7") CELL("amber"))
                                             ROW(CELL("merged.example"))
                                                 ROW(CELL("last.example")) "<mergeCell ref='C3:C4'/></worksheet>",
                                     SHEET(SECOND, ""), NULL, NULL};
    assert_string_equal(published(book), "1:3 domain:shown.example TLP:AMBER; 1:4 domain:merged.example TLP:AMBER; "
                                         "1:5 domain:last.example TLP:GREEN; ");
    assert_string_equal(string_of(&taking.left), "1 hidden columns\n1 hidden rows\n1 hidden sheets\n");
    assert_int_equal(book_read(book, CONVERSION_SEARCH), OK);
    assert_string_equal(string_of(&text), "domain\tip\ttlp\nfiltered.example\tred\nshown.example\t198.51.100.7\tamber\n"
                                          "merged.example\tamber\nlast.example\nip\tnote\n198.51.100.2\ta, b\n");
}

/* The format ";;;" hides a cell. A label in such a cell still applies. */
static void test_veiled(void **state) {
    (void)state;
#define VEILED(text) "<c s='1' t='inlineStr'><is><t>" text "</t></is></c>"
    static const struct book book = {
        TABS("name='B'"),
        SHEET(ROW(CELL("domain") CELL("tlp")) ROW(VEILED("veiled.example")) ROW(CELL("shown.example") VEILED("amber")), ""),
        SHEET("", ""), "xl/styles.xml",
        "<s><numFmts><numFmt numFmtId='164' formatCode=';;;'/></numFmts><cellXfs><xf/><xf numFmtId='164'/></cellXfs></s>"};
    assert_string_equal(published(book), "1:3 domain:shown.example TLP:AMBER; ");
    assert_string_equal(string_of(&taking.left), "1 cells whose format hides them\n");
    assert_int_equal(book_read(book, CONVERSION_SEARCH), OK);
    assert_non_null(strstr(string_of(&text), "veiled.example"));
}

/* A number reads as the sheet shows it. */
static void test_numbers(void **state) {
    (void)state;
    static const struct {
        const char *stored, *code;
        bool from_1904;
        const char *shown;
    } cases[] = {{"26062", "dd\\.mm\\.yyyy", false, "1971-05-09"},
                 {"24600", "[$-409]d mmm yy;@", true, "1971-05-09"},
                 {"47879.75", "m/d/yy h:mm", false, "2031-01-31 18:00:00"},
                 {"59", "yyyy", false, "1900-02-28"},
                 {"4.3660555012E11", "General", false, "436605550120"},
                 {"6605550120", "00000000000", false, "06605550120"},
                 {"436605550120", "\\+0", false, "+436605550120"},
                 {"0.85", "0%", false, "85%"},
                 {"26062", "0 \"days\"", false, "26062"},
                 {"26062", "[Red]0", false, "26062"}};
    for (size_t i = 0; i < countof(cases); i++) {
        buf_clear(&text);
        cell_number_put(&text, bytes_of_text(cases[i].stored), cell_format_of(cases[i].code), cases[i].from_1904);
        assert_string_equal(string_of(&text), cases[i].shown);
    }
}

/* Runs are joined and paragraphs are not; deleted and hidden text is counted; headers and notes are read. */
static void test_word(void **state) {
    (void)state;
    const struct zipped_part parts[] = {
        PART("word/document.xml", "<w:document>" PARAGRAPH(RUN("gate") "<w:r><w:noBreakHyphen/></w:r>" RUN("one.exam") RUN("ple"))
                                      PARAGRAPH(RUN("See the sub-")) PARAGRAPH(RUN("two.example"))
                                          PARAGRAPH("<w:del><w:r><w:delText>deleted.example</w:delText></w:r></w:del>") PARAGRAPH(
                                              "<w:r><w:rPr><w:vanish/></w:rPr><w:t>hidden.example</w:t></w:r>") "</w:document>"),
        PART("word/footnotes.xml", "<f>" PARAGRAPH(RUN("note.example")) "</f>"),
        PART("word/header2.xml", "<h><v:textpath string='TLP:AMBER'/></h>")};
    assert_int_equal(parts_read(parts, 3, CONVERSION_REPORT), OK);
    assert_string_equal(extracted(), "gate-one.example two.example note.example TLP:AMBER");
    assert_string_equal(string_of(&left_out), "left out 2: hidden or deleted passages\n");
    assert_int_equal(parts_read(parts, 3, CONVERSION_SEARCH), OK);
    assert_true(strstr(string_of(&text), "deleted.example\n") && strstr(string_of(&text), "hidden.example\n"));
    assert_int_equal(parts_read(parts, 3, CONVERSION_TABLES), ERR_FORMAT);
}

/* A name keeps the hyphen at which a PDF's line ends, and stays whole where its font changes. */
static void test_pdf_words(void **state) {
    (void)state;
    buf_clear(&text);
    pdf_words_text(&text,
                   bytes_of_text("5\t1\t0\t0\t0\t0\t10\t70\t10\t10\t100\tat\n5\t1\t0\t0\t0\t1\t23\t70\t30\t10\t100\tgate-\n"
                                 "4\t1\t0\t0\t1\t0\t10\t84\t60\t10\t-1\t###LINE###\n"
                                 "5\t1\t0\t0\t1\t0\t10\t84\t20\t10\t100\tone.\n5\t1\t0\t0\t1\t1\t30\t84\t40\t10\t100\texample\n"));
    assert_string_equal(extracted(), "gate-one.example ");
}

/* What claims to unpack too far is refused before it is unpacked, and so is what would expand or is damaged. */
static void test_refusals(void **state) {
    (void)state;
    struct zipped_part part = {"list.txt", bytes_of_text("x"), 300u << 20};
    assert_int_equal(parts_read(&part, 1, CONVERSION_TABLES), ERR_TOO_BIG);
    part.name = "word/document.xml";
    assert_int_equal(parts_read(&part, 1, CONVERSION_REPORT), ERR_TOO_BIG);
    assert_non_null(strstr(reason, "more than 256 MB"));
    part = PART("word/document.xml", "<!DOCTYPE d [<!ENTITY a 'b'>]><d>&a;</d>");
    assert_int_equal(parts_read(&part, 1, CONVERSION_REPORT), ERR_FORMAT);
    assert_non_null(strstr(reason, "document type"));
    struct buf endless = {0};
    buf_put_format(&endless, "<d><w:t>%*s</w:t></d>", 5 << 20, "x");
    part.text = bytes_of_buf(&endless);
    assert_int_equal(parts_read(&part, 1, CONVERSION_REPORT), ERR_FORMAT);
    assert_non_null(strstr(reason, "more than 4 MB"));
    buf_free(&endless);
    static const char *const sheets[] = {SHEET(ROW("<c t='s'><v>7</v></c>"), ""), "<worksheet>",
                                         SHEET(ROW("<c r='ZZZZ1'><v>1</v></c>"), "")};
    for (size_t i = 0; i < countof(sheets); i++) {
        assert_int_equal(book_read((struct book){TABS("name='B'"), FIRST, sheets[i], NULL, NULL}, CONVERSION_TABLES), ERR_FORMAT);
        assert_non_null(strstr(reason, "damaged"));
    }
}

#define LURE                                                                                                                       \
    "Received: from gate.office.example (gate.office.example [198.51.100.25]) by store.office.example with LMTP\r\n"               \
    "Received: from out.lure.example (out.lure.example [203.0.113.8])\r\n\tby gate.office.example with ESMTP for "                 \
    "<desk@office.example>\r\n"                                                                                                    \
    "From: \"help@bank.example\" <pay@lure.example>\r\nTo: Desk <desk@office.example>\r\nSubject: =?utf-8?b?VExQOkFNQkVS?=\r\n"    \
    "Content-Type: multipart/mixed; boundary=in\r\n\r\n--in\r\nContent-Type: text/html\r\n"                                        \
    "Content-Transfer-Encoding: quoted-printable\r\n\r\n<p>Dear Desk@office.example, portal.office.example is full: <a hr=\r\n"    \
    "ef=3D'https://lure.example/in?a=3D1&amp;b=3D2'>https://bank.example/</a>\r\n--in\r\n"                                         \
    "Content-Type: application/zip; name=\"the bill.zip\"\r\nContent-Transfer-Encoding: base64\r\n\r\nYWJj\r\n--in--\r\n"
#define LURE_VALUES                                                                                                                \
    "https://lure.example/in?a=1&b=2 ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad pay@lure.example "           \
    "203.0.113.8 "

/* A mail gives its sender, links and attachments, also from inside another mail or an archive, and never its recipients. */
static void test_mail(void **state) {
    (void)state;
    assert_int_equal(file_read(bytes_of_text(LURE), CONVERSION_REPORT), OK);
    assert_string_equal(extracted(), LURE_VALUES "TLP:AMBER");
    assert_int_equal(parts_read(&PART("saved.eml", LURE), 1, CONVERSION_REPORT), OK);
    assert_string_equal(extracted(), LURE_VALUES "TLP:AMBER");
    assert_int_equal(file_read(bytes_of_text("\r\n\n" LURE), CONVERSION_REPORT), OK);
    assert_string_equal(extracted(), LURE_VALUES "TLP:AMBER");
    struct buf wide = {0}; /* as an editor or PowerShell saves it again */
    buf_put_text(&wide, "\xff\xfe");
    for (const char *c = LURE; *c; c++) buf_put_u16(&wide, (uint16_t)(*c << 8));
    assert_int_equal(file_read(bytes_of_buf(&wide), CONVERSION_REPORT), OK);
    assert_string_equal(extracted(), LURE_VALUES "TLP:AMBER");
    buf_free(&wide);
    static const char mailbox[] = "From a Thu Jan  1 00:00:00 2031\nFrom: reporter@town.example\nTo: cert@land.example\n"
                                  "Content-Type: multipart/mixed; boundary=out\n\n--out\nContent-Type: message/rfc822\n\n" LURE
                                  "\n--out--\n\nFrom b Thu Jan  1 00:00:00 2031\nSubject: b\n"
                                  "Content-Type: text/plain; format=flowed; delsp=yes\n\nhttp://second.exa \nmple/x\n";
    assert_int_equal(file_read(bytes_of_text(mailbox), CONVERSION_REPORT), OK);
    assert_string_equal(extracted(), LURE_VALUES "http://second.example/x TLP:AMBER");
    assert_int_equal(file_read(bytes_of_text(LURE), CONVERSION_SEARCH), OK);
    assert_true(strstr(string_of(&text), "198.51.100.25") && strstr(string_of(&text), "900150983cd24fb0d6963f7d28e17f72"));
}

/* A filter's wrapping comes off a link in any text; a stranger's redirection stays. A pasted mail's recipient is set aside. */
static void test_wrapped_links(void **state) {
    (void)state;
    static const char *const cases[][2] = {
        {"https://eur01.safelinks.protection.outlook.com/?url=http%3A%2F%2Fa.example%2Fb%3Fc%3D1&data=05%7Cdesk",
         "http://a.example/b?c=1 "},
        {"https://urldefense.proofpoint.com/v2/url?u=https-3A__a.example_b-2Dc&d=x", "https://a.example/b-c "},
        {"https://urldefense.com/v3/__https://a.example/b*c**Ad__;Kysr!!x$", "https://a.example/b+c++d "},
        {"https://secure-web.cisco.com/1x/https%3A%2F%2Flinkprotect.cudasvc.com%2Furl%3Fa%3Dhttp%253A%252F%252Fa.example%252F",
         "http://a.example/ "},
        {"https://turn.example/?url=http%3A%2F%2Fa.example", "https://turn.example/?url=http%3A%2F%2Fa.example "},
        {"From: pay@lure.example\n> To: desk@office.example\n", "pay@lure.example "}};
    for (size_t i = 0; i < countof(cases); i++) {
        assert_int_equal(file_read(bytes_of_text(cases[i][0]), CONVERSION_REPORT), OK);
        assert_string_equal(extracted(), cases[i][1]);
    }
}

#define CITIZEN   "From: Ulla Probe <ulla@inbox.example>\nTo: cert@land.example\nMIME-Version: 1.0\n"
#define FORWARDED "Von: Bank <help@bank-check.example>\nAn: Ulla Probe <ulla@inbox.example>\n\n"

/* Who forwards a mail inline reports it. Who only quotes one in a reply is still the sender. */
static void test_forwarded_mail(void **state) {
    static const char *const mails[] = {
        CITIZEN "Subject: Is it real?\n\nRegards\nhttps://www.probe-shop.example/\n\n" FORWARDED
                "Dear Ulla Probe, ulla@inbox.example is locked: https://bank-check.example/in\n",
        CITIZEN
        "Subject: WG: Locked\nContent-Type: text/html\n\n<a href='https://www.probe-shop.example/'>My shop</a><div><b>Von:</b> "
        "Bank &lt;help@bank-check.example&gt;<br><b>An:</b> ulla@inbox.example</div>"
        "<p>Dear Ulla Probe, <a href='https://bank-check.example/in'>log in</a>"};
    (void)state;
    for (size_t i = 0; i < countof(mails); i++) {
        assert_int_equal(file_read(bytes_of_text(mails[i]), CONVERSION_REPORT), OK);
        struct report report = {.all = true};
        assert_int_equal(report_read(&report, bytes_of_buf(&text)), OK);
        buf_clear(&values);
        report_table(&values, &report, true);
        report_free(&report);
        for (const char *const *hers = (const char *const[]){"robe", "ulla", "inbox", NULL}; *hers; hers++)
            assert_null(strstr(string_of(&values), *hers));
        /* She may be a phisher, who only pretends to forward. */
        assert_non_null(strstr(taken_with((struct report){.forwarder = true}), "https://www.probe-shop.example/ "));
        assert_non_null(strstr(string_of(&values), "ulla@inbox.example"));
        assert_non_null(strstr(extracted(), "help@bank-check.example"));
        assert_non_null(strstr(extracted(), "https://bank-check.example/in"));
    }
    assert_int_equal(
        file_read(bytes_of_text("From: lure@bad.example\nTo: help@bank-check.example\nMIME-Version: 1.0\nSubject: Fw: Pay\n\n"
                                "See https://bad.example/a\n\n" FORWARDED),
                  CONVERSION_REPORT),
        OK);
    assert_non_null(strstr(extracted(), "lure@bad.example"));
    assert_non_null(strstr(extracted(), "https://bad.example/a"));
    /* The quoted mail went to the victim, so this sender never had it. */
    assert_int_equal(
        file_read(bytes_of_text("From: lure@bad.example\nTo: ulla@inbox.example\nMIME-Version: 1.0\nSubject: Fw: Pay\n\n"
                                "See https://bad.example/a\n\n" FORWARDED),
                  CONVERSION_REPORT),
        OK);
    assert_string_equal(extracted(), "https://bad.example/a help@bank-check.example lure@bad.example ");
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_sheets),        cmocka_unit_test(test_workbook_labels), cmocka_unit_test(test_hidden),
        cmocka_unit_test(test_veiled),        cmocka_unit_test(test_numbers),         cmocka_unit_test(test_word),
        cmocka_unit_test(test_pdf_words),     cmocka_unit_test(test_refusals),        cmocka_unit_test(test_mail),
        cmocka_unit_test(test_wrapped_links), cmocka_unit_test(test_forwarded_mail)};
    taking_init(&taking);
    const int failed = cmocka_run_group_tests_name("documents", tests, NULL, NULL);
    taking_free(&taking);
    buf_free(&text);
    buf_free(&left_out);
    buf_free(&values);
    return failed;
}
