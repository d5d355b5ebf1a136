#include "node/formats/reports/findings_file.h"

#include "node/formats/affected/finding_csv.h"
#include "node/formats/affected/finding_intelmq.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

#define SCAN     "timestamp,severity,ip,protocol,port,hostname,asn,geo,naics"
#define SCAN_ROW "2026-11-03 04:05:06,high,203.0.113.9,tcp,23,Box.Shop.Example,64501,pl,"
#define SOURCE   "src_ip,src_port,src_asn,src_geo,src_naics"
#define TARGET   "dst_ip,dst_port,dst_asn,dst_geo,dst_naics"
#define AT       "2026-11-03T04:05:06Z"

static struct findings_summary summary;
static struct buf out;

/* As a row of the CSV export whose other cells are all in its last column. */
static enum err on_row(void *context, const struct finding *row) {
    (void)context;
    finding_csv_row(&out, &(struct finding_csv){.more = true}, row);
    return OK;
}

static enum err read_bytes(struct findings_options options, struct bytes text) {
    buf_clear(&out);
    if (!options.visit) options.visit = on_row;
    const enum err err = findings_file_read(&options, intake_input_of(&text), &summary);
    size_t kept = 0;
    for (size_t i = 0; i < out.size; i++) /* the expected rows are easier to read without quotes */
        if (out.data[i] != '"') out.data[kept++] = out.data[i];
    out.size = kept;
    buf_put_u8(&out, 0);
    return err;
}

static const char *rows_of(struct findings_options options, const char *text) {
    if (read_bytes(options, bytes_of_text(text)) != OK) fail_msg("%s", summary.reason);
    return (const char *)out.data;
}

static const char *rows(const char *file, const char *text) { return rows_of((struct findings_options){.file = file}, text); }

static void has(const char *text, const char *part) {
    if (!strstr(text, part)) fail_msg("\"%s\" is not in \"%s\"", part, text);
}

static void refused(struct findings_options options, const char *text, const char *reason) {
    assert_int_equal(read_bytes(options, bytes_of_text(text)), ERR_SYNTAX);
    has(summary.reason, reason);
}

static void test_a_scan_has_its_type_in_the_name_of_its_file(void **state) {
    (void)state;
    assert_string_equal(rows("in/2026-11-04-scan_telnet-shop-asn.csv", SCAN "\n" SCAN_ROW "\n"),
                        AT ",203.0.113.9,23,box.shop.example,,64501,PL,vulnerable,vulnerable-system,reverse_dns=box.shop.example; "
                           "severity=high; protocol=tcp\r\n");
    assert_string_equal(summary.source, "Shadowserver");
    has(rows("Copy of 2026-11-04-scan6_ssl_poodle-x.csv", SCAN "\n" SCAN_ROW), "vulnerable,weak-crypto");
    has(rows("scan_ssl.csv", SCAN "\n" SCAN_ROW), "other,other");
    has(rows("saved.csv", SCAN "\n" SCAN_ROW), "other,undetermined");
    assert_int_equal(summary.undetermined, 1);
}

static void test_the_side_of_the_victim(void **state) {
    static const char sides[] = "\n2026-11-03 04:05:06,192.0.2.1,1,64501,PL,,192.0.2.2,2,64502,SE,,x\n";
    static const struct {
        const char *file, *head, *wanted;
    } cases[] = {
        {"event4_sinkhole.csv", SOURCE "," TARGET ",tag", "192.0.2.1,1,,,64501,PL,malicious-code,infected-system,dst_ip=192.0.2.2"},
        {"event4_honeypot_ddos.csv", SOURCE "," TARGET ",attack", "192.0.2.1,1,,,64501,PL,availability,ddos"},
        {"event4_honeypot_ddos_target.csv", SOURCE "," TARGET ",attack", "192.0.2.2,2,,,64502,SE,availability,ddos"},
        {NULL, TARGET "," SOURCE ",attack", "192.0.2.1,1,,,64501,PL,availability,ddos,src_ip=192.0.2.2"},
        {"event4_sinkhole_dns.csv", SOURCE "," TARGET ",query", "192.0.2.1,1,,,64501,PL,other,other"},
        {NULL, "http_referer_ip,http_referer_port,a,b,c," TARGET ",tag", "192.0.2.1,1,,,,,"},
    };
    char text[400];
    (void)state;
    for (size_t i = 0; i < countof(cases); i++) {
        snprintf(text, sizeof text, "timestamp,%s%s", cases[i].head, sides);
        has(rows(cases[i].file, text), cases[i].wanted);
    }
    refused((struct findings_options){0}, "time,src_ip,dst_ip\n" AT ",192.0.2.1,192.0.2.2\n", "--column NAME=ip");
    has(rows_of((struct findings_options){.columns = (const char *[]){"dst_ip=ip"}, .column_count = 1},
                "time,src_ip,src_port,dst_ip\n" AT ",192.0.2.1,7,192.0.2.2\n"),
        "Z,192.0.2.2,,");
    has(rows(NULL, "time,ip,domain\n" AT ",192.0.2.1,c2.example\n"), "192.0.2.1,,,,,,other,undetermined,\r\n");
}

