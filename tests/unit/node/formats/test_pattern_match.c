#define _GNU_SOURCE /* memmem */
/* Patterns evaluated on observations: own examples for each rule, and the verdicts of the OASIS matcher. */
#include "node/formats/pattern/pattern_account.h"

#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

static struct pattern_plan plan;
static struct pattern_match match;
static struct pattern_fault fault;

static void observe(struct observed *observed, struct bytes text) {
    struct jsonwalk_fault json_fault;
    assert_int_equal(observed_init(observed, 7), OK);
    assert_int_equal(observed_add(observed, text, &json_fault), OK);
    assert_int_equal(observed_end(observed), OK);
}

/* Evaluates the pattern. Returns 1 for a match, 0 for none, -1 if the pattern is refused, -2 if it exceeds its budget. */
static int verdict(const char *pattern, const struct observed *observed) {
    bool fits;
    if (pattern_plan_make(&plan, bytes_of_text(pattern), PATTERN_21, &fault) != OK) return -1;
    match.budget = PATTERN_STEPS;
    enum err err = pattern_match_run(&match, &plan, observed, &fits);
    return err == OK ? fits : -2;
}

static void done(struct observed *observed) {
    observed_free(observed);
    pattern_match_free(&match);
    pattern_plan_free(&plan);
}

struct expectation {
    const char *pattern;
    int verdict;
};

static void expect(const struct expectation *cases, size_t count, const struct observed *observed) {
    for (size_t i = 0; i < count; i++) {
        int found = verdict(cases[i].pattern, observed);
        if (found != cases[i].verdict) fail_msg("%s: %d, not %d (%s)", cases[i].pattern, found, cases[i].verdict, fault.reason);
    }
}
#define EXPECT(cases, observed) expect(cases, countof(cases), observed)

/* One observation of a mail, a download and its file. */
static const char scene[] =
    "{\"type\":\"bundle\",\"id\":\"bundle--1\",\"objects\":["
    "{\"type\":\"observed-data\",\"id\":\"observed-data--1\",\"first_observed\":\"2026-03-01T10:00:00Z\",\"last_observed\":\"2026-"
    "03-01T10:05:00Z\","
    "\"number_observed\":2,\"object_refs\":[\"file--1\",\"network-traffic--1\",\"ipv4-addr--1\",\"ipv6-addr--1\",\"directory--1\"]}"
    ","
    "{\"type\":\"file\",\"id\":\"file--1\",\"name\":\"r\xc3\xa9sum\xc3\xa9.exe\",\"size\":25536,\"magic_number_hex\":\"4D5a90\","
    "\"payload_bin\":\"AP/+\","
    "\"ctime\":\"2026-02-28T23:59:59.5Z\",\"parent_directory_ref\":\"directory--1\",\"hashes\":{\"MD5\":"
    "\"d41d8cd98f00b204e9800998ecf8427e\"},"
    "\"extensions\":{\"windows-pebinary-ext\":{\"sections\":[{\"name\":\".text\",\"entropy\":6.5},{\"name\":\".rsrc\",\"entropy\":"
    "7.25}]}}},"
    "{\"type\":\"directory\",\"id\":\"directory--1\",\"path\":\"C:\\\\Temp\\nx\",\"contains_refs\":[\"file--9\",\"file--1\"]},"
    "{\"type\":\"network-traffic\",\"id\":\"network-traffic--1\",\"src_ref\":\"ipv4-addr--1\",\"dst_ref\":\"ipv6-addr--1\","
    "\"protocols\":[\"tcp\",\"tls\"],\"is_active\":false},"
    "{\"type\":\"ipv4-addr\",\"id\":\"ipv4-addr--1\",\"value\":\"198.51.100.7\"},"
    "{\"type\":\"ipv6-addr\",\"id\":\"ipv6-addr--1\",\"value\":\"2001:db8:5::/48\"},"
    "{\"type\":\"ipv4-addr\",\"id\":\"ipv4-addr--2\",\"value\":\"203.0.113.9\"}]}";

