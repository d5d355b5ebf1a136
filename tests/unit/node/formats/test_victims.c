/* `publish` blocks no victim, and an observation has its row's time. */
#include "node/base/texts.h"
#include "node/formats/table/survey.h"
#include "node/formats/table/table.h"
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <cmocka.h>

#define SINKHOLE                                                                                                                   \
    "timestamp,src_ip,src_port,src_asn,src_geo,src_naics,dst_ip,dst_port,http_host,infection\n"                                    \
    "2026-12-01 03:00:00,45.1.0.1,4711,64500,AT,0,45.9.0.9,80,c2.example,loader\n"                                                 \
    "2026-12-01 03:00:01,45.1.0.2,4712,64500,AT,0,45.9.0.9,80,c2.example,loader\n"
#define INTELMQ                                                                                                                    \
    "{'source.ip':'45.1.0.1','destination.ip':'45.9.0.9','classification.type':'infected-system'}\n"                               \
    "{'source.ip':'45.6.6.6','destination.ip':'45.1.0.2','classification.type':'brute-force'}\n"
#define EVENT(type, fields) "{'feed.name':'x','classification.type':'" type "'," fields "}\n"
#define N6                  "time,id,source,category,ip,fqdn,url\n2026-12-01T03:00:00Z,1,a.b,"
#define IDEA(rest)          "{'Format':'IDEA0','DetectTime':'2026-12-01T03:00:00Z','Target':[{'IP4':['45.1.0.9']}]," rest "}"
#define SCANNER(rest)       IDEA("'Category':['Recon.Scanning']," rest)
#define WAZUH(level, group)                                                                                                        \
    "{'rule':{'id':'1','level':" #level ",'groups':['x','" group "']},'agent':{'id':'1'},'data':{'srcip':'45.6.6.6'}}"
#define CROWDSEC(rest) "{'scenario':'a/b','source':{'scope':'Ip','value':'45.6.6.6','ip':'45.6.6.6'}," rest "}"
#define ECS(rest)      "{'threat':{'indicator':{'ip':'45.6.6.6','url':{'domain':'shop.example'}," rest "}}}"
#define ABUSE(score)   "{'data':[{'ipAddress':'45.6.6.6','abuseConfidenceScore':" #score "}]}"
#define ROLES          "ip,role\n45.1.0.1,Victim\n45.6.6.6,attacker\n"

static struct taking taking;
static struct column_choices choices;

/* Returns the published values, each with a blank behind it. Apostrophes stand for quotes. `choice` is NAME=WORD, or null. */
static const char *published(const char *text, const char *file, const char *choice) {
    static char values[400];
    struct survey survey = {0};
    struct buf quoted = {0};
    taking_free(&taking);
    taking_init(&taking);
    choices = (struct column_choices){.file = file, .count = choice != NULL};
    if (choice) choices.list[0].name = bytes_of(choice, strcspn(choice, "="));
    if (choice) assert_true(column_of_word(bytes_of_text(strchr(choice, '=') + 1), &choices.list[0].column));
    taking.options.columns = &choices;
    taking.options.tlp = TLP_GREEN;
    for (; *text; text++) buf_put_u8(&quoted, *text == '\'' ? '"' : (uint8_t)*text);
    const struct bytes all = bytes_of_buf(&quoted);
    assert_int_equal(intake_survey(&survey, &taking.options, intake_input_of(&all)), OK);
    taking_run(&taking, all, 4099);
    values[0] = 0;
    for (const struct taken *item = taking.items; item < taking.items + taking.item_count; item++)
        snprintf(values + strlen(values), sizeof values - strlen(values), "%s ", strchr(item->observables, ':') + 1);
    survey_free(&survey);
    buf_free(&quoted);
    return values;
}

