/* The policy file: every refusal names file, line, column and what to write; the examples that ship are good; what is shown parses to the
   same again. */
#include "gossip/policy/policy_rule.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/formats/yaml/yaml_table.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

static struct policy_settings settings, again;

static enum err parse(const char *yaml, char *message) {
    return policy_file_parse(&settings, bytes_of_text(yaml), "policy.yaml", message);
}

#define V1       "version: 1\n"
#define TOO_LONG "a-name-of-more-bytes-than-any-name-in-a-policy-file-may-have-0123456789"

static const struct {
    const char *yaml, *place, *part;
} cases[] = {
    {"", "1:1:", "is empty"},
    {"# only a remark\n", "1:1:", "is empty"},
    {"own: {}\n", "1:1:", "version is missing"},
    {"version: 2\n", "1:10:", "understands version 1"},
    {"version: [1]\n", "1:10:", "one value is expected"},
    {"- version\n", "1:1:", "a section is expected"},
    {V1 "exit: {}\n", "2:1:", "exit: there is no such section; valid values: version, authorities, own"},
    {V1 "own: {}\nown: {}\n", "3:1:", "appears twice"},
    {V1 "own: yes\n", "2:6:", "own: a section is expected"},
    {V1 "own: {colour: red}\n", "2:7:", "colour: there is no such setting of the own agency; valid values: nation"},
    {V1 "own: {client: yes}\n", "2:7:", "no such setting of the own agency"},
    {V1 "own: {police: true}\n", "2:15:", "neither yes nor no"},
    {V1 "own: {nation: \"\"}\n", "2:15:", "1 to 64 bytes"},
    {V1 "own: {nation: \"a\\tb\"}\n", "2:15:", "control characters"},
    {V1 "own: {nation: \"a\\0b\"}\n", "2:15:", "NUL byte"},
    {V1 "own: {nation: NL.}\n", "2:15:", "not a nation code"},
    {V1 "own: {nation: &x FR}\n", "2:15:", "anchors"},
    {V1 "own: {nation: !!str FR}\n", "2:15:", "tags"},
    {V1 "own: {nation: *x}\n", "2:15:", "aliases"},
    {V1 "own: &x {nation: FR}\n", "2:6:", "anchors and tags"},
    {V1 "own: {caveats: A}\n", "2:16:", "a list is expected"},
    {V1 "own: {caveats: [A, A]}\n", "2:20:", "appears twice"},
    {V1 "own: {accreditations: {EU: R-UE/EU-R}}\n", "2:24:", "not under \"authorities\""},
    {V1 "authorities: {EU: known}\nown: {accreditations: {EU: SECRET}}\n",
     "3:28:", "no level \"SECRET\"; valid values: R-UE/EU-R, C-UE/EU-C, S-UE/EU-S, TS-UE/EU-TS"},
    {V1 "authorities: {" TOO_LONG ": [A]}\n", "2:15:", "a name has 1 to"},
    {V1 "own_sources: {" TOO_LONG ": our sensors}\n", "2:15:", "a name has at most"},
    {V1 "authorities: {ZZ: known}\n", "2:19:", "write \"known\" for EU"},
    {V1 "authorities: {EU: [A, B]}\n", "2:19:", "write \"known\" for EU"},
    {V1 "authorities: {ZZ: []}\n", "2:19:", "1 or more are expected"},
    {V1 "authorities: {ZZ: [A, A]}\n", "2:23:", "appears twice"},
    {V1 "authorities: {ZZ: {caveats: [X]}}\n", "2:15:", "levels is missing"},
    {V1 "authorities: {ZZ: maybe}\n", "2:19:", "a list is expected"},
    {V1 "agencies: {\"a b\": {}}\n", "2:19:", "not a valid agency name"},
    {V1 "agencies:\n  b: {label_max: AMBR}\n", "3:18:", "not a valid label"},
    {V1 "agencies:\n  b: [x]\n", "3:6:", "b: a section is expected"},
    {V1 "communities: [a]\n", "2:14:", "a section is expected"},
    {V1 "communities: {c: [[a]]}\n", "2:19:", "one value is expected"},
    {V1 "clients: a\n", "2:10:", "a list is expected"},
    {V1 "exits: {taxi: open}\n", "2:9:", "taxi: there is no such exit; valid values: publish, reshare, local"},
    {V1 "exits: {metrics: open}\n", "2:9:", "metrics: there is no such exit; valid values: publish, reshare"},
    {V1 "exits: {taxii: shut}\n", "2:16:", "write \"open\" or \"closed\""},
    {V1 "exits: {taxii: {label: x}}\n", "2:17:", "no such setting of an exit"},
    {V1 "exits: {taxii: {pap_max: x}}\n", "2:26:", "not a PAP label"},
    {V1 "exits: {export-blocking: {pap_max: PAP:AMBER}}\n", "2:36:", "never exported to blocking rules"},
    {V1 "labels: {AMBER: {}}\n", "2:10:", "no such label; valid values: TLP:CLEAR"},
    {V1 "labels: {TLP:RED: {recipients: any}}\n", "2:32:", "named recipients only"},
    {V1 "labels: {TLP:AMBER: {recipients: some}}\n", "2:34:", "neither named nor any"},
    {V1 "labels: {TLP:AMBER: {agreement: yes}}\n", "2:33:", "needed"},
    {V1 "labels: {TLP:AMBER: {retention_max: 90}}\n", "2:37:", "not a valid duration"},
    {V1 "labels: {TLP:AMBER: {retention_max: 0 days}}\n", "2:37:", "not a valid duration"},
    {V1 "labels: {TLP:AMBER: {retention_max: 36501 days}}\n", "2:37:", "not a valid duration"},
    {V1 "labels: {TLP:AMBER: {retention_max: 99999999999999999999 days}}\n", "2:37:", "not a valid duration"},
    {V1 "purposes: [a]\nagencies: {b: {purposes: [c]}}\n", "2:1:", "\"c\", for which b works"},
    {V1 "purposes: [a]\nown: {purposes: [c]}\n", "2:1:", "the own agency works"},
    {V1 "introductions: {label_max: TLP:GREEN}\n", "2:1:", "accept is missing"},
    {V1 "introductions: {accept: a}\n", "2:25:", "a number and a list of agencies"},
    {V1 "introductions: {accept: 0 of [a]}\n", "2:25:", "a number and a list of agencies"},
    {V1 "introductions: {accept: 3 of [a, b]}\n", "2:25:", "3 of 2 agencies"},
    {V1 "introductions: {accept: 4294967297 of [a]}\n", "2:25:", "4294967297 of 1 agencies"},
    {V1 "introductions:\n  accept: 1 of [a, a]\n", "3:11:", "appears twice"},
    {V1 "introductions: {accept: 1 of [a b c], other: x}\n", "2:39:", "no such setting"},
    {V1 "score: {half_life: {ip: 3 days}}\n", "2:21:", "valid values: address"},
    {V1 "score: {half_life: {url: 5 hours}}\n", "2:26:", "in whole days"},
    {V1 "score: {seen: 101}\n", "2:15:", "a number from 0 to 100"},
    {V1 "source_errors: {within: 31 days}\n", "2:25:", "from \"1 day\" to \"30 days\", in whole days"},
    {V1 "source_errors: {sources: 0}\n", "2:26:", "a number from 1 to 16"},
    {V1 "never_block: {warninglists: lists}\n", "2:29:", "write the absolute path"},
    {V1 "two_persons: [sign, dance]\n", "2:14:", "write a list of sign, close and erase"},
    {V1 "reason_for_looking: perhaps\n", "2:21:", "neither yes nor no"},
    {V1 "never_block: {refuse: [a]}\n", "2:14:", "warninglists is missing"},
    {V1 "never_block: {warninglists: /l, refuse: all}\n", "2:41:", "a list is expected"},
    {V1 "never_block: {warninglists: /l, refuse: [a], flag: [a]}\n", "2:53:", "appears twice"},
    {V1 "never_block: {warninglists: /l, flag: [../a]}\n", "2:40:", "not a warninglist name"},
    {V1 "own: {nation: FR\n", "3:1:", "not YAML"},
    {V1 "\town: x\n", "2:1:", "not YAML"},
    {V1 "own: \xff\n", "2:6:", "not YAML"},
    {V1 "---\nversion: 1\n", "2:1:", "second document"},
    {V1 "\x1b[2J: x\n", "2:1:", "not YAML"},
    {V1 "own: {a: {b: {c: {d: {e: {f: {g: {h: i}}}}}}}}\n", "2:34:", "deeper than 8"},
};