static void test_a_tried_login_is_no_affected_account(void **state) {
    static const char trap[] = "timestamp,src_ip,username,sensor\n" AT ",192.0.2.1,pi,trap-3\n";
    (void)state;
    assert_string_equal(rows(NULL, trap), AT ",192.0.2.1,,,,,,other,undetermined,\r\n");
    has(rows_of((struct findings_options){.columns = (const char *[]){"username=account"}, .column_count = 1}, trap), ",pi,");
    assert_null(strstr(rows(NULL, "time,ip,user,type\n" AT ",192.0.2.1,oracle,brute-force\n"), "oracle"));
    has(summary.withheld, "user");
    has(rows(NULL, "time,ip,user,type\n" AT ",192.0.2.1,oracle,infected-system\n"), ",oracle,");
}

static void test_the_name_of_a_flaw_travels(void **state) {
    (void)state;
    has(rows(NULL, "Timestamp,IP,NVT Name,Specific Result\n" AT ",192.0.2.1,Old FTP,x\n"), ",NVT Name=Old FTP\r\n");
    has(rows(NULL, "Timestamp,IP,QID,Title\n" AT ",192.0.2.1,7,Old FTP\n"), ",Title=Old FTP\r\n");
    has(rows(NULL, "{\"timestamp\":\"" AT "\",\"ip\":\"192.0.2.1\",\"info\":{\"name\":\"Old FTP\",\"severity\":\"low\"}}\n"),
        "info.name=Old FTP");
    assert_null(strstr(rows(NULL, "Timestamp,IP,Title\n" AT ",192.0.2.1,Director\n"), "Director"));
}

static void test_no_zone_is_assumed(void **state) {
    static const char table[] =
        "Hosts of November, TLP:RED\nSeen;IP\n03.11.2026 06:05:06;192.0.2.1\n2026-11-03T05:05:06+01:00;192.0.2.2\n";
    (void)state;
    assert_string_equal(rows(NULL, table), AT ",192.0.2.2,,,,,,other,undetermined,\r\n");
    assert_int_equal(summary.skipped, 1);
    assert_int_equal(summary.place.line, 3);
    assert_int_equal(summary.label.tlp, TLP_RED);
    has(summary.reason, "--zone");
    has(rows_of((struct findings_options){.zone = "+02:00"}, table), AT ",192.0.2.1,,,,,,other,undetermined,\r\n" AT ",192.0.2.2");
    has(rows(NULL, "time (UTC),ip\n2026-11-03 04:05:06,192.0.2.1\n"), AT);
    static const char known[] = "time,source,category,confidence,ip\n2026-11-03 06:05:06,s,bots,high,192.0.2.1\n";
    has(rows_of((struct findings_options){.zone = "Europe/Kiev"}, known), AT);
    has(rows(NULL, known), "2026-11-03T06:05:06Z");
    has(rows(NULL, "time,ip\n1793678706,192.0.2.1\n"), AT);
    refused((struct findings_options){.zone = "PM"}, table, "--zone PM");
    refused((struct findings_options){0}, "ip,role\n192.0.2.1,victim\n", "--seen");
    has(rows_of((struct findings_options){.seen_ms = 1793678706000}, "ip,role\n192.0.2.1,victim\n"), AT);
}