static void test_comparisons(void **state) {
    (void)state;
    static const struct expectation cases[] = {
        {"[file:size = 25536]", 1},
        {"[file:size = 25536.0]", 1},
        {"[file:size > 25535.5 AND file:size <= 25536]", 1},
        {"[file:size != '25536']", 1},
        {"[file:size = '25536']", 0},
        {"[file:size NOT IN (1, 2)]", 1},
        {"[file:hashes.MD5 IN ('a', 'd41d8cd98f00b204e9800998ecf8427e')]", 1},
        {"[network-traffic:is_active = false]", 1},
        {"[network-traffic:is_active != true]", 1},
        {"[network-traffic:protocols[1] = 'tls']", 1},
        {"[network-traffic:protocols[*] = 'tls']", 1},
        {"[network-traffic:protocols[2] != 'tls']", 0},
        {"[network-traffic:protocols[-1] = 'tls']", 0},
        {"[file:extensions.'windows-pebinary-ext'.sections[*].entropy > 7.0]", 1},
        {"[file:extensions.'windows-pebinary-ext'.sections[0].entropy > 7.0]", 0},
        {"[file:ctime < t'2026-03-01T00:00:00Z' AND file:ctime > t'2026-02-28T23:59:59Z']", 1},
        {"[file:ctime = t'2026-02-28T23:59:59.500Z']", 1},
        {"[file:name = t'2026-02-28T23:59:59Z']", 0}, /* not a date: unequal, but no error */
        {"[file:magic_number_hex = h'4d5a90' AND file:magic_number_hex = b'TVqQ']", 1},
        {"[file:magic_number_hex = 'MZ\xc2\x90']", 1},
        {"[file:magic_number_hex MATCHES '^MZ\\\\x90$']", 1},
        {"[file:payload_bin > h'00ff' AND file:payload_bin < h'00ffff']", 1},
        {"[file:payload_bin LIKE '_\xc3\xbf%']", 1},
        {"[file:payload_bin != '\xc4\x80']", 1},
        {"[file:name LIKE 're\xcc\x81sum%.exe']", 1}, /* normal form C */
        {"[file:name = 're\xcc\x81sume\xcc\x81.exe']", 0},
        {"[file:name LIKE '%.ex']", 0},
        {"[file:name MATCHES 'sum\xc3\xa9\\\\.(exe|dll)$']", 1},
        {"[directory:path MATCHES 'Temp.x']", 1}, /* a dot also matches a newline */
        {"[directory:path LIKE 'C:_Temp%']", 1},
        {"[file:parent_directory_ref.path LIKE 'C:%' AND file:size > 5]", 1},
        {"[directory:contains_refs[1].size = 25536]", 1},
        {"[directory:contains_refs[0].size = 25536]", 0}, /* the reference points to nothing in this input */
        {"[directory:contains_refs[*].parent_directory_ref.contains_refs[*].size = 25536]", 1},
        {"[EXISTS file:ctime AND NOT EXISTS file:mtime]", 1},
        {"[NOT EXISTS email-message:subject]", 0}, /* there is no message */
        {"[EXISTS directory:contains_refs[0]]", 1},
        {"[ipv4-addr:value ISSUBSET '198.51.100.0/24' AND ipv4-addr:value ISSUBSET '198.51.100.7']", 1},
        {"[ipv4-addr:value ISSUBSET '198.51.100.128/25']", 0},
        {"[ipv4-addr:value NOT ISSUBSET '198.51.100.128/25']", 1},
        {"[ipv6-addr:value ISSUBSET '2001:db8::/32']", 1},
        {"[ipv6-addr:value ISSUPERSET '2001:db8:5:1::9']", 1},
        {"[ipv4-addr:value = '203.0.113.9']", 0}, /* in the bundle, but in no observation */
        /* All comparisons of an AND start at the same object. */
        {"[network-traffic:src_ref.value = '198.51.100.7' AND network-traffic:dst_ref.value ISSUBSET '2001:db8::/16']", 1},
        {"[network-traffic:src_ref.value = '198.51.100.7' AND file:size > 1]", 0},
        {"[file:size = 1 OR file:size = 2 AND file:name = 'x' OR network-traffic:protocols[0] = 'tcp']", 1},
        {"[(file:size = 25536 OR file:size = 2) AND file:name = 'x']", 0},
    };
    struct observed observed;
    observe(&observed, bytes_of_text(scene));
    EXPECT(cases, &observed);
    done(&observed);
}

