/* The rules of reading tables: a label binds wherever it stands, no indicator is dropped in silence, and a layout ends guessing. */
#include "node/formats/markings/outer_label.h"
#include "node/formats/table/layouts.h"
#include "node/formats/table/survey.h"
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <cmocka.h>

#define COUNT(list) (countof(list))
#define LEGEND      "TLP:RED is for you alone.\nTLP:AMBER is for your unit.\nTLP:GREEN is for peers.\nTLP:CLEAR is for all.\n"

static struct taking taking;
static struct column_choices choices;
static struct layouts layouts;
static struct buf input, values, notes, saved;

static const char *string_of(struct buf *buf) {
    buf_put_u8(buf, 0);
    buf->size--;
    return (const char *)buf->data;
}

static void on_note(void *context, const struct intake_place *place, const char *text) {
    (void)context;
    buf_put_format(&notes, "%u: %s\n", (unsigned)place->line, text);
}

static void on_table(void *context, const struct table *table) {
    (void)context;
    buf_clear(&saved);
    layout_print(&saved, table, &choices);
}

static int setup(void **state) {
    (void)state;
    taking_init(&taking);
    choices = (struct column_choices){.layouts = &layouts};
    taking.options.columns = &choices;
    taking.options.tlp = TLP_GREEN;
    taking.options.note = on_note;
    taking.options.layout = on_table;
    return 0;
}

static int teardown(void **state) {
    (void)state;
    taking_free(&taking);
    layouts_free(&layouts);
    buf_free(&input);
    buf_free(&values);
    buf_free(&notes);
    buf_free(&saved);
    return 0;
}

/* Reads the text as every door does, under TLP:GREEN; apostrophes stand for quotes. Returns "VALUE LABEL; " for each object, with
   "+PAP" or "+unknown" if it has such a marking. */
static const char *published(const char *text) {
    struct survey survey = {0};
    struct buf quoted = {0};
    for (; *text; text++) buf_put_u8(&quoted, *text == '\'' ? '"' : (uint8_t)*text);
    const struct bytes all = bytes_of_buf(&quoted);
    buf_clear(&notes);
    buf_clear(&values);
    assert_int_equal(intake_survey(&survey, &taking.options, intake_input_of(&all)), OK);
    taking_run(&taking, all, 4099);
    for (const struct taken *item = taking.items; item < taking.items + taking.item_count; item++) {
        struct marks marks;
        assert_int_equal(marks_decode(&marks, item->marks), OK);
        buf_put_format(&values, "%s %s%s%s; ", strchr(item->observables, ':') + 1, tlp_name(item->tlp) + strlen("TLP:"),
                       marks.pap != PAP_NONE ? "+PAP" : "", marks.unknown.size > 0 ? "+unknown" : "");
    }
    survey_free(&survey);
    buf_free(&quoted);
    return string_of(&values);
}

static void assert_has(struct buf *text, const char *part) {
    if (!strstr(string_of(text), part)) fail_msg("\"%s\" is not in: %s", part, string_of(text));
}

static void choose(const char *name, const char *word) {
    choices.list[choices.count].name = bytes_of_text(name);
    assert_true(column_of_word(bytes_of_text(word), &choices.list[choices.count++].column));
}

/* Rows in an array, as lines, and under a key give the same. */
static void assert_rows(const char *first, const char *second, const char *wanted) {
    static const char *const forms[][3] = {{"[", ",", "]"}, {"", "\n", "\n"}, {"{'count':2,'data':[", ",", "]}"}};
    for (size_t i = 0; i < COUNT(forms); i++) {
        buf_clear(&input);
        buf_put_format(&input, "%s%s%s%s%s", forms[i][0], first, forms[i][1], second, forms[i][2]);
        if (strcmp(published(string_of(&input)), wanted) != 0)
            fail_msg("%s gives: %s%s", string_of(&input), string_of(&values), taking.refusal_count ? taking.refusals[0].text : "");
    }
}

/* --- labels --- */

