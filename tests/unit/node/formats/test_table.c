/* Table layouts of people and feeds: which columns are used, the effect of a bad cell, and the messages for ambiguous tables. */
#include "node/formats/table/column.h"
#include "node/formats/text/date.h"
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#define MD5    "0cc175b9c0f1b6a831c399e269772661"
#define SHA1   "86f7e437faa5a7fce15d1ddcb9eaeaea377667b8"
#define SHA256 "ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb"

static struct taking taking;

static int setup(void **state) {
    (void)state;
    taking_init(&taking);
    return 0;
}
static int teardown(void **state) {
    (void)state;
    taking_free(&taking);
    return 0;
}

/* Formats the results in order as "LINE KIND:VALUE" or "LINE refused", separated by semicolons. */
static void outcome(char *out, size_t room) {
    size_t size = 0, refusal = 0;
    out[0] = 0;
    for (size_t i = 0; i <= taking.item_count; i++) {
        uint64_t line = i < taking.item_count ? taking.items[i].place.line : UINT64_MAX;
        for (; refusal < taking.refusal_count && taking.refusals[refusal].place.line < line; refusal++)
            size += (size_t)snprintf(out + size, room - size, "%llu refused; ",
                                     (unsigned long long)taking.refusals[refusal].place.line);
        if (i < taking.item_count)
            size += (size_t)snprintf(out + size, room - size, "%llu %s; ", (unsigned long long)line, taking.items[i].observables);
    }
}

struct layout {
    const char *input, *expected;
};

static void layouts_check(const struct layout *layouts, size_t count) {
    char found[4096];
    for (size_t i = 0; i < count; i++)
        for (size_t chunk = 1; chunk <= strlen(layouts[i].input); chunk = 3 * chunk + 1) {
            taking_run(&taking, bytes_of_text(layouts[i].input), chunk);
            outcome(found, sizeof found);
            if (strcmp(found, layouts[i].expected) != 0)
                fail_msg("%s\nin pieces of %zu\nfound    %s\nexpected %s\n%s", layouts[i].input, chunk, found, layouts[i].expected,
                         taking.refusal_count > 0 ? taking.refusals[0].text : "");
        }
}

/* Columns are recognised by name: one column for each kind, a type column, and columns with other content. */
static void test_names(void **state) {
    (void)state;
    static const struct layout layouts[] = {
        {"SHA-256,md5_hash,File SHA1\n" SHA256 "," MD5 "," SHA1 "\n" SHA256 ",,n/a\n",
         "2 sha256:" SHA256 "; 2 md5:" MD5 "; 2 sha1:" SHA1 "; 3 sha256:" SHA256 "; "},
        {"Indicator_type,Data,Note\nhostname,one.example,x\nfile name,two.example,y\nip,192.0.2.61,z\n",
         "2 domain:one.example; 3 refused; 4 ipv4:192.0.2.61; "},
        {"Indicator,Data\ndomain,one.example\nurl,http://two.example/\n", "2 domain:one.example; 3 url:http://two.example/; "},
        {"first_seen,dst_ip,dst_port,malware\n2026-05-01 10:00:00,198.51.100.61,443,Sample\n", "2 ipv4:198.51.100.61; "},
        {"url,url_status,report_link\nhttp://one.example/a,online,https://reports.example/1\n", "2 url:http://one.example/a; "},
        {"Domain,Domain Registrar,Registrant Email\none.example,Names.example,who@registrar.example\n", "2 domain:one.example; "},
        {"domain,email\none.example,abuse@host.example\n", "2 domain:one.example; "},
        {"domain,email\none.example,\n,sender@two.example\n", "2 domain:one.example; 3 email:sender@two.example; "},
        {"Package Name,sha256,mutex\norg.sample.example," SHA256 "," MD5 "\n", "2 sha256:" SHA256 "; "},
        {"Start\tEnd\tNetmask\temail\n203.0.113.0\t203.0.113.255\t24\tnoc@net.example\n", "2 ipv4:203.0.113.0/24; "},
        {"sha256,type,C2\n" SHA256 ",IPV4:PORT,192.0.2.62:8080\n", "2 sha256:" SHA256 "; 2 ipv4:192.0.2.62; "},
        {"IndicatorType,IndicatorValue,Action\nDomainName,one.example,Block\nDomainName,ours.example,Allowed\n",
         "2 domain:one.example; 3 refused; "},
        {"type,value\ndomain|ip,one.example|192.0.2.63\nfilename|md5,a.exe|" MD5 "\nregkey|value,HKLM|x\n",
         "2 domain:one.example; 2 ipv4:192.0.2.63; 3 md5:" MD5 "; 4 refused; "},
    };
    layouts_check(layouts, countof(layouts));
}

