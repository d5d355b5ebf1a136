/* An object that mentions another with a stricter label in the same input is detected, in any order. An input with one label is not
   read twice. */
#include "gossip/codec/pack.h"
#include "node/formats/derived.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define NOW_MS   1767225600000ull
#define TIMES    "\"created\":\"2025-11-03T08:00:00.000Z\",\"modified\":\"2025-11-03T08:00:00.000Z\""
#define AMBER    ",\"object_marking_refs\":[\"marking-definition--55d920b0-5e8b-4f79-9ee9-91f868d9b421\"]"
#define UUID     "a5e1c7d2-0c2b-4b7e-8f43-7d1f9b3c5e0"
#define VALUE_ID "domain-name--c10ff394-b2b7-5b6e-ba66-7e9de2a8e734" /* the id of hushed.test */
#define INDICATOR(last, value, more)                                                                                               \
    "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--" UUID last "\"," TIMES                                  \
    ",\"pattern\":\"[domain-name:value = '" value "']\",\"pattern_type\":\"stix\",\"valid_from\":\"2025-11-03T08:00:00Z\"" more    \
    "}"
#define RELATION(last, source, target)                                                                                             \
    "{\"type\":\"relationship\",\"spec_version\":\"2.1\",\"id\":\"relationship--" UUID last "\"," TIMES                            \
    ",\"relationship_type\":\"related-to\",\"source_ref\":\"" source "\",\"target_ref\":\"" target "\"}"

/* Test cases: an object's text, the last digit of its id, and the rule that refuses it. */
static const struct {
    const char *text;
    char digit;
    const char *rule;
    unsigned references;
} objects[] = {
    {INDICATOR("1", "hushed.test", AMBER), '1', NULL, 0},
    {INDICATOR("2", "HUSHED.test", ""), '2', DERIVED_VALUE, 0},
    {INDICATOR("3", "open.test", ""), '3', NULL, 0},
    {RELATION("4", "indicator--" UUID "1", "tool--" UUID "9"), '4', DERIVED_REFERENCE, 0},
    {RELATION("5", "tool--" UUID "9", VALUE_ID), '5', DERIVED_REFERENCE, 0},
    {RELATION("6", "indicator--" UUID "3", "tool--" UUID "9"), '6', NULL, 2},
};
#define OBJECT_COUNT countof(objects)

struct looked {
    struct derived derived;
    char input[8192];
    size_t seen;
    bool read_whole;
};

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct looked *looked = context;
    char reason[DERIVED_REASON_BYTES];
    struct buf references = {0};
    for (size_t i = 0; i < OBJECT_COUNT && !place->generated; i++) {
        if (item->id.data[item->id.size - 1] != (uint8_t)objects[i].digit) continue;
        const char *rule = derived_refuses(&looked->derived, item, place, &references, reason);
        struct pack_reader reader = pack_reader_of(bytes_of_buf(&references));
        if (!looked->read_whole) assert_null(rule);
        if (looked->read_whole && !objects[i].rule) assert_null(rule);
        if (looked->read_whole && objects[i].rule) assert_string_equal(rule, objects[i].rule);
        if (looked->read_whole) assert_int_equal(references.size > 0 ? pack_read_array(&reader) : 0, objects[i].references);
        looked->seen++;
    }
    buf_free(&references);
    return OK;
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    (void)context;
    (void)place;
    (void)id;
    fail_msg("%s", reason);
}

static void look(struct looked *looked, enum tlp tlp) {
    struct intake_options options = {.now_ms = NOW_MS, .tlp = tlp, .context = looked, .accept = on_accept, .refuse = on_refuse};
    struct bytes input = bytes_of_text(looked->input);
    looked->seen = 0;
    assert_int_equal(derived_begin(&looked->derived, &options, input), OK);
    if (derived_wants_prescan(&looked->derived)) assert_int_equal(derived_prescan(&looked->derived, input, true), input.size);
    looked->read_whole = derived_wants_full_pass(&looked->derived);
    if (looked->read_whole) {
        assert_int_equal(derived_feed(&looked->derived, input), OK);
        assert_int_equal(derived_finish(&looked->derived), OK);
    }
    struct intake *intake = intake_new(&options);
    assert_int_equal(intake_feed(intake, input), OK);
    assert_int_equal(intake_finish(intake), OK);
    intake_free(intake);
}

static void order_does_not_matter(void **state) {
    struct looked looked = {0};
    (void)state;
    for (size_t first = 0; first < OBJECT_COUNT; first++) {
        looked.input[0] = 0;
        for (size_t i = 0; i < OBJECT_COUNT; i++) strcat(strcat(looked.input, objects[(first + i) % OBJECT_COUNT].text), "\n");
        look(&looked, TLP_GREEN);
        assert_true(looked.read_whole);
        assert_int_equal(looked.seen, OBJECT_COUNT);
    }
    derived_free(&looked.derived);
}

