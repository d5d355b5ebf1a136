/* Files of rules become indicators, and the rules of several authors one file. */
#include "node/formats/intake.h"
#include "node/formats/rules/ruleset.h"
#include "node/formats/rules/rule_kinship.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array)           (countof(array))
#define SIGMA(head, detection) "title: T\n" head "logsource: {product: x}\ndetection:\n" detection
#define SEARCH                 "  s1:\n    Host: 192.0.2.1\n  condition: s1\n"
#define ALERT(options)         "alert tcp any any -> any any (" options ")"

static struct buf told, patterns;

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct rule rule;
    assert_true(rule_of_item(&rule, context, item));
    buf_put_format(&told, "%u %.*s %s;", (unsigned)place->line, (int)rule.name.size, rule.name.data, tlp_name(item->tlp) + 4);
    buf_clear(&patterns);
    buf_put(&patterns, rule.pattern);
    return OK;
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    (void)context;
    (void)id;
    (void)reason;
    buf_put_format(&told, "%u refused;", (unsigned)place->line);
}

static const char *text_of(struct buf *text) {
    buf_put_u8(text, 0);
    return (const char *)text->data;
}

/* "LINE NAME LABEL;" or "LINE refused;" for each rule. */
static const char *read_as(const char *file) {
    struct jsontree tree;
    const struct bytes text = bytes_of_text(file);
    const struct intake_options options = {
        .now_ms = 1700000000000, .tlp = TLP_CLEAR, .context = &tree, .accept = on_accept, .refuse = on_refuse};
    assert_int_equal(jsontree_init(&tree), OK);
    buf_clear(&told);
    assert_int_equal(intake_read(&options, intake_input_of(&text), NULL), OK);
    jsontree_free(&tree);
    return text_of(&told);
}

static void test_files(void **state) {
    static const char *const rows[][2] = {
        {"/* x */ rule a { strings: $a = \"} rule z {\" $b = /}\\/\"/ $c = { 4d /* } */ } condition: all of them }", "1 a CLEAR;"},
        {"rule a { condition: true\nrule b { condition: true }\nrule b { condition: false }", "1 refused;2 b CLEAR;3 refused;"},
        {"include \"other.yar\"\nrule a { strings: $a = \"open\n condition: $a }\nrule b { condition: a }\nrule c { condition: "
         "true }",
         "1 refused;2 refused;4 refused;5 c CLEAR;"},
        {"private rule h { meta: tlp = \"Amber-Strict\" condition: true }\nrule a { condition: h }\n"
         "rule b { strings: $a = \"TLP:RED\" condition: $a }\nrule c { meta: tlp = \"purple\" condition: true }",
         "2 a AMBER+STRICT;3 b CLEAR;4 refused;"},
        {"rule a { condition: true }\n// all of this is TLP:AMBER", "1 a AMBER;"},
        {SIGMA("tags: [attack.t1071, tlp.red]\n", SEARCH) "---\n" SIGMA("id: x\n", "  s1: [TLP:RED]\n  condition: all of s*\n"),
         "1 T RED;9 T CLEAR;"},
        {SIGMA("", "  s1: [a\n") "---\n" SIGMA("", SEARCH), "1 refused;6 T CLEAR;"},
        {"logsource:\n  product: x\ndetection:\n  filter:\n    - 192.0.2.1\n    - 192.0.2.2\n    - 192.0.2.3\n", "1 refused;"},
        {ALERT("msg:\"a\"; \\\n metadata:tlp green; sid:1;") "\n#" ALERT("sid:2;") "\n" ALERT("sid:1;") "\n" ALERT(
             "msg:\"b\";") "\n192.0.2.1",
         "1 a GREEN;4 refused;5 refused;6 refused;"},
    };
    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++) assert_string_equal(read_as(rows[i][0]), rows[i][1]);
}

static void test_a_yara_rule_brings_what_it_needs(void **state) {
    (void)state;
    read_as("import \"pe\" import \"math\" rule a1 { condition: pe.is_dll() } rule is_dll { condition: true }\nrule b { condition: "
            "any of (a*) }");
    assert_string_equal(text_of(&patterns),
                        "import \"pe\"\nprivate rule a1 { condition: pe.is_dll() }\nrule b { condition: any of (a*) }");
}

static struct ruleset joined(enum rule_language language, const char *partners, const char *own) {
    struct ruleset set = {.language = language};
    assert_int_equal(ruleset_add(&set, &(struct ruleset_entry){bytes_of_text("b"), bytes_of_text("x\\\npass"),
                                                               .pattern = bytes_of_text(partners)}),
                     OK);
    if (own)
        assert_int_equal(ruleset_add(&set, &(struct ruleset_entry){bytes_of_text("c"), .pattern = bytes_of_text(own), .own = true}),
                         OK);
    assert_int_equal(ruleset_join(&set), OK);
    return set;
}