/* Column names in other languages work too, and a victim's domain is not taken as the attacker's. */
static void test_languages(void **state) {
    (void)state;
    static const struct layout layouts[] = {
        {"Data,Indicatore,Tipo,Scadenza\n2026-05-01,one.example,dominio,31/12/2020\n2026-05-01,192.0.2.68,indirizzo "
         "IP,31/12/2031\n",
         "2 refused; 3 ipv4:192.0.2.68; "},
        {"Nom de domaine;Valable jusqu\xe2\x80\x99"
         "au;Domaine de la victime\none.example;31/12/2031;two.example\n",
         "2 domain:one.example; "},
        {"IP-ADRESSE;Gültig bis;Opfer-IP\n192.0.2.69;31.12.2020;192.0.2.70\n192.0.2.71;;192.0.2.70\n",
         "2 refused; 3 ipv4:192.0.2.71; "},
        {"wskaźnik\ttyp\tważny do\none.example\tdomena\t2020-12-31\ntwo.example\tdomena\t\n", "2 refused; 3 domain:two.example; "},
        {"Correo electrónico,Válido hasta\nphish@one.example,\n", "2 email:phish@one.example; "},
    };
    layouts_check(layouts, countof(layouts));
    static const char *const levels[] = {"Einstufung",  "Niveau de classification", "CLASIFICACIÓN", "Classifica di segretezza",
                                         "Rubricering", "Klauzula tajności"};
    for (size_t i = 0; i < countof(levels); i++) {
        char input[200];
        snprintf(input, sizeof input, "value;%s\none.example;TLP:RED\ntwo.example;Zastrzeżone\n", levels[i]);
        taking_run_text(&taking, input);
        if (taking.item_count < 1 || taking.items[0].tlp != TLP_RED) fail_msg("%s", levels[i]);
    }
    static const char *const stamps[] = {"ZASTRZEŻONE", "ŚCIŚLE TAJNE", "DŮVĚRNÉ"};
    for (size_t i = 0; i < countof(stamps); i++) {
        char input[200];
        snprintf(input, sizeof input, "# %s\none.example\ntwo.example\n", stamps[i]);
        taking_run_text(&taking, input);
        if (taking.item_count == 0 || taking.items[0].marks.size == 0) fail_msg("the stamp %s is lost", stamps[i]);
    }
}

/* Words for confidence and for allowed values, in other languages too, mean the same as the numbers and the English words. */
static void test_words_in_cells(void **state) {
    (void)state;
    static const struct {
        const char *cell, *told;
    } cells[] = {{"High", "\"confidence\":85"},
                 {"hoch", "\"confidence\":85"},
                 {"MOYENNE", "\"confidence\":50"},
                 {"low", "\"confidence\":15"},
                 {"15", "\"confidence\":15"}};
    char input[200];
    for (size_t i = 0; i < countof(cells); i++) {
        snprintf(input, sizeof input, "Domäne;Konfidenz\none.example;%s\n", cells[i].cell);
        taking_run_text(&taking, input);
        if (taking.item_count != 1 || !strstr(taking.items[0].text, cells[i].told)) fail_msg("%s", cells[i].cell);
    }
    taking_run_text(&taking, "Domäne;Konfidenz\none.example;vielleicht\n");
    assert_int_equal(taking.refusal_count, 1);
    taking_run_text(&taking, "Domäne;Aktion\none.example;Sperren\nours.example;Zulassen\n");
    assert_int_equal(taking.refusal_count, 1);
    assert_string_equal(taking.items[0].observables, "domain:one.example");
}

/* A full label classifies its row in a column of any name, or without a name; in a remarks column only if most cells are labels. */
static void test_labels_anywhere(void **state) {
    (void)state;
    static const struct {
        const char *input;
        enum tlp tlp;
    } tables[] = {
        {"value;Verteilerkreis\none.example;TLP:RED\n", TLP_RED},
        {"value;Remark\none.example;TLP:AMBER\ntwo.example;\n", TLP_AMBER},
        {"one.example;seen;tlp:red\ntwo.example;seen;tlp:green\n", TLP_RED},
        {"value;Wer\none.example;TLP:RED\ntwo.example;Bonn\nthree.example;Paris\n", TLP_RED},
        {"value;Verteilerkreis\none.example;red\n", TLP_NONE},
        {"value;Remark\none.example;TLP:RED, for us alone\ntwo.example;x\nthree.example;y\n", TLP_RED},
        {"value;Remark\none.example;TLP:pink\ntwo.example;x\nthree.example;y\n", TLP_NONE},
        {"value;Remark\none.example;A campaign\ntwo.example;Another\nthree.example;TLP:RED\n", TLP_NONE},
    };
    for (size_t i = 0; i < countof(tables); i++) {
        taking_run_text(&taking, tables[i].input);
        if (taking.item_count == 0 || taking.items[0].tlp != tables[i].tlp) fail_msg("%s", tables[i].input);
    }
}