/* Patterns that are grammatical but meaningless must be refused. */
static void test_refused(void **state) {
    (void)state;
    static const struct {
        const char *pattern, *reason;
        size_t offset;
    } cases[] = {
        {"[a:b = 1] REPEATS 0 TIMES", "REPEATS needs a number of at least 1", 18},
        {"[a:b = 1] WITHIN 0 SECONDS", "WITHIN needs more than 0 seconds", 17},
        {"[a:b IN (1, 'x')]", "a set has values of one type", 13},
        {"[a:b = t'2026-02-30T00:00:00Z']", "there is no such date", 9},
        {"[a:b ISSUBSET 'x']", "this is neither an address nor a network", 15},
        {"[a:b MATCHES '(x']", "invalid regular expression: missing closing parenthesis, at its byte 3", 14},
        {"[a:b.c.d.e.f.g.h.i.j.k.l.m.n = 1]", "a path with more than 12 steps", 1},
        {"[a:b = 1] AND", "it ends where '[' or '(' is expected", 13},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        assert_int_not_equal(pattern_plan_make(&plan, bytes_of_text(cases[i].pattern), PATTERN_21, &fault), OK);
        assert_string_equal(fault.reason, cases[i].reason);
        assert_int_equal(fault.offset, cases[i].offset);
    }
    pattern_plan_free(&plan);
}

/* Builds observations of one name each from a short notation: "a10" is a at second 10; "b20-30*3" is b three times between seconds
   20 and 30. */
static void observe_names(struct observed *observed, const char *names) {
    struct buf text = {0};
    buf_put_text(&text, "[");
    for (const char *at = names; *at;) {
        char *end, name = *at++;
        long first = strtol(at, &end, 10), last = *end == '-' ? strtol(end + 1, &end, 10) : first;
        long count = *end == '*' ? strtol(end + 1, &end, 10) : 1;
        buf_put_format(&text,
                       "%s{\"type\":\"observed-data\",\"id\":\"observed-data--%zu\",\"number_observed\":%ld,"
                       "\"first_observed\":\"2026-01-01T%02ld:%02ld:%02ldZ\",\"last_observed\":\"2026-01-01T%02ld:%02ld:%02ldZ\","
                       "\"objects\":{\"0\":{\"type\":\"x\",\"n\":\"%c\"}}}",
                       text.size > 1 ? "," : "", text.size, count, first / 3600, first / 60 % 60, first % 60, last / 3600,
                       last / 60 % 60, last % 60, name);
        at = *end == ' ' ? end + 1 : end;
    }
    buf_put_text(&text, "]");
    observe(observed, bytes_of_buf(&text));
    buf_free(&text);
}