static void test_nested_marking_binds_its_row(void **state) {
    static const char *const members[][2] = {
        {"'objectMarking':[{'definition_type':'TLP','definition':'TLP:RED'}]", "RED"},
        {"'a':{'b':[{'c':[['x','tlp:amber+strict']]}]}", "AMBER+STRICT"},
        {"'meta':{'tlp':{'level':'red'}}", "RED"},
        {"'marking':{'id':7,'name':'amber'}", "AMBER"},
        {"'flags':{'tlp:red':true}", "RED"},
        {"'sharing':'TLP:RED'", "RED"},
        {"'rules':[{'text':'PAP:RED'}]", "GREEN+PAP"},
        {"'rules':[{'text':'TLP:PURPLE'}]", "GREEN+unknown"},
        {"'meta':{'tlp':'purple'}", "GREEN+unknown"},
        {"'meta':{'seen_at':'tlp.red','colour':'red','kind':'TLP','link':'https://x.example/a,tlp-red'}", "GREEN"},
        {"'props':[{'name':'tlp','value':'red'}]", "RED"},
        {"'props':[{'Value':'AMBER','Key':'TLP'},{'Key':'team','Value':'red'}]", "AMBER"},
        {"'props':[{'name':'PAP','value':'red'}]", "GREEN+PAP"},
        {"'props':[{'name':'tlp','value':3}]", "GREEN+unknown"},
        {"'sharing':'TLP：RED'", "RED"},
        {"'meta':{'tlp':'TLP:AMBER＋'}", "GREEN+unknown"},
        {"'classification':{'type':'scanner'}", "GREEN"},
    };
    char row[256], wanted[128];
    (void)state;
    for (size_t i = 0; i < COUNT(members); i++) {
        snprintf(row, sizeof row, "{'domain':'one.example',%s}", members[i][0]);
        snprintf(wanted, sizeof wanted, "one.example %s; two.example GREEN; ", members[i][1]);
        assert_rows(row, "{'domain':'two.example'}", wanted);
    }
    assert_rows("{'domain':'one.example'}", "{'domain':'two.example','m':[{'d':'TLP:RED'}]}",
                "one.example GREEN; two.example RED; ");
    assert_has(&notes, "TLP:RED stands in the member \"m.d\"");
}

/* The first rows, from which the columns are learned, have no label. */
static void test_late_marking_binds_its_row(void **state) {
    (void)state;
    buf_put_text(&input, "domain,unit\n");
    for (int i = 0; i < 500; i++) buf_put_format(&input, "n%d.example,north\n", i);
    buf_put_text(&input, "late.example,TLP:RED\ntlp-red.example,tlp.red\n");
    assert_non_null(strstr(published(string_of(&input)), "n499.example GREEN; late.example RED; tlp-red.example GREEN; "));
    assert_has(&notes, "502: TLP:RED stands in the column \"unit\"");
    buf_clear(&input);
    for (int i = 0; i < 3000; i++) buf_put_format(&input, "{'domain':'n%d.example'}\n", i);
    buf_put_text(&input,
                 "{'domain':'late.example','tlp':'amber'}\n{'domain':'deep.example','m':{'n':'TLP:RED'},'dns':{'a':'45.9.1.1'}}\n");
    assert_non_null(strstr(published(string_of(&input)), "n2999.example GREEN; late.example AMBER; deep.example RED; "));
    assert_has(&taking.left, "--column \"dns.a=ip\"");
    choose("dns.a", "ip");
    assert_non_null(strstr(published(string_of(&input)), "deep.example RED; 45.9.1.1 RED; "));
}