static void test_refusals_name_their_place(void **state) {
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char message[POLICY_FILE_ERROR_MAX], place[64];
        snprintf(place, sizeof place, "policy.yaml:%s ", cases[i].place);
        enum err err = parse(cases[i].yaml, message);
        if (err == OK || strncmp(message, place, strlen(place)) != 0 || !strstr(message, cases[i].part))
            fail_msg("case %zu:\n%s-> %s \"%s\", expected %s ... %s", i, cases[i].yaml, err_name(err), message, place,
                     cases[i].part);
        /* What was read before the mistake counts for nothing. */
        policy_settings_default(&again);
        assert_memory_equal(&settings, &again, sizeof settings);
    }
}

static void shown_again(const struct policy_settings *shown) {
    char message[POLICY_FILE_ERROR_MAX];
    struct buf first = {0}, second = {0};
    yaml_table_print(&first, policy_table(), shown);
    if (policy_file_parse(&again, bytes_of_buf(&first), "shown", message) != OK)
        fail_msg("%s\n%.*s", message, (int)first.size, first.data);
    yaml_table_print(&second, policy_table(), &again);
    assert_true(bytes_equal(bytes_of_buf(&first), bytes_of_buf(&second)));
    /* The shown text has every setting, also those that the file left out. */
    for (size_t i = 0; i < sizeof again.exits / sizeof *again.exits; i++)
        again.exits[i].own_records_said = shown->exits[i].own_records_said;
    assert_memory_equal(shown->exits, again.exits, sizeof again.exits);
    assert_memory_equal(shown->labels, again.labels, sizeof again.labels);
    policy_file_free(&again);
    buf_free(&first);
    buf_free(&second);
}