static void test_observations(void **state) {
    (void)state;
    static const struct {
        const char *names, *pattern;
        int verdict;
    } cases[] = {
        {"a1", "[x:n='a'] AND [x:n='a']", 0}, /* each bracket needs an observation of its own */
        {"a1*2", "[x:n='a'] AND [x:n='a']", 1},
        {"a1 b2", "[x:n<'c'] AND [x:n='a']", 1}, /* the first bracket must match b, so that a is left for the second */
        {"a1 b2 c3", "[x:n<'d'] AND [x:n<'c'] AND [x:n='a']", 1},
        {"a1 b2 c3", "[x:n<'c'] AND [x:n<'c'] AND [x:n='a']", 0},
        {"a1 b2", "[x:n='b'] FOLLOWEDBY [x:n='a']", 0},
        {"a1 b2", "[x:n='a'] FOLLOWEDBY [x:n='b']", 1},
        {"a1 b1", "[x:n='b'] FOLLOWEDBY [x:n='a']", 1}, /* FOLLOWEDBY accepts equal times */
        {"a1-9 b2-3", "[x:n='b'] FOLLOWEDBY [x:n='a']", 1},
        {"a1 b2 c3", "[x:n='a'] FOLLOWEDBY [x:n='b'] FOLLOWEDBY [x:n='c']", 1},
        {"a1 c2 b3", "[x:n='a'] FOLLOWEDBY [x:n='b'] FOLLOWEDBY [x:n='c']", 0},
        {"a5 b1 c9", "[x:n='a'] AND [x:n='b'] FOLLOWEDBY [x:n='c']", 1},
        {"a5 b1 c3", "[x:n='a'] AND [x:n='b'] FOLLOWEDBY [x:n='c']", 0},
        {"a1 b9", "([x:n='a'] AND [x:n='b']) WITHIN 8 SECONDS", 1},
        {"a1 b9", "([x:n='a'] AND [x:n='b']) WITHIN 7.9 SECONDS", 0},
        {"a1 b9", "[x:n='a'] AND [x:n='b'] WITHIN 1 SECONDS", 1}, /* the qualifier binds only to b */
        {"a1 a5 a6 a7 a20", "[x:n='a'] REPEATS 3 TIMES WITHIN 2 SECONDS", 1},
        {"a1 a5 a6 a8 a20", "[x:n='a'] REPEATS 3 TIMES WITHIN 2 SECONDS", 0},
        {"a1*500000", "[x:n='a'] REPEATS 400000 TIMES", 1},
        {"a1 b2 a3 b4", "([x:n='a'] FOLLOWEDBY [x:n='b']) REPEATS 2 TIMES", 1},
        {"a1 b2 b3 a4", "([x:n='a'] FOLLOWEDBY [x:n='b']) REPEATS 2 TIMES", 0},
        {"a1 b2 b3 c9", "([x:n='a'] OR [x:n='b']) REPEATS 3 TIMES", 1},
        {"a1 b2 c3", "([x:n='a'] AND [x:n='z'] OR [x:n='b'] AND [x:n='c']) AND [x:n='a']", 1},
        {"a1 b2 c3", "([x:n='a'] AND [x:n='b'] OR [x:n='b'] AND [x:n='c']) AND [x:n='b']", 0},
        {"a10", "[x:n='a'] START t'2026-01-01T00:00:10Z' STOP t'2026-01-01T00:00:11Z'", 1},
        {"a10", "[x:n='a'] START t'2026-01-01T00:00:09Z' STOP t'2026-01-01T00:00:10Z'", 0},
        {"a10-20", "[x:n='a'] START t'2026-01-01T00:00:12Z' STOP t'2026-01-01T00:00:13Z'", 1},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        struct observed observed;
        observe_names(&observed, cases[i].names);
        int found = verdict(cases[i].pattern, &observed);
        if (found != cases[i].verdict) fail_msg("%s on %s: %d", cases[i].pattern, cases[i].names, found);
        done(&observed);
    }
}

