/* Which values an object asks to block: its text decides, but only among the indexed values. */
#include "node/formats/stix/blockable.h"
#include "node/formats/stix/properties.h"
#include "node/formats/stix/web_facts.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/input.h"
#include "node/formats/values/observable.h"
#include "node/control/answer.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#define NOW 1790000000000u /* 2026-09-21 */

static struct answer_reader *reader;
static struct buf encoded; /* the encoded values, into which the result of read_object points */

/* Reads an object of this type with these properties, and with these indexed values (a null-terminated list). */
static const struct blockable *read_object(const char *type, const char *properties, const char *const *indexed) {
    static struct item item;
    struct buf text = {0};
    struct arena arena = {0};
    const char *reason;
    buf_put_format(&text, "{\"type\":\"%s\",\"id\":\"%s--1\",%s}", type, type, properties);
    item = (struct item){.type = bytes_of_text(type),
                         .id = bytes_of(text.data + strlen(type) + 17, strlen(type) + 3),
                         .tlp = TLP_GREEN,
                         .text = bytes_of_buf(&text),
                         .modified_ms = NOW};
    for (size_t i = 0; indexed[i]; i++)
        assert_int_equal(observable_of_list(&item.observables[item.observable_count++], bytes_of_text(indexed[i]), &arena, &reason),
                         OK);
    item_sort_observables(&item);
    buf_clear(&encoded);
    assert_int_equal(item_encode(&encoded, &item), OK);
    assert_int_equal(answer_of_item(reader, 1, bytes_of_text("a"), TLP_GREEN, 1, bytes_of_buf(&encoded)), OK);
    assert_null(reader->answer.problem);
    arena_free(&arena);
    buf_free(&text);
    return &reader->answer.blockable;
}

#define PATTERN(text) "\"pattern\":\"" text "\",\"pattern_type\":\"stix\",\"valid_from\":\"2026-01-01T00:00:00Z\""
#define ONE           "[domain-name:value = 'one.example']"
#define INDEXED(...)  ((const char *const[]){__VA_ARGS__, NULL})

static void test_answers(void **state) {
    (void)state;
    static const struct {
        const char *properties;
        enum blockable_answer answer;
    } cases[] = {
        {PATTERN(ONE), BLOCKABLE_VALUES},
        {PATTERN("[domain-name:value='one.example']"), BLOCKABLE_VALUES},
        {PATTERN("[domain-name:value = 'ONE.example.']"), BLOCKABLE_VALUES},
        {PATTERN("[domain-name:value IN ('one.example', 'x.example')]"), BLOCKABLE_VALUES},
        {PATTERN("[domain-name:value LIKE '%.one.example' OR domain-name:value = 'one.example']"), BLOCKABLE_VALUES},
        {PATTERN(ONE " REPEATS 1 TIMES WITHIN 5 SECONDS"), BLOCKABLE_VALUES},
        {PATTERN(ONE " REPEATS 2 TIMES"), BLOCKABLE_JOINED},
        {PATTERN(ONE " AND [domain-name:value = 'x.example']"), BLOCKABLE_JOINED},
        {PATTERN(ONE " FOLLOWEDBY " ONE), BLOCKABLE_JOINED},
        {PATTERN("[domain-name:value != 'one.example']"), BLOCKABLE_JOINED},
        {PATTERN("[domain-name:value NOT = 'one.example']"), BLOCKABLE_JOINED},
        {PATTERN("[domain-name:value LIKE 'one.example']"), BLOCKABLE_FORM},
        {PATTERN("[domain-name:value MATCHES 'one.example']"), BLOCKABLE_FORM},
        {PATTERN("[EXISTS domain-name:value]"), BLOCKABLE_FORM},
        {PATTERN("[domain-name:value = 'one.example'"), BLOCKABLE_BROKEN},
        {"\"pattern\":\"" ONE "\",\"pattern_type\":\"sigma\"", BLOCKABLE_FORM},
        {"\"pattern_type\":\"yara\",\"pattern\":\"" ONE "\"", BLOCKABLE_FORM},
        {"\"pattern\":\"" ONE "\",\"valid_from\":\"soon\"", BLOCKABLE_BROKEN},
        {PATTERN(ONE) ",\"revoked\":true", BLOCKABLE_REVOKED},
        {PATTERN(ONE) ",\"indicator_types\":[\"unknown\",\"benign\"]", BLOCKABLE_BENIGN},
        {PATTERN(ONE) ",\"indicator_types\":[\"malicious-activity\"],\"description\":\"benign\"", BLOCKABLE_VALUES},
        {PATTERN(ONE) ",\"labels\":[\"Benign\"]", BLOCKABLE_BENIGN},
        {PATTERN(ONE) ",\"labels\":[\"c2\",\"false-positive\"]", BLOCKABLE_BENIGN},
        {PATTERN(ONE) ",\"labels\":[\"whitelist-bypass\"],\"x_opencti_detection\":true", BLOCKABLE_VALUES},
        {PATTERN(ONE) ",\"x_opencti_detection\":false", BLOCKABLE_TOLD},
        {PATTERN(ONE) ",\"extensions\":{\"extension-definition--ea279b3e-5c71-4632-ac08-831c66a786ba\":{\"detection\":false}}",
         BLOCKABLE_TOLD},
        {PATTERN(ONE) ",\"labels\":[\"misp:to_ids=\\\"False\\\"\"]", BLOCKABLE_TOLD},
        {PATTERN(ONE) ",\"extensions\":{\"extension-definition--7b0d2f5e-4c1a-4f8e-9a63-5d2e8c7f1b04\":{\"attribute\":{\"to_ids\":"
                      "false}}}",
         BLOCKABLE_TOLD},
        {PATTERN(ONE) ",\"extensions\":{\"extension-definition--7b0d2f5e-4c1a-4f8e-9a63-5d2e8c7f1b04\":{\"attribute\":{\"to_ids\":"
                      "true},"
                      "\"event\":{\"to_ids\":false}}}",
         BLOCKABLE_VALUES},
        {PATTERN(ONE) ",\"x_other\":{\"revoked\":true,\"attribute\":{\"to_ids\":false},\"labels\":[\"benign\"]}", BLOCKABLE_VALUES},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        const struct blockable *found = read_object("indicator", cases[i].properties, INDEXED("one.example"));
        if (found->answer != cases[i].answer) fail_msg("%s: %d", cases[i].properties, found->answer);
        assert_int_equal(blockable_names(found, 0), cases[i].answer == BLOCKABLE_VALUES);
    }
    assert_int_equal(read_object("domain-name", "\"value\":\"one.example\"", INDEXED("one.example"))->answer, BLOCKABLE_NOTHING);
    assert_int_equal(read_object("x-rule", PATTERN(ONE), INDEXED("one.example"))->answer, BLOCKABLE_NOTHING);
}