static void test_what_the_file_states_holds(void **state) {
    static const char *const tables[] = {"Time (UTC+1),ip\n2026-11-03 05:05:06,192.0.2.1\nTotal,1\n",
                                         "date,hour,ip\n3.11.2026,1:05:06 PM,192.0.2.1\n",
                                         "date,Log time (CET),ip\n2026-11-03,05:05:06,192.0.2.1\n",
                                         "date,time,timezone,ip\n2026-11-02 00:00:00,23:05:06,America/New_York,192.0.2.1\n",
                                         "time,city,timezone,ip\n2026-11-03 13:05:06,Graz,Europe/Vienna,192.0.2.1\n"};
    const struct findings_options options = {.zone = "Asia/Tokyo"};
    (void)state;
    for (size_t i = 0; i < countof(tables); i++) {
        has(rows_of(options, tables[i]), AT ",192.0.2.1,");
        assert_int_equal(summary.skipped, 0);
    }
    assert_string_equal(rows_of(options, "date,length,ip\n2026-11-03,0:05:06,192.0.2.1\n"), "");
    has(summary.reason, "NAME=clock");
    assert_string_equal(rows_of(options, "time,timezone,ip\n2026-11-03 04:05,Mars/Base,192.0.2.1\n"), "");
    has(summary.reason, "is no time zone");
    has(rows(NULL, "time,ip,asn\n" AT ",192.0.2.1,\"64,501\"\n"), ",64501,");
    has(rows(NULL, "time,id,source,category,ip,asn,cc\n" AT ",1,s,bots,192.0.2.1 192.0.2.2,64501 64502,PL SE\n"),
        "192.0.2.2,,,,64502,SE");
}

static void test_no_password_leaves(void **state) {
    static const char *const inputs[] = {
        "time,email,Password,userPwd,has_password\n" AT ",a@shop.example,hunter2,hunter2,hunter2\n",
        "time,email,note,password\n" AT ",a@shop.example,x,y,hunter2\n" AT ",b@shop.example,hunter2\n" AT ",a@shop.example,,\n",
        "{\"time.source\":\"" AT "\",\"source.account\":\"a@shop.example\",\"raw\":\"hunter2\",\"output\":\"hunter2\"}",
        "[{\"time\":{\"source\":\"" AT "\"},\"source\":{\"account\":\"a@shop.example\"},\"extra\":{\"passwords\":[\"hunter2\"]}}]",
        "time.source,source.account,extra\n" AT ",a@shop.example,\"{\"\"password\"\":\"\"hunter2\"\"}\"\n" AT ",b,{hunter2\n",
    };
    (void)state;
    for (size_t i = 0; i < countof(inputs); i++) {
        assert_string_equal(rows(NULL, inputs[i]), AT ",,,,a@shop.example,,,other,undetermined,\r\n");
        assert_null(strstr(summary.reason, "hunter2"));
    }
    assert_string_equal(summary.withheld, "extra.password");
    has(rows(NULL, SCAN ",has_password\n" SCAN_ROW ",N\n"), "has_password=N");
    refused((struct findings_options){.columns = (const char *[]){"password=account"}, .column_count = 1}, inputs[0], "never sent");
}

static struct findings_options with_column(const char *const *column) {
    return (struct findings_options){.seen_ms = 1793678706000, .columns = column, .column_count = *column != NULL};
}
#define COLUMN(choice) with_column((const char *[]){choice})
#define REST           ",other,undetermined,\r\n"

static void test_a_first_row_is_no_header(void **state) {
    static const char two[] = AT ",192.0.2.1,,,,," REST AT ",192.0.2.2,,,,," REST;
    (void)state;
    assert_string_equal(rows_of(COLUMN("1=account"), "a@uni.example,hunter2\nb@isp.example,hunter3\n"),
                        AT ",,,,a@uni.example,," REST AT ",,,,b@isp.example,," REST);
    assert_string_equal(summary.withheld, "column_2");
    assert_string_equal(rows_of(COLUMN("1=ip"), "192.0.2.1;host;TLP:RED\n192.0.2.2;x;y"), two);
    assert_int_equal(summary.label.tlp, TLP_RED);
    assert_string_equal(rows_of(COLUMN(NULL), "# bots, of today\n#192.0.2.9\n192.0.2.1\n192.0.2.2\n"), two);
    assert_string_equal(rows_of(COLUMN("1=ip"), "192.0.2.999,a\n192.0.2.1,b\n192.0.2.2,c\n"), two);
    assert_int_equal(summary.skipped, 1);
    has(rows_of(COLUMN("1=hostname"), "a.uni.example,host\n"), ",a.uni.example,");
    has(rows_of(COLUMN("1=ip"), "source.ip,malware\n192.0.2.1,x\n"), "malware=x");
    has(rows_of(COLUMN(NULL), "Contact,cert@cert.example\nip,malware\n192.0.2.1,x\n"), "malware=x");
    refused(COLUMN("1=account"), "carl,hunter2\nuser,hunter4\nb@isp.example,hunter3\n", "could be a header");
    assert_string_equal(rows_of(COLUMN("1=ip"), "192.0.2.9,\"a\"b\n192.0.2.1,b\n192.0.2.2,c\n"), two);
    assert_int_equal(summary.skipped, 1);
    refused(COLUMN(NULL), "192.0.2.1,host,a\n192.0.2.2,b.example,c\n", "--column NAME=ip");
    refused((struct findings_options){0}, "# bots, of today\n192.0.2.1\n192.0.2.2\n", "--seen");
}