/* The header may follow titles, be in a comment, follow a separator line, or be missing. */
static void test_places(void **state) {
    (void)state;
    static const struct layout layouts[] = {
        {"Report of week 12\n\nvalue,type\none.example,domain\n", "4 domain:one.example; "},
        {"Findings;;\r\n;;\r\nNo;Domain name;Remark\r\n1;one.example;x\r\n;;\r\n2;two.example;\r\n",
         "4 domain:one.example; 6 domain:two.example; "},
        {"Funde im Mai;;\r\n;;\r\nWert;Typ;Bemerkung\r\nhxxp://one[.]example/a;url;x\r\ntwo[.]example;domain;\r\n",
         "4 url:http://one.example/a; 5 domain:two.example; "},
        {"sep=|\nvalue|type\none.example|domain\n", "3 domain:one.example; "},
        {"# made by hand\n#\n# \"seen\",\"ioc\",\"reporter\"\n\"2026-05-01\", \"one.example\", \"tester.example\"\n",
         "4 domain:one.example; "},
        {"#fields\tindicator\tindicator_type\tmeta.source\n192.0.2.64\tIntel::ADDR\tb.example\n", "2 ipv4:192.0.2.64; "},
        {"2026-05-01 10:00,one.example,Sample\n2026-05-02 10:00,192.0.2.65,Sample\n", "1 domain:one.example; 2 ipv4:192.0.2.65; "},
        {"one.example,hostname,seen twice\n" MD5 ",md5,\n", "1 domain:one.example; 2 md5:" MD5 "; "},
        {"Our findings,About them\none.example,C2\n192.0.2.66,C2\n", "2 domain:one.example; 3 ipv4:192.0.2.66; "},
        {"; a list\n198.51.100.0/25 ; NET1\n203.0.113.0/25 ; NET2\n", "2 ipv4:198.51.100.0/25; 3 ipv4:203.0.113.0/25; "},
    };
    layouts_check(layouts, countof(layouts));
}

/* A bad cell affects only itself: the other values of its row are published. */
static void test_bad_cells(void **state) {
    (void)state;
    static const struct layout layouts[] = {
        {"sha256,domain\n" SHA256 ",one.example\nca978112,two.example\n",
         "2 sha256:" SHA256 "; 2 domain:one.example; 3 domain:two.example; 3 refused; "},
        {"value,valid_until\none.example,2031-04-31\ntwo.example,30.04.2031\n", "2 refused; 3 domain:two.example; "},
        {"value,valid_until\none.example,2026-09-20\ntwo.example,21.09.2026\n", "2 refused; 3 domain:two.example; "},
        {"value,confidence\none.example,80.5\ntwo.example,80.0\nthree.example,80 %\nfour.example,8.0E+01\n",
         "2 refused; 3 domain:two.example; 4 domain:three.example; 5 domain:four.example; "},
    };
    char found[1024];
    for (size_t i = 0; i < countof(layouts); i++) {
        taking_run_text(&taking, layouts[i].input);
        outcome(found, sizeof found);
        assert_string_equal(found, layouts[i].expected);
    }
}

/* Values without a recognised end date never expire. So a column of future dates gets a note; a column of past dates does not. */
static void test_end_unread(void **state) {
    (void)state;
    taking_run_text(&taking, "Wert;Ende\none.example;01.05.2031\n");
    assert_true(taking.item_count == 1 && taking.note_count == 2);
    taking_run_text(&taking, "Wert;Anfang\none.example;01.05.2021\n");
    assert_true(taking.item_count == 1 && taking.note_count == 1);
    taking_run_text(&taking, "Wert;Ende;expires\none.example;01.05.2031;2031-05-01\n");
    assert_true(taking.item_count == 1 && taking.note_count == 1);
}

static void test_expiry_in_any_spelling(void **state) {
    (void)state;
    static const char *const ends[] = {"IocExpirationDateTime", "indicatorexpirydate", "expires_on",     "EXPIRE_TS",
                                       "acme_valid_till",       "Blocked until",       "Ablaufzeitpunkt"};
    static const char *const others[] = {"domain_expiration_date", "CertExpiry", "whois expires"};
    char text[160], found[160];
    for (size_t i = 0; i < countof(ends); i++) {
        snprintf(text, sizeof text, "domain,%s\nold.example,2019-02-03\nnew.example,2031-04-03\n", ends[i]);
        taking_run_text(&taking, text);
        outcome(found, sizeof found);
        assert_string_equal(found, "2 refused; 3 domain:new.example; ");
        assert_true(taking.items[0].valid_until_ms == 1933027200000);
    }
    for (size_t i = 0; i < countof(others); i++) {
        snprintf(text, sizeof text, "domain,%s\nold.example,2019-02-03\n", others[i]);
        taking_run_text(&taking, text);
        assert_int_equal(taking.item_count, 1);
    }
    taking_run_text(&taking, "domain,expiry_policy\none.example,manual\n");
    assert_int_equal(taking.item_count, 1);
}