/* An author may index values that the text lacks, and this node may have removed values that the text has. */
static void test_both(void **state) {
    (void)state;
    const struct blockable *found = read_object("indicator", PATTERN(ONE), INDEXED("hidden.example"));
    assert_true(found->answer == BLOCKABLE_VALUES && !blockable_names(found, 0) && found->missing == 1);
    found = read_object("indicator", PATTERN(ONE), INDEXED("hidden.example", "one.example", "192.0.2.9"));
    for (size_t i = 0; i < 3; i++) {
        const struct observable *value = &reader->answer.item.observables[i];
        assert_int_equal(blockable_names(found, i), bytes_equal_text(value->value, "one.example"));
    }
    assert_int_equal(found->missing, 0);
    found =
        read_object("indicator", PATTERN("[ipv4-addr:value ISSUBSET '192.0.2.0/24' OR url:value = 'http://two.example/\\\\'s']"),
                    INDEXED("192.0.2.0/24"));
    assert_true(blockable_names(found, 0) && found->missing == 1);
    found = read_object("indicator",
                        PATTERN("[file:hashes.'SHA-256' = 'E7AC2A5B4C1F9D0E8B7A6C5D4E3F2A1B0C9D8E7F6A5B4C3D2E1F0A9B8C7D6E5F']"),
                        INDEXED("e7ac2a5b4c1f9d0e8b7a6c5d4e3f2a1b0c9d8e7f6a5b4c3d2e1f0a9b8c7d6e5f"));
    assert_true(blockable_names(found, 0));
}

static void test_times(void **state) {
    (void)state;
    static const struct {
        const char *properties;
        bool before, now, after; /* valid in 2025, now, and in 2027 */
    } cases[] = {
        {PATTERN(ONE), false, true, true},
        {PATTERN(ONE) ",\"valid_until\":\"2026-02-01T00:00:00Z\"", false, false, false},
        {PATTERN(ONE) ",\"valid_until\":\"2026-12-01T00:00:00Z\"", false, true, false},
        {"\"pattern\":\"" ONE "\",\"valid_from\":\"2026-12-01T00:00:00Z\"", false, false, true},
        {PATTERN(ONE " START t'2026-06-01T00:00:00Z' STOP t'2026-07-01T00:00:00Z'"), false, false, false},
        {PATTERN(ONE " START t'2026-06-01T00:00:00Z' STOP t'2026-12-01T00:00:00Z'"), false, true, false},
        {PATTERN("(" ONE " START t'2026-06-01T00:00:00Z' STOP t'2028-12-01T00:00:00Z') START t'2026-12-01T00:00:00Z' STOP "
                 "t'2027-12-01T00:00:00Z'"),
         false, false, true},
    };
    static const uint64_t moments[] = {1750000000000, NOW, 1805000000000};
    for (size_t i = 0; i < countof(cases); i++) {
        const struct blockable *found = read_object("indicator", cases[i].properties, INDEXED("one.example"));
        const bool expected[] = {cases[i].before, cases[i].now, cases[i].after};
        assert_int_equal(found->answer, BLOCKABLE_VALUES);
        for (size_t k = 0; k < 3; k++) {
            bool in_force = moments[k] >= found->from_ms && (found->until_ms == 0 || moments[k] < found->until_ms);
            if (in_force != expected[k]) fail_msg("%s at %zu", cases[i].properties, k);
        }
    }
    /* An indicator from a clock that is some minutes ahead is valid at once. */
    assert_true(read_object("indicator", "\"pattern\":\"" ONE "\",\"valid_from\":\"2026-09-21T14:13:20Z\"", INDEXED("one.example"))
                    ->from_ms < NOW);
}