static void test_what_is_published(void **state) {
    static const struct {
        const char *text, *file, *choice, *values;
        bool names_notify;
    } cases[] = {
        {SINKHOLE, NULL, NULL, "", true},
        {SINKHOLE, NULL, "dst_ip=none", "", true},
        {SINKHOLE, NULL, "http_host=domain", "c2.example c2.example ", false},
        {SINKHOLE, NULL, "src_ip=ip", "45.1.0.1 45.1.0.2 ", false},
        {"timestamp,ip,asn,geo,hostname\n2026-12-01 03:00:00,45.1.0.1,1,AT,mail.example\n", "2026-12-01-scan_smtp-at.csv", NULL, "",
         true},
        {"timestamp,ip,asn,geo\n2026-12-01 03:00:00,45.6.6.6,1,AT\n", "attackers.csv", NULL, "45.6.6.6 ", false},
        {"timestamp,url,host,ip,asn,geo\n2026-12-01 03:00:00,http://shop.example/x,shop.example,45.1.0.1,1,AT\n",
         "2026-12-01-phish_url-at.csv", NULL, "http://shop.example/x ", false},
        {"seen,ip,port,hostname,account,asn,country,taxonomy,type\n2026-12-01T03:00:00Z,45.1.0.1,,,,,,other,other\n", NULL, NULL,
         "", true},
        {INTELMQ, NULL, NULL, "45.6.6.6 ", true},
        {INTELMQ, NULL, "classification.type=none", "45.1.0.1 45.6.6.6 ", false},
        {INTELMQ, NULL, "destination.ip=ip", "45.9.0.9 45.1.0.2 ", false},
        {"[{'source':{'ip':'45.1.0.1'},'classification':{'type':'vulnerable-system'}},"
         "{'source':{'ip':'45.6.6.6'},'classification':{'type':'c2-server'}}]",
         NULL, NULL, "45.6.6.6 ", true},
        {"[{'id':'1','time':'2026-12-01T03:00:00Z','source':'a.b','category':'bots','address':[{'ip':'45.1.0.1'}]},"
         "{'id':'2','time':'2026-12-01T03:00:00Z','source':'a.b','category':'cnc','address':[{'ip':'45.6.6.6'}]}]",
         NULL, NULL, "45.6.6.6 ", true},
        {EVENT("phishing", "'source.ip':'45.1.0.1','source.fqdn':'shop.example','source.url':'http://shop.example/x'"), NULL, NULL,
         "http://shop.example/x ", false},
        {EVENT("scanner", "'source.network':'45.6.0.0/24','source.ip':'45.6.6.6','source.fqdn':'dsl.example'")
             EVENT("blacklist", "'source.network':'45.7.0.0/24'"),
         NULL, NULL, "45.6.6.6 45.7.0.0/24 ", false},
        {EVENT("novel", "'source.ip':'45.1.0.1'"), NULL, NULL, "", true},
        {"{'feed.name':'x','source.ip':'45.1.0.1'}", NULL, NULL, "", true},
        {N6 "server-exploit,45.6.6.6,shop.example,http://shop.example/x\n", NULL, NULL, "45.6.6.6 ", false},
        {N6 "exposed,45.1.0.1,,\n", NULL, NULL, "", true},
        {IDEA("'Category':['Intrusion.Botnet'],'Source':[{'Type':['Botnet'],'IP4':['45.1.0.1']},{'Type':['CC'],'IP4':['45.6.6.6']}"
              "]"),
         NULL, NULL, "45.6.6.6 ", true},
        {"{'ReporterInfo':{'ReporterOrgDomain':'cert.example'},'Report':{'ReportClass':'Activity','ReportType':'PortScan',"
         "'SourceIp':'45.6.6.6','DestinationIp':'45.1.0.1'}}",
         NULL, NULL, "45.6.6.6 ", false},
        {"; ip, asn, country, lastseen, botname\n45.1.0.1,AS1,AT,1793678706,loader\n; EOF\n", NULL, NULL, "", true},
        {"{'total':1,'matches':[{'ip_str':'45.1.0.1','port':21,'domains':['shop.example']}]}", NULL, NULL, "", true},
        /* Tables of no known format: */
        {"timestamp,ip,port\n2026-12-01 03:00:00,45.1.0.1,22\n", NULL, NULL, "", true},
        {"timestamp,ip,port\n2026-12-01 03:00:00,45.6.6.6,22\n", NULL, "ip=ip", "45.6.6.6 ", false},
        {"timestamp,ip,port,c2\n2026-12-01 03:00:00,45.1.0.1,22,45.6.6.6\n", NULL, NULL, "45.6.6.6 ", false},
        {"host,cve\nshop.example,CVE-2026-1\n", NULL, NULL, "", true},
        {"rrname,rdata\nshop.example,45.1.0.1\n", NULL, NULL, "", true},
        {"2026-12-01 03:00:00,45.1.0.1,45.6.6.6\n", NULL, NULL, "", true},
        {"first_seen,dst_ip,dst_port,malware\n2026-12-01,45.6.6.6,443,loader\n", NULL, NULL, "45.6.6.6 ", false},
        {ROLES, NULL, NULL, "45.6.6.6 ", true},
        {ROLES, NULL, "role=none", "45.1.0.1 45.6.6.6 ", false},
        {ROLES, NULL, "ip=ip", "45.1.0.1 45.6.6.6 ", false},
        {"Gerät,Rolle\n45.1.0.1,Opfer\n45.6.6.6,Täter\n", NULL, "1=ip", "45.6.6.6 ", true},
        {"ip,tags\n45.1.0.1,loader;victim\n45.6.6.6,victim portal\n", NULL, NULL, "45.6.6.6 ", true},
        {"ip,is_victim\n45.1.0.1,yes\n45.6.6.6,no\n", NULL, NULL, "45.6.6.6 ", true},
        {"ip,victims\n45.6.6.6,1\n", NULL, NULL, "45.6.6.6 ", false},
        {"victim_ip,malware\n45.1.0.1,loader\n", NULL, NULL, "", true},
        {"victim_ip,peer\n45.1.0.1,45.6.6.6\n", NULL, NULL, "45.6.6.6 ", false},
        {"src_ip,dst_ip\n45.1.0.1,45.6.6.6\n", NULL, NULL, "", true},
        {"src_ip,dst_ip\n45.1.0.1,45.6.6.6\n", NULL, "dst_ip=ip", "45.6.6.6 ", false},
    };
    (void)state;
    for (size_t i = 0; i < countof(cases); i++) {
        const char *values = published(cases[i].text, cases[i].file, cases[i].choice);
        if (strcmp(values, cases[i].values) != 0 || taking_refused(&taking, "`comity notify`") != cases[i].names_notify ||
            taking_refused(&taking, "=none"))
            fail_msg("case %zu gives: %s%s", i, values, taking.refusal_count > 0 ? taking.refusals[0].text : "");
    }
}