static void test_scans_and_resolutions_ask(void **state) {
    (void)state;
    static const char *const asked[][2] = {
        {"{\"template-id\":\"old-ftp\",\"type\":\"tcp\",\"matched-at\":\"mill.example:21\",\"ip\":\"192.0.2.8\"}\n", "scans"},
        {"{\"template-id\":\"old-ftp\",\"ip\":\"192.0.2.8\"}\n", "scans"},
        {"{\"template-url\":\"https://a.example/t\",\"template-id\":\"t\",\"ip\":\"192.0.2.8\"}\n", "`comity notify` tells"},
        {"{\"info\":{\"severity\":\"low\"},\"ip\":\"192.0.2.8\"}\n", "scans"},
        {"{\"ip\":\"192.0.2.8\",\"data\":{\"ssh\":{\"status\":\"success\"}}}\n", "scans"},
        {"{\"id\":\"RC4\",\"ip\":\"192.0.2.8\",\"severity\":\"HIGH\",\"finding\":\"offered\"}\n", "scans"},
        {"url,status_code,webserver\nhttp://mill.example/,200,nginx\n", "scans"},
        {"{\"ip\":\"192.0.2.8\",\"timestamp\":\"1793678706\",\"ports\":[{\"port\":21}]}\n", "events"},
        {"qname,type,value\nmill.example,ip,192.0.2.8\n", "resolutions"},
        {"{\"name\":\"mill.example\",\"type\":\"cname\",\"value\":\"cdn.example\"}\n", "resolutions"},
        {"domain,type,value\na.example,A,192.0.2.8\nb.example,A,192.0.2.9\nc.example,MX,mx.example\n", "resolutions"},
        {"ip_address,last_resolved\n192.0.2.8,2026-01-02\n", "resolutions"},
    };
    for (size_t i = 0; i < countof(asked); i++) {
        taking_run_text(&taking, asked[i][0]);
        if (taking.item_count > 0 || !taking_refused(&taking, asked[i][1])) fail_msg("not asked: %s", asked[i][0]);
        assert_true(taking_refused(&taking, "`comity lint --save-layout`"));
    }
    static const struct layout plain[] = {
        {"type,value\ndomain,a.example\nCVE,cve-2026-1111\n", "2 domain:a.example; 3 text:CVE-2026-1111; "},
        {"flaw,product,advisory\nCVE-2026-1111,Gate,https://a.example/1\n", "2 text:CVE-2026-1111; "},
        {"value,note\n\"CVE-2026-1111, CVE-2026-2222\",x\n", "2 text:CVE-2026-1111; 2 text:CVE-2026-2222; "},
        {"type,value,cve\nip,192.0.2.8,CVE-2026-1111\n", "2 ipv4:192.0.2.8; "},
        {"ip,severity,title,reliability\n192.0.2.8,high,Loader,A\n", "2 ipv4:192.0.2.8; "},
    };
    layouts_check(plain, countof(plain));
}

/* An ambiguous table is reported with the option that resolves it, and that option works. */
static void test_unclear(void **state) {
    (void)state;
    struct column_choices choices = {0};
    taking.options.columns = &choices;
    static const char two[] = "src_ip,dst_ip\n192.0.2.67,198.51.100.67\n";
    taking_run_text(&taking, two);
    assert_int_equal(taking.error, ERR_SYNTAX);
    assert_true(taking_refused(&taking, "do not say if \"src_ip\" is hostile") && taking_refused(&taking, "--column"));
    /* a choice that gives this column no kind of value */
    choices.list[choices.count++] = (struct column_choice){.name = bytes_of_text("SRC_IP")};
    taking_run_text(&taking, two);
    assert_int_equal(taking.item_count, 1);
    assert_string_equal(taking.items[0].observables, "ipv4:198.51.100.67");

    static const char typing_errors[] = "Fund;Art;Bemerkung\nhttp://one.example/a;url;x\n192.0.2.300;ip;y\ntwo.example;domain;z\n";
    choices.count = 0;
    taking_run_text(&taking, typing_errors);
    assert_true(taking.item_count == 0 && taking_refused(&taking, "only 2 of the first 3 cells of column 1"));
    choices.list[choices.count++] = (struct column_choice){.name = bytes_of_text("1"), .column = {COLUMN_VALUE, KINDS_ANY, true}};
    taking_run_text(&taking, typing_errors);
    assert_int_equal(taking.item_count, 2);

    static const char commas[] = "http://one.example/a,5\nhttp://two.example/b,6\n";
    choices.count = 0;
    taking_run_text(&taking, commas);
    assert_true(taking.item_count == 0 && taking_refused(&taking, "URLs with \",\" in them"));
    choices.list[choices.count] = (struct column_choice){.name = bytes_of_text("1")};
    assert_true(column_of_word(bytes_of_text("url"), &choices.list[choices.count++].column));
    taking_run_text(&taking, commas);
    assert_int_equal(taking.item_count, 2);
    assert_string_equal(taking.items[1].observables, "url:http://two.example/b");

    static const char dates[] = "value,valid_until\none.example,03/04/2031\n";
    choices.count = 0;
    taking_run_text(&taking, dates);
    assert_true(taking.item_count == 0 && taking_refused(&taking, "--dates day-first"));
    assert_int_equal(taking.refusals[0].place.line, 2);
    choices.dates = DATE_DAY_FIRST;
    taking_run_text(&taking, dates);
    assert_true(taking.item_count == 1 && taking.items[0].valid_until_ms == 1933027200000); /* until the end of 3 April */
    choices.dates = DATE_ORDER_UNKNOWN;
    taking_run_text(&taking, "value,valid_until\none.example,03/04/2031\ntwo.example,12/31/2031\n");
    assert_true(taking.item_count == 2 &&
                taking.items[0].valid_until_ms == 1930435200000); /* the other row has the month first: until the end of 4 March */

    choices.list[choices.count++] = (struct column_choice){.name = bytes_of_text("colour")};
    taking_run_text(&taking, dates);
    assert_true(taking.error == ERR_SYNTAX && taking_refused(&taking, "--column colour: the table has no such column"));
    taking.options.columns = NULL;
}