/* Many values that are not indexed do not slow the check down. */
static void test_many(void **state) {
    (void)state;
    struct buf pattern = {0};
    char names[1000][32];
    const char *indexed[1001] = {0};
    for (size_t i = 0; i < 1000; i++) {
        snprintf(names[i], sizeof names[i], "http://n%zu.example/", i);
        indexed[i] = names[i];
    }
    buf_put_text(&pattern, "\"pattern\":\"[url:value IN ('http://x.example/'");
    for (size_t i = 0; i < 20000; i++) buf_put_format(&pattern, ",'http://x%zu.example/'", i);
    buf_put_text(&pattern, ")]\"");
    buf_put_u8(&pattern, 0);
    assert_int_equal(read_object("indicator", (char *)pattern.data, indexed)->missing, 20001);
    buf_free(&pattern);
}

static int group_setup(void **state) {
    (void)state;
    reader = calloc(1, sizeof *reader);
    return reader && answer_reader_init(reader) == OK ? 0 : -1;
}

static int group_teardown(void **state) {
    (void)state;
    answer_reader_free(reader);
    free(reader);
    buf_free(&encoded);
    return 0;
}

#define TYPE(reference, type) "network-traffic:" reference ".type = '" type "'"
#define TARGET                "network-traffic:dst_ref.value = '192.0.2.9'"
#define MD5                   "0cc175b9c0f1b6a831c399e269772661"
#define SHA1                  "86f7e437faa5a7fce15d1ddcb9eaeaea377667b8"

/* An AND that only restates a value does not keep it from being blocked; one that narrows does. */
static void test_conjunctions(void **state) {
    (void)state;
    static const struct {
        const char *properties;
        size_t named;
    } cases[] = {
        {PATTERN("[" TYPE("dst_ref", "ipv4-addr") " AND " TARGET "]"), 1},
        {PATTERN("[(" TARGET " AND " TYPE("dst_ref", "ipv4-addr") ") OR (" TYPE(
             "dst_ref", "domain-name") " AND network-traffic:dst_ref.value = 'one.example')]"),
         2},
        {PATTERN("[" TYPE("dst_ref", "ipv4-addr") " AND network-traffic:dst_ref.value IN ('192.0.2.8', '192.0.2.9')]"), 1},
        {PATTERN("[file:hashes.MD5 = '" MD5 "' AND file:size = 7 AND file:hashes.'SHA-1' = '" SHA1
                 "' AND file:hashes.SSDEEP = '3:a:b']"),
         2},
        {PATTERN("[" TYPE("dst_ref", "ipv4-addr") " AND " TARGET " AND network-traffic:dst_port = 443]"), 0},
        {PATTERN("[" TYPE("src_ref", "ipv4-addr") " AND " TARGET "]"), 0},
        {PATTERN("[" TYPE("dst_ref", "ipv6-addr") " AND " TARGET "]"), 0},
        {PATTERN("[" TARGET " AND network-traffic:src_ref.value = '192.0.2.8']"), 0},
        {PATTERN("[" TARGET " AND (" TYPE("dst_ref", "ipv4-addr") " AND network-traffic:dst_port IN (1, 2))]"), 0},
        {PATTERN("[file:hashes.MD5 = '" MD5 "' AND file:name = 'a.exe']"), 1},
        {PATTERN("[file:name = 'a.exe' AND file:size = 7 AND file:hashes.MD5 = '" MD5 "']"), 1},
        {PATTERN("[file:name = 'a.exe' AND file:size = 7]"), 0},
        {PATTERN("[file:x_remark = 'dropper' AND file:mime_type = 'text/plain' AND file:hashes.MD5 = '" MD5 "']"), 1},
        {PATTERN("[file:hashes.MD5 = '" MD5 "' AND file:x_fullpath = '/tmp/a']"), 0},
        {PATTERN("[file:hashes.MD5 = '" MD5 "' AND file:name != 'a.exe']"), 0},
        {PATTERN("[file:hashes.MD5 = '" MD5 "' AND file:name = '/tmp/a.exe']"), 0},
        {PATTERN("[file:hashes.MD5 = '" MD5 "' AND file:parent_directory_ref.path = '/tmp']"), 0},
        {PATTERN("[file:hashes.MD5 = '" MD5 "'] AND [file:hashes.'SHA-1' = '" SHA1 "']"), 0},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        const struct blockable *found =
            read_object("indicator", cases[i].properties, INDEXED("192.0.2.9", "one.example", MD5, SHA1));
        size_t named = 0;
        for (size_t k = 0; k < 4; k++) named += blockable_names(found, k);
        if (named != cases[i].named || found->joined != (named == 0) || found->prints[0] != TLSPRINT_NONE)
            fail_msg("%s: %zu", cases[i].properties, named);
    }
    assert_int_equal(read_object("indicator", PATTERN("[x509-certificate:hashes.'SHA-1' = '" SHA1 "']"), INDEXED(SHA1))->prints[0],
                     TLSPRINT_CERTIFICATE);
}