static void test_marking_outside_rows_covers_all(void **state) {
    static const char *const cases[][2] = {
        {"{'data':['one.example'],'meta':{'marks':[{'type':'TLP','value':'TLP:RED'}]}}", "one.example RED; "},
        {"{'meta':[{'value':'red','key':'tlp'}],'data':['one.example']}", "one.example RED; "},
        {"{'meta':[{'key':'tlp','value':'green'},{'key':'team','value':'red'}],'data':['one.example']}", "one.example GREEN; "},
        {"# TLP：AMBER＋STRICT\none.example\n", "one.example AMBER+STRICT; "},
        {"{'tlp':'amber','data':[{'domain':'one.example'}]}", "one.example AMBER; "},
        {"{'TLP:RED':{'domains':['one.example']}}", "one.example RED; "},
        {"{'tlp':'purple','data':['one.example']}", "one.example GREEN+unknown; "},
        {"{'known':['TLP:CLEAR','TLP:GREEN','TLP:AMBER','TLP:RED'],'data':['one.example']}", "one.example GREEN; "},
        {"{'tlp':'amber','legend':{'TLP:CLEAR':'a','TLP:GREEN':'b','TLP:AMBER':'c','TLP:RED':'d'},'data':['one.example']}",
         "one.example AMBER; "},
        /* Entries with rows in them are no legend. */
        {"[{'tlp':'red','iocs':['one.example']},{'tlp':'amber'},{'tlp':'green'},{'tlp':'clear'}]", "one.example RED; "},
        {"{'domain':'one.example'}\n{'end':true,'m':{'n':'TLP:RED'}}\n", "one.example RED; "},
        {"{'tlp':'red'}\n{'domain':'one.example'}\n{'domain':'two.example'}\n", "one.example RED; two.example RED; "},
        {"# TLP:CLEAR, TLP:GREEN, TLP:AMBER and TLP:RED are used here\none.example\n", "one.example GREEN; "},
        {"[{'domain':'one.example'},null,'TLP:RED']", "one.example RED; "},
        {"# PAP amber, see x.example\none.example\n", "one.example GREEN+PAP; "},
        {"# seen at https://x.example/?q=tlp-red\none.example\n", "one.example GREEN; "},
    };
    (void)state;
    for (size_t i = 0; i < COUNT(cases); i++)
        if (strcmp(published(cases[i][0]), cases[i][1]) != 0) fail_msg("%s gives: %s", cases[i][0], string_of(&values));
    assert_string_equal(published("{'ip':'45.9.1.1'}\n{'page':2,'tlp':'red'}\n{'ip':'45.9.1.2'}\n"),
                        "45.9.1.1 GREEN; 45.9.1.2 RED; ");
    assert_has(&notes, "2: TLP:RED stands in an object without values");
    (void)published(cases[0][0]);
    assert_has(&notes, "TLP:RED stands in the member \"meta.marks.value\"");
    assert_string_equal(published("one.example\ntwo.example\n# TLP:RED\n"), "one.example RED; two.example RED; ");
    assert_has(&notes, "3: the input is marked \"TLP:RED\"");
}

static void test_names_and_readmes(void **state) {
    static const struct {
        const char *text;
        enum tlp tlp;
    } names[] = {{"in/TLP-RED/list.txt", TLP_RED},
                 {"iocs_tlp_amber+strict.csv", TLP_AMBER_STRICT},
                 {"weekTLPRed.csv", TLP_RED},
                 {"0412TLP-AMBER2031.txt", TLP_AMBER},
                 {"list(TLP：RED).txt", TLP_RED},
                 {"TLP\uf03aRED.txt", TLP_RED},
                 {"名单TLP-AMBER.txt", TLP_AMBER},
                 {"TLP%3ARED%20list.txt", TLP_RED},
                 {"feeds/TLP/RED/list.txt", TLP_RED},
                 {"tlp//amber+strict.txt", TLP_AMBER_STRICT},
                 {"tlp/old/red/list.txt", TLP_NONE},
                 {"tlp-redação%.txt", TLP_NONE},
                 {"red.txt", TLP_NONE},
                 {"tlp/red-team.txt", TLP_NONE},
                 {"tlp-redirects.txt", TLP_NONE},
                 {"atlp-red.txt", TLP_NONE},
                 {"Liste TLP-Rot.csv", TLP_RED},
                 {"tlp_ambre_strict.csv", TLP_AMBER_STRICT},
                 {"week3_TLP_G.csv", TLP_GREEN},
                 {"AMBER_week3.csv", TLP_AMBER},
                 {"RED-TEAM.csv", TLP_NONE},
                 {"RED_FOXTROT_hosts.txt", TLP_NONE},
                 {"RED_IOCS.txt", TLP_RED},
                 {"AMBER_STRICT_week3.txt", TLP_AMBER_STRICT},
                 {"amber_week3.csv", TLP_NONE},
                 {"tlp-clear_tlp-green_tlp-amber_tlp-red.txt", TLP_NONE}},
      readmes[] = {{"# TLP:AMBER\rThis week.", TLP_AMBER},
                   {"Keep this file at TLP:RED.", TLP_RED},
                   {"<p><b>TLP:</b>&nbsp;<span class=x>RED</span></p>", TLP_RED},
                   {"<!-- TLP:AMBER --><p>This week.</p>", TLP_AMBER},
                   {"Write to <desk@cert.example>.\n" LEGEND, TLP_NONE},
                   {"本文件：TLP：RED。", TLP_RED},
                   {LEGEND, TLP_NONE},
                   {"TLP:CLEAR\nTLP:GREEN\nTLP:AMBER\nTLP:RED\n", TLP_NONE},
                   {"TLP:AMBER\n\n" LEGEND, TLP_AMBER},
                   {LEGEND "This list is TLP:RED.", TLP_RED},
                   {"TLP:RED\nOthers are TLP:AMBER, TLP:GREEN and TLP:CLEAR.", TLP_RED},
                   {"We list tlp-red.example too.", TLP_NONE},
                   {"See TLP-RED.zip", TLP_RED}};
    (void)state;
    for (size_t i = 0; i < COUNT(names); i++) {
        struct outer_label outer = {0};
        outer_label_path(&outer, bytes_of_text(names[i].text));
        if (outer.label.tlp != names[i].tlp) fail_msg("%s gives %s", names[i].text, tlp_name(outer.label.tlp));
    }
    for (size_t i = 0; i < COUNT(readmes); i++) {
        struct textlabel label = {0};
        (void)textlabel_readme(&label, bytes_of_text(readmes[i].text));
        if (label.tlp != readmes[i].tlp) fail_msg("%s gives %s", readmes[i].text, tlp_name(label.tlp));
    }
}