static void test_n6_gives_each_address_its_own_finding(void **state) {
    (void)state;
    assert_string_equal(rows(NULL,
                             "[{\"time\":\"" AT "\",\"source\":\"s\",\"category\":\"bots\",\"fqdn\":\"c2.example\",\"sport\":9,"
                             "\"address\":[{\"ip\":\"192.0.2.1\"},{\"cc\":\"NA\",\"ip\":\"192.0.2.2\",\"asn\":64502}]}]"),
                        AT ",192.0.2.1,9,,,,,malicious-code,infected-system,source=s; category=bots; fqdn=c2.example\r\n" AT
                           ",192.0.2.2,9,,,64502,NA,malicious-code,infected-system,source=s; category=bots; fqdn=c2.example\r\n");
    has(rows(NULL, "time,id,source,category,ip,fqdn\n" AT ",1,s,vulnerable,192.0.2.1 2001:db8::1,a.example\n"),
        "2001:db8::1,,a.example");
    assert_int_equal(summary.findings, 2);
    refused((struct findings_options){0}, "[{\"time\":\"" AT "\",\"ip\":\"192.0.2.1\"},{\"time\"", "");
}

static void test_a_layout_keeps_the_choices(void **state) {
    static const char table[] = "Checked,Target,Flaw,Tester,Remark\n" AT ",192.0.2.1,old,carl,TLP:RED\n";
    struct layouts layouts = {0};
    struct buf saved = {0};
    const struct column_choices choices = {.layouts = &layouts};
    (void)state;
    const struct findings_options chosen = {
        .columns = (const char *[]){"Checked=seen", "Target=ip", "Flaw=send"}, .column_count = 3, .layout = &saved};
    assert_string_equal(rows_of(chosen, table), AT ",192.0.2.1,,,,,,other,undetermined,Flaw=old\r\n");
    refused((struct findings_options){.choices = &choices}, table, "--column");
    assert_true(layouts_add(&layouts, "scan", "scan", bytes_of_buf(&saved)));
    assert_string_equal(rows_of((struct findings_options){.choices = &choices}, table),
                        AT ",192.0.2.1,,,,,,other,undetermined,Flaw=old\r\n");
    assert_int_equal(summary.label.tlp, TLP_RED);
    layouts_free(&layouts);
    buf_free(&saved);
}

static enum err on_event(void *context, const struct finding *row) {
    (void)context;
    finding_intelmq_put(&out, row, &(struct finding_origin){"cert.example", 1793678707250, TLP_AMBER});
    return OK;
}

static void test_intelmq_gets_its_fields_back(void **state) {
    static const char *const fields[] = {"classification.type:blacklist",          "source.url:http://shop.example/x",
                                         "source.reverse_dns:dsl.isp.example",     "destination.fqdn:c2.example",
                                         "source.abuse_contact:abuse@isp.example", "source.geolocation.latitude:48.2"};
    (void)state;
    const char *got = rows_of((struct findings_options){.visit = on_event},
                              "time.source,classification.type,source.ip,source.url,source.reverse_dns,destination.fqdn,"
                              "source.abuse_contact,source.geolocation.latitude\n" AT
                              ",blacklist,192.0.2.1,http://shop.example/x,dsl.isp.example,c2.example,abuse@isp.example,48.2\n");
    for (size_t i = 0; i < countof(fields); i++) has(got, fields[i]);
    assert_null(strstr(got, "extra."));
}