static void test_values_are_read(void **state) {
    (void)state;
    char message[POLICY_FILE_ERROR_MAX];
    if (parse(V1 "own: {nation: fr, police: yes, accreditations: {EU: S-UE/EU-S}}\n"
                 "authorities:\n  EU: {levels: known, caveats: [ATOMAL]}\n  ZZ: [LOW, HIGH]\n"
                 "agencies: {b: {label_max: amber, accreditations: {ZZ: HIGH}, client: yes}}\n"
                 "communities: {c: [b, d]}\nclients: [d]\n"
                 "exits: {taxii: {label_max: TLP:RED, pap_max: green}, hook: closed, live: {open: no}, export-stix: {world: yes}}\n"
                 "labels: {TLP:AMBER: {recipients: named, agreement: needed, retention_max: 36 hours}}\n"
                 "purposes: [p]\nlegal_bases: [l]\n"
                 "introductions: {accept: 2 of [cert.a, cert.b, police.c], label_max: TLP:GREEN}\n",
              message) != OK)
        fail_msg("%s", message);
    assert_int_equal(settings.introductions.accept, 2);
    assert_int_equal(settings.introductions.by.count, 3);
    assert_string_equal(settings.introductions.by.names[2], "police.c");
    assert_int_equal(settings.introductions.label_max, TLP_GREEN);
    shown_again(&settings);
    assert_string_equal(settings.own.nation, "FR");
    assert_true(settings.own.police);
    assert_string_equal(settings.own.accreditations[0].level, "S-UE/EU-S");
    assert_int_equal(settings.authority_count, 2);
    assert_string_equal(settings.authorities[1].levels[1], "HIGH");
    assert_true(policy_names_has(&settings.authorities[0].caveats, bytes_of_text("ATOMAL")));
    const struct policy_agency *b = policy_settings_agency(&settings, "b"), *d = policy_settings_agency(&settings, "d");
    assert_true(b && d && !policy_settings_agency(&settings, "e"));
    assert_true(b->label_max == TLP_AMBER && b->client && b->community && d->client && d->community);
    assert_true(settings.green_to_communities);
    assert_true(settings.exits[POLICY_TAXII].label_max == TLP_RED && settings.exits[POLICY_TAXII].pap_max == PAP_GREEN);
    assert_true(settings.exits[POLICY_HOOK].closed && settings.exits[POLICY_LIVE].closed && settings.exits[POLICY_STIX].world);
    assert_true(settings.labels[TLP_AMBER].named && settings.labels[TLP_AMBER].agreement && settings.labels[TLP_RED].named);
    assert_int_equal(settings.labels[TLP_AMBER].retention_max_ms, 36 * 3600 * 1000);
    policy_file_free(&settings);
    /* As good as no file. */
    assert_int_equal(parse(V1, message), OK);
    policy_settings_default(&again);
    assert_memory_equal(&settings, &again, sizeof settings);
}