/* --- values --- */

static void test_capitals_do_not_matter(void **state) {
    static const char *const same[][2] = {{"IoC", "ioc"},
                                          {"IoCs", "iocs"},
                                          {"IoC Type", "ioc type"},
                                          {"IoCValue", "ioc value"},
                                          {"Loader IoC", "loader ioc"},
                                          {"uRL", "url"},
                                          {"CnC", "cnc"},
                                          {"DoMain", "domain"},
                                          {"tLP", "tlp"},
                                          {"VALIDUNTIL", "valid until"},
                                          {"WARTOŚĆ", "wartość"},
                                          {"dstIp", "dst ip"}};
    (void)state;
    for (size_t i = 0; i < COUNT(same); i++) {
        const struct column a = column_of_name(bytes_of_text(same[i][0])), b = column_of_name(bytes_of_text(same[i][1]));
        if (a.use == COLUMN_LEFT_OUT || a.use != b.use || a.kinds != b.kinds) fail_msg("%s", same[i][0]);
    }
    assert_int_equal(column_of_name(bytes_of_text("VictimHost_IP")).use, COLUMN_LEFT_OUT);
}

static void test_odd_confidence_names_its_remedy(void **state) {
    static const char rows[] = "[{'domain':'one.example','confidence':-1}]";
    (void)state;
    assert_string_equal(published(rows), "");
    assert_non_null(strstr(taking.refusals[0].text, "--column NAME=none"));
    choose("confidence", "none");
    assert_string_equal(published(rows), "one.example GREEN; ");
}

static void test_left_out_indicators_are_counted(void **state) {
    static const char table[] = "domain,Relay,family\none.example,45.9.1.1,Loader.B\n,'45.9.1.2,45.9.1.3',x\n";
    (void)state;
    assert_string_equal(published(table), "one.example GREEN; ");
    assert_has(&taking.left, "3 possible indicators in the column \"Relay\"");
    assert_has(&taking.left, "--column \"Relay=ip\"");
    assert_null(strstr(string_of(&taking.left), "family"));
    choose("Relay", "ip");
    assert_string_equal(published(table), "one.example GREEN; 45.9.1.1 GREEN; 45.9.1.2 GREEN; 45.9.1.3 GREEN; ");
    choices.count = 0;
    /* Choosing one column ends the guess at another, so the option names both. */
    assert_string_equal(published("one.example,2031-01-01,45.9.1.1\ntwo.example,2031-01-01,45.9.1.2\n"),
                        "one.example GREEN; two.example GREEN; ");
    assert_has(&taking.left, "--column \"3=ip\" --column \"1=value\"");
    (void)published("{'c2':'45.9.1.1','domains':['one.example']}");
    assert_has(&taking.left, "1 indicators outside the rows, such as in \"c2\"");
}