static void test_files_as_people_save_them(void **state) {
    static const char table[] = "time\tip\tmalware\r\n" AT "\t192.0.2.1\t\"a\r\nb\"\r\n";
    struct buf text = {0};
    (void)state;
    buf_put_text(&text, "\xff\xfe");
    for (const char *letter = table; *letter; letter++) buf_put_u16(&text, (uint16_t)(*letter << 8));
    assert_int_equal(read_bytes((struct findings_options){0}, bytes_of_buf(&text)), OK);
    has((const char *)out.data, "malware=a\r\nb\r\n");
    has(rows(NULL, "\xef\xbb\xbfsep=;\ntime;ip;malware\n" AT ";192.0.2[.]1:8080;Köln\n"),
        "192.0.2.1,8080,,,,,other,undetermined,malware=Köln");
    refused((struct findings_options){0}, "time;ip;malware\n" AT ";192.0.2.1;Bonn\n" AT ";192.0.2.2;K\xf6ln\n", "--encoding");
    assert_int_equal(summary.place.line, 3);
    has(rows(NULL, "# f\xfcr alle: TLP:RED\ntime;ip;password\n" AT ";192.0.2.1;gr\xfcn\n"), "192.0.2.1");
    assert_int_equal(summary.label.tlp, TLP_RED);
    has(rows(NULL, "\fW0 workbook\n\fS1 Cover\nRead this\n\fS2 Hosts\ntime,ip\n" AT ",192.0.2.1\n"), "192.0.2.1");
    assert_int_equal(summary.skipped, 1);
    has(rows(NULL, "time,ip,threat,cve\n" AT ",192.0.2.1,\"realm=\\\"\\\"x, y\\\"\\\"\",z\n" AT ",192.0.2.2,\"x\"y,z\n"),
        "threat=realm=x, y; cve=z");
    has(summary.reason, "text follows a closing quote");
    assert_int_equal(summary.place.line, 3);
    buf_clear(&text);
    buf_put_text(&text, "time,ip,malware\n");
    for (unsigned i = 0; i < 20000; i++) { /* rows cross the borders of the pieces, and one is longer than a piece */
        buf_put_format(&text, AT ",10.0.%u.%u,\"one\ntwo\"\n", i / 256, i % 256);
        if (i == 7000) buf_put_format(&text, AT ",10.9.9.9,%0600000d\n", 1);
    }
    assert_int_equal(read_bytes((struct findings_options){0}, bytes_of_buf(&text)), OK);
    assert_int_equal(summary.findings, 20000);
    assert_int_equal(summary.skipped, 1);
    assert_int_equal(summary.place.line, 14004);
    has(summary.reason, "65536 bytes");
    buf_free(&text);
}

static const struct finding_column CELLS[] = {{{(const uint8_t *)"banner", 6}, {(const uint8_t *)"=cmd()", 6}},
                                              {{(const uint8_t *)"Type", 4}, {(const uint8_t *)"router", 6}},
                                              {{(const uint8_t *)"type", 4}, {(const uint8_t *)"box", 3}},
                                              {{(const uint8_t *)"dst_ip", 6}, {(const uint8_t *)"x.x.2.1", 7}},
                                              {{(const uint8_t *)"protocol", 8}, {(const uint8_t *)"TCP", 3}}};