/* A header is recognised even if a name in it could be a domain, and a first row of values is not taken for a header. */
static void test_names_like_domains(void **state) {
    (void)state;
    static const struct layout layouts[] = {
        {"source.ip,source.network\n203.0.113.4,203.0.113.0/24\n", "2 ipv4:203.0.113.4; "},
        {"ip;vendor.cloud\n203.0.113.4;x\n", "2 ipv4:203.0.113.4; "},
        {"host.name,event.id\none.example,7\n", "2 domain:one.example; "},
        {"# ip,event.id\n203.0.113.4,7\n", "2 ipv4:203.0.113.4; "},
        {"one.example,C2\n203.0.113.4,C2\n", "1 domain:one.example; 2 ipv4:203.0.113.4; "},
        {"one.example,TLP:RED\ntwo.example,TLP:GREEN\n", "1 domain:one.example; 2 domain:two.example; "},
        {"domain,my-host.example\nip,203.0.113.4\n", "1 domain:my-host.example; 2 ipv4:203.0.113.4; "},
    };
    layouts_check(layouts, countof(layouts));
    taking_run_text(&taking, "domain,vendor.cloud,tlp\none.example,x,amber\n");
    assert_int_equal(taking.item_count, 1);
    assert_int_equal(taking.items[0].tlp, TLP_AMBER);
}

#define SENTENCE "The group sent mails to many of its targets, and each of them had a link to the loader.\n"

/* A report publishes nothing; a list with headings publishes neither its references nor its file names. */
static void test_reports(void **state) {
    (void)state;
    static const struct layout layouts[] = {
        {SENTENCE SENTENCE SENTENCE "https://vendor.example/post\none.example\n", "1 refused; "},
        {"one.example " SENTENCE "two[.]example " SENTENCE "three.example " SENTENCE,
         "1 domain:one.example; 2 domain:two.example; 3 domain:three.example; "},
        {"References:\nhttps://vendor.example/post\nhxxp://one[.]example/a\nServers:\nhttp://two.example/a\n",
         "1 refused; 2 refused; 3 refused; 4 refused; 5 url:http://two.example/a; "},
        {"## References\n- https://vendor.example/post\n## Files\n- readme.pl\n## Domains\n- one.pl\n- a.zip\n- b[.]zip\n",
         "2 refused; 4 refused; 6 domain:one.pl; 7 refused; 8 domain:b.zip; "},
        {"# Reference:\nhttp://one.example/a\ntwo.zip\n", "2 url:http://one.example/a; 3 domain:two.zip; "},
        {"- " MD5 " invoice.zip\n- sha1:" SHA1 "\n- SHA-256 hash: " SHA256 " - run.sh\nsha256:" MD5 "\n",
         "1 md5:" MD5 "; 2 sha1:" SHA1 "; 3 sha256:" SHA256 "; 4 refused; "},
    };
    layouts_check(layouts, countof(layouts));
    taking.options.format = INTAKE_LIST;
    taking_run_text(&taking, layouts[0].input);
    assert_int_equal(taking.item_count, 2);
    taking.options.format = INTAKE_AUTO;
}