/* A row that is not blocked is refused, and so counted. */
static void test_the_sender_judges_its_row(void **) {
    static const struct {
        const char *text;
        bool blocked;
    } cases[] = {
        {WAZUH(5, "attack"), false},
        {WAZUH(6, "attack"), true},
        {WAZUH(9, "authentication_failed"), false},
        {WAZUH(10, "authentication_failed"), true},
        {CROWDSEC("'simulated':false,'decisions':[{'type':'ban'}]"), true},
        {CROWDSEC("'simulated':true,'decisions':[{'type':'ban'}]"), false},
        {CROWDSEC("'simulated':false,'decisions':[{'type':'captcha'}]"), false},
        {CROWDSEC("'simulated':false,'decisions':null"), false},
        {SCANNER("'Confidence':0.9,'Source':[{'IP4':['45.6.6.6'],'Anonymised':false}]"), true},
        {"{'Format':'IDEA0','DetectTime':'2026-12-01T03:00:00Z','Category':['Recon'],'Source':[{'IP4':['45.6.6.6']}],"
         "'Target':[{'Anonymised':true}]}",
         true},
        {SCANNER("'Source':[{'IP4':['45.6.6.0/24'],'Anonymised':true}]"), false},
        {SCANNER("'Source':[{'IP4':['45.6.6.6'],'Spoofed':true}]"), false},
        {SCANNER("'Confidence':0.05,'Source':[{'IP4':['45.6.6.6']}]"), false},
        {IDEA("'Category':['Recon.Scanning','Test'],'Source':[{'IP4':['45.6.6.6']}]"), false},
        {ECS("'type':'ipv4-addr','confidence':'High'"), true},
        {ECS("'type':'ipv4-addr','confidence':'None'"), false},
        {ECS("'type':'port'"), false},
        {ABUSE(75), true},
        {ABUSE(74), false},
        {"ip,simulated\n45.6.6.6,true\n", false},
        {"ip,simulated\n45.6.6.6,false\n", true},
        {"ip,status\n45.6.6.6,Test\n", false},
        {"ip,severity\n45.6.6.6,Informational\n", true},
        {"ip,comment\n45.6.6.6,News site (LEGITIMATE)\n", false},
        {"45.6.6.6 # updater - legitimate service\n", false},
        {"45.6.6.6 # loader (legitimate certificate)\n", true},
        {"ip,notes\n45.6.6.6,\"view.dll (signed, benign)\"\n", false},
        {"ip,notes\n45.6.6.6,\"view.dll (signed, benign, a copy of core.dll)\"\n", false},
        {"ip,notes\n45.6.6.6,\"view.exe (legitimate binary, misused in sideloading)\"\n", false},
        {"ip,notes\n45.6.6.6,\"signed clean DLL\"\n", false},
        {"ip,notes\n45.6.6.6,\"7view.dll (signed clean DLL by Mill Ltd.), first stage\"\n", false},
        {"ip,notes\n45.6.6.6,\"Clean File used for sideloading\"\n", false},
        {"ip,notes\n45.6.6.6,\"Phishing (false positive)\"\n", false},
        {"ip,notes\n45.6.6.6,\"masquerades as legitimate viewer\"\n", true},
        {"ip,notes\n45.6.6.6,\"masquerades as view.exe (legitimate binary)\"\n", true},
        {"ip,notes\n45.6.6.6,\"fake clean-up tool\"\n", true},
        {"ip,notes\n45.6.6.6,\"Clean-up tool\"\n", true},
        {"ip,notes\n45.6.6.6,\"loader, side-loaded by a legitimate binary\"\n", true},
        {"ip,notes\n45.6.6.6,\"loader, side-loaded by view.exe (legitimate binary)\"\n", true},
        {"ip,notes\n45.6.6.6,\"archive (legitimate binary, malicious DLL)\"\n", true},
        {"ip,notes\n45.6.6.6,\"setup.exe (signed, legitimate software, trojanized)\"\n", true},
        {"ip,notes\n45.6.6.6,\"signed, legitimate certificate\"\n", true},
        {"ip,notes\n45.6.6.6,\"signed loader\"\n", true},
        {"ip,notes\n45.6.6.6,\"clean\"\n", true},
        {"ip,notes\n45.6.6.6,\"clean site\"\n", true},
        {"45.6.6.6 # hacked shop (legitimate)\n", true},
        {"# Legitimate services that are asked for the time\n45.6.6.6\n", false},
        {"# Legitimate services may be listed by mistake\n45.6.6.6\n", true},
        {"# Whitelist your own addresses before any use\n45.6.6.6\n", true},
        {"Legitimate files used for sideloading\n45.1.0.1\nLoaders\n45.6.6.6\n", true},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        const char *values = published(cases[i].text, nullptr, nullptr);
        if (strcmp(values, cases[i].blocked ? "45.6.6.6 " : "") != 0 || (!cases[i].blocked && taking.refusal_count == 0))
            fail_msg("%s gives: %s%s", cases[i].text, values, taking.refusal_count > 0 ? taking.refusals[0].text : "");
    }
}