static void test_nested_members_are_columns(void **state) {
    static const char first[] = "{'url':'http://one.example/a','address':[{'ip':'45.9.1.1','cc':'ZZ'},{'ip':'45.9.1.2'}]}",
                      second[] = "{'url':'http://two.example/a'}";
    (void)state;
    assert_rows(first, second, "http://one.example/a GREEN; http://two.example/a GREEN; ");
    assert_has(&taking.left, "2 possible indicators in the column \"address.ip\"");
    choose("address.ip", "ip");
    assert_rows(first, second, "http://one.example/a GREEN; 45.9.1.1 GREEN; 45.9.1.2 GREEN; http://two.example/a GREEN; ");
    choices.count = 0;
    /* Without values of their own, rows give those of a member only if it calls them hostile. */
    assert_rows("{'feed':{'url':'https://feed.example/'},'c2':{'ip':'45.9.1.1','port':80},'victim':{'ip':'45.9.9.9'}}",
                "{'c2':{'fqdn':'two.example'}}", "45.9.1.1 GREEN; two.example GREEN; ");
    assert_rows("{'peer':{'ip':'45.9.1.1'}}", "{'peer':{'fqdn':'two.example'}}", "");
    assert_true(taking_refused(&taking, "--column \"peer.ip=ip\""));
    assert_rows("{'threat':{'indicator':{'type':'url','url':{'full':'http://one.example/a'},'marking':{'tlp':'AMBER'}}}}",
                "{'threat':{'indicator':{'type':'ipv4-addr','ip':'45.9.1.1'}}}", "http://one.example/a AMBER; 45.9.1.1 GREEN; ");
    assert_rows("{'type':'domain','value':'one.example'}", "{'type':'ip','value':'45.9.1.1'}",
                "one.example GREEN; 45.9.1.1 GREEN; ");
    assert_rows("{'name':'a','iocs':[{'value':'one.example'}]}", "{'name':'b','iocs':[{'value':'two.example'}]}",
                "one.example GREEN; two.example GREEN; ");
    assert_rows("{'source':{'ip':'45.9.1.1'},'destination':{'ip':'45.9.9.9'}}", "{'source':{'ip':'45.9.1.2'}}", "");
    assert_true(taking_refused(&taking, "--column \"source.ip=ip\""));
    assert_rows("{'doc':{'threat':{'ip':'45.9.1.1'},'agent':{'hostname':'own.example'}}}", "{'doc':{'threat':{'ip':'45.9.1.2'}}}",
                "");
    assert_true(taking_refused(&taking, "--column \"doc.threat.ip=ip\""));
    assert_rows("{'found':'one.example'}", "{'found':'two.example'}", "");
    assert_true(taking_refused(&taking, "--column \"found=domain\""));
    assert_string_equal(published("{'url':'http://one.example/a','tags':[{'name':'x'}]}\n"), "http://one.example/a GREEN; ");
    assert_string_equal(published("{'url':'http://feed.example/a','data':[],'meta':{'count':0}}"), "");
}

/* Members beyond the 256 columns cost the row neither its value nor its label. */
static void test_wide_rows(void **state) {
    (void)state;
    buf_put_text(&input, "[{'domain':'one.example','scans':{");
    for (int i = 0; i < 3000; i++) buf_put_format(&input, "'engine%d':{'method':'a list of rather many long words'},", i);
    buf_put_text(&input, "'last':{'note':'TLP:RED','peer':'45.9.1.1'}}}]");
    assert_string_equal(published(string_of(&input)), "one.example RED; ");
    assert_has(&taking.left, "--column \"scans.last.peer=ip\"");
}

/* --- layouts --- */

#define FINDINGS "Seen by;Thing;Remark\n45.9.9.9;one.example;loader\n"
#define THING    "columns: {Seen by: none, Thing: domain, Remark: description}\n"