static void test_the_exports(void **state) {
    const struct finding row = {.address = bytes_of("\xc0\0\2\1\x20", 5),
                                .account = bytes_of_text("@root"),
                                .seen_ms = 1793678706000,
                                .type = finding_type_named(bytes_of_text("unauthorised-use-of-resources")),
                                .columns = CELLS,
                                .column_count = 5};
    struct finding_csv table = {0};
    struct buf text = {0};
    (void)state;
    finding_csv_learn(&table, &row);
    finding_csv_header(&text, &table);
    finding_csv_row(&text, &table, &row);
    buf_put_u8(&text, 0);
    has((const char *)text.data, "taxonomy,type,banner,extra.Type,extra.type,dst_ip,protocol\r\n");
    has((const char *)text.data, "'@root");
    has((const char *)text.data, "'=cmd()");
    has(rows(NULL, (const char *)text.data), "fraud,unauthorised-use-of-resources,banner==cmd(); extra.Type=router");
    buf_clear(&text);
    finding_intelmq_put(&text, &row, &(struct finding_origin){"cert.example", 1793678707250, TLP_AMBER_STRICT});
    buf_put_u8(&text, 0);
    assert_string_equal(
        (const char *)text.data,
        "{\"__type\":\"Event\",\"time.source\":\"2026-11-03T04:05:06+00:00\",\"time.observation\":\"2026-11-03T04:05:"
        "07.250000+00:00\",\"feed.provider\":\"cert.example\",\"classification.taxonomy\":\"fraud\",\"classification."
        "type\":\"unauthorized-use-of-resources\",\"source.ip\":\"192.0.2.1\",\"source.account\":\"@root\",\"tlp\":"
        "\"RED\",\"extra.tlp\":\"TLP:AMBER+STRICT\",\"extra.banner\":\"=cmd()\",\"extra.type\":\"router\",\"extra."
        "type_2\":\"box\",\"extra.dst_ip\":\"x.x.2.1\",\"protocol.transport\":\"tcp\"}\n");
    has(rows(NULL, (const char *)text.data), AT ",192.0.2.1,");
    assert_int_equal(summary.label.tlp, TLP_RED);
    finding_csv_free(&table);
    buf_free(&text);
}

static void test_a_row_that_reports_nothing_is_counted(void **) {
    static const struct {
        const char *text;
        bool sent;
    } cases[] = {
        {"ip,status\n192.0.2.1,vulnerable", true},
        {"ip,status\n192.0.2.1,Patched", false},
        {"ip,Scan result\n192.0.2.1,NOT VULNERABLE", false},
        {"source.ip,classification.type\n192.0.2.1,test", false},
        {"ip,vulnerable\n192.0.2.1,no", false},
        {"ip,comment\n192.0.2.1,false positive", false},
        {"ip,status,expired,action\n192.0.2.1,disabled,true,allowed", true},
        {"ip,banner\r192.0.2.1,\"two\nlines\"\r", true},
        {"ip,banner\n192.0.2.1,Legitimate users only", true},
        {"Plugin ID,Risk,Host\n1,None,192.0.2.1", false},
        {"Plugin ID,Risk,Host,Vulnerability State\n1,High,192.0.2.1,Fixed", false},
        {"Plugin ID,Risk,Host,Vulnerability State\n1,Low,192.0.2.1,Active", true},
        {"{\"template-id\":\"a\",\"ip\":\"192.0.2.1\",\"matcher-status\":false}", false},
        {"{\"template-id\":\"a\",\"ip\":\"192.0.2.1\",\"info\":{\"severity\":\"info\"}}", false},
        {"{\"template-id\":\"a\",\"ip\":\"192.0.2.1\",\"matcher-status\":true}", true},
        {"{\"Format\":\"IDEA0\",\"DetectTime\":\"" AT "\",\"Category\":[\"Test\"],\"Source\":[{\"IP4\":[\"192.0.2.1\"]}]}", false},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        (void)rows_of((struct findings_options){.seen_ms = 1}, cases[i].text);
        if (summary.findings != cases[i].sent || summary.harmless == cases[i].sent) fail_msg("%s", cases[i].text);
    }
    has(rows_of((struct findings_options){.seen_ms = 1, .columns = (const char *[]){"Risk=none"}, .column_count = 1},
                "Plugin ID,Risk,Host\n1,None,192.0.2.1"),
        "192.0.2.1");
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_a_scan_has_its_type_in_the_name_of_its_file),
                                       cmocka_unit_test(test_the_side_of_the_victim),
                                       cmocka_unit_test(test_no_zone_is_assumed),
                                       cmocka_unit_test(test_a_tried_login_is_no_affected_account),
                                       cmocka_unit_test(test_the_name_of_a_flaw_travels),
                                       cmocka_unit_test(test_what_the_file_states_holds),
                                       cmocka_unit_test(test_no_password_leaves),
                                       cmocka_unit_test(test_a_first_row_is_no_header),
                                       cmocka_unit_test(test_n6_gives_each_address_its_own_finding),
                                       cmocka_unit_test(test_a_layout_keeps_the_choices),
                                       cmocka_unit_test(test_intelmq_gets_its_fields_back),
                                       cmocka_unit_test(test_files_as_people_save_them),
                                       cmocka_unit_test(test_a_row_that_reports_nothing_is_counted),
                                       cmocka_unit_test(test_the_exports)};
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    buf_free(&out);
    return failed;
}