static void test_an_ambiguous_remark_is_named(void **) {
    assert_string_equal(published("ip,notes\n45.6.6.6,\"backdoor (legitimate binary, signed)\"\n", nullptr, nullptr), "45.6.6.6 ");
    assert_int_equal(taking.note_count, 1);
    assert_string_equal(published("45.6.6.6 # a clean loader\n45.6.6.7 # loader\n", nullptr, nullptr), "45.6.6.6 45.6.6.7 ");
    assert_int_equal(taking.note_count, 1);
}

/* The columns are learned from the first rows, which need not have the member that judges. */
static void test_a_late_member_judges_too(void **) {
    SCOPED struct buf text = {0};
    for (int i = 0; i < 1000; i++) buf_put_text(&text, SCANNER("'Source':[{'IP4':['45.6.6.6']}]") "\n");
    buf_put_format(&text, "%s%c", SCANNER("'Source':[{'IP4':['45.1.0.0/24'],'Anonymised':true}]"), 0);
    (void)published((const char *)text.data, nullptr, nullptr);
    assert_int_equal(taking.refusal_count, 1);
    assert_true(taking_refused(&taking, "is no indicator"));
}

static void test_a_report_is_refused_once_and_counted(void **state) {
    (void)state;
    assert_string_equal(published(SINKHOLE, NULL, NULL), "");
    assert_int_equal(taking.refusal_count, 1);
    assert_true(taking_refused(&taking, "Shadowserver"));
    assert_true(bytes_begins_any_case(bytes_of_buf(&taking.left), "1 rows about victims"));
}