/* The other cells of a row say whether its value is an indicator. */
static void test_whole_rows(void **state) {
    (void)state;
    static const struct layout layouts[] = {
        {"domain,Is Revoked\none.example,no\ntwo.example,TRUE\nthree.example,\n",
         "2 domain:one.example; 3 refused; 4 domain:three.example; "},
        {"domain,revoked_at\none.example,null\ntwo.example,2030-01-02\n", "2 domain:one.example; 3 refused; "},
        {"domain,active,x_opencti_detection\none.example,1,true\ntwo.example,0,true\nthree.example,1,false\n",
         "2 domain:one.example; 3 refused; 4 refused; "},
        {"domain,verdict,seen as\none.example,offline,x\ntwo.example,Clean,x\nthree.example,bad,False-Positive\n",
         "2 domain:one.example; 3 refused; 4 refused; "},
        {"one.example,malicious\ntwo.example,benign\n", "1 domain:one.example; 2 refused; "},
        /* A domain that is only the host of the row's URL is context, not an indicator. */
        {"domain,url\nshared.example,http://www.shared.example/a\nown.example,http://other.example/a\nalone.example,\n",
         "2 url:http://www.shared.example/a; 3 domain:own.example; 3 url:http://other.example/a; 4 domain:alone.example; "},
        {"url,ip\nhttp://203.0.113.4:81/a,203.0.113.4\n", "2 url:http://203.0.113.4:81/a; "},
        /* Columns of TLS fingerprints are not taken for file hashes. */
        {"ip,ja3_md5,SSL SHA1\n203.0.113.4," MD5 "," SHA1 "\n", "2 ipv4:203.0.113.4; 2 text:" MD5 "; "},
        {"ja3_md5,family\n" MD5 ",x\n", "2 text:" MD5 "; "},
        {"imphash,family\n" MD5 ",x\n", "1 refused; "},
        /* Tables that begin with unsupported kinds, have rows that look like comments, or have several values in a cell. */
        {"Type,Data\nmutex,M1\ncommand,run -x\nregistry,HKLM\ndomain,one.example\n",
         "2 refused; 3 refused; 4 refused; 5 domain:one.example; "},
        {"case,domain\n#1,one.example\n2,two.example\n#3,three.example\n# a remark, no row\n",
         "2 refused; 3 domain:two.example; 4 refused; "},
        {"sender,subject\n\"a@one.example,b@one.example; c@two.example\",x\n",
         "2 email:a@one.example; 2 email:b@one.example; 2 email:c@two.example; "},
        {"value,entity_type\n\"" MD5 "," SHA1 "\",file\n", "2 md5:" MD5 "; 2 sha1:" SHA1 "; "},
        {"File hashes,note\n" SHA256 " | " MD5 ",x\n", "2 sha256:" SHA256 "; 2 md5:" MD5 "; "},
        {"md5,note\n" MD5 " " SHA1 ",x\n" MD5 ",x\n", "2 refused; 3 md5:" MD5 "; "},
        {"ioc,note\nsha256:" SHA256 ",x\n" MD5 " a.zip,x\n", "2 sha256:" SHA256 "; 3 refused; "},
    };
    layouts_check(layouts, countof(layouts));
    taking_run_text(&taking, "domain,note\none.example,x\n#two.example,x\n");
    assert_int_equal(taking.item_count, 1);
    assert_int_equal(taking.note_count, 1);
}

/* Commas and tabs in lines of code make no table of a list. */
static void test_lists_with_code(void **state) {
    (void)state;
    static const struct layout layouts[] = {
        {"one.example\nrule x {\n\t$a = 1\n\t$b = 2\n\t$c = 3\n\t$d = 4\n",
         "1 domain:one.example; 2 refused; 3 refused; 4 refused; 5 refused; 6 refused; "},
        {"url,open(a)\none.example\n192.0.2.1\n", "2 domain:one.example; 3 ipv4:192.0.2.1; "},
    };
    layouts_check(layouts, countof(layouts));
}

/* A line of values and separators gives each of them, and nothing that is made of two. */
static void test_enumerations(void **state) {
    (void)state;
    static const struct layout layouts[] = {
        {"x.example\ny.example\n192.0.2.0/24,198.51.100.0/24\n",
         "1 domain:x.example; 2 domain:y.example; 3 ipv4:192.0.2.0/24; 3 ipv4:198.51.100.0/24; "},
        {"x.example\ny.example\n192.0.2.7/24,198.51.100.1\n", "1 domain:x.example; 2 domain:y.example; 3 refused; "},
        {"x.example\u3001y.example\n", "1 domain:x.example; 1 domain:y.example; "},
        {"x.example\ny.example\n||one.example^,||two.example^\n", "1 domain:x.example; 2 domain:y.example; 3 refused; "},
        {"ip\tnote\n[2001:db8::5]:443, 192.0.2.5:80\tx\n", "2 ipv6:2001:db8::5; 2 ipv4:192.0.2.5; "},
        {"domain\tnote\n['one.example', 'two[.]example']\tx\none.example, !two.example\ty\n",
         "2 domain:one.example; 2 domain:two.example; 3 refused; "},
    };
    layouts_check(layouts, countof(layouts));
}

#define JA4 "t13d1516h2_8daaf6152771_b186095e22b6"

/* Whatever names a fingerprint, it is published as that one, and never as a file's hash. */
static void test_fingerprints(void **state) {
    (void)state;
    static const char ja3[] = "ja3_fingerprint_md5", ja3s[] = "ja3s_fingerprint_md5", ja4[] = "ja4_fingerprint",
                      x509[] = "x509-certificate:hashes", file[] = "file:hashes";
    static const struct {
        const char *input, *paths[3];
    } cases[] = {
        {"type,value\nJA3," MD5 "\nja3s hash," MD5 "\nmd5," MD5 "\n", {ja3, ja3s, file}},
        {"type,value\nja3-fingerprint-md5," MD5 "\nx509-fingerprint-sha1," SHA1 "\nJA4," JA4 "\n", {ja3, x509, ja4}},
        {"#fields\tindicator\tindicator_type\n" MD5 "\tIntel::JA3\n" SHA1 "\tIntel::CERT_HASH\n", {ja3, x509}},
        {"value,description\nja3:" MD5 ",a\nx509:" SHA256 ",b\nnofile:" SHA1 ",c\n", {ja3, x509}},
        {"[{\"ja3\":\"" MD5 "\",\"ja4\":\"" JA4 "\",\"sha1\":\"" SHA1 "\"}]", {ja3, ja4, file}},
        {"JA3: " MD5 " (a loader)\n" JA4 "\nCertificate SHA-1: " SHA1 "\n", {ja3, ja4, x509}},
        {"# JA3 hashes\n" MD5 "\n# Samples\n" SHA1 "\n", {ja3, file}},
        {"# JA3\n" MD5 "\n# dropped by the loader\n" SHA1 "\n", {ja3, file}},
        {"ja3s\n" MD5 "\n", {ja3s}},
        {"86:F7:E4:37:FA:A5:A7:FC:E1:5D:1D:DC:B9:EA:EA:EA:37:76:67:B8\n", {x509}},
        {"# imphashes\n" MD5 "\nserial: " MD5 "\n", {NULL}},
        {"sha256,certificate serial,certificate issuer\n" SHA256 "," MD5 ",ca.example\n", {file}},
        {"# signed with a stolen certificate\n" SHA1 "\n", {file}},
        {"md5,ssl\n" MD5 ",yes\n", {file}},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        size_t count = 0;
        taking_run_text(&taking, cases[i].input);
        for (; count < 3 && cases[i].paths[count]; count++)
            if (count >= taking.item_count || !strstr(taking.items[count].text, cases[i].paths[count]))
                fail_msg("%s\nhas no %s in place %zu", cases[i].input, cases[i].paths[count], count);
        if (taking.item_count != count) fail_msg("%s\nhas more", cases[i].input);
    }
}