/* Hostile patterns that try to keep a node busy either exhaust the budget or finish quickly. */
static void test_hostile(void **state) {
    (void)state;
    struct buf scene_text = {0}, pattern = {0};
    struct observed observed;
    buf_put_text(&scene_text, "{\"type\":\"observed-data\",\"number_observed\":1,\"first_observed\":\"2026-01-01T00:00:00Z\","
                              "\"last_observed\":\"2026-01-01T00:00:00Z\",\"objects\":{");
    for (unsigned i = 0; i < 60; i++) {
        buf_put_format(&scene_text, "%s\"%u\":{\"type\":\"x\",\"n\":\"", i ? "," : "", i);
        for (unsigned k = 0; k < 3000; k++) buf_put_u8(&scene_text, 'a');
        buf_put_text(&scene_text, "!\",\"all_refs\":[");
        for (unsigned k = 0; k < 60; k++) buf_put_format(&scene_text, "%s\"%u\"", k ? "," : "", k);
        buf_put_text(&scene_text, "]}");
    }
    buf_put_text(&scene_text, "}}");
    observe(&observed, bytes_of_buf(&scene_text));
    assert_int_equal(verdict("[x:n MATCHES '^(a+)+$']", &observed), -2);
    assert_int_equal(verdict("[x:n MATCHES '(a*)*b' OR x:n MATCHES '(.*)(.*)(.*)(.*)(.*)[^a!]']", &observed), -2);
    assert_int_equal(verdict("[x:all_refs[*].all_refs[*].all_refs[*].all_refs[*].all_refs[*].n = 5]", &observed), -2);
    assert_int_equal(verdict("[x:n LIKE '%a%a%a%a%a%a%a%a%a%a%a%b']", &observed), 0);
    assert_int_equal(verdict("[x:n MATCHES '((((a{1000}){1000}){1000}){1000}){1000}']", &observed), -1);
    for (unsigned i = 0; i < 20000; i++) buf_put_text(&pattern, i ? " OR [x:m = 'b']" : "[x:m = 'b']");
    buf_put_u8(&pattern, 0);
    assert_int_equal(verdict((const char *)pattern.data, &observed), 0);
    buf_clear(&pattern);
    for (unsigned i = 0; i < 5000; i++) buf_put_text(&pattern, i ? " AND ([x:n != 'b'] FOLLOWEDBY [x:n != 'c'])" : "[x:n != 'b']");
    buf_put_u8(&pattern, 0);
    assert_int_not_equal(verdict((const char *)pattern.data, &observed), 1);
    buf_free(&scene_text);
    buf_free(&pattern);
    done(&observed);
}

/* The part of a line between one key and the next. */
static struct bytes between(struct bytes line, const char *from, const char *const *ends) {
    const char *text = (const char *)line.data, *start = strstr(text, from), *end = NULL;
    assert_non_null(start);
    start += strlen(from);
    for (const char *const *key = ends; *key; key++)
        for (const char *at = start; (at = strstr(at, *key)) != NULL; at++) end = at;
    assert_non_null(end);
    return bytes_of(start, (size_t)(end - start));
}

static bool contains(struct bytes text, const char *part) { return memmem(text.data, text.size, part, strlen(part)) != NULL; }

/* deploy/manual/SEARCH.md lists these differences. A text that is not a timestamp, compared with one: the matcher stops with an
   error, the specification says that they are not equal (9.6.1). Two qualifiers of one kind: the matcher of 2.1 accepts what 9.5.1
   forbids. */
static bool in_dispute(struct bytes pattern, bool error) {
    return error ? contains(pattern, "t'") && (contains(pattern, "test:string") || contains(pattern, "event:bad_ts"))
                 : contains(pattern, "TIMES REPEATS");
}

static void test_matcher_cases(void **state) {
    (void)state;
    static const char *const ends[] = {", \"match\": ", ", \"error\": ", NULL};
    struct buf file = {0};
    if (!shared_file(&file, "conformance/stix_pattern_match_cases.jsonl")) skip();
    size_t start = 0, read = 0, wrong = 0, disputed = 0;
    struct jsontree line_tree;
    assert_int_equal(jsontree_init(&line_tree), OK);
    for (size_t i = 0; i < file.size; i++) {
        if (file.data[i] != '\n' || i == start) continue;
        struct jsonwalk_fault json_fault;
        struct observed observed;
        uint32_t root;
        file.data[i] = 0;
        struct bytes line = bytes_of(file.data + start, i - start);
        assert_int_equal(jsontree_add(&line_tree, line, &root, &json_fault), OK);
        observe(&observed, between(line, "\"observed_data\": ", ends));
        struct bytes pattern = jsontree_string(&line_tree, root, "pattern"), error = jsontree_string(&line_tree, root, "error");
        bool old = bytes_equal_text(jsontree_string(&line_tree, root, "stix_version"), "2.0"), fits = false;
        uint32_t matched = jsontree_member(&line_tree, root, bytes_of_text("match"));
        int expected = error.size > 0 ? -1 : line_tree.nodes[matched].kind == JSONTREE_TRUE;
        int found = pattern_plan_make(&plan, pattern, old ? PATTERN_20 : PATTERN_21, &fault) == OK ? 0 : -1;
        match.budget = PATTERN_STEPS;
        if (found == 0) assert_int_equal(pattern_match_run(&match, &plan, &observed, &fits), OK);
        if (found == 0) found = fits;
        read++;
        if (found != expected && in_dispute(pattern, expected == -1)) {
            disputed++;
        } else if (found != expected) {
            wrong++;
            fprintf(stderr, "%s %.*s: %d, not %d %s\n", old ? "2.0" : "2.1", (int)pattern.size, (const char *)pattern.data, found,
                    expected, found < 0 ? fault.reason : "");
        }
        done(&observed);
        start = i + 1;
    }
    assert_int_equal(read, 842);
    assert_int_equal(disputed, 20);
    assert_int_equal(wrong, 0);
    jsontree_free(&line_tree);
    buf_free(&file);
}