static void test_examples_are_good(void **state) {
    (void)state;
    static const char *const names[] = {"cert", "police", "ministry"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        char path[128], message[POLICY_FILE_ERROR_MAX];
        snprintf(path, sizeof path, "deploy/examples/policies/%s.yaml", names[i]);
        if (policy_file_read(&settings, path, message) != OK) fail_msg("%s", message);
        shown_again(&settings);
        policy_file_free(&settings);
    }
    policy_settings_default(&settings);
    shown_again(&settings);
}

static void read_manual(struct buf *out) {
    FILE *file = fopen("deploy/manual/POLICY.md", "r");
    assert_non_null(file);
    uint8_t *at = buf_grow(out, 64 * 1024);
    out->size = fread(at, 1, 64 * 1024 - 1, file);
    out->data[out->size] = 0;
    fclose(file);
}

/* The manual's own examples are one policy, and it names every rule. */
static void test_manual(void **state) {
    (void)state;
    char message[POLICY_FILE_ERROR_MAX], name[64];
    struct buf manual = {0}, yaml = {0};
    read_manual(&manual);
    const char *at = (const char *)manual.data, *end;
    while ((at = strstr(at, "```yaml\n")) != NULL && (end = strstr(at += 8, "```")) != NULL)
        buf_put_raw(&yaml, at, (size_t)(end - at));
    if (policy_file_parse(&settings, bytes_of_buf(&yaml), "POLICY.md", message) != OK) fail_msg("%s", message);
    assert_true(settings.agency_count >= 3);
    policy_file_free(&settings);
    for (size_t i = 0; i < policy_rule_count; i++) {
        snprintf(name, sizeof name, "`%s`", policy_rules[i].name);
        if (!strstr((const char *)manual.data, name)) fail_msg("the manual does not name the rule %s", policy_rules[i].name);
    }
    buf_free(&manual);
    buf_free(&yaml);
}

/* MISP's warninglists: refused or flagged by name, and a folder only flags. */
static void test_warninglists(void **state) {
    char message[POLICY_FILE_ERROR_MAX];
    (void)state;
    if (parse(V1 "never_block: {warninglists: /srv/misp lists, refuse: [vendors, rfc1], flag: [clouds]}\n", message) != OK)
        fail_msg("%s", message);
    assert_string_equal(settings.warninglists.folder, "/srv/misp lists");
    assert_int_equal(settings.warninglists.count, 3);
    assert_true(settings.warninglists.lists[1].refuses && !settings.warninglists.lists[2].refuses && !settings.warninglists.all);
    shown_again(&settings);
    assert_int_equal(parse(V1 "never_block:\n  warninglists: /l\n  flag: all\n  refuse: [vendors]\n", message), OK);
    assert_true(settings.warninglists.all && settings.warninglists.lists[0].refuses);
    shown_again(&settings);
}

/* The parameters of a value's score: what is not said stays as it is. */
static void test_score(void **state) {
    char message[POLICY_FILE_ERROR_MAX];
    (void)state;
    assert_int_equal(parse(V1, message), OK);
    assert_false(settings.score.given);
    assert_int_equal(parse(V1 "score:\n  half_life: {address: 7 days, hash: 100 days}\n  seen: 0\n", message), OK);
    assert_int_equal(settings.score.half_life_days[OBSERVABLE_IPV6], 7);
    assert_int_equal(settings.score.half_life_days[OBSERVABLE_MD5], 100);
    assert_int_equal(settings.score.half_life_days[OBSERVABLE_DOMAIN], 60);
    assert_int_equal(settings.score.seen, 0);
    assert_int_equal(settings.score.false_positive, 50);
    shown_again(&settings);
}