static void test_a_format_has_its_own_markings(void **state) {
    static const struct {
        const char *word;
        enum tlp tlp;
    } cases[] = {{"public", TLP_GREEN}, {"need-to-know", TLP_AMBER}, {"internal", TLP_RED}};
    char text[200];
    (void)state;
    for (size_t i = 0; i < countof(cases); i++) {
        snprintf(text, sizeof text,
                 "[{'time':'2026-12-01T03:00:00Z','source':'a.b','category':'cnc','restriction':'%s','ip':'45.6.6.6'}]",
                 cases[i].word);
        assert_string_equal(published(text, NULL, NULL), "45.6.6.6 ");
        assert_int_equal(taking.items[0].tlp, cases[i].tlp);
    }
}

static void test_an_observation_has_its_time(void **state) {
    (void)state;
    assert_string_equal(published("ip,to_ids,role,timestamp\n45.1.0.1,0,victim,2020-05-06 09:08:09+02:00\n", NULL, NULL),
                        "45.1.0.1 ");
    assert_non_null(
        strstr(taking.items[0].text, "observed\":\"2020-05-06T07:08:09.000Z\",\"last_observed\":\"2020-05-06T07:08:09."));
    assert_string_equal(
        published("ip,to_ids,last_seen,first_seen\n45.1.0.1,0,2020-05-07,2020-05-06\n45.1.0.2,0,soon,\n45.6.6.6,1,soon,\n", NULL,
                  NULL),
        "45.1.0.1 45.6.6.6 ");
    assert_non_null(strstr(taking.items[0].text, "observed\":\"2020-05-06T00:00:00.000Z\",\"last_observed\":\"2020-05-07T"));
    assert_true(taking_refused(&taking, "is no clear time"));
    assert_string_equal(published("ip,to_ids,date\n45.1.0.1,0,01/02/2020\n45.1.0.2,0,31/01/2020\n", NULL, NULL),
                        "45.1.0.1 45.1.0.2 ");
    assert_non_null(strstr(taking.items[0].text, "observed\":\"2020-02-01T"));
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_the_sender_judges_its_row),
                                       cmocka_unit_test(test_an_ambiguous_remark_is_named),
                                       cmocka_unit_test(test_a_late_member_judges_too),
                                       cmocka_unit_test(test_what_is_published),
                                       cmocka_unit_test(test_a_report_is_refused_once_and_counted),
                                       cmocka_unit_test(test_a_format_has_its_own_markings),
                                       cmocka_unit_test(test_an_observation_has_its_time)};
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    taking_free(&taking);
    return failed;
}