#define IN_MISP(members) "\"extensions\":{\"other\":{},\"" MISP_EXTENSION "\":{" members "}}"
#define EARLY            "\"last_seen\":\"1970-01-01T00:00:01Z\""
#define LATE             "\"last_seen\":\"1970-01-01T00:00:02Z\""

/* The parse that finds an indicator's claim finds its dates too, and only in their places. */
static void test_dates(void **state) {
    (void)state;
    static const struct {
        const char *properties;
        uint64_t last_seen_ms, attribute_ms;
    } rows[] = {
        {EARLY, 1000, 0},
        {"\"last\\u005fseen\":\"1970-01-01T00:00:01Z\"", 1000, 0},
        {IN_MISP("\"event\":{" EARLY "},\"attribute\":{\"tags\":[{}]," LATE ",\"updated\":\"7\"}"), 2000, 7000},
        {EARLY "," IN_MISP("\"attribute\":{" LATE "}"), 1000, 0},
        {IN_MISP("\"attribute\":{" LATE "}") "," EARLY, 1000, 0},
        {IN_MISP("\"attribute\":{" LATE "}") ",\"last_seen\":\"never\"", 2000, 0},
        {"\"updated\":\"7\",\"attribute\":{" LATE "}," IN_MISP(LATE ",\"updated\":\"7\""), 0, 0},
        {IN_MISP("\"attribute\":[{" LATE "}],\"event\":{\"updated\":\"7\"}"), 0, 0},
        {IN_MISP("\"attribute\":{\"rest\":{" LATE "},\"updated\":[\"7\"]},\"event\":{\"updated\":\"7\"}"), 0, 0},
        {"\"x\":{" IN_MISP("\"attribute\":{" LATE "}") "}", 0, 0},
    };
    struct web_facts_reader *dates = web_facts_new();
    struct web_facts facts;
    for (size_t i = 0; i < countof(rows); i++) {
        const struct item *item = &reader->answer.item;
        (void)read_object("indicator", rows[i].properties, INDEXED("one.example"));
        assert_int_equal(web_facts_read(dates, item, &facts), OK);
        assert_int_equal(facts.last_seen_ms, rows[i].last_seen_ms);
        assert_int_equal(facts.last_seen_ms, property_last_seen_ms(item->text));
        assert_int_equal(facts.attribute_ms, rows[i].attribute_ms);
        assert_true(facts.last_seen_ms + facts.attribute_ms == 0 || property_dates_possible(item->text));
    }
    web_facts_free(dates);
}

/* A label is compared with whole phrases, wherever they stand in their list. */
static void test_phrases(void **state) {
    (void)state;
    static const char phrases[] = "false positive|known good|not harmless at all|harmless|ok";
    assert_true(fold_among(phrases, "false positive") && fold_among(phrases, "harmless") && fold_among(phrases, "ok"));
    assert_false(fold_among(phrases, "good") || fold_among(phrases, "evil") || fold_among(phrases, "") || fold_among(NULL, "ok"));
    assert_string_equal(fold_find("notes do not block", "not"), "not block");
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_conjunctions), cmocka_unit_test(test_answers), cmocka_unit_test(test_both),
        cmocka_unit_test(test_times),        cmocka_unit_test(test_many),    cmocka_unit_test(test_dates),
        cmocka_unit_test(test_phrases),
    };
    return cmocka_run_group_tests_name("blockable", tests, group_setup, group_teardown);
}