/* A regular expression is charged to the budget before it is compiled, however its large range is written. Ordinary expressions
   cost little. */
static void test_compile_cost(void **state) {
    static const char *const ranges[] = {"[a-\xf4\x8f\xbf\xbd]", "[a-\\\\x{10fffd}]", "[a-\\\\o{4177775}]", "[a-\\\\N{U+10fffd}]",
                                         "[a-\\\\E\xf4\x8f\xbf\xbd]"};
    struct buf pattern = {0};
    (void)state;
    for (size_t i = 0; i < countof(ranges); i++) {
        buf_clear(&pattern);
        buf_put_text(&pattern, "[x:n MATCHES '(?si)");
        for (unsigned k = 0; k < 50; k++) buf_put_text(&pattern, ranges[i]);
        buf_put_text(&pattern, "']");
        assert_int_equal(pattern_plan_make(&plan, bytes_of_buf(&pattern), PATTERN_21, &fault), ERR_LIMIT);
    }
    const struct bytes usual = bytes_of_text("[x:n MATCHES '(?i)^[a-z0-9\xd0\xb0-\xd1\x8f_-]{3,40}\\\\.(exe|dll)$']");
    assert_int_equal(pattern_plan_make(&plan, usual, PATTERN_21, &fault), OK);
    assert_in_range(PATTERN_COMPILE_STEPS - plan.compile_left, 1, 10000);
    buf_free(&pattern);
    pattern_plan_free(&plan);
}

/* An author whose budget for patterns is used up can still use cheap patterns, and other authors can still use expensive ones. */
static void test_accounts(void **state) {
    const struct bytes dear = bytes_of_text("[file:name MATCHES '(?i)[a-\xef\xbf\xbd]']"),
                       cheap = bytes_of_text("[file:name MATCHES 'exe$']");
    struct pattern_accounts accounts = {0};
    struct observed observed;
    bool fits = false;
    (void)state;
    observe(&observed, bytes_of_text(scene));
    struct pattern_account *account = pattern_account_of(&accounts, bytes_of_text("greedy"));
    account->pool = 30000;
    assert_int_equal(pattern_account_plan(account, &plan, dear, PATTERN_21, &fault), OK);
    assert_int_equal(pattern_account_plan(account, &plan, dear, PATTERN_21, &fault), ERR_LIMIT);
    assert_int_equal(pattern_account_plan(account, &plan, cheap, PATTERN_21, &fault), OK);
    assert_int_equal(pattern_account_run(account, &match, &plan, &observed, &fits), OK);
    assert_true(fits);
    assert_int_equal(pattern_account_plan(pattern_account_of(&accounts, bytes_of_text("modest")), &plan, dear, PATTERN_21, &fault),
                     OK);
    assert_int_equal(pattern_account_of(&accounts, bytes_of_text("greedy"))->left_out, 1);
    pattern_accounts_free(&accounts);
    done(&observed);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_comparisons), cmocka_unit_test(test_refused),       cmocka_unit_test(test_observations),
        cmocka_unit_test(test_hostile),     cmocka_unit_test(test_matcher_cases), cmocka_unit_test(test_compile_cost),
        cmocka_unit_test(test_accounts),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