/* With --tlp amber all objects have the same label, as do the values of a plain list. */
static void one_label_is_read_once(void **state) {
    struct looked looked = {0};
    (void)state;
    strcat(strcat(looked.input, objects[0].text), objects[1].text);
    look(&looked, TLP_AMBER);
    assert_false(looked.read_whole);
    assert_int_equal(looked.seen, 2);
    strcpy(looked.input, "hushed.test\nopen.test\n");
    look(&looked, TLP_GREEN);
    assert_false(looked.read_whole);
    strcpy(looked.input, "open.test\nhushed.test # TLP:RED\n");
    look(&looked, TLP_GREEN);
    assert_true(looked.read_whole);
    derived_free(&looked.derived);
}

static void a_table_has_labels_of_its_own(void **state) {
    struct derived derived = {0};
    struct intake_options options = {.now_ms = NOW_MS, .tlp = TLP_GREEN};
    struct bytes input = bytes_of_text("value,tlp\nhushed.test,red\nopen.test,green\n");
    (void)state;
    assert_int_equal(derived_begin(&derived, &options, input), OK);
    assert_false(derived_wants_prescan(&derived));
    assert_true(derived_wants_full_pass(&derived));
    assert_int_equal(derived_feed(&derived, input), OK);
    assert_int_equal(derived_finish(&derived), OK);
    assert_int_equal(strictest_value(&derived.strictest, (struct observable){OBSERVABLE_DOMAIN, bytes_of_text("hushed.test")}),
                     TLP_RED);
    assert_int_equal(strictest_value(&derived.strictest, (struct observable){OBSERVABLE_DOMAIN, bytes_of_text("open.test")}),
                     TLP_GREEN);
    assert_int_equal(strictest_id(&derived.strictest, bytes_of_text(VALUE_ID)), TLP_RED);
    derived_free(&derived);
}

/* Ports and short names appear in unrelated objects, so sharing one reveals nothing. */
static void some_values_tell_nothing(void **state) {
    (void)state;
    assert_false(strictest_distinctive((struct observable){OBSERVABLE_TEXT, bytes_of_text("443")}));
    assert_false(strictest_distinctive((struct observable){OBSERVABLE_TEXT, bytes_of_text("cmd.exe")}));
    assert_false(strictest_distinctive((struct observable){OBSERVABLE_TEXT, bytes_of_text("2025-11-03 08:00:00")}));
    assert_true(strictest_distinctive((struct observable){OBSERVABLE_TEXT, bytes_of_text("Global\\a-mutex-of-its-own")}));
}

#define REPORT(key, more)                                                                                                          \
    "{\"type\":\"report\",\"spec_version\":\"2.1\",\"id\":\"report--" UUID "7\"," TIMES                                            \
    ",\"name\":\"Week 45\",\"published\":\"2025-11-03T08:00:00Z\",\"" key "\":[\"indicator--" UUID "3\"]" more "}"

/* Unmarked objects wait for the end of the input only if a container may have something to hand on. */
static void only_marked_containers_are_awaited(void **state) {
    static const struct {
        const char *report;
        bool awaited;
    } rows[] = {
        {REPORT("object_refs", ""), false},
        {REPORT("object_refs", ",\"labels\":[\"phishing\"]"), false},
        {REPORT("object_refs", ",\"labels\":[\"PAP:RED\"]"), true},
        {REPORT("object_refs", ",\"x_pap\":\"pink\""), true},
        {REPORT("object_refs", AMBER), true},
        {REPORT("object_\\u0072efs", ",\"labels\":[\"PAP:RED\"],\"x_ref\":\"\""), true},
        {REPORT("object_refs", ",\"revoked\":7"), true},
    };
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        struct derived derived = {0};
        char text[2048];
        snprintf(text, sizeof text, "[" INDICATOR("3", "open.test", "") ",%s]", rows[i].report);
        const struct bytes input = bytes_of_text(text);
        assert_int_equal(derived_begin(&derived, &(struct intake_options){.now_ms = NOW_MS, .tlp = TLP_GREEN}, input), OK);
        derived_prescan(&derived, input, true);
        assert_true(derived_wants_full_pass(&derived));
        if (derived_put_off(&derived)) derived_containers_look(&derived, intake_input_of(&input));
        if (derived_containers(&derived) != rows[i].awaited) fail_msg("%s", rows[i].report);
        derived_free(&derived);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(order_does_not_matter), cmocka_unit_test(one_label_is_read_once),
                                       cmocka_unit_test(a_table_has_labels_of_its_own), cmocka_unit_test(some_values_tell_nothing),
                                       cmocka_unit_test(only_marked_containers_are_awaited)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