static void test_what_stays_out(void **state) {
    static const struct {
        enum rule_language language;
        unsigned kind;
        const char *pattern;
    } rows[] = {
        {RULE_YARA, RULE_NEVER, "rule a { condition: true } include \"/etc/passwd\""},
        {RULE_YARA, RULE_BROKEN, "rule a { condition: true } /* swallows the next"},
        {RULE_YARA, RULE_BROKEN, "rule a { condition: true } global rule b { condition: false }"},
        {RULE_YARA, RULE_BROKEN, "import /pe\" global rule g { condition: false } import \"pe/ rule a { condition: true }"},
        {RULE_SIGMA, RULE_FITS, "---\n" SIGMA("level: high\n", SEARCH)},
        {RULE_SIGMA, RULE_NEVER, "title: T\nlogsource: {product: x}\nfilter: {rules: [r]}\n"},
        {RULE_SIGMA, RULE_BROKEN, SIGMA("", SEARCH) "---\naction: global\n"},
        {RULE_SIGMA, RULE_BROKEN, SIGMA("", SEARCH) "x: y\r---\raction: global\n"},
        {RULE_SIGMA, RULE_BROKEN, SIGMA("x: !!python/name:os.system\n", SEARCH)},
        {RULE_SIGMA, RULE_BROKEN, SIGMA("title: again\n", SEARCH)},
        {RULE_SIGMA, RULE_BROKEN, SIGMA("", "  s1: [a]\n  condition: s1 and s2\n")},
        {RULE_SIGMA, RULE_BROKEN, SIGMA("", "  s1: [a]\n  condition: (s1\n")},
        {RULE_SIGMA, RULE_BROKEN, SIGMA("", "  s1: {A|contians: a}\n  condition: s1\n")},
        {RULE_SURICATA, RULE_FITS, "drop tcp [10.0.0.0/8, !$HOME_NET] 1:9 -> ::1 any (content:!\"a\\;|00 0a|\"; depth:4; sid:7;)"},
        {RULE_SURICATA, RULE_NEVER, ALERT("sid:1;") "\nPASS ip any any -> any any (sid:2;)"},
        {RULE_SURICATA, RULE_NEVER, ALERT("msg:\"a; Lua :x.lua; msg:b\"; sid:1;")},
        {RULE_SURICATA, RULE_NEVER, ALERT("by\\\npass; sid:1;")},
        {RULE_SURICATA, RULE_NEVER, ALERT("dataset:set,x,type string,save /etc/x; sid:1;")},
        {RULE_SURICATA, RULE_BROKEN, ALERT("pcre:\"/(a/\"; sid:1;")},
        {RULE_SURICATA, RULE_BROKEN, ALERT("content:\"|0|\"; sid:1;")},
        {RULE_SURICATA, RULE_BROKEN, ALERT("content:\"abc\"; depth:2; sid:1;")},
        {RULE_SURICATA, RULE_BROKEN, "alert tcp $THEIR_NET any -> any any (sid:1;)"},
        {RULE_SURICATA, RULE_BROKEN, "alert tcp any any -> any 70000 (sid:1;)"},
    };
    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++) {
        struct ruleset set = joined(rows[i].language, rows[i].pattern, NULL);
        if (set.entries->fault.kind != rows[i].kind) fail_msg("row %zu: %s", i, set.entries->fault.why);
        ruleset_free(&set);
    }
}

/* The own rule keeps what both have, and the partner's id stays within its comment. */
static void test_clashes(void **state) {
    static const struct {
        enum rule_language language;
        const char *partners, *own, *contested;
    } rows[] = {
        {RULE_YARA, "private rule a { condition: true } rule b { condition: a }", "rule a { condition: false }", "rule a "},
        {RULE_SIGMA, SIGMA("name: n\n", SEARCH), SIGMA("name: n\nlevel: low\n", SEARCH), "name: n\n"},
        {RULE_SURICATA, ALERT("sid:5; rev:9;"), ALERT("sid:5;"), "sid:5;"},
    };
    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++) {
        struct ruleset set = joined(rows[i].language, rows[i].partners, rows[i].own);
        assert_true(set.entries[0].own && ruleset_entry_written(&set.entries[1]));
        buf_clear(&told);
        ruleset_put(&told, &set);
        assert_non_null(strstr(text_of(&told), "b, x??pass, "));
        assert_non_null(strstr(text_of(&set.entries[0].text), rows[i].contested));
        assert_null(strstr(text_of(&set.entries[1].text), rows[i].contested));
        ruleset_free(&set);
    }
}

static const char *read_within(struct budget_limits asked, const struct buf *file) {
    struct budget budget = {.asked = asked};
    struct jsontree tree;
    const struct bytes text = bytes_of_buf(file);
    const struct intake_options options = {
        .now_ms = 1700000000000, .tlp = TLP_CLEAR, .budget = &budget, .context = &tree, .accept = on_accept, .refuse = on_refuse};
    assert_int_equal(jsontree_init(&tree), OK);
    buf_clear(&told);
    const enum err err = intake_read(&options, intake_input_of(&text), NULL);
    assert_int_equal(err, budget.why[0] ? ERR_SYNTAX : OK);
    jsontree_free(&tree);
    return text_of(&told);
}