static void layout_give(const char *name, const char *yaml) {
    buf_clear(&input);
    buf_put_format(&input, "version: 1\n%s", yaml);
    if (!layouts_add(&layouts, name, name, bytes_of_buf(&input))) fail_msg("%s", layouts.fault);
}

static void test_layout_fits_by_header(void **state) {
    (void)state;
    assert_string_equal(published(FINDINGS), "45.9.9.9 GREEN; ");
    layout_give("vendor", THING);
    assert_string_equal(published(FINDINGS), "one.example GREEN; ");
    assert_has(&notes, "by the layout \"vendor\"");
    assert_has(&taking.left, "1 possible indicators in the column \"Seen by\"");
    assert_string_equal(published("Weekly\n\nREMARK,thing,seen_by\nx,one.example,45.9.9.9\n"), "one.example GREEN; ");
    assert_rows("{'seen by':'45.9.9.9','thing':'one.example','remark':'x'}", "{'thing':'two.example'}",
                "one.example GREEN; two.example GREEN; ");
    assert_string_equal(published("Seen by,Thing\n45.9.9.9,one.example\n"), "one.example GREEN; ");
    /* A new column may restrict a row, but adds no value. */
    assert_string_equal(published("Seen by,Thing,Remark,ip\n45.9.9.9,one.example,x,45.9.9.8\n"), "one.example GREEN; ");
    assert_string_equal(published("Seen by,Thing,Remark,tlp\n45.9.9.9,one.example,x,red\n"), "one.example RED; ");
    assert_string_equal(published("Seen by,Thing,Remark\nTLP:AMBER,one.example,x\n"), "one.example AMBER; ");
    assert_string_equal(published("ip,Remark\n45.9.1.1,x\n"), "45.9.1.1 GREEN; ");
    choose("Seen by", "ip");
    assert_string_equal(published(FINDINGS), "45.9.9.9 GREEN; one.example GREEN; ");
}

/* A list that was fetched before an upgrade gets a layout, and is asked nothing. */
static void test_layout_answers_who_is_hostile(void **state) {
    static const char events[] = "time,src_ip,note\n2026-12-01 03:00:00,45.9.1.1,x\n";
    struct buf kept = {0};
    (void)state;
    assert_string_equal(published(events), "");
    choices.kept = &kept;
    assert_string_equal(published(events), "45.9.1.1 GREEN; ");
    choices.kept = NULL;
    layout_give("victims", "about: victims\ncolumns: {time: seen, src_ip: ip, note: send}\n");
    assert_string_equal(published(events), "");
    assert_true(taking_refused(&taking, "a report about victims"));
    assert_true(layouts_add(&layouts, "kept", "kept", bytes_of_buf(&kept)));
    assert_string_equal(published(events), "45.9.1.1 GREEN; ");
    assert_false(layouts_add(&layouts, "mixed", "mixed", bytes_of_text("version: 1\ncolumns: {time: seen}\n")));
    buf_free(&kept);
}

static void test_name_or_user_decides_among_layouts(void **state) {
    (void)state;
    layout_give("things", "files: '*-things.csv'\n" THING);
    layout_give("scanners", "files: '*-scan*.csv'\ncolumns: {Seen by: ip, Thing: none, Remark: none}\n");
    assert_string_equal(published(FINDINGS), "");
    assert_true(taking_refused(&taking, "\"things\" and \"scanners\" fit this header"));
    choices.file = "in/2031-THINGS.csv";
    assert_string_equal(published(FINDINGS), "one.example GREEN; ");
    choices.file = "2031-scans.csv";
    assert_string_equal(published(FINDINGS), "45.9.9.9 GREEN; ");
    layout_choose(&choices, layouts_find(&layouts, bytes_of_text("things")));
    assert_string_equal(published(FINDINGS), "one.example GREEN; ");
    assert_string_equal(published("ip,Remark\n45.9.1.1,x\n"), "");
    assert_true(taking_refused(&taking, "the table has no column \"thing\""));
}