/* Each Markdown table is read by its own header, and a value outside the tables is not lost in silence. */
static void test_markdown(void **state) {
    (void)state;
    static const struct layout layouts[] = {
        {"| Type | Value |\n|---|---|\n| domain | `one[.]example` |\n| IP | **192.0.2.1** |",
         "3 domain:one.example; 4 ipv4:192.0.2.1; "},
        {"Domain | Note\r\n:-- | --:\r\none.example | a \"b\", c \\| d\r\n", "3 domain:one.example; "},
        {"| Domain |\n| --- |\n| one.example |\n", "3 domain:one.example; "},
        {"# Findings\n\nSeen in May.\n\n| IP | Port |\n|-|-|\n| 192.0.2.1 | 80 |\n\n| Victim IP | MD5 |\n|-|-|\n| 192.0.2.2 | " MD5
         " |\n",
         "7 ipv4:192.0.2.1; 11 md5:" MD5 "; "},
        {"| Technique | Name |\n|-|-|\n| T1059 | Shell |\n\n| URL |\n|-|\n| hxxp://one.example/a\\_b |\nalso two.example\n",
         "1 refused; 7 url:http://one.example/a_b; 8 refused; "},
        {"| Domain | Status |\n|-|-|\n| one.example<br>two.example | active |\n| three.example | revoked |\n",
         "3 domain:one.example; 3 domain:two.example; 4 refused; "},
    };
    layouts_check(layouts, countof(layouts));
    taking_run_text(&taking, "**TLP:RED**\n\n| Domain |\n|-|\n| one.example |\n");
    assert_int_equal(taking.item_count, 1);
    assert_int_equal(taking.items[0].tlp, TLP_RED);
}

/* Of an ad blocker's rules, only those that block a whole site or an address are indicators, and commas make no table. */
static void test_ad_blockers(void **state) {
    (void)state;
    static const struct layout layouts[] = {
        {"||one.example^\n||two.example^$all\n||cdn.example^$image,domain=a.example\n||three.example^$document,popup\n",
         "1 domain:one.example; 2 domain:two.example; 3 refused; 4 domain:three.example; "},
        {"||a.example^$redirect=noopjs\n||b.example^$script\n||c.example^$badfilter\n||d.example^$dnsrewrite=192.0.2.1\n"
         "||e.example^$third-party\n",
         "1 refused; 2 refused; 3 refused; 4 refused; 5 domain:e.example; "},
        {"[Adblock Plus 2.0]\nnews.example,shop.example##.banner\nshop.example$removeparam=id\n||ad*.example^\n"
         "||f.example/kit/a.php$all\n@@||g.example^\n",
         "2 refused; 3 refused; 4 refused; 5 url:http://f.example/kit/a.php; 6 refused; "},
    };
    layouts_check(layouts, countof(layouts));
}

/* A host beside a path is a page, not the whole site. A path on a disk is no such path. */
static void test_pages(void **state) {
    (void)state;
    static const struct layout layouts[] = {
        {"domain,path\nflorist.example,/up/a.js\nown.example,\n", "2 url:http://florist.example/up/a.js; 3 domain:own.example; "},
        {"scheme,host,port,uri\nhttps,florist.example,8443,/a?b=1\n", "2 url:https://florist.example:8443/a?b=1; "},
        {"IP;URL path\n192.0.2.4;kit/a.php\n", "2 url:http://192.0.2.4/kit/a.php; "},
        {"florist.example,/a.js,seen\nbaker.example,/b.js,seen\n",
         "1 url:http://florist.example/a.js; 2 url:http://baker.example/b.js; "},
        {"domain,file path\nc2.example,/tmp/a\n", "2 domain:c2.example; "},
        {"domain,path\nc2.example,C:\\a.exe\n", "2 domain:c2.example; "},
        {"Archive hashes\nscan_7.zip\n" MD5 "\n", "2 refused; 3 md5:" MD5 "; "},
    };
    layouts_check(layouts, countof(layouts));
}