/* A file past its budget gives one refusal and no rule. Without a budget each of the two large ones takes many seconds. */
static void test_budget(void **state) {
    struct buf file = {0};
    (void)state;
    buf_put_text(&file, "rule a { condition: true }\nrule b { condition: true }\n");
    assert_string_equal(read_within((struct budget_limits){.objects = 2}, &file), "1 a CLEAR;2 b CLEAR;");
    assert_string_equal(read_within((struct budget_limits){.objects = 1}, &file), "1 refused;");
    for (unsigned i = 0; i < 1500; i++) buf_put_format(&file, "rule a%u { condition: any of (a*) }\n", i);
    assert_string_equal(read_within((struct budget_limits){.work_ms = 50}, &file), "1 refused;");
    buf_clear(&file);
    buf_put_text(&file, SIGMA("", SEARCH) "---\n" SIGMA("id: x\n", ""));
    for (unsigned i = 0; i < 1000; i++) buf_put_format(&file, "  s%u: [a]\n", i);
    buf_put_text(&file, "  condition: s0");
    for (unsigned i = 0; i < 30000; i++) buf_put_text(&file, " or 1 of *999");
    assert_string_equal(read_within((struct budget_limits){.work_ms = 50}, &file), "1 refused;");
    buf_free(&file);
}

/* The disabled rules fill more than the part of a file in which its format is looked for. */
static void test_behind_disabled_rules(void **state) {
    static const char *const rows[][4] = {
        {"", "# " ALERT("msg:\"old\"; sid:1;") "\n", ALERT("msg:\"new\"; sid:2;"), "3001 new CLEAR;"},
        {"", "// rule old { condition: true }\n", "rule new { condition: true }", "3001 new CLEAR;"},
        {"/*", "rule old { condition: true }\n", "*/ rule new { condition: true }", "3001 new CLEAR;"},
        {"", "# title: Old\n# detection:\n#   condition: s1\n", SIGMA("", SEARCH), "1 T CLEAR;"},
    };
    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++) {
        struct buf file = {0};
        buf_put_text(&file, rows[i][0]);
        for (int k = 0; k < 3000; k++) buf_put_text(&file, rows[i][1]);
        buf_put_text(&file, rows[i][2]);
        assert_string_equal(read_as(text_of(&file)), rows[i][3]);
        buf_free(&file);
    }
}

static void test_no_star_reaches_other_authors(void **state) {
    static const char *const rules[] = {"rule fin_all { condition: any of (fin*) }", "rule fin_one { condition: true }",
                                        "rule spy { condition: not any of (fin_*) }"};
    struct ruleset set = {.language = RULE_YARA};
    struct buf file = {0};
    (void)state;
    for (size_t i = 0; i < COUNT(rules); i++) {
        const struct ruleset_entry entry = {
            .author = bytes_of(&"abc"[i], 1), .id = bytes_of_text("x"), .pattern = bytes_of_text(rules[i])};
        assert_int_equal(ruleset_add(&set, &entry), OK);
    }
    assert_int_equal(ruleset_join(&set), OK);
    ruleset_put(&file, &set);
    assert_null(strchr(text_of(&file), '*'));
    assert_non_null(strstr(text_of(&file), "any of (fin_all)"));
    assert_non_null(strstr(text_of(&file), "rule fin_one"));
    assert_string_equal(set.entries[2].fault.why, "the set fin_* has none of its own rules");
    buf_free(&file);
    ruleset_free(&set);
}

static void test_kinship(void **state) {
    static const struct {
        const char *earlier, *later;
        enum rule_kinship kinship;
    } rows[] = {
        {"rule r { strings: $a = \"first thing\" condition: $a }", "rule r { strings: $a = \"other thing\" condition: $a }",
         RULE_UNRELATED},
        {"rule r { strings: $a = \"first thing\" condition: $a }", "rule r { strings: $a = \"first thing\" wide condition: $a }",
         RULE_REVISED},
        {"rule r { meta: description = \"A\" condition: true }", "rule r { condition: false }", RULE_UNRELATED},
        {"rule r { condition: filesize < 100 }", "rule r { condition: filesize < 200 }", RULE_DOUBTFUL},
        {"rule r { condition: filesize < 100 }", "rule r { condition: uint16(0) == 0x5a4d }", RULE_UNRELATED},
        {"rule r { meta: description = \"A\" condition: true }", "rule r { meta: description = \"A\" condition: false }",
         RULE_REVISED},
    };
    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++) {
        const struct rule earlier = {RULE_YARA, bytes_of_text("r"), bytes_of_text(rows[i].earlier)};
        const struct rule later = {RULE_YARA, bytes_of_text("r"), bytes_of_text(rows[i].later)};
        assert_int_equal(rule_kinship_of(&earlier, &later), rows[i].kinship);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_files),
        cmocka_unit_test(test_a_yara_rule_brings_what_it_needs),
        cmocka_unit_test(test_what_stays_out),
        cmocka_unit_test(test_clashes),
        cmocka_unit_test(test_behind_disabled_rules),
        cmocka_unit_test(test_no_star_reaches_other_authors),
        cmocka_unit_test(test_kinship),
        cmocka_unit_test(test_budget),
    };
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    buf_free(&told);
    buf_free(&patterns);
    return failed;
}