/* A saved layout reads its table as it was read, with the operator's choices and the checks of single rows. */
static void test_saved_layout_reads_the_same(void **state) {
    static const char *const tables[][3] = {
        {"url,host,C2,,Unit\nhttp://one.example/a,one.example,45.9.1.1,x,TLP:RED\nhttp://two.example/a,two.example,,y,north\n"},
        {"url,host\nhttp://one.example/a,one.example\n", "host", "domain"},
        {"domain,added,gone\none.example,2026-01-01,\ntwo.example,2026-01-01,2026-02-01\n"},
        {"domain,added,gone\none.example,2026-01-01,\ntwo.example,2026-01-01,2026-02-01\n", "gone", "none"},
        {"type,value,tlp,status\nip,45.9.1.1,amber,active\ndomain,one.example,,revoked\n"},
        {"[{'url':'http://one.example/a','address':[{'ip':'45.9.1.1'}]}]", "address.ip", "ip"},
        {"2026-01-01,one.example,45.9.1.1\n2026-01-01,two.example,45.9.1.2\n", "3", "ip"},
    };
    char before[256];
    (void)state;
    for (size_t i = 0; i < COUNT(tables); i++) {
        layouts_free(&layouts);
        choices = (struct column_choices){.layouts = &layouts};
        if (tables[i][1]) choose(tables[i][1], tables[i][2]);
        snprintf(before, sizeof before, "%s", published(tables[i][0]));
        if (!layouts_add(&layouts, "saved", "saved", bytes_of_buf(&saved))) fail_msg("%s", layouts.fault);
        choices.count = 0;
        if (tables[i][0][0] == '2') layout_choose(&choices, layouts.list); /* it has no header to fit */
        assert_true(before[0]);
        assert_string_equal(published(tables[i][0]), before);
        assert_has(&notes, "by the layout \"saved\"");
    }
}

static void test_broken_layout_stops_tables_only(void **state) {
    static const char *const broken[][2] = {{"version: 1\ncolumns:\n  a: colour\n", "x.yaml:3:"},
                                            {"version: 1\ncolumns: {a b: ip, A_B: url}\n", "named twice"},
                                            {"version: 1\n", "columns"},
                                            {"version: 1\ncolumns: {}\n", "1 to 256"},
                                            {"version: 1\ndates: late\ncolumns: {a: ip}\n", "day-first"},
                                            {"", "x.yaml"}};
    (void)state;
    for (size_t i = 0; i < COUNT(broken); i++) {
        layouts_free(&layouts);
        assert_false(layouts_add(&layouts, "x", "x.yaml", bytes_of_text(broken[i][0])));
        if (!strstr(layouts.fault, broken[i][1])) fail_msg("%s", layouts.fault);
    }
    assert_string_equal(published(FINDINGS), "");
    assert_true(taking_refused(&taking, "a layout is broken: x.yaml"));
    assert_string_equal(published("one.example\n"), "one.example GREEN; ");
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_nested_marking_binds_its_row, setup, teardown),
        cmocka_unit_test_setup_teardown(test_late_marking_binds_its_row, setup, teardown),
        cmocka_unit_test_setup_teardown(test_marking_outside_rows_covers_all, setup, teardown),
        cmocka_unit_test_setup_teardown(test_names_and_readmes, setup, teardown),
        cmocka_unit_test_setup_teardown(test_capitals_do_not_matter, setup, teardown),
        cmocka_unit_test_setup_teardown(test_odd_confidence_names_its_remedy, setup, teardown),
        cmocka_unit_test_setup_teardown(test_left_out_indicators_are_counted, setup, teardown),
        cmocka_unit_test_setup_teardown(test_nested_members_are_columns, setup, teardown),
        cmocka_unit_test_setup_teardown(test_wide_rows, setup, teardown),
        cmocka_unit_test_setup_teardown(test_layout_fits_by_header, setup, teardown),
        cmocka_unit_test_setup_teardown(test_layout_answers_who_is_hostile, setup, teardown),
        cmocka_unit_test_setup_teardown(test_name_or_user_decides_among_layouts, setup, teardown),
        cmocka_unit_test_setup_teardown(test_saved_layout_reads_the_same, setup, teardown),
        cmocka_unit_test_setup_teardown(test_broken_layout_stops_tables_only, setup, teardown),
    };
    return cmocka_run_group_tests_name("table rules", tests, NULL, NULL);
}