#define IBAN "DE89370400440532013000"

/* Persons are read under column names in five more languages, with their dates. */
static void test_other_scripts(void **state) {
    (void)state;
    static const char *const tables[] = {
        "ΕΠΩΝΥΜΟ;ΟΝΟΜΑ;ΗΜΕΡΟΜΗΝΙΑ ΓΕΝΝΗΣΗΣ\nB;A;9 Μαΐου 1971\n",
        "Ονοματεπώνυμο;Ημ/νία γέννησης\nA B;9 ΜΑΪΟΥ 1971\n",
        "Име;Фамилия;Дата на раждане\nA;B;09.05.1971 г.\n",
        "Прізвище;Ім’я;Дата народження\nB;A;9 травня 1971 року\n",
        "Ф.И.О.;Дата рождения\nA B;9 мая 1971г.\n",
        "Ф.И.О.;Дата рожд.\nA B;09.05.1971\n",
        "Име;Фамилия;Роден на\nA;B;09.05.1971\n",
        "الاسم الأول;اسم العائلة;تاريخ الميلاد\nA;B;١٩٧١/٠٥/٠٩\n",
        "الاسم;تاريخ الولادة\nA B;٩ أيار ١٩٧١ م\n",
    };
    const struct marks personal = {.personal = true};
    uint32_t born;
    taking.options.marks = &personal;
    for (size_t i = 0; i < countof(tables); i++) {
        taking_run_text(&taking, tables[i]);
        const char *text = taking.item_count == 1 ? taking.items[0].text : "";
        if (!strstr(text, "\"name\":\"A B\"") || !strstr(text, "1971-05-09")) fail_msg("%s%s", tables[i], text);
    }
    taking.options.marks = NULL;
    assert_int_equal(date_birth(&born, bytes_of_text("3 تشرين الثاني 1971"), DATE_ORDER_UNKNOWN), DATE_GOOD);
    assert_int_equal(born, 19711103);
}

/* No row vanishes: it is taken, refused or counted. A table that would lose its persons is refused as a whole. */
static void test_rows_accounted(void **state) {
    (void)state;
    const struct marks personal = {.personal = true};
    taking_run_text(&taking, "Seen at mill.example\nip,md5,note\n192.0.2.1,,a\n,,b\n");
    buf_put_u8(&taking.left, 0);
    assert_string_equal((char *)taking.left.data,
                        "1 lines with values above the names of the columns\n1 rows whose columns of values are empty\n");
    taking_run_text(&taking, "{\"ip\":\"192.0.2.1\",\"note\":\"a\"}\n{\"note\":\"the end\"}\n");
    assert_true(bytes_equal_text(bytes_of_buf(&taking.left), "1 rows whose columns of values are empty\n"));
    taking.options.marks = &personal;
    taking_run_text(&taking, "Sukunimi,IBAN\nAa," IBAN "\nBb,\n");
    assert_true(taking.item_count == 1 && taking_refused(&taking, "no name"));
    taking_run_text(&taking, "Sukunimi,Syntynyt,IBAN\nAa,23.4.1971," IBAN "\n");
    assert_true(taking.item_count == 0 && taking_refused(&taking, "--column 1=name"));
    taking.options.marks = NULL;
}

/* Among dotted words, some end like a domain by chance. */
static void test_dotted_words(void **state) {
    (void)state;
    taking_run_text(&taking,
                    "c2_ip,step\n192.0.2.1,trap.login.failed\n192.0.2.2,trap.tunnel.data\n192.0.2.3,trap.session.closed\n");
    assert_true(taking.item_count == 3 && taking.left.size == 0);
    taking_run_text(&taking, "c2_ip,step\n192.0.2.1,mill.com\n192.0.2.2,first try\n192.0.2.3,trap.session.closed\n");
    buf_put_u8(&taking.left, 0);
    assert_non_null(strstr((char *)taking.left.data, "step=domain"));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_whole_rows),
        cmocka_unit_test(test_reports),
        cmocka_unit_test(test_names_like_domains),
        cmocka_unit_test(test_names),
        cmocka_unit_test(test_languages),
        cmocka_unit_test(test_labels_anywhere),
        cmocka_unit_test(test_words_in_cells),
        cmocka_unit_test(test_places),
        cmocka_unit_test(test_bad_cells),
        cmocka_unit_test(test_end_unread),
        cmocka_unit_test(test_unclear),
        cmocka_unit_test(test_fingerprints),
        cmocka_unit_test(test_markdown),
        cmocka_unit_test(test_enumerations),
        cmocka_unit_test(test_lists_with_code),
        cmocka_unit_test(test_ad_blockers),
        cmocka_unit_test(test_pages),
        cmocka_unit_test(test_other_scripts),
        cmocka_unit_test(test_rows_accounted),
        cmocka_unit_test(test_expiry_in_any_spelling),
        cmocka_unit_test(test_scans_and_resolutions_ask),
        cmocka_unit_test(test_dotted_words),
    };
    return cmocka_run_group_tests_name("table", tests, setup, teardown);
}