/* When false reports put a source into the quarantine. */
static void test_source_errors(void **state) {
    char message[POLICY_FILE_ERROR_MAX];
    (void)state;
    assert_int_equal(parse(V1, message), OK);
    assert_int_equal(policy_errors_of(&settings)->reports, 20);
    assert_int_equal(parse(V1 "source_errors: {reports: 50, within: 2 days}\n", message), OK);
    const struct policy_errors *errors = policy_errors_of(&settings);
    assert_true(errors->reports == 50 && errors->percent == 25 && errors->sources == 3 && errors->days == 2);
    shown_again(&settings);
}

/* One over each bound. */
static void test_bounds(void **state) {
    (void)state;
    char message[POLICY_FILE_ERROR_MAX];
    struct buf yaml = {0};
    for (size_t extra = 0; extra < 2; extra++) {
        buf_clear(&yaml);
        buf_put_text(&yaml, V1 "purposes: [p0");
        for (size_t i = 1; i < POLICY_NAMES_MAX + extra; i++) buf_put_format(&yaml, ", p%zu", i);
        buf_put_text(&yaml, "]\nauthorities:\n");
        for (size_t i = 0; i < POLICY_AUTHORITIES_MAX; i++) buf_put_format(&yaml, "  A%zu: [L]\n", i);
        enum err err = policy_file_parse(&settings, bytes_of_buf(&yaml), "p", message);
        assert_int_equal(err, extra ? ERR_SYNTAX : OK);
    }
    assert_non_null(strstr(message, "purposes: more than 32"));
    buf_clear(&yaml);
    buf_put_text(&yaml, V1 "authorities:\n");
    for (size_t i = 0; i <= POLICY_AUTHORITIES_MAX; i++) buf_put_format(&yaml, "  A%zu: [L]\n", i);
    assert_int_equal(policy_file_parse(&settings, bytes_of_buf(&yaml), "p", message), ERR_SYNTAX);
    assert_non_null(strstr(message, "more than 16 authorities"));
    buf_clear(&yaml);
    buf_put_text(&yaml, V1 "clients:\n");
    for (size_t i = 0; i <= POLICY_FILE_AGENCIES_MAX; i++) buf_put_format(&yaml, "- a%zu\n", i);
    assert_int_equal(policy_file_parse(&settings, bytes_of_buf(&yaml), "p", message), ERR_SYNTAX);
    assert_non_null(strstr(message, "more than 1024 agencies"));
    buf_clear(&yaml);
    buf_put_text(&yaml, V1);
    while (yaml.size <= YAML_TREE_BYTES_MAX) buf_put_text(&yaml, "# a remark that fills the file to its limit and over it\n");
    assert_int_equal(policy_file_parse(&settings, bytes_of_buf(&yaml), "p", message), ERR_TOO_BIG);
    assert_non_null(strstr(message, "larger than 256 KiB"));
    buf_clear(&yaml);
    buf_put_text(&yaml, V1 "own:\n  caveats: [");
    for (size_t i = 0; i < YAML_TREE_NODES_MAX; i++) buf_put_text(&yaml, "a,");
    buf_put_text(&yaml, "a]\n");
    assert_int_equal(policy_file_parse(&settings, bytes_of_buf(&yaml), "p", message), ERR_SYNTAX);
    assert_non_null(strstr(message, "more than 16384 values"));
    buf_free(&yaml);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_refusals_name_their_place),
                                       cmocka_unit_test(test_values_are_read),
                                       cmocka_unit_test(test_examples_are_good),
                                       cmocka_unit_test(test_manual),
                                       cmocka_unit_test(test_warninglists),
                                       cmocka_unit_test(test_score),
                                       cmocka_unit_test(test_source_errors),
                                       cmocka_unit_test(test_bounds)};
    return cmocka_run_group_tests_name("policy_file", tests, NULL, NULL);
}
